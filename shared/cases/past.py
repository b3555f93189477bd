"""Read from its history what a case said at the end of an earlier day; see ``dating``."""

from collections.abc import Iterator, Sequence
from datetime import datetime, tzinfo
from typing import Any, NamedTuple

from shared.cases.case_type import CaseType
from shared.cases.context import Record
from shared.cases.custom_fields import CUSTOM_VALUES
from shared.cases.dating import CHANGED_ON, Dating
from shared.cases.views import HistoryEntry
from shared.storage.mongo import Document
from shared.time.edit_dates import EditDates, resolve_dates


class _Edit(NamedTuple):
    previous: Record
    stated: str | None
    """The day, month or year from which it was said to hold."""
    made_on: str


class PastCase:
    """One decrypted case with its whole history, newest first."""

    def __init__(
        self,
        case_type: CaseType,
        dating: Dating,
        record: Record,
        history: Sequence[HistoryEntry],
        zone: tzinfo,
    ) -> None:
        self._type = case_type
        self._dating = dating
        self._record = record
        self._history = history
        self._zone = zone

    def as_on(self, day: str) -> Document:
        """Return the record as at the end of a day, with the corrections that were made since."""
        past = dict(self._record)
        edits = [*self._list_edits()]
        blanks = {field.stored_name: field.blank for field in self._type.fields}
        blanks[CUSTOM_VALUES] = {}
        for name in self._dating.fields:
            value = self._find_value(name, edits, day)
            if value != past.get(name):
                past[name] = blanks[name] if value is None else value
        if self._dating.closing_field:
            past |= self._find_state(day)
        return {**past, **self._dating.derive(past, self._record, day)}

    def _list_edits(self) -> Iterator[_Edit]:
        """Yield the edits, each with the date that was last given to it."""
        entries = [entry for entry in self._history if entry.action == "edit"]
        dates = {
            index: EditDates(
                entry.values.get(CHANGED_ON.name),
                self._day_of(entry.at),
                is_date_alone=CHANGED_ON.name in entry.previous,
            )
            for index, entry in enumerate(entries)
            if CHANGED_ON.name in entry.previous or self._dating.is_changed_in(entry.previous)
        }
        resolved = resolve_dates(dates.values(), self._day_of(self._record["at"]))
        stated = dict(zip(dates, resolved, strict=True))
        for index, entry in enumerate(entries):
            yield _Edit(entry.previous, stated.get(index), self._day_of(entry.at))

    def _find_value(self, name: str, edits: Sequence[_Edit], day: str) -> Any:
        value = self._record.get(name)
        date_name = self._dating.own_dates.get(name, "")
        # A value's own date may have been corrected after the edit that set it. The latest counts.
        own_date = stored_date = self._record.get(date_name)
        was_entered_later = self._day_of(self._record["at"]) > day
        for edit in edits:
            stored_date = edit.previous.get(date_name, stored_date)
            if name not in edit.previous:
                continue
            stated = own_date or edit.stated
            if (stated or edit.made_on) <= day:
                return value
            # A blank that was entered afterwards says nothing about that day.
            is_unknown = was_entered_later and not edit.previous[name]
            if stated or not (is_unknown or self._is_correction(edit)):
                value = edit.previous[name]
            own_date = stored_date
        return None if own_date and own_date > day else value

    def _is_correction(self, edit: _Edit) -> bool:
        """Check whether an edit came on the day of the entry, or after the case had ended."""
        last_day = self._dating.last_day(self._record) or edit.made_on
        return edit.made_on == self._day_of(self._record["at"]) or edit.made_on > last_day

    def _find_state(self, day: str) -> Record:
        """Return the status and the day of closing, if a later step has changed them."""
        status = self._type.initial_state
        closed_on = None
        for entry in reversed(self._history):
            if entry.state == status:
                continue
            if self._day_of(entry.at) > day:
                return {"status": status, self._dating.closing_field: closed_on}
            status = entry.state
            closed_on = self._day_of(entry.at) if self._type.is_final(status) else None
        return {}

    def _day_of(self, at: datetime) -> str:
        return at.astimezone(self._zone).date().isoformat()
