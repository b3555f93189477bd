"""The state of an undo, which is stored in its import's job, and whether one is possible.

undo        the latest preview or undo: see ``UndoState``
undo_until  the end of the time in which the import can be undone; absent if it has no log
undone_at   when an undo last took something back
undo_left   the number of changes that it left

A preview goes from the state "checking" to "previewed", and an undo from "undoing" to "done".
steps.py describes the steps within them.
"""

from datetime import datetime
from typing import Literal, TypedDict

from shared.imports import jobs
from shared.imports.store.changes import UNDO_PERIOD
from shared.refusal import Conflict
from shared.security.auth import Grant, Identity
from shared.storage.mongo import Db, Document

State = Literal["checking", "previewed", "undoing", "done"]
Step = Literal["ask", "judge", "ask_again", "judge_again", "finish"]
RUNNING = ("checking", "undoing")


class KindCount(TypedDict):
    kind: str
    undone: int  # in a preview, to be undone
    staying: int


class UndoState(TypedDict):
    id: str
    state: State
    by: str
    paths: dict[str, list[str]]  # the subtrees in which the user ``by`` holds each role
    reason: str
    at: datetime
    finished_at: datetime | None
    follows_preview: bool  # only what the preview listed is undone
    step: Step
    kind_index: int  # the kind of change being judged, as an index into the importer's reversers
    cursor: str  # the last change of that kind that was judged
    turn: int  # counts the transactions, so that two workers cannot take the same one
    check_id: str  # of the latest round of questions to other services; see uses.py
    asked_at: datetime | None
    awaited: list[str]  # "<service>/<part>" of each missing reply
    done: int
    total: int
    counts: list[KindCount]


class NothingImported(Conflict):
    zh = "这份表格没有导入任何内容，或仍在导入，没有可撤销的。"
    en = "This file imported nothing, or is still being imported, so there is nothing to undo."


class ImportedBeforeUndo(Conflict):
    zh = "这次导入是在系统升级前完成的，当时没有记下改动，无法撤销。请逐条修改。"
    en = (
        "This import was made before an upgrade, when changes were not recorded, so it cannot be "
        "undone. Correct its records one by one."
    )


class UndoPeriodOver(Conflict):
    zh = "导入已超过{days}天，无法撤销。请逐条修改。"
    en = "An import can be undone for {days} days, and they are over. Correct its records by hand."


class AlreadyUndone(Conflict):
    zh = "这次导入已经撤销。"
    en = "This import has already been undone."


class UndoPreviewOutdated(Conflict):
    zh = "尚未撤销：将撤销的记录清单刚刚更新。请核对后再次确认。"
    en = (
        "Nothing was undone, because the list of records to undo has just been updated. "
        "Check it and confirm again."
    )


def has_imported(job: Document) -> bool:
    return job["state"] == "done" and not job["dry_run"] and job["accepted"] > 0


def find_obstacle(job: Document, now: datetime) -> Conflict | None:
    """Return the reason why the import cannot be undone, if there is one."""
    if not has_imported(job):
        return NothingImported()
    if "undo_until" not in job:
        return ImportedBeforeUndo()
    if job.get("undone_at") and not job["undo_left"]:
        return AlreadyUndone()
    if now >= job["undo_until"]:
        return UndoPeriodOver(days=UNDO_PERIOD.days)
    return None


def can_undo(database: Db, job_id: str, now: datetime) -> bool:
    """Check for an import whose job has not expired, and that has no obstacle."""
    job = database[jobs.COLLECTION].find_one({"_id": job_id}, jobs.WITHOUT_FILES)
    return job is not None and find_obstacle(job, now) is None


def is_undoing(job: Document) -> bool:
    return bool(job.get("undo", {}).get("state") == "undoing")


def identity_of(undo: UndoState) -> Identity:
    """Return who asked for the undo, with the roles that she had then."""
    grants = (Grant(role, path) for role, paths in undo["paths"].items() for path in paths)
    return Identity(undo["by"], "", tuple(grants))
