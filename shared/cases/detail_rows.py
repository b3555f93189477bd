"""Arrange a case's values for its page.

The type's ``Layout`` divides the page into the header (heading, badges and subtitle), the lead (the
main fields, such as the problem reported) and the details (the remaining fields, at the side if
there is a lead).
"""

import re
from collections.abc import Iterable, Mapping, Sequence
from datetime import datetime
from functools import cached_property
from typing import Any, NamedTuple

from shared.cases.case_type import CaseType
from shared.cases.context import CaseContext, Record, value_at
from shared.cases.custom_fields import FormSettings
from shared.cases.dates import day_formatter, due_cell
from shared.cases.deadlines import DeadlineState
from shared.cases.display import (
    BIRTH_DATES,
    fields_named,
    format_for_summary,
    format_title,
    format_value,
)
from shared.cases.fields import CaseField
from shared.cases.layout import Cell
from shared.cases.names import PageNames
from shared.cases.transitions import merged_inputs
from shared.cases.views import CaseView, HistoryEntry
from shared.pages import t, words
from shared.time.periods import is_day
from shared.web import current

_SIDE_LENGTH = 60  # a longer text follows the lead, where there is room
MASK = "***"
# "Area (m²)" or 金额（元）, but not "Phone (optional)".
_LABEL_WITH_UNIT = re.compile(
    r"(.+?) ?[（(](%|元|天|岁|小时|分钟|平方米|工作日|yuan|days|working days|hours|minutes|m²)[）)]"
)


class FieldRow(NamedTuple):
    """A detail row. If its value is masked, ``reveals`` names the field."""

    label: str
    text: str
    href: str = ""
    reveals: str = ""
    badge: Cell | None = None


