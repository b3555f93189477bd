"""Read and submit the correction form.

The fields of a shift end in its id, S, and those of an entry in its key, K:

date.S, start.S, end.S  the shift's times
absent.K, came.K        ticked to say the opposite of what is recorded
from.K, to.K            one person's times
overtime.K              ticked to count the time for which she was checked in outside the shift

Each time has a hidden twin, such as ``end.S.was``, with the value that the page proposed. Only a
value that differs from it counts, so a page that was left open does not take back a colleague's
correction. People are added with the fields of the attendance sheet.
"""

from collections.abc import Sequence
from datetime import UTC, date, datetime, timedelta
from http import HTTPStatus

from flask import Response, request
from marshmallow import ValidationError, validate

from services.activities.context import Context
from services.activities.core.closing.domain.archive import MAX_QUANTITY
from services.activities.core.closing.pages.results_form import ResultsForm
from services.activities.core.programme.domain.records import Shift
from services.activities.past.back_entries.domain.lines import Line, Problem
from services.activities.past.back_entries.domain.records import SubmittedBatch
from services.activities.past.back_entries.domain.shift_moves import Times
from services.activities.past.back_entries.operations.submission import LinesRefused
from services.activities.past.back_entries.pages.sheet_form import (
    ReasonInput,
    SheetForm,
    TimeUnreadable,
    describe_own_wait,
    has_several_days,
)
from services.activities.past.past_corrections.domain.changes import Edit
from services.activities.past.past_corrections.domain.entries import Entry, RecordedShift
from services.activities.past.past_corrections.domain.refusals import ChangedMeanwhile
from services.activities.past.past_corrections.operations import saving
from services.activities.past.past_corrections.operations.proposals import (
    Correction,
    ProposedCorrection,
)
from services.activities.past.past_corrections.web import measure_effect
from shared.ids import id_from
from shared.office.back_entry_links import BATCHES_URL
from shared.pages import done
from shared.pages.notices import Undo
from shared.pages.return_urls import quote_local_url
from shared.parsing.times_of_day import parse_time_of_day
from shared.refusal import Invalid
from shared.web import current
from shared.web.problems import language

NAME = "correction"
_DAY = timedelta(days=1)
_ENTRY_FIELDS = ("absent", "came", "from", "to", "overtime")
_YEARS = range(2000, 2101)


class DateUnreadable(Invalid):
    zh = "请填写日期，例如 2026-05-04。"
    en = "Enter a date in the format 2026-05-04."


def is_correction_request() -> bool:
    return request.method == "POST" and request.form.get("form") == NAME


def extras_key(shift_id: str) -> str:
    """Return the key of the fields for people to add. The sheet on the same page has its own."""
    return id_from("added", shift_id)[:12]


def format_shift_fields(shift: Shift, context: Context) -> dict[str, str]:
    """Return the values of a shift's fields. A shift of several days has no separate date."""
    start = shift["start"].astimezone(context.zone)
    end = shift["end"].astimezone(context.zone)
    if has_several_days(shift):
        return {"start": f"{start:%Y-%m-%dT%H:%M}", "end": f"{end:%Y-%m-%dT%H:%M}"}
    return {"date": f"{start:%Y-%m-%d}", "start": f"{start:%H:%M}", "end": f"{end:%H:%M}"}


