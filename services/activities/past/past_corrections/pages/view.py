"""The view model of the correction form: each shift's rows, before and after, and the effect."""

from dataclasses import dataclass, field
from datetime import datetime
from typing import NamedTuple

from services.activities.context import Context
from services.activities.core.programme.domain.records import Record, Shift
from services.activities.core.programme.domain.role_credits import TRAINING, get_credit_type
from services.activities.core.sign_ups.domain.intervals import interval_minutes
from services.activities.past.back_entries.domain.places import has_attendance
from services.activities.past.back_entries.domain.records import SENT, Statement, SubmittedBatch
from services.activities.past.back_entries.domain.shift_moves import SCAN_METHODS, Times
from services.activities.past.back_entries.pages.sheet_form import has_several_days
from services.activities.past.back_entries.pages.sheet_view import NameView, SheetView
from services.activities.past.past_corrections.domain.changes import Change
from services.activities.past.past_corrections.domain.entries import Entry, RecordedShift
from services.activities.past.past_corrections.domain.merged_entries import group_entries, span
from services.activities.past.past_corrections.operations import saving
from services.activities.past.past_corrections.pages.form import (
    CorrectionForm,
    extras_key,
    format_shift_fields,
)
from services.activities.past.past_corrections.web import measure_effect
from shared.language.english import agree
from shared.language.places import place_name
from shared.office.back_entry_links import (
    BATCHES_URL,
    CONSEQUENCES_PATH,
    MAX_CONSEQUENCE_IDS,
    RECORD_URL,
)
from shared.office.waiting_period import describe_wait
from shared.pages import t
from shared.pages.words import clock, day, end_time, minutes, when
from shared.people.namesakes import Namesakes


class Input(NamedTuple):
    """A field with its hidden twin. ``was`` is the value that counts as unchanged."""

    name: str
    type: str
    value: str
    was: str

    @property
    def is_changed(self) -> bool:
        return self.value != self.was


class Comparison(NamedTuple):
    """A value as it will be, and as it was if that differs."""

    after: str
    before: str = ""


@dataclass(slots=True)
class RowView:
    """An entry or an added person. A row without ``toggle`` cannot be edited."""

    key: str
    name: str
    village: str
    came: bool = True  # once it is saved
    date: Comparison | None = None
    times: tuple[Comparison, Comparison] | None = None
    hours: Comparison | None = None
    note: str = ""
    status: str = ""  # of a line that is not in effect yet
    problem: str = ""
    toggle: str = ""  # the name of the box that says the opposite of what is recorded
    was_present: bool = True
    is_reversed: bool = False  # she has no attendance, but is not known to have been absent
    inputs: list[Input] = field(default_factory=list)
    offers_overtime: bool = False  # she was checked in outside the shift, which did not count

    @property
    def is_listed_absent(self) -> bool:
        """Whether the row is among those without attendance. An edit moves it once it is saved."""
        return not (self.came if self.status else self.was_present)


class PendingBatch(NamedTuple):
    text: str
    href: str


class ShiftView(NamedTuple):
    """A shift. ``extras_key`` is that of its fields for people to add."""

    shift_id: str
    label: str
    is_locked: bool
    inputs: dict[str, Input]
    problem: str
    rows: list[RowView]
    added: list[RowView]
    extras_key: str
    time_type: str
    questions: list[NameView]
    extras_problem: str
    unrecorded: int  # planned people of whom nothing is recorded
    record_url: str
    trainees: int
    trainees_url: str


