"""Process queued import jobs in a worker: validate the file, stage its records and write them.

A worker may crash at any point. Validation writes only to ``imports_staged``, so the next worker
can start again. A single write then moves the job to "writing", after which any worker can import
the staged records, one batch per transaction. One transaction for thousands of records would exceed
MongoDB's cache and time limits. A batch that exceeds them on a busy machine is halved.

    imports_staged: {_id: <attempt>:<number>, job_id, attempt, keys, rows, record}

``keys`` identify a record across imports, so that one already stored is skipped. ``rows`` is the
number of the file's rows that it was built from. A preview is a dry run whose file is kept.
Confirming it sets the same job to "waiting" again with ``dry_run`` False, which is why updates
match on both fields.
"""

from collections.abc import Mapping, Sequence
from typing import Any

from pymongo import ASCENDING, ReturnDocument
from pymongo.client_session import ClientSession
from pymongo.errors import PyMongoError

from shared.context import request_id
from shared.ids import new_id
from shared.imports.checking import check_file, is_refused
from shared.imports.importer import Entry, Importer
from shared.imports.jobs import COLLECTION, PREVIEW_LIFETIME, STAGED, expire_previews
from shared.imports.store import reviews
from shared.memory import release_free_memory
from shared.storage.faults import is_data_error
from shared.storage.mongo import Busy, Db, Document, transaction
from shared.storage.pacing import Pace
from shared.time.clock import Clock

MAX_ATTEMPTS = 5
BATCH_SIZE = 500
_TIME_SHARE = 0.6  # of the time, for writing batches while live work such as check-outs goes on


def run_next(importer: Importer, *, database: Db, clock: Clock) -> bool:
    """Run the oldest queued job to completion. Return False if there is none."""
    jobs = database[COLLECTION]
    query = {"name": importer.name, "state": {"$in": ["waiting", "writing"]}}
    job = jobs.find_one(query, sort=[("_id", ASCENDING)])
    if job is None:
        expire_previews(database, clock())
        return False
    request_id.set(job["request_id"])
    if job["state"] == "waiting":
        job = _validate_and_stage(importer, job, database, clock)
        release_free_memory()
    if job["state"] == "writing":
        _import_staged(importer, job, database)
        _finish_job(job, {"state": "done"}, database, clock)
    return True


def check_preview(importer: Importer, job_id: str, *, database: Db, clock: Clock) -> None:
    """Check a queued preview now, in any process. If a worker does so too, the first one counts."""
    if job := database[COLLECTION].find_one({"_id": job_id, "state": "waiting", "dry_run": True}):
        _validate_and_stage(importer, job, database, clock)


def _validate_and_stage(importer: Importer, job: Document, database: Db, clock: Clock) -> Document:
    """Validate the file and return the job, now either finished or in the state "writing".

    It is "waiting" again if it has become a preview once more. If another worker got ahead, the
    returned state is a text that matches no real state, and is never stored.
    """
    jobs = database[COLLECTION]
    job_filter = {"_id": job["_id"]}
    leased = jobs.find_one_and_update(
        {**job_filter, "state": "waiting", "dry_run": job["dry_run"]},
        {"$inc": {"tries": 1}},
        ["tries"],
        return_document=ReturnDocument.AFTER,
    )
    if leased is None:
        return job | {"state": "another worker was quicker"}
    if leased["tries"] > MAX_ATTEMPTS:
        return _finish_job(job, {"state": "failed"}, database, clock)
    try:
        entries, outcome = check_file(importer, job, database, clock)
        is_held = is_refused(job, outcome)
        # ``seen`` is the number of new rows on the page that the user confirmed. More new rows, or
        # new obstacles, need her confirmation again.
        if job.get("seen") is not None and (is_held or outcome["accepted"] > job["seen"]):
            return _reopen_preview(job, database)
        if is_held:
            return _finish_job(job, {"state": "refused", **outcome}, database, clock)
        if job["dry_run"] or not entries:
            return _finish_job(job, {"state": "done", **outcome}, database, clock)
        staged = _stage(job, list(importer.combine(entries)), database)
    except (Busy, PyMongoError) as error:
        if not is_data_error(error):  # infrastructure errors do not count as attempts
            jobs.update_one(job_filter, {"$inc": {"tries": -1}})
        raise
    decided = {"state": "writing", "staged": staged, "done": job["total"], **outcome}
    return _transition_job(job, decided, database)


