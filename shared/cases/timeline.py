"""Turn a case's history into the timeline and the list of files on its page."""

from collections.abc import Iterable, Sequence
from datetime import datetime, time
from typing import NamedTuple

from shared.cases.case_type import CaseType
from shared.cases.context import Record, value_at
from shared.cases.dates import format_day, local_day
from shared.cases.detail_rows import MASK, CaseDisplay, FieldRow
from shared.cases.fields import CaseField
from shared.cases.layout import TimelineEvent
from shared.cases.schemas import CORRECTION, REASON, RETENTION_INPUTS
from shared.cases.views import HistoryEntry
from shared.fields import Words
from shared.pages import t, words

_ACTION_LABELS: dict[str, Words] = {
    "transition": ("办理", "Action"),
    "edit": ("修改", "Edited"),
    "correction": ("更正", "Correction"),
    "access_request": ("说明理由后查看", "Opened with a reason"),
    "retention": ("保管与销毁", "Retention"),
    "lock": ("封存", "Locked"),
    "unlock": ("解除封存", "Unlocked"),
    "destroy": ("销毁", "Destroyed"),
}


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
    return t(*labels.get(entry.transition or "", _ACTION_LABELS[entry.action]))


def entry_fields(case_type: CaseType, entry: HistoryEntry) -> Sequence[CaseField]:
    """Return the fields that describe a history entry's values."""
    for transition in case_type.transitions:
        if transition.name == entry.transition:
            return transition.inputs
    if entry.action == "retention":
        return RETENTION_INPUTS
    if entry.action == "edit":
        return (*case_type.fields, *case_type.edit_inputs)
    return (CORRECTION, REASON)


class Timeline:
    """One page of a case's history, formatted by the display that was built with that page."""

    def __init__(self, display: CaseDisplay) -> None:
        self._display = display
        self._type = display.case_type
        self._case = display.case
        self._history = display.history

    def attachments(self, entries: Iterable[HistoryEntry]) -> list[FieldRow]:
        """Return the files of these history entries, each labelled with its time."""
        rows = []
        for entry in entries:
            if entry.action == "transition":
                files = [field for field in entry_fields(self._type, entry) if field.kind == "file"]
                file_rows = self._display.build_rows(files, entry.values)
                rows += [row._replace(label=words.when(entry.at)) for row in file_rows]
        return rows

    def items(
        self, events: Iterable[TimelineEvent] = (), *, is_first_page: bool, is_last_page: bool
    ) -> list[TimelineItem]:
        """Merge events with the history and the case's creation, newest first."""
        # Corrections refer to entries by number, also to those on a later page.
        is_numbered = not is_first_page or any(entry.corrects for entry in self._history)
        items = [*map(TimelineItem, events)]
        items += [self._history_item(entry, is_numbered=is_numbered) for entry in self._history]
        if is_last_page and self._case.has_content:
            creator = self._case.get("by") if self._type.has_timeline else None
            details = [self._display.names.person(creator)] if creator else []
            created = TimelineEvent(self._case["at"], t("登记", "Recorded"), details=details)
            items.append(TimelineItem(created))
        return sorted(items, key=lambda item: item.moment, reverse=True)

    def _history_item(self, entry: HistoryEntry, *, is_numbered: bool) -> TimelineItem:
        labels = {transition.name: transition.past_label for transition in self._type.transitions}
        label = t(*labels.get(entry.transition or "", _ACTION_LABELS[entry.action]))
        if entry.corrects:
            label = t(f"更正第{entry.corrects}条记录", f"Correction of entry {entry.corrects}")
        details = [self._display.names.person(entry.by)] if entry.by else []
        if is_numbered:
            details.append(t(f"第{entry.sequence}条", f"entry {entry.sequence}"))
        return TimelineItem(
            event=TimelineEvent(entry.at, label, details=details),
            entry=entry,
            rows=self._entry_rows(entry),
            corrected_by=[
                later.sequence for later in self._history if later.corrects == entry.sequence
            ],
        )

    def _entry_rows(self, entry: HistoryEntry) -> list[FieldRow]:
        """Return an entry's inputs or, for an edit, each changed value as "old → new"."""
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
        return rows + self._display.build_rows(self._type.edit_inputs, entry.values)

    def _input_rows(self, entry: HistoryEntry) -> list[FieldRow]:
        """Return the values that were entered with a history entry.

        A text that is the only input has no label. A time on the entry's own day has no date.
        """
        fields = entry_fields(self._type, entry)
        rows = []
        for field in fields:
            value = value_at(entry.values, field.stored_name)
            row = self._display.build_row(field, value)
            if field.kind == "prose" and len(fields) == 1:
                row = row._replace(label="")
            elif isinstance(value, datetime) and local_day(value) == local_day(entry.at):
                row = row._replace(text=words.clock(value))
            rows.append(row)
        return [row for row in rows if row.text]

    def _edited_texts(self, values: Record) -> dict[str, str]:
        fields = (field for field in self._type.fields if field.stored_name in values)
        pairs = [(field, values[field.stored_name]) for field in fields]
        rows = (
            self._display.build_row(*pair)
            for pair in pairs + self._display.settings.values_of(values)
        )
        return {row.label: row.text for row in rows}
