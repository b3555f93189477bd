"""Import jobs: uploaded files queued in MongoDB for a worker to validate and import.

A job's document:

    _id, name, state   state: waiting | writing | done | refused (invalid rows, nothing imported)
                       | failed
    by                 the uploader's id; {organisation_id, organisation_path}: its scope
    file, mapping      bytes, encrypted if personal; removed after validation. The file is
                       compressed, and followed by its parsed sheets
    dry_run, accept_valid   bool
    done, total        rows validated, rows in the file
    written            rows imported so far
    accepted, repeated, refused, skipped   counts of rows that are new, already stored, invalid
                       or filtered out by the mapping
    tries              number of validation attempts
    staged             id of the attempt whose staged records are being written
    request_id         the request that started the job, copied into its events
    problems           [{row, column, value, zh, en, sheet?, cell}], at most MAX_PROBLEMS
    ignored            [str], unused columns of the file
    left_out           [{zh, en}], skipped sheets, hidden rows and totals
    defaults           [{zh, en}], what was applied without a question; none if confidential
    unused_text        [{zh, en}], words of titles and notes that nothing used; none if confidential
    confirms_names     True for an upload on a page: see ``is_from_page``
    preview            True for a dry run that awaits confirmation
    kept_until         when the file of an unconfirmed preview is deleted
    discarded_at       when a preview was given up, and its file deleted
    unmapped           True for a preview whose file cannot be read until questions are answered
    unconfirmed        True while proposals are open
    earlier_by         who uploaded or repaired the previews that this one replaces
    summary            the totals and warnings of the importer
    replaced_by        the preview of the same file with other choices
    review             the id of the stored review: see shared.imports.store.reviews
    labels             bytes, encrypted and removed like the file: the wording of answers
    edits              [{zh, en}], the choices in words, for an approver; none if confidential
    report             bytes: an import's problems and edits; see shared.imports.store.reports
    layout             the id under which the choices are remembered after the import
    seen               the new rows that the page showed when the preview was confirmed there
    outdated           True for a preview whose results had changed when it was confirmed
    remembered         True if remembered choices were applied
    awaiting           the refused rows whose problems are all questions
    skipped_by_choice  the lines that the user skipped, which are not in ``total``
    file_size, file_proof, sealed_choices   of an imported file: see shared.imports.store.same_file
    imported_at        when the identical file was imported before
    repeats_choices    True if the choices of that import were applied
    follows            the confirmed job of another importer, whose file this preview reads too
    same_file_jobs     the jobs that created people from the identical file
    chosen             whom the user chose for rows: see shared.imports.chosen_people
    undo, undo_until, undone_at, undo_left   see shared.imports.undo.state

The results that quote the file are mostly stored elsewhere: see shared.imports.store.quotes.
"""

from collections.abc import Mapping, Sequence
from datetime import datetime, timedelta
from typing import Any

from pymongo import ASCENDING, DESCENDING, IndexModel
from pymongo.client_session import ClientSession

from shared.context import request_id
from shared.imports.importer import Importer
from shared.imports.store import changes as changes_store
from shared.imports.store import quotes, remembered, reports, reviews
from shared.refusal import Conflict, Forbidden, NotFound
from shared.security.auth import Identity
from shared.storage import paging
from shared.storage.expiry import ExpiryIndex
from shared.storage.indexes import Indexes
from shared.storage.mongo import Db, Document
from shared.storage.subtrees import in_subtrees

COLLECTION = "imports"
STAGED = "imports_staged"
_RETENTION_SECONDS = 90 * 24 * 3600
PREVIEW_LIFETIME = timedelta(days=1)
WITHOUT_FILES = {"file": 0, "mapping": 0, "labels": 0}
_OPEN_WORK = ("accepted", "refused", "unmapped", "unconfirmed")
_PAGE_SIZE = 20
_NEWEST_FIRST = paging.by_time("created_at", DESCENDING)
_BY_NAME = "name_1_state_1__id_1"
INDEXES: Indexes = {
    COLLECTION: [
        IndexModel(["name", "state", "_id", "organisation_path"], name=_BY_NAME),
        ExpiryIndex("created_at", _RETENTION_SECONDS),
        IndexModel([("kept_until", ASCENDING)], sparse=True),
        IndexModel("undo.state", sparse=True),
    ],
    changes_store.COLLECTION: changes_store.INDEXES,
    STAGED: [IndexModel([("job_id", ASCENDING), ("_id", ASCENDING)])],
    reviews.COLLECTION: reviews.INDEXES,
    remembered.COLLECTION: remembered.INDEXES,
}


