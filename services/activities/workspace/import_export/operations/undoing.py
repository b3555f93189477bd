"""Undo an import of activities: delete its drafts, and void its archived activities."""

from services.activities.context import Context
from services.activities.core.programme.domain import payloads
from services.activities.core.programme.domain.records import Activity
from services.activities.core.programme.store.writer import Announcement
from services.activities.core.voiding import domain as voiding_domain
from services.activities.store.references import REFERENCES
from shared.contracts.activities import ActivityCancelled, ActivityChanged
from shared.imports.store.changes import RecordChange
from shared.imports.undo.reasons import GONE
from shared.imports.undo.reverser import Changes, Label, Reverser, Undoing, list_record_ids
from shared.security.auth import Identity
from shared.storage.references import find_referenced

DRAFT = "draft"
ARCHIVED = "activity"


class _ActivityReverser(Reverser):
    batch_size = 50

    def __init__(self, context: Context) -> None:
        self._activities = context.store.activities

    def judge(self, changes: Changes, undoing: Undoing) -> list[str | None]:
        verdicts = []
        for change, use in zip(changes, self.judge_again(changes, undoing), strict=True):
            activity = self._activities.get(change["record_id"], undoing.session)
            verdicts.append(_find_obstacle(activity, undoing.by) or use)
        return verdicts

    def judge_again(self, changes: Changes, undoing: Undoing) -> list[str | None]:
        ids = list_record_ids(changes)
        uses = find_referenced(undoing.database, REFERENCES, ARCHIVED, ids, {}, undoing.session)
        return [uses.get(change["record_id"]) for change in changes]

    def label(self, changes: Changes, by: Identity) -> list[Label | None]:
        labels = {
            key: Label(activity["title"], f"/activities/{key}")
            for key, activity in self._activities.get_many(list_record_ids(changes)).items()
            if by.reaches("coordinator", activity["organisation_path"])
        }
        return [labels.get(change["record_id"]) for change in changes]


def _find_obstacle(activity: Activity | None, by: Identity) -> str | None:
    if activity is None or activity.get("voided"):
        return GONE
    unedited_revision = 2 if activity.get("handed_over_from") else 1  # a merger is no edit
    if activity["revision"] != unedited_revision or activity.get("picture_id"):
        return "edited"
    return None if by.reaches("coordinator", activity["organisation_path"]) else "out_of_scope"


class Drafts(_ActivityReverser):
    kind = DRAFT
    title = ("活动草稿", "Draft activities")
    effect = ("导入的活动草稿将被删除。", "The imported drafts are deleted.")

    def revert(self, changes: Changes, undoing: Undoing) -> None:
        for key in list_record_ids(changes):
            self._activities.discard(
                self._activities.require(key, undoing.session), undoing.session
            )


class ArchivedActivities(_ActivityReverser):
    kind = ARCHIVED
    title = ("归档的历史活动", "Archived activities")
    effect = (
        "这些活动将作废，不再列出，也不再计入统计。",
        "These activities are voided, and no longer appear in lists or statistics.",
    )
    is_shared = True

    def revert(self, changes: Changes, undoing: Undoing) -> None:
        at = undoing.at
        for change in changes:
            activity = self._activities.require(change["record_id"], undoing.session)
            updates = voiding_domain.void(activity, undoing.reason, undoing.by.volunteer_id, at)
            updates["is_folded"] = True  # hides it from activity lists
            updates["import_undone"] = True
            details = {"voided": True, "reason": undoing.reason}
            details["cancelled_at"] = payloads.format_timestamp(at)
            announcement = Announcement(ActivityCancelled, details)
            voided = self._activities.apply(activity, updates, at, announcement, undoing.session)
            change["revision"] = voided["revision"]  # has its use checked once more

    def bring_back(self, change: RecordChange, undoing: Undoing) -> None:
        at = undoing.at
        activity = self._activities.require(change["record_id"], undoing.session)
        if activity.get("voided"):
            updates = voiding_domain.restore(activity, undoing.reason, undoing.by.volunteer_id, at)
            announcement = Announcement(ActivityChanged, {"voided": False, "changes": ["status"]})
            self._activities.apply(activity, updates, at, announcement, undoing.session)