class CorrectionForm(SheetForm):
    """The form for some past shifts, of which there is at least one. ``url`` is its page's.

    With ``has_guests`` it also has the number of people whom the shifts' activity reached.
    """

    def __init__(
        self, shifts: Sequence[RecordedShift], url: str, context: Context, *, has_guests: bool
    ) -> None:
        super().__init__(context)
        self.sent = is_correction_request() and "undo" not in request.form
        self.url = url
        self.has_guests = has_guests
        self.asks_for_review = False
        self.proposal = ProposedCorrection(
            shifts, self._read(shifts) if self.sent else Correction(current()), context
        )
        self.outcomes = self.proposal.naming.outcomes
        self.problems = self.proposal.problems | self.problems

    def typed(self, name: str) -> str | None:
        """Return the field's value if the user has changed it."""
        value = self.value(name).strip()
        return value if self.sent and value != self.value(f"{name}.was") else None

    def respond(self) -> Response | None:
        """Save or undo, and return the redirect. Return None if the page must be shown."""
        context = self._context
        if is_correction_request() and "undo" in request.form:
            batch_id = request.form["undo"]
            if self.attempt(lambda: saving.undo_correction(batch_id, current(), context=context)):
                return self._confirm(self.result, is_undo=True)
            return None
        if not self.sent or self.value("do") != "save":
            return None
        if original := saving.find_saved(context):
            return self._confirm(original)
        if self.status != 200 or not self.attempt(self._check):
            return None
        # Nothing is saved whose effect the page has not shown.
        self.asks_for_review = self.value("previewed") != self.proposal.fingerprint
        if self.asks_for_review:
            return None
        differences = measure_effect(self.proposal, context).differences
        if self.attempt(
            lambda: saving.save_correction(self.proposal, differences, context=context)
        ):
            return self._confirm(self.result)
        if self.status == HTTPStatus.CONFLICT:  # show what another request has just saved
            shifts = saving.require_shifts(self.proposal.shifts, current(), context)
            self.proposal = ProposedCorrection(
                shifts, self.proposal.correction, context, self.proposal.naming
            )
        if "reason" in self.errors:  # the sheet on a duty's month has a field with that id
            self.errors["note"] = self.errors.pop("reason")
        return None

    def _check(self) -> None:
        if self.problems:
            raise LinesRefused(self.problems)
        saving.check_proposal(self.proposal)

    def _confirm(self, batch: SubmittedBatch, *, is_undo: bool = False) -> Response:
        url = f"{self.url}#content"  # or the browser keeps the form's anchor, below the notice
        has_lines = batch["present"] or batch["absent"]
        is_sent = has_lines or batch["status"] != "approved"
        if "own_hours_wait_until" in batch:
            return done(url, *describe_own_wait(batch))
        if is_sent and not batch["decides_alone"]:
            batch_url = f"{BATCHES_URL}/{batch['_id']}?then={quote_local_url(self.url)}"
            return done(
                url,
                "更正已提交，由另一位妇联干部审核。通过前仍按原记录计算。",
                "Correction submitted. The earlier hours count until another coordinator approves.",
                undo=Undo(batch_url, {"do": "withdraw"}),
            )
        if is_undo:
            return done(url, "更正已撤销。", "Correction undone.")
        undo = Undo(self.url, {"form": NAME, "undo": batch["_id"]})
        return done(url, "已更正。", "Corrected.", undo=undo)

    def _read(self, shifts: Sequence[RecordedShift]) -> Correction:
        times: dict[str, Times] = {}
        edits: dict[str, Edit] = {}
        for recorded in shifts:
            shift = recorded.past.shift.copy()
            try:
                times[recorded.shift_id] = self._read_shift_times(shift)
            except (TimeUnreadable, DateUnreadable) as refusal:
                self.problems[recorded.shift_id] = Problem(refusal)
            else:
                shift["start"], shift["end"] = times[recorded.shift_id]
            for entry in recorded.entries:
                if edit := self._read_edit(entry, shift):
                    edits[entry.key] = edit
            key = extras_key(recorded.shift_id)
            if text := self.value(f"names.{key}").strip():
                line = Line(key, recorded.shift_id, "")
                self._add_names(text, line, recorded.past.activity, shift)
        self._refuse_outdated_fields(shifts)
        guests = None
        reason = ""
        is_guests_typed = self.has_guests and self.typed("guests") is not None
        if is_guests_typed and self.attempt(self._read_guests):
            guests = self.result
        if self.attempt(lambda: self.load(ReasonInput())["reason"]):
            reason = self.result
        written = self._written_lines
        return Correction(current(), times, edits, written=written, guests=guests, reason=reason)

    def _refuse_outdated_fields(self, shifts: Sequence[RecordedShift]) -> None:
        """Say so if the user edited an attendance that a colleague has replaced since."""
        keys = {entry.key for shift in shifts for entry in shift.entries}
        keys.update(extras_key(shift.shift_id) for shift in shifts)
        for name in self.submitted:
            prefix, _, key = name.partition(".")
            is_entry_field = prefix in _ENTRY_FIELDS and key.isalnum()
            if is_entry_field and key not in keys and self.typed(name):
                self.trouble = ChangedMeanwhile().text(language())
                self.status = 409

    def _read_guests(self) -> int:
        guests: int = self.load(ResultsForm(only=["guests"]))["guests"]
        try:
            validate.Range(0, MAX_QUANTITY)(guests)
        except ValidationError as error:
            raise ValidationError({"guests": error.messages}) from None
        return guests

    def _read_shift_times(self, shift: Shift) -> Times:
        stored = format_shift_fields(shift, self._context)
        typed = {name: self.typed(f"{name}.{shift['shift_id']}") for name in stored}
        if all(value is None for value in typed.values()):
            return shift["start"], shift["end"]
        values = stored | {name: value for name, value in typed.items() if value is not None}
        zone = self._context.zone
        if has_several_days(shift):
            start = self._read_time(values["start"], shift, is_arrival=True)
            end = self._read_time(values["end"], shift, is_arrival=False)
            if start is None or end is None:
                raise TimeUnreadable
            return start, end
        day = _parse_date(values["date"])
        first = parse_time_of_day(values["start"])
        last = parse_time_of_day(values["end"])
        if first is None or last is None:
            raise TimeUnreadable
        start = datetime.combine(day, first, zone)
        end = datetime.combine(day, last, zone)
        # An earlier end means the next day only for a shift that already ran past midnight.
        is_overnight = shift["end"].astimezone(zone).date() > shift["start"].astimezone(zone).date()
        if is_overnight and end <= start:
            end += _DAY
        # A time that was not changed keeps its seconds, as after an ending at 11:46:46.
        if typed["start"] is None:
            start += _seconds_of(shift["start"])
        if typed["end"] is None:
            end += _seconds_of(shift["end"])
        return start.astimezone(UTC), end.astimezone(UTC)

    def _read_edit(self, entry: Entry, shift: Shift) -> Edit | None:
        key = entry.key
        came = None
        if self.ticked(f"absent.{key}"):
            came = False
        elif self.ticked(f"came.{key}"):
            came = True
        arrival = self.typed(f"from.{key}") or ""
        departure = self.typed(f"to.{key}") or ""
        if came is False:
            return Edit(came=False)
        if not (came or entry.came):
            return None
        try:
            check_in_at = self._read_time(arrival, shift, is_arrival=True)
            check_out_at = self._read_time(departure, shift, is_arrival=False)
        except TimeUnreadable as refusal:
            self.problems[key] = Problem(refusal)
            return None
        edit = Edit(came, check_in_at, check_out_at, self.ticked(f"overtime.{key}") or None)
        return None if edit == Edit() else edit


def _parse_date(text: str) -> date:
    try:
        day = date.fromisoformat(text)
    except ValueError:
        raise DateUnreadable from None
    if day.year not in _YEARS:
        raise DateUnreadable
    return day


def _seconds_of(moment: datetime) -> timedelta:
    return timedelta(seconds=moment.second, microseconds=moment.microsecond)