class ColumnsNotChosen(Conflict):
    zh = "尚未导入：还有问题没有回答，或导入预览刚被修改过。请重新打开预览，核对后再导入。"
    en = "The file has open questions, or its preview has been changed. Open the import again."


class PreviewReplaced(Conflict):
    zh = "这份预览刚被修改过，您的改动没有保存。请在最新的预览中重新修改。"
    en = "This preview has just been changed, so your changes were not saved. Use the latest one."


class PreviewConfirmed(Conflict):
    zh = "这次导入已经确认，不能再修改。"
    en = "This import is confirmed and can no longer be changed."


class PreviewGone(Conflict):
    zh = "这次导入已放弃或已过期（上传超过一天，或期间有人注销账号）。请重新上传表格。"
    en = (
        "This preview was discarded, or has expired after a day or an account deletion. "
        "Upload the file again."
    )


class StillExamined(Conflict):
    zh = "表格正在检查，请稍后再确认。"
    en = "The file is still being checked. Try again shortly."


class OnlyUploader(Forbidden):
    zh = "该表格含保密信息，只有上传者本人可以查看。"
    en = "This file is confidential. Only the person who uploaded it can open it."


def find_sequel(database: Db, name: str, job: Document, now: datetime) -> Document | None:
    """Return the pending preview in which the importer ``name`` reads this job's file too."""
    query = {"name": name, "follows": job["_id"], "kept_until": {"$gt": now}}
    return database[COLLECTION].find_one(query, ["_id"])


def is_from_page(job: Mapping[str, Any]) -> bool:
    """Return whether the file was uploaded on a page, and so always gets a review."""
    return bool(job.get("confirms_names"))


def has_default_organisation(job: Mapping[str, Any]) -> bool:
    """Return whether the uploader left a page's organisation at the first of her own."""
    return bool(job.get("has_default_organisation"))


def has_nothing_new(job: Document) -> bool:
    """Return whether a checked preview leaves nothing to import, correct or answer."""
    return not any(map(job.get, _OPEN_WORK))


def why_closed(job: Document) -> Conflict:
    """Return the reason why a job cannot be reviewed or repaired."""
    if job.get("replaced_by"):
        return PreviewReplaced()
    if not job["dry_run"]:
        return PreviewConfirmed()
    return StillExamined() if job["state"] == "waiting" else PreviewGone()


def requeue_preview(database: Db, job: Document) -> Document:
    """Check a preview again that has no review."""
    update = {"$set": {"state": "waiting", "tries": 0, "done": 0}, "$unset": {"kept_until": ""}}
    without_review = {"_id": job["_id"], "review": None, "kept_until": {"$ne": None}}
    database[COLLECTION].update_one(without_review, update)
    return get(database, job["name"], job["_id"])


def outdate_previews(
    database: Db, name: str, session: ClientSession, *, keeps_choices: bool
) -> None:
    """Hold an importer's previews, after its columns changed, until they are checked again."""
    # ``unmapped`` blocks confirmation, and the missing review makes the page check the file again.
    changes = {"review": None, "unmapped": True, "outdated": True}
    changes |= {} if keeps_choices else {"mapping": None, "labels": None}
    previews = {"name": name, "kept_until": {"$ne": None}}
    database[COLLECTION].update_many(previews, {"$set": changes}, session=session)


def pending_with_prefix(database: Db, prefix: str) -> list[str]:
    """Return the importers that have a job to run, among those whose names start alike."""
    query = {"name": {"$regex": f"^{prefix}"}, "state": {"$in": ["waiting", "writing"]}}
    return database[COLLECTION].distinct("name", query)


def submitters(job: Document) -> list[str]:
    """List everyone who uploaded the file, repaired it or confirmed it, uploader first."""
    people = (*job.get("earlier_by", ()), job["by"], job.get("decided_by", job["by"]))
    return list(dict.fromkeys(people))


def list_edits(database: Db, importer: Importer, job_id: str) -> list[Document]:
    """List the choices with which a file was imported, as {zh, en}, until its job expires."""
    job = database[COLLECTION].find_one({"_id": job_id}, ["edits", reports.FIELD]) or {}
    return list((job | reports.read(job, importer)).get("edits", ()))


def record_outdated(database: Db, job_id: str, subject: str, session: ClientSession) -> None:
    """Report a valid row that cannot be written because its records changed after the check."""
    note = {
        "zh": f"“{subject}”未导入：相关记录在导入期间被修改，请重新上传。",
        "en": f"“{subject}” was not imported: its records changed meanwhile. Upload it again.",
    }
    update = {"$inc": {"accepted": -1, "refused": 1}, "$push": {"left_out": note}}
    database[COLLECTION].update_one({"_id": job_id}, update, session=session)


