"""Arrange a case's values for its page.

The type's ``Layout`` divides the page into the header (heading, badges and subtitle), the lead (the
main fields, such as the problem reported) and the details (the remaining fields, at the side if
there is a lead).
"""

import re
from collections.abc import Iterable, Mapping, Sequence
from datetime import datetime, time
from functools import cached_property
from typing import Any, NamedTuple

from shared.cases.case_type import CaseType
from shared.cases.context import CaseContext, Record, value_at
from shared.cases.custom_fields import FormSettings
from shared.cases.dates import day_formatter, due_cell, format_day, local_day
from shared.cases.display import (
    BIRTH_DATES,
    fields_named,
    format_for_summary,
    format_title,
    format_value,
)
from shared.cases.fields import CaseField
from shared.cases.layout import Cell, TimelineEvent
from shared.cases.names import PageNames
from shared.cases.schemas import CORRECTION, REASON, RETENTION_INPUTS
from shared.cases.transitions import merged_inputs
from shared.cases.views import CaseView, HistoryEntry
from shared.fields import Words
from shared.pages import t, words
from shared.time.periods import is_day
from shared.web import current

_SIDE_LENGTH = 60  # a longer text follows the lead, where there is room
MASK = "***"
# "Area (m²)" or 金额（元）, but not "Phone (optional)".
_LABEL_WITH_UNIT = re.compile(
    r"(.+?) ?[（(](%|元|天|岁|小时|分钟|平方米|工作日|yuan|days|working days|hours|minutes|m²)[）)]"
)
ACTION_LABELS: dict[str, Words] = {
    "transition": ("办理", "Action"),
    "edit": ("修改", "Edited"),
    "correction": ("更正", "Correction"),
    "access_request": ("说明理由后查看", "Opened with a reason"),
    "retention": ("保管与销毁", "Retention"),
    "lock": ("封存", "Locked"),
    "unlock": ("解除封存", "Unlocked"),
    "destroy": ("销毁", "Destroyed"),
}


class FieldRow(NamedTuple):
    """A detail row. If its value is masked, ``reveals`` names the field."""

    label: str
    text: str
    href: str = ""
    reveals: str = ""
    badge: Cell | None = None


class TimelineItem(NamedTuple):
    """A line of a timeline. Those from the case's own history have an ``entry``."""

    event: TimelineEvent
    entry: HistoryEntry | None = None
    rows: Sequence[FieldRow] = ()
    corrected_by: Sequence[int] = ()

    @property
    def is_correctable(self) -> bool:
        return bool(self.entry and self.entry.action == "transition" and self.rows)

    @property
    def moment(self) -> datetime:
        """The time to sort by. An event with only a date is last, unless recorded on that day."""
        at = self.event.at
        if isinstance(at, datetime):
            return at
        if (recorded_at := self.event.recorded_at) and local_day(recorded_at) == at:
            return recorded_at
        return datetime.combine(at, time.max, words.zone())

    @property
    def byline(self) -> str:
        at = self.event.at
        clock = f" {words.clock(at)}" if isinstance(at, datetime) else ""
        return " · ".join(filter(None, [format_day(at) + clock, *self.event.details]))


def entry_label(case_type: CaseType, entry: HistoryEntry) -> str:
    labels = {item.name: (item.zh, item.en) for item in case_type.transitions}
    return t(*labels.get(entry.transition or "", ACTION_LABELS[entry.action]))


