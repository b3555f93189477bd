"""The pages of a confidential case: access request, access log and retention."""

from collections.abc import Sequence
from datetime import date, datetime
from typing import NamedTuple

from shared.cases.case_type import CaseType
from shared.cases.context import CaseContext
from shared.cases.dates import local_day
from shared.cases.detail_rows import FieldRow
from shared.cases.layout import Cell
from shared.cases.names import PageNames
from shared.cases.retention import STAGES, RetentionStatus
from shared.cases.views import AccessLogEntry
from shared.fields import Words
from shared.pages import t, words

_ACCESS_LABELS: dict[str, Words] = {
    "view": ("查看", "Viewed"),
    "history": ("查看办理记录", "Viewed the history"),
    "edit": ("打开修改页面", "Opened for editing"),
    "write": ("登记或办理", "Saved a change"),
    "reveal": ("显示完整信息", "Revealed"),
    "download": ("下载附件", "Downloaded an attachment"),
    "export": ("导出", "Exported"),
    "match": ("重复登记", "Entered a duplicate"),
}


class AccessRow(NamedTuple):
    actor: str
    number: str
    """Identifies the reader even if a namesake is not in the log."""
    action: str
    at: datetime
    reason: str

    @property
    def day(self) -> date:
        return local_day(self.at)

    @property
    def clock(self) -> str:
        return words.clock(self.at)


def access_rows(
    case_type: CaseType, entries: Sequence[AccessLogEntry], context: CaseContext
) -> list[AccessRow]:
    names = PageNames(case_type, (), context, (entry["by"] for entry in entries))
    labels = {field.name: t(*field.words) for field in case_type.fields}
    return [
        AccessRow(
            names.person_name(entry["by"]) or names.person(entry["by"]),
            names.person_number(entry["by"]),
            " · ".join(
                filter(None, [t(*_ACCESS_LABELS[entry["action"]]), labels.get(entry["field"])])
            ),
            entry["at"],
            entry["reason"],
        )
        for entry in entries
    ]


def retention_rows(
    case_type: CaseType, status: RetentionStatus, context: CaseContext
) -> list[FieldRow]:
    people = {
        t("保全人", "Hold placed by"): status["held_by"],
        t("提议人", "Proposed by"): status["proposed_by"],
        t("批准人", "Approved by"): status["approved_by"],
    }
    names = PageNames(case_type, (), context, people.values())
    destroy_at = status["destroy_at"]
    closed_on = status["closed_on"]
    keep_until = status["keep_until"]
    not_closed = t("尚未办结", "Not closed yet")
    not_started = "" if closed_on else t("自办结后起算", "Counted from the closing date")
    values = {
        t("编号", "Number"): status["number"],
        t("办结日期", "Closed on"): words.full_date(closed_on) if closed_on else not_closed,
        t("保管期限", "Retention period"): not_started,
        t("至少保管至", "Keep at least until"): keep_until and words.full_date(keep_until),
        **{label: names.person(person_id) for label, person_id in people.items() if person_id},
        t("销毁时间", "Destruction"): destroy_at and words.when(destroy_at),
    }
    stage = FieldRow(t("状态", "Status"), "", badge=Cell(t(*STAGES[status["stage"]]), "info"))
    return [stage, *(FieldRow(label, str(value)) for label, value in values.items() if value)]
