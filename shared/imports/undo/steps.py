"""Carry out previews and undos, one transaction at a time, so that any worker can go on.

ask          ask the other services which of the records they use, and wait for their replies
judge        decide on each change and, unless this is a preview, revert it
ask_again    ask about the removed records, which the services answer once they know of the removal
judge_again  bring back those that were used in between
finish       count the outcomes

A preview skips the two "again" steps. shared/imports/store/changes.py defines a change and its
outcomes.

A change's outcome is "going" (a preview would revert it), "undone", "staying" (kept for its
``reason``) or "gone" (already reverted by hand). A service's reply sets ``use`` on the changes that
it needs, and is removed from the undo's ``awaited``. A removal that was announced to other services
has a ``revision``. The state is "checking" during a preview, and "undoing" otherwise.
"""

from collections.abc import Callable, Sequence
from datetime import timedelta

from pymongo import UpdateOne
from pymongo.client_session import ClientSession
from pymongo.errors import PyMongoError

from shared.ids import new_id
from shared.imports import jobs
from shared.imports.importer import Importer
from shared.imports.store import changes, remembered
from shared.imports.store.changes import Outcome, RecordChange, find_changes, of_job
from shared.imports.undo import uses
from shared.imports.undo.reasons import GONE
from shared.imports.undo.reverser import Changes, Reverser, Undoing
from shared.imports.undo.state import RUNNING, KindCount, UndoState, identity_of
from shared.language.stored_texts import IMPORT_UNDONE
from shared.refusal import Refusal, TooMany
from shared.storage.faults import is_data_error
from shared.storage.mongo import Db, Document, transaction
from shared.storage.pacing import Pace
from shared.time.clock import Clock

COPY_PERIOD = timedelta(days=7)
"""How long a removed record is kept for news of a use, such as an offline roll call."""
_ASK_AGAIN_AFTER = timedelta(minutes=10)
_TIME_SHARE = 0.6  # of the time that an undo may take while there is live work; see ``Pace``
_DECIDED_FIELDS = ("outcome", "reason", "undo_id", "revision", "copy", "expires_at")


def run_undos(open_importer: Callable[[str], Importer], database: Db, clock: Clock) -> None:
    """Advance each preview and undo until it ends or waits. ``open_importer`` takes a name."""
    running = {"undo.state": {"$in": [*RUNNING]}}
    for job in database[jobs.COLLECTION].find(running, ["name"]).to_list():
        advance(open_importer(job["name"]), job["_id"], database, clock)


