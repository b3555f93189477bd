"""Take back an import's hours as part of its undo: reverse those credited, and reject the rest."""

from functools import partial

from pymongo.client_session import ClientSession

from services.volunteers.context import Context
from services.volunteers.imports.earlier_hours.domain import (
    Decision,
    HoursImport,
    Status,
    can_reverse,
)
from services.volunteers.imports.earlier_hours.operations.repeated_rows import find_dependent_import
from services.volunteers.imports.earlier_hours.operations.reversal_impact import measure_reversal
from services.volunteers.imports.import_undo.domain import HOURS
from shared.fields import Words
from shared.impacts.domain import Impact
from shared.impacts.pages import describe_voided_length
from shared.imports.undo.reasons import GONE
from shared.imports.undo.reverser import Changes, Label, Reverser, Undoing
from shared.language.english import agree
from shared.pages.words import t
from shared.security.auth import Identity
from shared.storage.mongo import Document

_EFFECT_ZH = (
    "这次导入的时长全部撤销，并通知志愿者；列有这些时长的证明随之失效。"
    "随时长发放的时间币收回，已花掉的人余额变为负数。后来导入的表格也有的行，改记在那次导入名下。"
)
_EFFECT_EN = (
    "Credited hours are reversed, and the volunteers are told. Pending ones are dropped. "
    "Certificates that list them become invalid. Their time credits are taken back, so anybody "
    "who has spent them gets a negative balance. Rows that a later import also has pass to it."
)


class ImportedHours(Reverser):
    """The undo of all hours of one import.

    The import records them as a single change, under its job's id. So ``judge`` returns one
    verdict: None to undo it, GONE if nothing is left to undo, or the reason why the hours stay.
    """

    kind = HOURS
    title = ("本次导入的全部时长", "All hours of this import")
    effect = (_EFFECT_ZH, _EFFECT_EN)
    shows_reason = True
    has_extent = True

    def __init__(self, context: Context) -> None:
        self._context = context
        self._repository = context.store.earlier_hours

    def judge(self, changes: Changes, undoing: Undoing) -> list[str | None]:
        record = self._repository.find(undoing.job["_id"], undoing.session)
        has_hours = record and (can_reverse(record) or record["status"] == "pending")
        if has_hours and find_dependent_import(
            undoing.job["_id"], self._repository, undoing.session
        ):
            return ["later_import"]
        return [None if has_hours else GONE]

    def revert(self, changes: Changes, undoing: Undoing) -> None:
        key = undoing.job["_id"]
        record = self._repository.find(key, undoing.session)
        is_credited = record is not None and can_reverse(record)
        decision = Decision(
            action="reverse" if is_credited else "reject",
            by=undoing.by.volunteer_id,
            at=undoing.at,
            reason=undoing.reason,
        )
        # "reversing" only starts the reversal. The background job in crediting.py carries it out.
        status: Status = "reversing" if is_credited else "rejected"
        self._repository.decide(key, status, decision, undoing.session)
        self._repository.delete_pending(key, undoing.session)

    def word_extent(self, job: Document) -> Words:
        record = self._repository.find(job["_id"])
        if not (record and can_reverse(record)):  # nothing is credited yet, or any longer
            return "导入的时长", "the imported hours"
        count = len(self._measure(record).people)
        return f"{count} 人的时长", agree(f"the hours of {count} volunteer[s]", count)

    def measure(self, job: Document, session: ClientSession | None = None) -> Impact:
        record = self._repository.find(job["_id"], session)
        if not (record and can_reverse(record)):
            return Impact()
        if session is None:
            return self._measure(record)
        return measure_reversal(record, self._context, session)

    def label(self, changes: Changes, by: Identity) -> list[Label | None]:
        records = (self._repository.find(change["record_id"]) for change in changes)
        return [self._label(record) if record else None for record in records]

    def _label(self, record: HoursImport) -> Label:
        parts = [record["source"]]
        if can_reverse(record):
            impact = self._measure(record)
            count = len(impact.people)
            parts.append(t(f"{count}人", agree(f"{count} volunteer[s]", count)))
            parts.append(describe_voided_length(impact))
        elif record["status"] == "pending":
            parts.append(t("尚未计入", "Not credited yet"))
        return Label(" · ".join(parts), f"/office/people/import-hours/records/{record['_id']}")

    def _measure(self, record: HoursImport) -> Impact:
        return self._context.store.transaction(partial(measure_reversal, record, self._context))
