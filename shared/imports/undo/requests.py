"""Start the preview of an undo, or the undo itself. Repeating either has no further effect.

Both only store a new ``UndoState`` in the import's job; steps.py then does the work.
"""

from collections.abc import Callable
from datetime import datetime

from pymongo.client_session import ClientSession

from shared.ids import command_id
from shared.impacts.domain import Consent, ImpactNotConfirmed
from shared.imports import jobs
from shared.imports.importer import Importer
from shared.imports.undo.state import (
    AlreadyUndone,
    State,
    UndoPreviewOutdated,
    UndoState,
    find_obstacle,
    is_undoing,
)
from shared.imports.undo.views import measure_undo
from shared.parsing.identity_numbers import redact
from shared.refusal import NotFound
from shared.security.auth import Identity
from shared.storage.mongo import Db, Document, transaction

_ROLES = ("coordinator", "administrator")


def start_preview(job_id: str, by: Identity, *, database: Db, now: datetime) -> Document:
    """Queue a preview and return the job, for which the caller must already be authorised.

    Raises the error that ``find_obstacle`` returns.
    """
    preview_id = command_id()

    def decide(job: Document, _: ClientSession) -> UndoState | None:
        if is_undoing(job) or job.get("undo", {}).get("id") == preview_id:
            return None
        if obstacle := find_obstacle(job, now):
            raise obstacle
        return _build_state(preview_id, "checking", by, now)

    return _replace_state(job_id, decide, database)


def start_undo(
    importer: Importer,
    job_id: str,
    by: Identity,
    consent: Consent,
    *,
    preview_id: str | None,
    reason: str,
    database: Db,
    now: datetime,
) -> Document:
    """Queue the undo and return the job. ``preview_id`` limits it to what that preview listed.

    Raises UndoPreviewOutdated, and as ``find_obstacle`` says.
    """
    undo_id = preview_id or command_id()

    def decide(job: Document, session: ClientSession) -> UndoState | None:
        latest = job.get("undo", {})
        obstacle = find_obstacle(job, now)
        is_repeat = latest.get("id") == undo_id and latest["state"] == "done"
        if is_undoing(job) or is_repeat or isinstance(obstacle, AlreadyUndone):
            return None
        if obstacle:
            raise obstacle
        seen = {"id": preview_id, "state": "previewed", "by": by.volunteer_id}
        if preview_id and any(latest.get(name) != value for name, value in seen.items()):
            raise UndoPreviewOutdated
        try:
            consent.check(lambda: measure_undo(importer, job, session))
        except ImpactNotConfirmed:  # its text is about shifts
            raise UndoPreviewOutdated from None
        state = _build_state(undo_id, "undoing", by, now)
        state["reason"] = redact(reason)
        state["follows_preview"] = bool(preview_id)
        return state

    return _replace_state(job_id, decide, database)


def _replace_state(
    job_id: str, decide: Callable[[Document, ClientSession], UndoState | None], database: Db
) -> Document:
    rows = database[jobs.COLLECTION]

    def work(session: ClientSession) -> Document:
        job = rows.find_one({"_id": job_id}, jobs.WITHOUT_FILES, session=session)
        if job is None:
            raise NotFound
        if state := decide(job, session):  # None leaves the job as it is
            # A new turn number stops a worker that is still acting on the former state.
            state["turn"] = job.get("undo", {}).get("turn", 0) + 1
            rows.update_one({"_id": job_id}, {"$set": {"undo": state}}, session=session)
            job["undo"] = state
        return job

    return transaction(database, work)


def _build_state(undo_id: str, state: State, by: Identity, now: datetime) -> UndoState:
    return {
        "id": undo_id,
        "state": state,
        "by": by.volunteer_id,
        "paths": {role: by.paths(role) for role in _ROLES},
        "reason": "",
        "at": now,
        "finished_at": None,
        "follows_preview": False,
        "step": "ask",
        "kind_index": 0,
        "cursor": "",
        "turn": 0,
        "check_id": "",
        "asked_at": None,
        "awaited": [],
        "done": 0,
        "total": 0,
        "counts": [],
    }