class CaseDisplay:
    """The rows and timeline of the detail page at ``url``. ``links`` names linked cases by id."""

    def __init__(
        self,
        case_type: CaseType,
        case: CaseView,
        history: Sequence[HistoryEntry],
        url: str,
        context: CaseContext,
        links: Mapping[str, str] | None = None,
    ) -> None:
        self._layout = case_type.layout
        self._links = links or {}
        self.case_type = case_type
        self.case = case
        self.history = history
        self._url = url
        values = [values for entry in history for values in (entry.values, entry.previous)]
        actors = [case.get("by"), *(entry.by for entry in history)]
        self.names = PageNames(case_type, [case, *values], context, actors)
        path = case.get(case_type.organisation.path) or ""
        self.settings: FormSettings = case_type.form_settings(path, context)
        dates = [
            value_at(case, field.stored_name)
            for field in case_type.fields
            if field.kind == "date" and field.name not in BIRTH_DATES
        ]
        self._format_day = day_formatter([*dates, case.get("at"), case.get("next_due")])

    def heading(self) -> str:
        return next((row.text for row in self._pick(self._layout.heading)), "")

    def badges(self) -> list[Cell]:
        """Return the layout's badges, and the deadline if it is near or past."""
        badges = []
        for field in fields_named(self.case_type, self._layout.badges):
            value = self.case.get(field.stored_name)
            # A multiple choice gets a badge for each chosen value.
            parts = [[key] for key in value or ()] if field.kind == "choices" else [value]
            for part in parts:
                texts = format_for_summary([field], {field.stored_name: part}, self.names)
                badges += [Cell(text, "secondary") for text in texts]
        deadlines = self.case_type.deadlines
        if deadlines and self.case.get("next_due"):
            due = due_cell(self.case["next_due"])
            is_named = len(deadlines) == 1 and self.case.has_content
            label = t(f"{deadlines[0].zh}：", f"{deadlines[0].en}: ") if is_named else ""
            if due.tone:  # a distant deadline has none
                badges.append(due._replace(text=label + due.text))
        return badges

    def subtitle(self) -> str:
        """Return what the heading leaves out of the type and number, then the layout's fields."""
        case_type = self.case_type
        case = self.case
        parts = []
        if self.heading() or (case.get("title") and not case_type.confidential):
            type_and_number = format_title(case_type, {"number": case.get("number")})
            parts.append(self._layout.type_label or type_and_number)
        return " · ".join([*parts, *(row.text for row in self._pick(self._layout.subtitle))])

    def lead(self) -> list[FieldRow]:
        """Return the page's opening fields. If there are any, long texts join them."""
        rows = self._pick(self._layout.lead)
        if not rows:
            return []
        too_long_for_side = [row for row in self._remaining_rows() if len(row.text) > _SIDE_LENGTH]
        return rows + too_long_for_side

    def cautions(self) -> list[FieldRow]:
        return self._pick(self._layout.cautions)

    def details(self) -> list[FieldRow]:
        """Return the values that the header and the lead do not show."""
        lead = self.lead()
        return [row for row in self._remaining_rows() if row not in lead]

    def filing(self) -> list[FieldRow]:
        """Return the organisation and the date, unless a field or the timeline states them."""
        case_type = self.case_type
        case = self.case
        rows = []
        organisation_id = case_type.organisation.id_of(case)
        stored_names = [field.stored_name for field in case_type.fields]
        if organisation_id and case_type.organisation.id not in stored_names:
            organisation = self.names.organisation(organisation_id)
            rows.append(FieldRow(t("组织", "Organisation"), organisation))
        if not case.has_content:
            rows.append(FieldRow(t("登记日期", "Recorded"), self._format_day(case["at"])))
        return rows

    def outcome(self) -> list[FieldRow]:
        """Return the inputs and time of each decision that is in force and not in the history."""
        rows = []
        logged = {entry.transition for entry in self.history}
        for name, transitions in self.case_type.summaries.items():
            if any(item.name in logged and item.logs_inputs for item in transitions):
                continue
            if (summary := self.case.get(name)) and not transitions[0].reopens:
                rows += self.build_rows(merged_inputs(transitions), summary)
                rows.append(FieldRow(t("处理时间", "Processed"), words.when(summary["at"])))
        return rows

    def deadlines(self) -> list[FieldRow]:
        rows = []
        next_due = self.case.get("next_due")
        for deadline in self.case_type.deadlines:
            state = self.case.get("deadlines", {}).get(deadline.name)
            # A finished case has no ``next_due``, and its unmet deadlines are left out.
            if state and (state["met_at"] or next_due):
                label = t(deadline.zh, deadline.en)
                badge = _deadline_badge(state)
                rows.append(FieldRow(label, self._format_due(state["due"]), badge=badge))
        # A reader of metadata gets the due time, but not the deadlines' names.
        if self.case_type.deadlines and next_due and not rows:
            rows.append(FieldRow(t("办理期限", "Due"), self._format_due(next_due)))
        return rows

    @cached_property
    def _field_rows(self) -> dict[str, FieldRow]:
        """The rows to show, by field name. "No" is left out, and zero unless it was required."""
        rows = {}
        for field in self.case_type.fields:
            value = value_at(self.case, field.stored_name)
            is_asked = field.required and not field.computed and field.kind != "yes"
            if field.name in self.case.masked:
                rows[field.name] = FieldRow(t(*field.words), value or MASK, reveals=field.name)
            elif value or (is_asked and field.name not in self.settings.hidden):
                row = self.build_row(field, value)
                rows[field.name] = move_unit(row) if field.kind in ("number", "measure") else row
        return {name: row for name, row in rows.items() if row.text}

    def _pick(self, names: Iterable[str]) -> list[FieldRow]:
        return [self._field_rows[name] for name in names if name in self._field_rows]

    def _remaining_rows(self) -> list[FieldRow]:
        """Return the rows that the layout puts nowhere else, and the custom fields.

        A value in the header is repeated if it has a link or a button, which the header lacks.
        """
        layout = self._layout
        heading = [name for name in layout.heading if name in self._field_rows][:1]
        in_header = (*heading, *layout.badges, *layout.subtitle)
        rows = [
            row
            for name, row in self._field_rows.items()
            if name not in (*layout.lead, *layout.omitted)
            and (name not in in_header or row.href or row.reveals)
        ]
        custom = self.settings.values_of(self.case)
        return rows + [
            self.build_row(field, value) for field, value in custom if value is not False
        ]

    def build_rows(self, fields: Iterable[CaseField], values: Record) -> list[FieldRow]:
        rows = (self.build_row(field, value_at(values, field.stored_name)) for field in fields)
        return [row for row in rows if row.text]

    def build_row(self, field: CaseField, value: Any) -> FieldRow:
        text = format_value(field, value, self.names)
        if text and field.kind == "case":
            text = self._links.get(value, text)
        elif text and field.kind == "date":
            is_birthday = field.name in BIRTH_DATES and is_day(str(value))
            text = words.full_date(value) if is_birthday else self._format_day(value)
        href = self._href(field, value) if text else ""
        return FieldRow(t(*field.words), text.capitalize() if field.kind == "yes" else text, href)

    def _format_due(self, due: datetime) -> str:
        return f"{self._format_day(due)} {words.clock(due)}".removesuffix(" 23:59")

    def _href(self, field: CaseField, value: Any) -> str:
        match field.kind:
            # Opening a profile appears in that person's access log, which could alert them.
            case "person" if not self.case_type.confidential:
                may_open = current().reaches("coordinator", self.names.person_path(value))
                return f"/office/people/{value}" if may_open else ""
            case "case":
                return f"{self.case_type.links[field.name].url}/{value}"
            case "file":
                return f"{self._url}/attachments/{value['attachment_id']}"
            case "phone" if "*" not in value:
                return f"tel:{value}"
            case _:
                return ""


def _deadline_badge(state: DeadlineState) -> Cell:
    met_at = state["met_at"]
    if met_at and met_at > state["due"]:
        return Cell(t("逾期处理", "Handled late"), "danger")
    if met_at:
        return Cell(t("按期处理", "Handled"), "success")
    if words.now() > state["due"]:
        return Cell(t("已逾期", "Overdue"), "danger")
    return Cell(t("待办", "Pending"), "warning")


def move_unit(row: FieldRow) -> FieldRow:
    """Move the unit from a form's label to the value: "Area (m²): 30" becomes "Area: 30 m²"."""
    if not (row.text and (match := _LABEL_WITH_UNIT.fullmatch(row.label))):
        return row
    label, unit = match.groups()
    unit = "个工作日" if unit == "工作日" else unit
    unit = unit.removesuffix("s") if row.text == "1" else unit
    return row._replace(label=label, text=row.text + (unit if unit == "%" else t(unit, f" {unit}")))