def _reopen_preview(job: Document, database: Db) -> Document:
    """Queue a confirmed job as a preview again, keeping its file and its choices."""
    changes = {"dry_run": True, "accept_valid": False, "seen": None, "outdated": True, "tries": 0}
    confirmed = {"_id": job["_id"], "state": "waiting", "dry_run": False}
    database[COLLECTION].update_one(confirmed, {"$set": changes})
    return job | changes


def _stage(job: Document, entries: Sequence[Entry], database: Db) -> str:
    """Stage the records under a new attempt id and return that id."""
    attempt = new_id()
    common = {"job_id": job["_id"], "attempt": attempt}
    for start in range(0, len(entries), BATCH_SIZE):
        database[STAGED].insert_many(
            {"_id": f"{attempt}:{number:06}", **common, **entry._asdict()}
            for number, entry in enumerate(entries[start : start + BATCH_SIZE], start)
        )
    return attempt


def _import_staged(importer: Importer, job: Document, database: Db) -> None:
    batch_size = getattr(importer, "batch_size", BATCH_SIZE)
    has_more = True
    pace = Pace(_TIME_SHARE)
    while has_more:
        try:
            with pace.batch(batch_size):
                has_more = _import_batch(importer, job, database, batch_size)
        except Busy:
            if batch_size == 1:
                raise
            batch_size //= 2


def _import_batch(importer: Importer, job: Document, database: Db, batch_size: int) -> bool:
    """Import one batch of staged records. Return False if none were left."""
    query = {"job_id": job["_id"], "attempt": job["staged"]}
    batch = list(database[STAGED].find(query, sort=[("_id", ASCENDING)], limit=batch_size))

    def work(session: ClientSession) -> None:
        batch_filter = {"_id": {"$in": [row["_id"] for row in batch]}}
        if not database[STAGED].delete_many(batch_filter, session=session).deleted_count:
            return  # another worker has just done it
        existing = importer.known([key for row in batch for key in row["keys"]])
        fresh = [row for row in batch if existing.isdisjoint(row["keys"])]
        if fresh:
            importer.write([row["record"] for row in fresh], job, session)
        # ``written`` measures progress, so it includes the duplicates that were skipped.
        counts = {"written": sum(row["rows"] for row in batch)}
        if duplicates := counts["written"] - sum(row["rows"] for row in fresh):
            counts |= {"accepted": -duplicates, "repeated": duplicates}  # stored since validation
        database[COLLECTION].update_one({"_id": job["_id"]}, {"$inc": counts}, session=session)

    if batch:
        transaction(database, work)
    return bool(batch)


def _finish_job(job: Document, end: Mapping[str, Any], database: Db, clock: Clock) -> Document:
    """Finish the job and delete its staged records, unless another worker changed its state."""
    now = clock()
    is_kept = job["dry_run"] and job.get("preview") and end["state"] != "failed"
    expiry = {"kept_until": now + PREVIEW_LIFETIME} if is_kept else {}
    ended = _transition_job(
        job, {"done": job["total"], **end, "finished_at": now, **expiry}, database
    )
    if ended["state"] == end["state"] and not job["dry_run"]:
        database[STAGED].delete_many({"job_id": job["_id"]})
    return ended


def _transition_job(job: Document, changes: Mapping[str, Any], database: Db) -> Document:
    """Update and return the job unless another worker changed its state first.

    The uploaded file is deleted, except for a preview that awaits confirmation.
    """
    cleanup = (
        {} if "kept_until" in changes else {"$unset": {"file": "", "mapping": "", "labels": ""}}
    )
    updated = database[COLLECTION].find_one_and_update(
        {"_id": job["_id"], "state": job["state"], "dry_run": job["dry_run"]},
        {"$set": dict(changes), **cleanup},
        return_document=ReturnDocument.AFTER,
    )
    if not updated and "review" in changes:
        reviews.delete(database, job["_id"], changes["review"])
    return updated or job | {"state": "another worker was quicker"}
