"""Delete the honours and training records that an import added."""

from services.hours.benefits.recognition.cases.honours import HONOURS, honour_event_data
from services.hours.benefits.recognition.cases.trainings import TRAININGS
from services.hours.context import Context
from shared.cases import CaseChange
from shared.cases.import_undo import AddedCases
from shared.contracts.hours_rewards import HonourRevoked
from shared.imports.jobs import submitters
from shared.imports.store.changes import RecordChange
from shared.imports.undo.reverser import Undoing
from shared.storage.mongo import Document


class _AddedRecords(AddedCases):
    def find_obstacle(self, case: Document, change: RecordChange, undoing: Undoing) -> str | None:
        """Leave her own record to a colleague, unless she imported it herself."""
        by = undoing.by.volunteer_id
        return "own" if case["volunteer_id"] == by and by not in submitters(undoing.job) else None

    def name(self, case: Document) -> str:
        person = self.context.store.replicas.person(case["volunteer_id"]) or {}
        return " · ".join(filter(None, (person.get("name"), case["title"], case["date"])))


class AddedHonours(_AddedRecords):
    kind = "honour"
    title = ("荣誉", "Honours")
    effect = ("删除记录，并通知本人。", "The records are deleted, and the volunteers are notified.")
    shows_reason = True

    def __init__(self, context: Context) -> None:
        super().__init__(HONOURS, context)

    def on_discard(self, change: CaseChange, undoing: Undoing) -> None:
        change.publish(HonourRevoked, **honour_event_data(change.record), reason=undoing.reason)


class AddedTrainings(_AddedRecords):
    kind = "training"
    title = ("培训记录", "Training records")
    effect = ("删除记录。", "The records are deleted.")

    def __init__(self, context: Context) -> None:
        super().__init__(TRAININGS, context)
