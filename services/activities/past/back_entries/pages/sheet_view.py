"""The view model of a sheet: each place with its label, its fields' values and its problem.

Only ``MAX_LINES`` places are shown as open, which is the most that a batch can have; the rest are
shown as "coming".

Building a ``SheetView`` also adds the lines' problems to the form's errors.

sheet_form.py lists a place's form fields.
"""

from collections import Counter
from dataclasses import dataclass, field, replace
from datetime import datetime
from typing import NamedTuple

from services.activities.context import Context
from services.activities.core.programme.domain.records import Shift
from services.activities.core.sign_ups.domain.intervals import interval_minutes
from services.activities.core.sign_ups.domain.records import BACK_ENTRY
from services.activities.on_site.add_people.operations.lines import LineOutcome
from services.activities.on_site.day.operations.pasted_list import (
    NEW,
    SKIP,
    EntryDecision,
    PastedLine,
)
from services.activities.on_site.day.pages.pasted_rows import (
    Row,
    build_row,
    cover_repeats,
    find_repeats,
)
from services.activities.past.back_entries.domain.lines import MAX_LINES
from services.activities.past.back_entries.domain.places import Place
from services.activities.past.back_entries.domain.records import SENT, SubmittedBatch
from services.activities.past.back_entries.domain.shift_moves import SCAN_METHODS
from services.activities.past.back_entries.operations.sheets import Sheet, ShiftSheet
from services.activities.past.back_entries.pages.sheet_form import (
    HELPERS,
    PASTED,
    SheetForm,
    WrittenName,
    extras_key,
    has_several_days,
)
from shared.office.back_entry_links import BATCHES_URL
from shared.office.waiting_period import describe_wait
from shared.pages import Bilingual, t
from shared.pages.words import clock, day, end_time, minutes, when
from shared.parsing.times_of_day import parse_time_of_day
from shared.people.namesakes import Namesakes
from shared.sole_decisions.waivers import find_wait_end
from shared.web import current
from shared.web.problems import language

_NOTES = {
    "unscanned": Bilingual("未扫码", "No scan"),
    "absent": Bilingual("已登记", "Recorded"),
    "struck": Bilingual("已剔除", "Struck"),
    "reversed": Bilingual("已冲销", "Reversed"),
    "listed": Bilingual("值班表", "On the rota"),
    "unlisted": Bilingual("值班表上没有", "Not on the rota"),
    "excused": Bilingual("值班表上请假", "Off on the rota"),
}
_BATCH_BADGES = {
    SENT: (Bilingual("已提交", "Submitted"), "warning"),
    "filed": (Bilingual("待审核", "Awaiting approval"), "warning"),
    "approved": (Bilingual("已通过", "Approved"), "success"),
    "declined": (Bilingual("已驳回", "Rejected"), "danger"),
    "withdrawn": (Bilingual("已撤回", "Withdrawn"), "secondary"),
    "reversed": (Bilingual("已冲销", "Reversed"), "secondary"),
}
_MINUTES_A_DAY = 24 * 60


class NameView(NamedTuple):
    """A written name with its question. ``chosen`` is the value of its checked option.

    ``places`` counts the fields of the sheet to which its answer applies.
    """

    key: str
    answer_key: str
    places: int
    row: Row
    options: list[tuple[str, str]]
    chosen: str | None
    problem: str
    needs_confirmation: bool
    has_own_times: bool

    @property
    def needs_attention(self) -> bool:
        """Whether a pasted list shows the name outside its folded part."""
        is_unusual = self.needs_confirmation or self.has_own_times
        return bool(self.row.needs_attention or self.problem or is_unusual)


class TypedPerson(NamedTuple):
    """Somebody whom a field names. Equal keys are one person, whatever was typed."""

    key: str
    name: str


@dataclass(slots=True)
class PlaceView:
    """A place. The fields after ``note`` are those of an open one."""

    key: str
    volunteer_id: str
    state: str
    name: str
    note: str = ""
    problem: str = ""
    attendance_id: str = ""  # the first, if she attended
    came: bool = True
    is_planned: bool = True
    is_later: bool = False
    is_settled: bool = False  # her absence is recorded, though it can still be changed
    stand_in: str = ""
    arrival: str = ""
    departure: str = ""
    needs_confirmation: bool = False
    names: list[NameView] = field(default_factory=list)
    people: list[TypedPerson] = field(default_factory=list)  # its stand-in


class ShiftView(NamedTuple):
    """A shift. ``key`` is that of its field for extra people, which only an open shift has."""

    key: str
    start: datetime  # local
    end: datetime
    label: str
    is_open: bool
    time_type: str
    places: list[PlaceView]
    names: list[NameView]
    people: list[TypedPerson]
    problem: str