def entry_fields(case_type: CaseType, entry: HistoryEntry) -> Sequence[CaseField]:
    """Return the fields that describe a history entry's values."""
    for transition in case_type.transitions:
        if transition.name == entry.transition:
            return transition.inputs
    if entry.action == "retention":
        return RETENTION_INPUTS
    return case_type.fields if entry.action == "edit" else (CORRECTION, REASON)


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
        self._type = case_type
        self._case = case
        self._history = history
        self._url = url
        values = [values for entry in history for values in (entry.values, entry.previous)]
        actors = [case.get("by"), *(entry.by for entry in history)]
        self.names = PageNames(case_type, [case, *values], context, actors)
        path = case.get(case_type.organisation.path) or ""
        self._settings: FormSettings = case_type.form_settings(path, context)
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
        for field in fields_named(self._type, self._layout.badges):
            value = self._case.get(field.stored_name)
            # A multiple choice gets a badge for each chosen value.
            parts = [[key] for key in value or ()] if field.kind == "choices" else [value]
            for part in parts:
                texts = format_for_summary([field], {field.stored_name: part}, self.names)
                badges += [Cell(text, "secondary") for text in texts]
        deadlines = self._type.deadlines
        if deadlines and self._case.get("next_due"):
            due = due_cell(self._case["next_due"])
            is_named = len(deadlines) == 1 and self._case.has_content
            label = t(f"{deadlines[0].zh}：", f"{deadlines[0].en}: ") if is_named else ""
            if due.tone:  # a distant deadline has none
                badges.append(due._replace(text=label + due.text))
        return badges

    def subtitle(self) -> str:
        """Return what the heading leaves out of the type and number, then the layout's fields."""
        case_type = self._type
        case = self._case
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
        case_type = self._type
        case = self._case
        rows = []
        organisation_id = case_type.organisation.id_of(case)
        stored_names = [field.stored_name for field in case_type.fields]
        if organisation_id and case_type.organisation.id not in stored_names:
            organisation = self.names.organisation(organisation_id)
            rows.append(FieldRow(t("组织", "Organisation"), organisation))
        if not case.has_content:
            rows.append(FieldRow(t("登记日期", "Recorded"), self._format_day(case["at"])))
        return rows

    def attachments(self, entries: Iterable[HistoryEntry]) -> list[FieldRow]:
        """Return the files of these history entries, each labelled with its time."""
        return [
            row._replace(label=words.when(entry.at))
            for entry in entries
            if entry.action == "transition"
            for row in self._rows(
                (field for field in entry_fields(self._type, entry) if field.kind == "file"),
                entry.values,
            )
        ]

    def outcome(self) -> list[FieldRow]:
        """Return the inputs and time of each decision that is in force and not in the history."""
        rows = []
        logged = {entry.transition for entry in self._history}
        for name, transitions in self._type.summaries.items():
            if any(item.name in logged and item.logs_inputs for item in transitions):
                continue
            if (summary := self._case.get(name)) and not transitions[0].reopens:
                rows += self._rows(merged_inputs(transitions), summary)
                rows.append(FieldRow(t("处理时间", "Processed"), words.when(summary["at"])))
        return rows

    def deadlines(self) -> list[FieldRow]:
        rows = []
        for deadline in self._type.deadlines:
            state = self._case.get("deadlines", {}).get(deadline.name)
            # A finished case has no ``next_due``, and its unmet deadlines are left out.
            if state and (state["met_at"] or self._case.get("next_due")):
                is_late = (state["met_at"] or words.now()) > state["due"]
                if state["met_at"]:
                    note = t("逾期处理", "Handled late") if is_late else t("按期处理", "Handled")
                    tone = "danger" if is_late else "success"
                else:
                    note = t("已逾期", "Overdue") if is_late else t("待办", "Pending")
                    tone = "danger" if is_late else "warning"
                label = t(deadline.zh, deadline.en)
                rows.append(FieldRow(label, self._format_due(state["due"]), badge=Cell(note, tone)))
        # A reader of metadata gets the due time, but not the deadlines' names.
        if self._type.deadlines and not rows and (due := self._case.get("next_due")):
            rows.append(FieldRow(t("办理期限", "Due"), self._format_due(due)))
        return rows

    def timeline(
        self, events: Iterable[TimelineEvent] = (), *, is_first_page: bool, is_last_page: bool
    ) -> list[TimelineItem]:
        """Merge events with the history and the case's creation, newest first."""
        # Corrections refer to entries by number, also to those on a later page.
        is_numbered = not is_first_page or any(entry.corrects for entry in self._history)
        items = [*map(TimelineItem, events)]
        items += [self._history_item(entry, is_numbered=is_numbered) for entry in self._history]
        if is_last_page and self._case.has_content:
            creator = self._case.get("by") if self._type.has_timeline else None
            details = [self.names.person(creator)] if creator else []
            created = TimelineEvent(self._case["at"], t("登记", "Recorded"), details=details)
            items.append(TimelineItem(created))
        return sorted(items, key=lambda item: item.moment, reverse=True)

    def _history_item(self, entry: HistoryEntry, *, is_numbered: bool) -> TimelineItem:
        labels = (
            item.past_label for item in self._type.transitions if item.name == entry.transition
        )
        label = t(*next(labels, ACTION_LABELS[entry.action]))
        if entry.corrects:
            label = t(f"更正第{entry.corrects}条记录", f"Correction of entry {entry.corrects}")
        details = [self.names.person(entry.by)] if entry.by else []
        if is_numbered:
            details.append(t(f"第{entry.sequence}条", f"entry {entry.sequence}"))
        return TimelineItem(
            TimelineEvent(entry.at, label, details=details),
            entry,
            self._entry_rows(entry),
            [later.sequence for later in self._history if later.corrects == entry.sequence],
        )

    @cached_property
    def _field_rows(self) -> dict[str, FieldRow]:
        """The rows to show, by field name. "No" is left out, and zero unless it was required."""
        rows = {}
        for field in self._type.fields:
            value = value_at(self._case, field.stored_name)
            is_asked = field.required and not field.computed and field.kind != "yes"
            if field.name in self._case.masked:
                rows[field.name] = FieldRow(t(*field.words), value or MASK, reveals=field.name)
            elif value or (is_asked and field.name not in self._settings.hidden):
                row = self._row(field, value)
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
        custom = self._settings.values_of(self._case)
        return rows + [self._row(field, value) for field, value in custom if value is not False]

    def _entry_rows(self, entry: HistoryEntry) -> list[FieldRow]:
        if entry.action != "edit":
            return self._input_rows(entry)
        old = self._edited_texts(entry.previous)
        new = self._edited_texts(entry.values)
        masked = {t(*field.words) for field in self._type.masked_fields}
        rows = []
        for label in old | new:
            empty = MASK if label in masked else t("（空）", "(empty)")
            # Two different values can have the same mask, so a masked field is always listed.
            if old.get(label) != new.get(label) or label in masked:
                rows.append(
                    FieldRow(label, f"{old.get(label) or empty} → {new.get(label) or empty}")
                )
        return rows

    def _input_rows(self, entry: HistoryEntry) -> list[FieldRow]:
        """Return the values that were entered with a history entry.

        A text that is the only input has no label. A time on the entry's own day has no date.
        """
        fields = entry_fields(self._type, entry)
        rows = []
        for field in fields:
            value = value_at(entry.values, field.stored_name)
            row = self._row(field, value)
            if field.kind == "prose" and len(fields) == 1:
                row = row._replace(label="")
            elif isinstance(value, datetime) and local_day(value) == local_day(entry.at):
                row = row._replace(text=words.clock(value))
            rows.append(row)
        return [row for row in rows if row.text]

    def _edited_texts(self, values: Record) -> dict[str, str]:
        fields = (field for field in self._type.fields if field.stored_name in values)
        pairs = [(field, values[field.stored_name]) for field in fields]
        rows = (self._row(*pair) for pair in pairs + self._settings.values_of(values))
        return {row.label: row.text for row in rows}

    def _rows(self, fields: Iterable[CaseField], values: Record) -> list[FieldRow]:
        rows = (self._row(field, value_at(values, field.stored_name)) for field in fields)
        return [row for row in rows if row.text]

    def _row(self, field: CaseField, value: Any) -> FieldRow:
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
            case "person" if current().has("coordinator") and not self._type.confidential:
                return f"/office/people/{value}"
            case "case":
                return f"{self._type.links[field.name].url}/{value}"
            case "file":
                return f"{self._url}/attachments/{value['attachment_id']}"
            case "phone" if "*" not in value:
                return f"tel:{value}"
            case _:
                return ""


def move_unit(row: FieldRow) -> FieldRow:
    """Move the unit from a form's label to the value: "Area (m²): 30" becomes "Area: 30 m²"."""
    if not (row.text and (match := _LABEL_WITH_UNIT.fullmatch(row.label))):
        return row
    label, unit = match.groups()
    unit = "个工作日" if unit == "工作日" else unit
    unit = unit.removesuffix("s") if row.text == "1" else unit
    return row._replace(label=label, text=row.text + (unit if unit == "%" else t(unit, f" {unit}")))