def pending_names(database: Db, names: Sequence[str]) -> list[str]:
    """Return the importers among ``names`` that have a job to run."""
    query = {"name": {"$in": list(names)}, "state": {"$in": ["waiting", "writing"]}}
    return database[COLLECTION].distinct("name", query)


def get(database: Db, name: str, job_id: str) -> Document:
    """Return a job without its file. Raises NotFound."""
    job = database[COLLECTION].find_one({"_id": job_id, "name": name}, WITHOUT_FILES)
    if job is None:
        raise NotFound
    return job


def get_authorised(
    database: Db, importer: Importer, job_id: str, by: Identity, now: datetime
) -> Document:
    """Return a job to a coordinator of its organisation, or a confidential one to its uploader.

    Raises NotFound, OutOfScope, OnlyUploader.
    """
    job = get(database, importer.name, job_id)
    by.must_reach("coordinator", job["organisation_path"])
    if importer.confidential and job["by"] != by.volunteer_id:
        raise OnlyUploader
    return quotes.add_to(job, importer, database, now)


def confirm_preview(
    job_id: str,
    accept_valid: bool,
    by: str,
    *,
    name: str,
    database: Db,
    now: datetime,
    seen: int | None = None,
    statements: Sequence[str] = (),
) -> Document:
    """Confirm a preview and queue it for import. Repeating this has no effect.

    With ``seen``, the number of new rows shown, it becomes a preview again if the import finds
    more of them, or errors that were not accepted. ``statements`` are the flags that the user
    declares with the confirmation; ``<statement>_by`` records who declared each.

    Raises NotFound, StillExamined, PreviewGone, ColumnsNotChosen.
    """
    previewed = database[COLLECTION].find_one_and_update(
        {"_id": job_id, "name": name, "dry_run": True, "kept_until": {"$gt": now}}
        | {"unmapped": None, "unconfirmed": None},
        {
            "$set": {"state": "waiting", "dry_run": False, "accept_valid": accept_valid}
            | {"decided_by": by, "request_id": request_id.get(), "finished_at": None}
            | {"done": 0, "tries": 0, "accepted": 0, "seen": seen}
            | dict.fromkeys(statements, True)
            | {f"{name}_by": by for name in statements},
            "$unset": {"kept_until": "", "review": ""},
        },
        WITHOUT_FILES,
    )
    if previewed and previewed.get("review"):
        reviews.delete(database, job_id, previewed["review"])
    job = get(database, name, job_id)
    if job.get("unmapped") or job.get("unconfirmed") or job.get("replaced_by"):
        raise ColumnsNotChosen
    if job["dry_run"]:
        raise StillExamined if job["state"] == "waiting" else PreviewGone
    return job


def page_recent(
    database: Db, name: str, scopes: Sequence[str], cursor: str | None, *, by: str | None = None
) -> paging.Page[Document]:
    """Return a page of the jobs in these subtrees, newest first, without files and errors."""
    query: Document = {
        "name": name,
        "replaced_by": None,
        **in_subtrees("organisation_path", scopes),
    }
    if by:
        query["by"] = by
    projection = {**WITHOUT_FILES, "problems": 0, reports.FIELD: 0}
    return _NEWEST_FIRST.find(
        database[COLLECTION], query, cursor, _PAGE_SIZE, projection, hint=_BY_NAME
    )


def list_pending_previews(
    database: Db, name: str, scopes: Sequence[str], now: datetime, limit: int
) -> list[Document]:
    """List the previews in these subtrees that await confirmation, the first to expire first."""
    query = {"kept_until": {"$gt": now}, "name": name, **in_subtrees("organisation_path", scopes)}
    query["$and"] = [{"$or": [{name: {"$nin": [0, None]}} for name in _OPEN_WORK]}]
    rows = database[COLLECTION].find(query, ["file_name", "total", "kept_until"], limit=limit)
    return list(rows.sort("kept_until"))


def expire_previews(database: Db, now: datetime) -> None:
    """Delete the files and reviews of expired previews."""
    reviews.delete_expired(database, now)
    expired = {"kept_until": {"$lte": now}}
    unset = {**WITHOUT_FILES, "kept_until": "", "summary": ""}
    database[COLLECTION].update_many(expired, {"$set": quotes.empty_lists(), "$unset": unset})


def forget_choices(database: Db) -> None:
    """Delete the choices with which files were imported. They name people and cannot be edited."""
    with_choices = {"sealed_choices": {"$exists": True}}
    database[COLLECTION].update_many(with_choices, {"$unset": {"sealed_choices": ""}})