class BatchView(NamedTuple):
    title: str
    detail: str
    href: str
    badge: tuple[Bilingual, str]


class PersonTotal(NamedTuple):
    name: str
    times: int
    minutes: int


class SheetView:
    """Builds the views of a sheet and its form, and names each problem in the error summary."""

    def __init__(
        self, sheet: Sheet | None, form: SheetForm, context: Context, *, shows_open: bool = True
    ) -> None:
        self._form = form
        self._context = context
        self._open_left = MAX_LINES if shows_open else 0
        self._shown_keys = {*form.list("place")} if form.sent else set()
        self._asked_keys: set[str] = set()
        self._answer_counts = Counter(name.answer_key for name in form.written)
        shifts = sheet.shifts if sheet else ()
        self._recorded_ids = {
            place.volunteer_id
            for row in shifts
            for place in row.places
            if place.state in ("attended", "pending") and place.came
        }
        people = sheet.people if sheet else {}
        namesakes = Namesakes(people.values())
        self._names = {key: namesakes.label(person) for key, person in people.items()}
        self.suggestions = sorted(
            self._names[key] for key, person in people.items() if person["status"] == "active"
        )
        self._batches = {batch["_id"]: batch for batch in sheet.batches} if sheet else {}
        # Whether the hours service is still at work. Building the shifts below can also set this,
        # in ``_describe``.
        self.is_crediting = any(batch["status"] == SENT for batch in self._batches.values())
        self.shifts = [self._build_shift(row) for row in sheet.shifts] if sheet else []
        self.batches = [_describe_batch(batch) for batch in self._batches.values()]
        self.pasted = self._build_names(PASTED, "")
        self.pasted_problem = self._report(PASTED, t("名单", "Names"))
        self.helpers = self._build_names(HELPERS, "")
        self.helpers_problem = self._report(HELPERS, t("服务人员", "Helpers"))

    @property
    def places(self) -> list[PlaceView]:
        return [place for shift in self.shifts for place in shift.places]

    @property
    def has_waiting_places(self) -> bool:
        return any(place.state == "open" and not place.is_settled for place in self.places)

    @property
    def has_own_line(self) -> bool:
        """Whether the caller is among the open places or the written names."""
        ids = {place.volunteer_id for place in self.places if place.state == "open"}
        ids.update(row.person["_id"] for row in self._form.outcomes.values() if row.person)
        return current().volunteer_id in ids

    def describe_own_wait(self, path: str) -> str:
        """Say until when the caller's own line would wait, if her colleague has just left."""
        until = find_wait_end(current(), path, self._context) if self.has_own_line else None
        return describe_wait(until)

    def find_repeated_keys(self) -> set[str]:
        """Return the keys of the pasted names whose person is on an earlier line, or a helper."""
        seen_ids = set()
        keys = {*self._form.helper_keys}
        for name in self.pasted:
            if person := name.row.line.outcome.person:
                if person["_id"] in seen_ids:
                    keys.add(name.key)
                seen_ids.add(person["_id"])
        return keys

    def count(self, state: str) -> int:
        return sum(place.state == state for place in self.places)

    def sum_by_person(self) -> list[PersonTotal]:
        """Add up the ticks as the page shows them. Its script keeps the sums current."""
        times: Counter[str] = Counter()
        lengths: Counter[str] = Counter()
        names: dict[str, str] = {}

        def add(person: TypedPerson, length: int) -> None:
            names.setdefault(person.key, person.name)
            times[person.key] += 1
            lengths[person.key] += length

        for shift in self.shifts:
            for place in shift.places:
                if place.state == "open" and (place.came or place.stand_in) and not place.is_later:
                    [person] = place.people or [TypedPerson(place.volunteer_id, place.name)]
                    add(person, _count_minutes(shift, place.arrival, place.departure))
            arrival, departure = (self._form.value(f"{end}.{shift.key}") for end in ("from", "to"))
            for person in shift.people:
                add(person, _count_minutes(shift, arrival, departure))
        return [PersonTotal(names[key], times[key], total) for key, total in lengths.most_common()]

    def _list_typed(self, source: str) -> list[TypedPerson]:
        """Return whom a field names. Until a name is answered, it is a person of its own."""
        people = []
        for name in self._form.written:
            if name.source == source:
                outcome = self._form.outcomes.get(name.key)
                person = outcome.person if outcome else None
                if person:
                    label = self._names.get(person["_id"]) or person["name"]
                    people.append(TypedPerson(person["_id"], label))
                else:
                    people.append(TypedPerson(name.answer_key, name.entry.quote))
        return people

    def _build_shift(self, row: ShiftSheet) -> ShiftView:
        shift = row.shift
        zone = self._context.zone
        label = when(shift["start"])
        key = extras_key(shift["shift_id"])
        places = [self._build_place(place, shift, label) for place in row.places]
        return ShiftView(
            key=key,
            start=shift["start"].astimezone(zone),
            end=shift["end"].astimezone(zone),
            label=label,
            is_open=row.refusal is None,
            time_type="datetime-local" if has_several_days(shift) else "time",
            places=places,
            names=self._build_names(key, label),
            people=self._list_typed(key),
            problem=self._report(key, label),
        )

    def _build_place(self, place: Place, shift: Shift, shift_label: str) -> PlaceView:
        key = place.key
        view = PlaceView(key, place.volunteer_id, place.state, self._names[place.volunteer_id])
        view.came = place.came
        view.problem = self._report(key, f"{shift_label} {view.name}")
        view.names = self._build_names(key, shift_label)
        if place.state != "open":
            view.note = self._describe(place, shift)
            view.attendance_id = place.intervals[0]["attendance_id"] if place.intervals else ""
        elif self._open_left:
            self._open_left -= 1
            self._fill_fields(view, place, shift)
        else:
            view.state = "coming"
        return view

    def _fill_fields(self, view: PlaceView, place: Place, shift: Shift) -> None:
        form = self._form
        key = place.key
        view.is_planned = place.is_planned
        view.is_settled = place.note == "absent"
        view.note = str(_NOTES.get(place.note, ""))
        # The submitted form had this place, so keep what the organiser entered.
        if key in self._shown_keys:
            view.came = form.ticked(f"came.{key}")
            view.is_later = form.ticked(f"later.{key}")
            view.stand_in = form.value(f"by.{key}")
            if view.stand_in.strip():
                view.people = self._list_typed(key) or [TypedPerson(view.stand_in, view.stand_in)]
            view.arrival = form.value(f"from.{key}")
            view.departure = form.value(f"to.{key}")
            view.needs_confirmation = self._needs_confirmation(key)
            return
        if place.stand_in_id:
            view.stand_in = self._names[place.stand_in_id]
            view.people = [TypedPerson(place.stand_in_id, view.stand_in)]
        pattern = "%Y-%m-%dT%H:%M" if has_several_days(shift) else "%H:%M"
        if place.check_in_at and place.check_in_at != shift["start"]:
            view.arrival = place.check_in_at.astimezone(self._context.zone).strftime(pattern)
        if place.check_out_at and place.check_out_at != shift["end"]:
            view.departure = place.check_out_at.astimezone(self._context.zone).strftime(pattern)

    def _describe(self, place: Place, shift: Shift) -> str:
        """Return the note of a place that cannot be marked."""
        parts = []
        if replaced := self._names.get(place.replaces_id or ""):
            parts.append(t(f"替{replaced}", f"for {replaced}"))
        if place.state == "attended":
            parts.append(_describe_attendance(place))
        if place.state == "pending" and place.statement:
            times = (place.check_in_at, place.check_out_at)
            if not place.came:
                parts.append(t("未到", "Absent"))
            elif times[0] and times[1] and times != (shift["start"], shift["end"]):
                parts.append(f"{clock(times[0])}–{end_time(times[0], times[1])}")
            batch = self._batches[place.statement["batch_id"]]
            is_on_its_way = batch["decides_alone"] and batch["status"] == SENT
            if is_on_its_way or place.statement["state"] == "approved":
                self.is_crediting = True
                if place.came:
                    parts.append(t("正在计入", "Being credited"))
            else:
                parts.append(t("待审核", "Awaiting approval"))
        return " · ".join(parts)

    def _build_names(self, source: str, shift_label: str) -> list[NameView]:
        """Return a field's written names. A clear one is shown only in a pasted list.

        A question about a name that several fields have is shown at the first.
        """
        views = []
        names = [name for name in self._form.written if name.source == source]
        repeats = find_repeats([self._build_line(name) for name in names if source == PASTED])
        repeat_counts = Counter(repeats.values())
        for index, name in enumerate(names):
            outcome = self._form.outcomes.get(name.key)
            is_open = outcome is not None and outcome.status == "choose"
            is_first = name.answer_key not in self._asked_keys
            if index in repeats or (is_open and not is_first):
                continue
            problem = self._report(name.key, f"{shift_label} {name.entry.name}".strip())
            is_previewed = name.source in (PASTED, HELPERS)
            has_question = is_first and (is_open or name.choice != EntryDecision(""))
            if is_previewed or has_question or problem or self._needs_confirmation(name.key):
                view = self._build_name(name, problem, repeat_counts[index])
                views.append(view if is_first else view._replace(options=[]))
                self._asked_keys.add(name.answer_key)
        return views

    def _build_line(self, name: WrittenName) -> PastedLine:
        outcome = self._form.outcomes.get(name.key, LineOutcome("skipped"))
        if name.source == PASTED and outcome.person and outcome.person["_id"] in self._recorded_ids:
            outcome = replace(outcome, status="repeated")
        return PastedLine(name.entry, name.choice, None, outcome)

    def _build_name(self, name: WrittenName, problem: str, repeats: int) -> NameView:
        """Reuse the pasted list's preview row, whose options are (value, label) pairs.

        ``who`` is the organiser's answer: a volunteer's id, "new", SKIP or "". A name that was not
        looked up counts as "skipped". An open question has nothing preselected, and replaces the
        error.
        """
        row = build_row(0, self._build_line(name), self._context, is_past=True)
        row = cover_repeats(row, repeats)
        who = row.line.choice.who
        options = row.options
        if who == SKIP:
            options = [
                ("", t("加入", "Add")),
                (NEW, t("登记为新志愿者", "Add as a new volunteer")),
                (SKIP, t("跳过", "Skip")),
            ]
        elif not options:
            options = [(who, t("加入", "Add")), (SKIP, t("跳过", "Skip"))]
        if name.source != PASTED:  # the organiser can clear the field instead
            options = [option for option in options if option[0] != SKIP]
        chosen = None if row.question else who
        problem = row.reason if row.question else problem or row.reason
        return NameView(
            key=name.key,
            answer_key=name.answer_key,
            places=self._answer_counts[name.answer_key],
            row=row,
            options=options,
            chosen=chosen,
            problem=problem,
            needs_confirmation=self._needs_confirmation(name.key),
            has_own_times=any(self._form.value(f"{end}.{name.key}") for end in ("from", "to")),
        )

    def _needs_confirmation(self, key: str) -> bool:
        problem = self._form.problems.get(key)
        return bool(problem and problem.can_be_confirmed) or self._form.ticked(f"sure.{key}")

    def _report(self, key: str, label: str) -> str:
        """Return a line's problem, and list it in the form's error summary."""
        problem = self._form.problems.get(key)
        if problem is None:
            return ""
        text = problem.reason.text(language())
        self._form.error_labels[key] = label
        self._form.add_error(key, text)
        return text