class CorrectionView(SheetView):
    """Builds the views, and names each problem in the form's error summary."""

    macros = "past_corrections/parts.html"

    def __init__(self, form: CorrectionForm, context: Context, *, is_month: bool) -> None:
        super().__init__(None, form, context)
        self.form = form
        proposal = form.proposal
        self._proposal = proposal
        self._effect = measure_effect(proposal, context)
        self.is_month = is_month
        self._changes = {change.line.key: change for change in proposal.changes}
        recorded = [*proposal.shifts.values()]
        ids = {entry.volunteer_id for shift in recorded for entry in shift.entries}
        self._people: dict[str, Record] = {**proposal.people, **context.store.people.get_many(ids)}
        self._namesakes = Namesakes(self._people.values())
        self._villages = context.store.replicas.organisations(
            {person["organisation_id"] for person in self._people.values()}
        )
        self.is_single = len(recorded) == 1 and not is_month
        self.sections = [self._build_section(shift) for shift in recorded]
        batches = {batch["_id"]: batch for shift in recorded for batch in shift.pending_batches}
        self.pending = [
            _describe_pending(row, form) for row in batches.values() if _is_waiting(row)
        ]
        self.is_crediting = any(
            batch["status"] == SENT or not _is_waiting(batch) for batch in batches.values()
        )
        self.guests = None
        if form.has_guests:
            results = recorded[0].past.activity.get("results") or {}
            self.guests = self._build_input("guests", "text", str(results.get("guests") or ""))
        self.has_changes = bool(not proposal.is_empty or form.problems or form.errors)
        self.needs_note = bool(
            saving.find_note_refusal(proposal, self._effect.differences, context)
        )
        self.needs_approval = saving.needs_approval(proposal, context)
        self.own_wait = describe_wait(saving.find_own_wait(proposal, context))

    @property
    def headline(self) -> str:
        """The effect on the hours, such as "4人的时长将共减少6小时"."""
        if count := len(self.form.problems):
            return t(
                f"有{count}处需要修改", agree(f"{count} [line needs|lines need] a change", count)
            )
        differences = self._effect.differences.values()
        sentences = []
        if losses := [-amount for amount in differences if amount < 0]:
            sentences.append(_describe_total(losses, t("减少", "[loses|lose]")))
        if gains := [amount for amount in differences if amount > 0]:
            sentences.append(_describe_total(gains, t("增加", "[gains|gain]")))
        return t("，", "; ").join(sentences) or t("时长不变", "Nobody's hours change")

    @property
    def consequence_paths(self) -> list[str]:
        """The hours service's fragments about the certificates and hand-overs that are affected."""
        ids = [change.line.key for change in self._proposal.changes if change.corrects]
        return [
            f"{CONSEQUENCES_PATH}?ids={'.'.join(ids[first : first + MAX_CONSEQUENCE_IDS])}"
            for first in range(0, len(ids), MAX_CONSEQUENCE_IDS)
        ]

    def _build_input(self, name: str, input_type: str, proposed: str) -> Input:
        typed = self.form.typed(name)
        return Input(name, input_type, proposed if typed is None else typed, proposed)

    def _build_section(self, recorded: RecordedShift) -> ShiftView:
        activity, shift, _ = recorded.past
        shift_id = recorded.shift_id
        label = f"{when(shift['start'])}–{end_time(shift['start'], shift['end'])}"
        time_type = "datetime-local" if has_several_days(shift) else "time"
        inputs = {
            name: self._build_input(
                f"{name}.{shift_id}", "date" if name == "date" else time_type, value
            )
            for name, value in format_shift_fields(shift, self._context).items()
            if name != "date" or "duty_id" not in activity
        }
        entries = recorded.entries
        groups = sorted(group_entries(recorded), key=lambda group: self._order(group[0]))
        entry_keys = {entry.key for entry in entries}
        added = [
            self._build_added(change)
            for change in self._proposal.changes
            if change.line.shift_id == shift_id and change.line.key not in entry_keys
        ]
        listed_ids = {entry.volunteer_id for entry in entries}
        key = extras_key(shift_id)
        return ShiftView(
            shift_id=shift_id,
            label=label,
            is_locked=bool(recorded.pending_batches),
            inputs=inputs,
            problem=self._report(shift_id, label),
            rows=[self._build_row(group, recorded, time_type) for group in groups],
            added=added,
            extras_key="" if recorded.is_being_moved else key,
            time_type=time_type,
            questions=self._build_names(key, "" if self.is_single else day(shift["start"])),
            extras_problem=self._report(key, label),
            unrecorded=sum(
                row.get("unrecorded") == "waiting" and row["status"] == "accepted"
                for volunteer_id, row in recorded.sign_ups.items()
                if volunteer_id not in listed_ids
            ),
            record_url=f"{RECORD_URL}?shift_id={shift_id}",
            trainees=sum(
                get_credit_type(row) == TRAINING and has_attendance(row)
                for row in recorded.sign_ups.values()
            ),
            trainees_url=f"/organise/{activity['_id']}?shift_id={shift_id}#people",
        )

    def _order(self, entry: Entry) -> tuple[list[str], str, float]:
        arrival = entry.interval["check_in_at"].timestamp() if entry.interval else 0
        return self._people[entry.volunteer_id]["pinyin"], entry.volunteer_id, arrival

    def _start_row(self, key: str, volunteer_id: str) -> RowView:
        person = self._people.get(volunteer_id, {})
        village = self._villages.get(person.get("organisation_id", ""))
        name = village["name"] if village else ""
        return RowView(key, self._namesakes.label(person), t(place_name(name), name))

    def _build_added(self, change: Change) -> RowView:
        key = change.line.key
        row = self._start_row(key, change.line.volunteer_id)
        _compare_times(row, None, change.times, self._proposal.rules[change.line.shift_id].shift)
        row.hours = Comparison(_format_hours(self._effect.minutes.get(key, 0)))
        row.note = t("新增", "Added")
        if change.has_overtime:
            row.note += t("，含活动时间以外的部分", ", with time outside the shift")
        return row

    def _build_row(self, group: list[Entry], recorded: RecordedShift, time_type: str) -> RowView:
        """Build the row of one entry, or of the entries that a merged woman's profiles have."""
        entry = group[0]
        stays = [other for other in group if other.came]
        key = entry.key
        row = self._start_row(key, entry.volunteer_id)
        shift = recorded.past.shift
        label = row.name if self.is_single else f"{day(shift['start'])} {row.name}"
        row.problem = self._report(key, label)
        row.was_present = entry.came
        row.is_reversed = all(other.is_reversed for other in group)
        before = None
        credited = 0
        if entry.came and entry.interval:
            before = span(stays)
            credited = sum(map(_count_credited, stays))
        row.hours = Comparison(_format_hours(credited))
        if entry.pending:
            self._show_pending(row, entry.pending, before, recorded)
            return row
        change = self._changes.get(key)
        row.came = not change.line.is_absent if change else entry.came
        rules = self._proposal.rules[recorded.shift_id]
        if row.came:
            _compare_times(row, before, self._span_after(group), rules.shift)
        after = sum(self._effect.minutes.get(other.key, _count_credited(other)) for other in group)
        if after != credited:
            row.hours = Comparison(_format_hours(after), row.hours.after)
        row.note = _describe_entry(entry, change, is_moved=bool(rules.move))
        if not recorded.is_locked(entry.volunteer_id):
            row.toggle = f"absent.{key}" if entry.came else f"came.{key}"
            row.offers_overtime = entry.has_uncounted_overtime(shift)
            pattern = "%Y-%m-%dT%H:%M" if time_type == "datetime-local" else "%H:%M"
            for name, moment in zip(("from", "to"), rules.propose_times(entry), strict=True):
                proposed = moment.astimezone(self._context.zone).strftime(pattern)
                row.inputs.append(self._build_input(f"{name}.{key}", time_type, proposed))
        return row

    def _span_after(self, group: list[Entry]) -> Times | None:
        """Return a row's first arrival and last departure once the correction is saved."""
        moments: list[datetime] = []
        for entry in group:
            change = self._changes.get(entry.key)
            if change and not change.line.is_absent:
                moments += change.times
            elif entry.came and not change:
                moments += span([entry])
        return (min(moments), max(moments)) if moments else None

    def _show_pending(
        self, row: RowView, statement: Statement, before: Times | None, recorded: RecordedShift
    ) -> None:
        """Show the line's times beside the hours that count until it is in effect."""
        row.came = statement["kind"] == "present"
        if row.came:
            times = (statement["check_in_at"], statement["check_out_at"])
            _compare_times(row, before, times, recorded.past.shift)
        batch = next(row for row in recorded.pending_batches if row["_id"] == statement["batch_id"])
        is_waiting = statement["state"] == "submitted" and _is_waiting(batch)
        row.status = (
            t("待审核", "Awaiting approval") if is_waiting else t("正在计入", "Being credited")
        )