def advance(
    importer: Importer, job_id: str, database: Db, clock: Clock, *, only_preview: bool = False
) -> None:
    """Take steps until the undo ends or waits. A batch that fails is halved.

    If a single change still fails because of its data, the next turn runs with ``is_refused`` and
    passes over it, so that one record cannot block the undo.
    """
    reversers = importer.reversers()
    pace = Pace(_TIME_SHARE)
    largest = max(reverser.batch_size for reverser in reversers)
    limit = largest
    is_refused = False
    while _is_due(job := jobs.get(database, importer.name, job_id), database, clock):
        if only_preview and job["undo"]["state"] != "checking":
            return
        turn = _Turn(job, reversers, database, clock, limit, is_refused)
        try:
            with pace.batch(limit):
                turn.take()
        except (Refusal, PyMongoError) as error:
            is_lasting = _is_caused_by_record(error)
            if is_refused or not (is_lasting or (isinstance(error, TooMany) and limit > 1)):
                raise
            is_refused = limit == 1
            limit = max(limit // 2, 1)
        else:
            is_refused = False
            limit = min(limit * 2, largest)


def bring_back_late(
    reverser: Reverser, change: RecordChange, reason: str, undoing: Undoing
) -> None:
    """Restore a record after its undo has finished, and correct the undo's counts."""
    reverser.bring_back(change, undoing)
    record_brought_back(change, reason, undoing)
    counts = _count(undoing)
    update = {"$set": {"undo.counts": counts, "undo_left": sum(row["staying"] for row in counts)}}
    job_filter = {"_id": undoing.job["_id"]}
    undoing.database[jobs.COLLECTION].update_one(job_filter, update, session=undoing.session)
    uses.publish(undoing.database, undoing.events, undoing.at, undoing.session)


def record_brought_back(change: RecordChange, reason: str, undoing: Undoing) -> None:
    update = {
        "$set": {"outcome": "staying", "reason": reason, "undo_id": undoing.job["undo"]["id"]}
        | {"expires_at": max(change["expires_at"], undoing.job["undo_until"])},
        "$unset": {"copy": "", "revision": ""},
    }
    rows = undoing.database[changes.COLLECTION]
    rows.update_one({"_id": change["_id"]}, update, session=undoing.session)


def _is_caused_by_record(error: Refusal | PyMongoError) -> bool:
    if isinstance(error, PyMongoError):
        return is_data_error(error)
    return not isinstance(error, TooMany)


def _is_due(job: Document, database: Db, clock: Clock) -> bool:
    undo: UndoState = job["undo"]
    if undo["state"] not in RUNNING:
        return False
    if undo["awaited"] and undo["asked_at"]:
        return clock() - undo["asked_at"] >= _ASK_AGAIN_AFTER
    if undo["state"] == "undoing" and undo["step"] == "judge":
        # Another import may have checked rows against these records, and not yet written them.
        writing = {"state": {"$in": ["waiting", "writing"]}, "dry_run": False}
        return database[jobs.COLLECTION].find_one(writing, ["_id"]) is None
    return True


class _Turn:
    """The next transaction of a job. With ``is_refused``, its one change cannot be reverted."""

    def __init__(
        self,
        job: Document,
        reversers: Sequence[Reverser],
        database: Db,
        clock: Clock,
        limit: int,
        is_refused: bool,
    ) -> None:
        self._job = job
        self._undo: UndoState = job["undo"]
        self._reversers = reversers
        self._database = database
        self._now = clock()
        self._limit = limit
        self._is_refused = is_refused
        self._is_preview = self._undo["state"] == "checking"
        self._removed: Document = {"undo_id": self._undo["id"], "outcome": "undone"}

    def take(self) -> None:
        if self._undo["step"] == "finish" and not self._is_preview:
            self._clean_up()
        transaction(self._database, self._work)

    def _work(self, session: ClientSession) -> None:
        rows = self._database[jobs.COLLECTION]
        own_turn = {"_id": self._job["_id"], "undo.turn": self._undo["turn"]}
        if not rows.update_one(own_turn, {"$inc": {"undo.turn": 1}}, session=session).matched_count:
            return  # another worker has taken it, or a new preview has begun
        reason = self._undo["reason"] or IMPORT_UNDONE
        by = identity_of(self._undo)
        undoing = Undoing(self._job, by, reason, self._now, self._database, session)
        fields = {f"undo.{name}": value for name, value in self._take_step(undoing).items()}
        rows.update_one({"_id": self._job["_id"]}, {"$set": fields}, session=session)
        uses.publish(self._database, undoing.events, self._now, session)

    def _take_step(self, undoing: Undoing) -> Document:
        """Return the fields of the undo's next state."""
        step = self._undo["step"]
        if step == "finish":
            return self._finish(undoing)
        is_again = step in ("ask_again", "judge_again")
        if step in ("ask", "ask_again") or self._undo["awaited"]:  # or the replies are overdue
            return self._ask(undoing, is_again=is_again)
        for index in range(self._undo["kind_index"], len(self._reversers)):
            reverser = self._reversers[index]
            if batch := self._load_batch(reverser, undoing, is_again=is_again):
                progress = {"kind_index": index, "cursor": batch[-1]["_id"]}
                if is_again:
                    self._judge_again(reverser, batch, undoing)
                    return progress
                self._judge(reverser, batch, undoing)
                return progress | {"done": self._undo["done"] + len(batch)}
        return {"step": "finish" if is_again or self._is_preview else "ask_again"}

    def _select(self, *, is_again: bool) -> Document:
        if is_again:
            return self._removed | {"revision": {"$ne": None}}
        if self._undo["follows_preview"]:
            return {"undo_id": self._undo["id"], "outcome": "going"}
        return {"outcome": {"$ne": "undone"}}

    def _ask(self, undoing: Undoing, *, is_again: bool) -> Document:
        rows = self._database[changes.COLLECTION]
        session = undoing.session
        job_id = self._job["_id"]
        selected = self._select(is_again=is_again)
        check = uses.Check(job_id, new_id(), self._now)
        for reverser in self._reversers:
            if reverser.is_shared:
                query = {"$and": [of_job(job_id, reverser.kind), selected]}
                rows.update_many(
                    query | {"use": {"$ne": None}}, {"$unset": {"use": ""}}, session=session
                )
                asked = rows.find(query, ["record_id", "revision"], session=session)
                check.ask(reverser.kind, {row["record_id"]: row.get("revision") for row in asked})
        undoing.events.extend(check.events)
        state: Document = {"check_id": check.id, "awaited": check.awaited, "asked_at": self._now}
        # The next step is stored now, but ``_is_due`` holds it back while replies are awaited.
        state |= {"step": "judge_again" if is_again else "judge", "kind_index": 0, "cursor": ""}
        if not is_again:
            state["total"] = rows.count_documents(
                {"$and": [of_job(job_id), selected]}, session=session
            )
        return state

    def _load_batch(self, reverser: Reverser, undoing: Undoing, *, is_again: bool) -> Changes:
        cursor = self._undo["cursor"]
        is_begun = cursor.startswith(changes.change_id_of(self._job["_id"], reverser.kind, ""))
        return find_changes(
            self._database,
            of_job(self._job["_id"], reverser.kind),
            {"_id": {"$gt": cursor if is_begun else ""}},
            self._select(is_again=is_again),
            limit=min(self._limit, reverser.batch_size),
            session=undoing.session,
        )

    def _judge(self, reverser: Reverser, batch: Changes, undoing: Undoing) -> None:
        intact = [change for change in batch if not change.get("is_erased")]
        verdicts = zip(intact, reverser.judge(intact, undoing) if intact else (), strict=True)
        reasons = {change["_id"]: reason or change.get("use") for change, reason in verdicts}
        for change in batch:
            reason = reasons.get(change["_id"], "erased")
            if self._is_refused:
                reason = reason or "refused"
            change["undo_id"] = self._undo["id"]
            change["outcome"] = self._outcome_of(reason)
            change["reason"] = reason
        if going := [change for change in batch if change["outcome"] == "undone"]:
            reverser.revert(going, undoing)
        for change in going:
            change["expires_at"] = self._now + COPY_PERIOD
        writes = [UpdateOne({"_id": change["_id"]}, {"$set": _decided(change)}) for change in batch]
        self._database[changes.COLLECTION].bulk_write(writes, session=undoing.session)

    def _outcome_of(self, reason: str | None) -> Outcome:
        if reason:
            return "gone" if reason == GONE else "staying"
        return "going" if self._is_preview else "undone"

    def _judge_again(self, reverser: Reverser, batch: Changes, undoing: Undoing) -> None:
        for change, own_reason in zip(batch, reverser.judge_again(batch, undoing), strict=True):
            reason = own_reason or change.get("use")
            if reason and not (self._is_refused or change.get("is_erased")):
                reverser.bring_back(change, undoing)
                record_brought_back(change, reason, undoing)

    def _clean_up(self) -> None:
        rows = self._database[changes.COLLECTION]
        for reverser in self._reversers:
            query = {"$and": [of_job(self._job["_id"], reverser.kind), self._removed]}
            if record_ids := [row["record_id"] for row in rows.find(query, ["record_id"])]:
                reverser.finish(self._job, record_ids)
        if layout := self._job.get("layout"):  # the mistake may lie in the remembered choices
            remembered.forget(self._database, layout)

    def _finish(self, undoing: Undoing) -> Document:
        counts = _count(undoing)
        left = sum(count["staying"] for count in counts)
        has_undone = any(count["undone"] for count in counts) or not left
        if has_undone and not self._is_preview:
            update = {"$set": {"undone_at": self._now, "undo_left": left}}
            job_filter = {"_id": self._job["_id"]}
            self._database[jobs.COLLECTION].update_one(job_filter, update, session=undoing.session)
        state = "previewed" if self._is_preview else "done"
        return {"state": state, "counts": counts, "finished_at": self._now}


def _decided(change: RecordChange) -> Document:
    return {name: value for name, value in change.items() if name in _DECIDED_FIELDS}


def _count(undoing: Undoing) -> list[KindCount]:
    """Count the outcomes by kind. A preview's "going" changes are counted as ``undone``."""
    decided = {"undo_id": undoing.job["undo"]["id"], "outcome": {"$ne": "gone"}}
    is_staying = {"$eq": ["$outcome", "staying"]}
    sums = {
        "undone": {"$sum": {"$cond": [is_staying, 0, 1]}},
        "staying": {"$sum": {"$cond": [is_staying, 1, 0]}},
    }
    pipeline: list[Document] = [
        {"$match": {"$and": [of_job(undoing.job["_id"]), decided]}},
        {"$group": {"_id": "$kind", **sums}},
        {"$sort": {"_id": 1}},
    ]
    rows = undoing.database[changes.COLLECTION].aggregate(pipeline, session=undoing.session)
    return [
        KindCount(kind=row["_id"], undone=row["undone"], staying=row["staying"]) for row in rows
    ]
