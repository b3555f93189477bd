"""Read and format cases for printed and exported documents."""

from collections.abc import Sequence
from datetime import datetime
from typing import Any

from services.registers.context import Context
from shared.cases import CaseField, CaseRepository, CaseType, CaseView, Record
from shared.cases.display import format_value
from shared.cases.names import Names
from shared.cases.refusals import ActionNotAllowed
from shared.cases.views import HistoryEntry
from shared.pages import t
from shared.security.auth import Identity


def check_can_export(cases: CaseRepository, case_id: str, user: Identity) -> None:
    if not cases.permissions(case_id, by=user).can_export:
        raise ActionNotAllowed


def export_case(cases: CaseRepository, case_id: str, reason: str, user: Identity) -> CaseView:
    """Return a case unmasked, and log the reason. Raises NoSuchCase, ActionNotAllowed."""
    check_can_export(cases, case_id, user)
    for case in cases.export({"_id": case_id}, reason, by=user):
        return case
    raise ActionNotAllowed  # access ended after the check


def full_history(cases: CaseRepository, case_id: str, user: Identity) -> list[HistoryEntry]:
    """Return all entries, oldest first."""
    return cases.whole_history(case_id, by=user)[::-1]


def field_lines(
    fields: Sequence[CaseField], values: Record, names: Names, context: Context, empty: str = ""
) -> list[str]:
    texts = (
        (field, paper_value(field, values.get(field.name), names, context) or empty)
        for field in fields
    )
    return [f"{t(*field.words)}{t('：', ': ')}{text}" for field, text in texts if text]


def paper_value(field: CaseField, value: Any, names: Names, context: Context) -> str:
    """Format a value for paper, where a date always needs its year."""
    if value and field.kind in ("date", "moment"):
        return local_time(value, context) if field.kind == "moment" else str(value)
    return format_value(field, value, names)


def local_time(moment: datetime, context: Context) -> str:
    return moment.astimezone(context.zone).strftime("%Y-%m-%d %H:%M")


def export_footer(case_type: CaseType, user: Identity, context: Context) -> str:
    exporter = Names(case_type, (), context, [user.volunteer_id]).person(user.volunteer_id)
    time = local_time(context.clock(), context)
    return t(
        f"含个人隐私，请妥善保管。导出人：{exporter}，{time}",
        f"Confidential. Exported by {exporter} on {time}",
    )


def cell_of(field: CaseField, value: Any, names: Names) -> str | int | None:
    """Return a field's table cell: numbers and ISO dates unchanged, anything else as text."""
    is_raw = field.kind in ("number", "measure", "date")
    return value if is_raw else format_value(field, value, names)