def _describe_entry(entry: Entry, change: Change | None, *, is_moved: bool) -> str:
    """Return the note beside a row's times."""
    if change:
        is_noted = change.has_overtime and not change.line.is_absent
        return t("含活动时间以外的部分", "With time outside the shift") if is_noted else ""
    if not (entry.came and entry.interval):
        return ""
    if is_moved and entry.interval["checked_out_by"] in SCAN_METHODS:
        return t("本人扫码，不变", "Scanned; unchanged")
    if is_moved:
        return t("单独填写，不变", "Her own times; unchanged")
    return "" if "credited" in entry.interval else t("暂未计入", "Not yet credited")


def _count_credited(entry: Entry) -> int:
    if not (entry.came and entry.interval):
        return 0
    return entry.interval.get("credited", interval_minutes(entry.interval))


def _is_waiting(batch: SubmittedBatch) -> bool:
    """Return whether a batch with pending lines waits for a person, and not for an event."""
    if "own_hours_wait_until" in batch and batch["status"] != SENT:
        return True
    return not (batch["decides_alone"] and batch["status"] in (SENT, "approved"))


def _describe_pending(batch: SubmittedBatch, form: CorrectionForm) -> PendingBatch:
    at = day(batch["at"])
    if "moved_shifts" in batch:
        text = t(
            f"{at}提交的更正正在等待审核，通过前仍按原记录计算。",
            f"The correction of {at} awaits approval. The earlier hours count until then.",
        )
    else:
        text = t(
            f"{at}提交的补录正在等待审核。如需修改，请先撤回。",
            f"The attendance submitted on {at} awaits approval. To change it, withdraw it first.",
        )
    # The script adds the link once the hours service has the batch, but leaves a sent form alone.
    has_link = batch["status"] != SENT or form.sent
    return PendingBatch(text, f"{BATCHES_URL}/{batch['_id']}" if has_link else "")


def _compare_times(row: RowView, before: Times | None, after: Times | None, shift: Shift) -> None:
    """Set the row's times, and its date if that changes or is not the shift's."""
    if after is None:
        return
    old = before or after
    row.times = (
        _compare(clock(old[0]), clock(after[0])),
        _compare(end_time(*old), end_time(*after)),
    )
    if len({day(moment) for moment in (old[0], after[0], shift["start"])}) > 1:
        row.date = _compare(day(old[0]), day(after[0]))


def _compare(before: str, after: str) -> Comparison:
    return Comparison(after, "" if before == after else before)


def _format_hours(count: int) -> str:
    return f"{round(count / 60, 2):g}"


def _describe_total(amounts: list[int], verb: str) -> str:
    count = len(amounts)
    total = minutes(sum(amounts))
    if count == 1:
        return t(f"1人的时长将{verb}{total}", agree(f"1 person {verb} {total}", 1))
    return t(
        f"{count}人的时长将共{verb}{total}", agree(f"{count} people {verb} {total} in all", count)
    )