def _count_minutes(shift: ShiftView, arrival: str, departure: str) -> int:
    """Return the minutes from the typed arrival to the typed departure, or else of the shift."""
    length = int((shift.end - shift.start).total_seconds() // 60)

    def offset(text: str, default: int) -> int:
        typed = parse_time_of_day(text)
        if typed is None:
            return default
        difference = 60 * (typed.hour - shift.start.hour) + typed.minute - shift.start.minute
        if difference == 0 and length == _MINUTES_A_DAY:
            return default  # from 08:00 to 08:00, an arrival is the start and a departure the end
        after_start = difference % _MINUTES_A_DAY
        is_before_start = after_start - length > _MINUTES_A_DAY - after_start
        return after_start - _MINUTES_A_DAY if is_before_start else after_start

    return max(0, offset(departure, length) - offset(arrival, 0))


def _describe_attendance(place: Place) -> str:
    if not place.intervals:
        return t("未签退", "Checked in")
    methods = {interval["checked_in_by"] for interval in place.intervals}
    label = t("已签到", "Checked in")
    if methods == {BACK_ENTRY}:
        label = t("已补录", "Recorded")
    elif methods <= {*SCAN_METHODS}:
        label = t("已扫码", "Scanned")
    total = sum(
        interval.get("credited", interval_minutes(interval)) for interval in place.intervals
    )
    is_credited = all("credited" in interval for interval in place.intervals)
    return f"{label} {minutes(total)}" + (
        "" if is_credited else t("（暂未计入）", " (not yet credited)")
    )


def _describe_batch(batch: SubmittedBatch) -> BatchView:
    counts = []
    if batch["present"]:
        counts.append(t(f"{batch['present']}人次到场", f"{batch['present']} attended"))
    if batch["absent"]:
        counts.append(t(f"{batch['absent']}人次未到", f"{batch['absent']} absent"))
    is_correction = "moved_shifts" in batch
    if is_correction:
        counts = [t("更正", "Correction")]
    has_page = batch["revision"] > 0  # the hours service has answered
    details = [t(f"{day(batch['at'])}提交", f"Submitted {day(batch['at'])}")]
    if has_page and not is_correction and batch["status"] in ("filed", "approved"):
        details.append(t("可查看、撤回或冲销", "View, withdraw or reverse"))
    return BatchView(
        title=t("，", ", ").join(counts),
        detail=" · ".join(details),
        href=f"{BATCHES_URL}/{batch['_id']}" if has_page else "",
        badge=_BATCH_BADGES[batch["status"]],
    )
