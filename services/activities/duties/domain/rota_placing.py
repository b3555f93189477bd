"""Work out how an imported duty sheet changes a duty's month, and what staff must still decide.

A *rota* is an office's own sheet or message. A *turn* is one name in it with its day and shift,
such as "4 May, morning, Wang Li". A *cell* is one role of one shift in the month. A turn in a
coming shift becomes a drafted addition, and one in a past shift becomes proposed attendance.

Where a turn is unclear, ``ask`` returns the answer that staff have stored with the rota. Without an
answer it raises NotPlaced, and the turn is listed as unplaced, with its question. This module
writes nothing, so it also runs whenever the month is shown, to list the open questions.

``ask(rota, kind, subject, options, about=...)`` identifies a question by its kind, subject and
``about``, so all turns that agree in those share one answer. Staff can always answer SKIP, which
also raises NotPlaced. An ``Issue(kind, subject, options, key)`` without a ``key`` is only an
explanation.

A *seat* is one person in a cell. It is "confirmed", "drafted" (she has not been notified yet) or
"removing" (her removal is drafted). ``month.reseat`` rebuilds the seats in memory from the sign-ups
and the given planning records (*entries*). ``cell.missing`` counts the free places.
"""

import re
from collections import defaultdict
from collections.abc import Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass, field
from datetime import date, datetime
from typing import NamedTuple

from services.activities.back_entries.domain.lines import PastShift, find_shift_refusal
from services.activities.back_entries.domain.places import has_attendance
from services.activities.duties.domain.month import Cell, CellFull, CellOver, Month
from services.activities.duties.domain.pattern import month_key
from services.activities.duties.domain.records import Listing
from services.activities.duties.domain.rota_days import Calendar
from services.activities.duties.domain.rota_people import RotaPeople
from services.activities.duties.domain.rota_shifts import (
    describe_time,
    find_shorter_times,
    match_shift,
)
from services.activities.duties.domain.rotas import (
    ALL,
    HERE,
    SKIP,
    THERE,
    YES,
    Issue,
    NotPlaced,
    Rota,
    Unplaced,
    ask,
    question_key,
)
from services.activities.sign_ups.domain import rules
from services.activities.sign_ups.domain.terminations import MOVED_REASON, ending_cause
from shared.refusal import Conflict, Refusal
from shared.rotas.records import Turn

_FORTNIGHT = 14
_HOLDS_BACK = -1
"""The position of a wish that only keeps a person out of a cell.

If her leave, or a remark about her, names no clear shift, each cell of that day gets such a wish.
"""
# A remark about a swap or an absence, such as 换班 or 请假, but not 带雨具 ("bring rain gear").
_ABOUT_ONE_PERSON = re.compile("[换调替代顶假休缺改→]")


class LeftThatShift(Conflict):
    zh = "她已退出或被移出这一班。如仍要安排她，请在月历中点空位添加。"
    en = (
        "She gave up this shift or was taken off it. To put her back, select a free place in the "
        "calendar."
    )


class Placement(NamedTuple):
    """A person in a cell. ``times`` are those of a past turn that was shorter than its shift.

    ``listing`` matters only for a past shift. "listed" ticks her on the attendance form. "unlisted"
    (the rota names only others) and "excused" (it shows her leave) untick her.
    """

    volunteer_id: str
    cell: Cell
    listing: Listing = "listed"
    times: tuple[datetime, datetime] | None = None


@dataclass(slots=True)
class RotaChanges:
    """The changes that are due, and what stays open."""

    additions: list[Placement] = field(default_factory=list)
    removals: list[Placement] = field(default_factory=list)
    reinstated: list[Placement] = field(default_factory=list)  # whose removal was only drafted
    attendance: list[Placement] = field(default_factory=list)
    done: list[tuple[int, str]] = field(default_factory=list)  # a turn's index and a cell's id
    unplaced: list[Unplaced] = field(default_factory=list)
    elsewhere: dict[str, set[int]] = field(default_factory=dict)  # the turns of other months

    @property
    def has_questions(self) -> bool:
        return any(row.issue.key and not row.issue.is_skipped for row in self.unplaced)


class _Wish(NamedTuple):
    """A turn applied to one cell. ``position`` is the turn's index in the rota.

    ``shift`` is the rota's own wording, such as 上午 or "08:30-11:30", and may be empty.
    """

    position: int
    turn: Turn
    cell: Cell
    shift: str


class Placing:
    """One pass over a rota. The month is seated as before once ``run`` returns."""

    def __init__(
        self, rota: Rota, turns: Sequence[Turn], month: Month, people: RotaPeople, now: datetime
    ) -> None:
        self._rota = rota
        self._turns = turns
        self._month = month
        self._people = people
        self._now = now
        self._plan = RotaChanges()
        self._calendar = Calendar(rota, [turn.slot for turn in turns])
        self._cells: dict[date, list[Cell]] = defaultdict(list)
        for cell in month.cells:
            self._cells[cell.day].append(cell)
        own = [turn for turn in turns if turn.role != "signer" and self._is_in_month(turn)]
        self._has_own_days = bool(own)
        places = dict.fromkeys(turn.place for turn in own or turns if turn.place)
        # A sheet may cover several posts. List first those whose name's last characters occur in
        # this duty's title or address.
        known_as = f"{month.title} {month.duty['address']}"
        self._places = sorted(places, key=lambda place: place.split()[-1][-4:] not in known_as)
        # The ids of the volunteers whom the rota puts in each cell.
        self._named: dict[Cell, set[str]] = defaultdict(set)
        self._unsettled: set[Cell] = set()  # whose people depend on an open question

    def run(self) -> RotaChanges:
        """Find each turn's cells, identify its person, and then try to seat her."""
        wishes = [wish for at, turn in enumerate(self._turns) for wish in self._locate(at, turn)]
        serving = list(self._identify(self._drop_absent(wishes)))
        for wish, volunteer_id in serving:
            self._named[wish.cell].add(volunteer_id)
        entries = self._month.entries
        self._remove_absent([wish for wish in wishes if wish.turn.is_off])
        # A standing (weekly or fortnightly) assignment drafts a person automatically. A name on
        # the rota goes first, so those entries are left out while the names are seated.
        self._month.reseat([entry for entry in entries if entry["kind"] != "standing"])
        for wish, volunteer_id in serving:
            try:
                self._seat(wish, volunteer_id)
            except NotPlaced as reason:
                self._leave_out(wish.turn, wish.cell.day, reason.issue)
        self._month.reseat(entries)
        self._list_unnamed()
        return self._plan

    def _leave_out(self, turn: Turn, day: date | None, issue: Issue) -> None:
        self._plan.unplaced.append(Unplaced(turn, day, issue))

    def _is_in_month(self, turn: Turn) -> bool:
        try:
            days = self._calendar.list_days(turn.slot)
        except NotPlaced as reason:
            # While a question decides the turn's days, they may still lie in this month.
            return bool(reason.issue.key)
        return any(month_key(day) == self._month.key for day in days)

    def _locate(self, position: int, turn: Turn) -> Iterator[_Wish]:
        """Yield the turn in each cell that it is about."""
        try:
            self._check_is_turn(turn)
            days = self._list_days(position, turn)
            if not days:
                return
            self._check_belongs(turn)
        except NotPlaced as reason:
            # Leave that cannot be placed raises no question. It is listed as "off", unless its day
            # or its text was unreadable.
            is_rest = turn.is_off and reason.issue.kind not in ("no_day", "unread")
            self._leave_out(turn, None, Issue("off") if is_rest else reason.issue)
            return
        held = [day for day in days if day in self._cells]
        if not held:
            self._leave_out(turn, days[0], Issue("off" if turn.is_off else "no_shift"))
        for day in held:
            try:
                yield from self._list_wishes(position, turn, day)
            except NotPlaced as reason:
                if not reason.issue.is_skipped:
                    self._unsettled.update(self._cells[day])
                self._leave_out(turn, day, reason.issue)

    def _check_is_turn(self, turn: Turn) -> None:
        """Raise NotPlaced for a signature, a note, unread text or a leader who is no volunteer."""
        if turn.role in ("signer", "note", "unread"):
            raise NotPlaced(Issue(turn.role, turn.label))
        if turn.role == "leader" and not self._people.knows(turn.name):
            raise NotPlaced(Issue("leader"))

    def _list_days(self, position: int, turn: Turn) -> list[date]:
        """Return the turn's days in this month, and ask about those in another."""
        slot = turn.slot
        days = self._calendar.list_days(slot)
        if not days:
            raise NotPlaced(Issue("bad_day"))
        others = [day for day in days if month_key(day) != self._month.key]
        # A turn that recurs over weeks may run into another month. That needs no question.
        is_pattern = len(others) < len(days) and (days[-1] - days[0]).days > _FORTNIGHT
        # ``read_for`` is the month that the rota was uploaded to. Turns that were passed on from
        # there to this month are not passed on again.
        is_asked = not is_pattern and self._rota["read_for"] == self._month.key
        if others and is_asked and self._ask_about_month(position, turn, others[0]):
            slot = self._calendar.move_here(slot)
            days = self._calendar.list_days(slot)
        own = [day for day in days if month_key(day) == self._month.key]
        return [self._calendar.check_weekday(slot, day) for day in own]

    def _ask_about_month(self, position: int, turn: Turn, day: date) -> bool:
        """Return whether a turn of another month is meant for this one all the same.

        The answer THERE imports the turn into that other month. HERE reads its days as this
        month's, as when last month's sheet was reused without changing its title. HERE is offered
        only if the rota has no day in this month at all.
        """
        key = month_key(day)
        may_move = not self._has_own_days and self._calendar.can_move_here(turn.slot)
        self._plan.elsewhere.setdefault(key, set()).add(position)
        try:
            if ask(self._rota, "month", key, (THERE, HERE) if may_move else (THERE,)) == THERE:
                raise NotPlaced(Issue("moved", key))
            if not may_move:
                raise NotPlaced(Issue("no_shift"))
        except NotPlaced as reason:
            self._leave_out(turn, day, reason.issue)
            return False
        return True

    def _check_belongs(self, turn: Turn) -> None:
        """Ask which of several posts is this duty, and whether a 带班领导 serves in it."""
        if turn.place and len(self._places) > 1:
            options = [*map(str, range(len(self._places))), ALL]
            subject = "\n".join(self._places)
            answer = ask(self._rota, "place", subject, options)
            if answer not in (ALL, str(self._places.index(turn.place))):
                key = question_key("place", subject, "")
                raise NotPlaced(Issue("place", subject, (*options, SKIP), key, is_skipped=True))
        # Only "leader" (a supervisor) and "hidden" (in a hidden row or column) get this far.
        if turn.role:
            ask(self._rota, "role", turn.label, (YES,))

    def _list_wishes(self, position: int, turn: Turn, day: date) -> Iterator[_Wish]:
        """Yield a wish for each of the day's cells that the turn means. Raises NotPlaced.

        ``turn.mark`` is a sign of unknown meaning, such as △, and ``mark_words`` is what the
        sheet's legend says about it. Staff answer YES (she is on duty) or choose the shift that it
        stands for. ``turn.remark`` is any text beside the name that may change its meaning.
        """
        cells = self._cells[day]
        shifts = turn.slot.shifts or ("",)
        if turn.mark:
            subject = " ".join(
                filter(None, (turn.mark, turn.mark_words and f"({turn.mark_words})"))
            )
            options = (YES,) if turn.slot.shifts else self._list_shift_options()
            answer = ask(self._rota, "mark", subject, options, about=str(bool(turn.slot.shifts)))
            if answer != YES:
                yield from (_Wish(position, turn, cell, "") for cell in _choose(answer, cells))
                return
        for shift in shifts:
            matches = match_shift(shift, cells)
            if not matches and (turn.is_off or turn.remark):
                yield from (_Wish(_HOLDS_BACK, turn, cell, shift) for cell in cells)
                if turn.is_off or not self._is_remark_accepted(turn, day):
                    continue
            if not matches:
                times = [option for option in self._list_shift_options() if option != YES]
                matches = _choose(ask(self._rota, "shift", shift, times or (ALL,)), cells)
            yield from (_Wish(position, turn, cell, shift) for cell in matches)

    def _is_remark_accepted(self, turn: Turn, day: date) -> bool:
        try:
            self._ask_about_remark(turn, day)
        except NotPlaced:
            return False
        return True

    def _list_shift_options(self) -> list[str]:
        """Return answers such as "08:30-11:30 志愿者", or only YES if no day has a choice."""
        if all(len(cells) == 1 for cells in self._cells.values()):
            return [YES]
        return [*sorted({describe_time(cell) for cell in self._month.cells}), ALL]

    def _ask_about_remark(self, turn: Turn, day: date) -> None:
        """Raise NotPlaced unless staff have confirmed the turn despite its remark.

        The person is identified first, so that nobody is asked about a name that is left out. A
        personal remark is asked about for each person and day, and any other only once.
        """
        self._people.identify(turn)
        is_personal = _ABOUT_ONE_PERSON.search(turn.remark)
        about = f"{turn.name} {day}" if is_personal else ""
        ask(self._rota, "remark", turn.remark, (YES,), about=about)

    def _drop_absent(self, wishes: Sequence[_Wish]) -> Iterator[_Wish]:
        """Yield the wishes of those who are not off, and have no unconfirmed remark.

        If a name appears twice for one shift, leave or a remark beside either applies to both.
        """
        reasons: dict[tuple[str, Cell], Issue] = {}
        for wish in wishes:
            seat = (wish.turn.name, wish.cell)
            if wish.turn.is_off:
                reasons[seat] = Issue("off")
            elif wish.turn.remark:
                try:
                    self._ask_about_remark(wish.turn, wish.cell.day)
                except NotPlaced as reason:
                    reasons.setdefault(seat, reason.issue)
        for wish in wishes:
            issue = reasons.get((wish.turn.name, wish.cell))
            if issue and not self._is_done(wish):
                if issue.key and not issue.is_skipped:  # an open question
                    self._unsettled.add(wish.cell)
                self._leave_out(wish.turn, wish.cell.day, issue)
            elif wish.position != _HOLDS_BACK:
                yield wish

    def _is_done(self, wish: _Wish) -> bool:
        """Return whether an earlier pass placed this wish, so that later edits by staff stay."""
        is_placeable = wish.position != _HOLDS_BACK
        return is_placeable and wish.cell.id in self._rota["turns"][wish.position]["done"]

    def _identify(self, wishes: Iterator[_Wish]) -> Iterator[tuple[_Wish, str]]:
        for wish in wishes:
            try:
                yield wish, self._people.identify(wish.turn)
            except NotPlaced as reason:
                # The rota does name somebody here, so ``_list_unnamed`` must check this cell.
                self._named.setdefault(wish.cell, set())
                if not self._is_done(wish):
                    if not reason.issue.is_skipped:
                        self._unsettled.add(wish.cell)
                    self._leave_out(wish.turn, wish.cell.day, reason.issue)

    def _remove_absent(self, wishes: Sequence[_Wish]) -> None:
        """Untick a past place of someone who was off, and ask about a coming one."""
        for wish in wishes:
            cell = wish.cell
            with suppress(NotPlaced):
                volunteer_id = self._people.identify(wish.turn)
                seat = cell.find_seat(volunteer_id)
                if (
                    seat is None
                    or not seat.takes_place
                    or volunteer_id in self._named.get(cell, ())
                ):
                    continue
                if not cell.is_open:
                    self._plan.attendance.append(Placement(volunteer_id, cell, "excused"))
                    continue
                try:
                    ask(self._rota, "replace", "", (YES,))
                    self._remove(volunteer_id, cell)
                except NotPlaced as reason:
                    self._leave_out(wish.turn, cell.day, reason.issue)

    def _remove(self, volunteer_id: str, cell: Cell) -> bool:
        """Draft a removal, unless she has checked in."""
        row = self._month.sign_ups.get((cell.shift_id, volunteer_id))
        if row and row["status"] in rules.ACTIVE_STATUSES and not rules.may_be_released(row):
            return False
        if Placement(volunteer_id, cell) not in self._plan.removals:
            self._plan.removals.append(Placement(volunteer_id, cell))
        return True

    def _seat(self, wish: _Wish, volunteer_id: str) -> None:
        if self._is_done(wish):
            return
        if wish.cell.end <= self._now:
            self._seat_past(wish, volunteer_id)
        else:
            self._seat_coming(wish.cell, volunteer_id)
        self._plan.done.append((wish.position, wish.cell.id))

    def _seat_past(self, wish: _Wish, volunteer_id: str) -> None:
        cell = wish.cell
        # This only proposes attendance, so it checks the shift and not whether the office allows
        # back-entries (attendance that is entered afterwards).
        past = PastShift(cell.activity, cell.shift, allows_back_entries=True)
        _refuse(find_shift_refusal(past, self._now, cell.requirements.zone))
        if not has_attendance(self._month.sign_ups.get((cell.shift_id, volunteer_id))):
            times = find_shorter_times(wish.shift, cell)
            self._plan.attendance.append(Placement(volunteer_id, cell, "listed", times))

    def _seat_coming(self, cell: Cell, volunteer_id: str) -> None:
        month = self._month
        seat = cell.find_seat(volunteer_id)
        if seat and seat.state != "removing":
            _refuse(seat.problem)
            return
        if not cell.is_open:
            _refuse(CellOver())
        _refuse(month.find_refusal(volunteer_id, cell))
        if self._stays_off(volunteer_id, cell):
            _refuse(LeftThatShift())
        if not cell.missing:
            self._make_room(cell)
        # A seat here is one whose removal was drafted. The rota cancels that removal.
        if seat:
            seat.state = "confirmed"
            self._plan.reinstated.append(Placement(volunteer_id, cell))
        else:
            month.draft(volunteer_id, cell)
            self._plan.additions.append(Placement(volunteer_id, cell))

    def _stays_off(self, volunteer_id: str, cell: Cell) -> bool:
        """Return whether she withdrew, swapped or was barred. A plain removal is no obstacle."""
        month = self._month
        removal = month.find_removal(volunteer_id, cell)
        # A drafted removal holds if it is part of a swap (``exchange_id``), or if she had only been
        # drafted and so has no seat left. ``is_settled`` means that it was confirmed.
        if removal and not removal.get("is_settled"):
            return "exchange_id" in removal or cell.find_seat(volunteer_id) is None
        row = month.sign_ups.get((cell.shift_id, volunteer_id))
        if row is None or row["status"] in rules.ACTIVE_STATUSES or ending_cause(row) == "leave":
            return False
        ended = row.get("ended")
        # ``again`` means that she may sign up again. A cause, such as a swap, also
        # keeps her off.
        if not ended or ended["by"] != "organiser" or not ended["again"] or ending_cause(row):
            return True
        # Staff give a reason when they enter her own withdrawal, and a month's draft gives none.
        return row["status"] == "withdrawn" and row["reason"] not in (None, MOVED_REASON)

    def _make_room(self, cell: Cell) -> None:
        """Offer to take those off a full shift whom the rota does not name for it."""
        others = [
            s for s in cell.seats if s.takes_place and s.volunteer_id not in self._named[cell]
        ]
        if others and cell not in self._unsettled:
            ask(self._rota, "replace", "", (YES,))
            for seat in others:
                if self._remove(seat.volunteer_id, cell):
                    seat.state = "removing"
        if not cell.missing:
            _refuse(CellFull())

    def _list_unnamed(self) -> None:
        """Untick those who were expected on a past shift for which the rota names others."""
        # This also has those who are ticked: nobody gets a second proposal for one cell.
        excused = {(row.volunteer_id, row.cell) for row in self._plan.attendance}
        # The volunteers for whom earlier rotas proposed attendance, by cell id.
        listed: dict[str, list[str]] = defaultdict(list)
        for entry in self._month.entries:
            if entry["kind"] == "listed" and entry["at"] < self._rota["at"]:
                listed[entry["cell_id"]].append(entry["volunteer_id"])
        for cell, named in self._named.items():
            if cell.end > self._now:
                continue
            expected = [*(seat.volunteer_id for seat in cell.seats), *listed[cell.id]]
            for volunteer_id in dict.fromkeys(expected):
                if volunteer_id not in named and (volunteer_id, cell) not in excused:
                    self._plan.attendance.append(Placement(volunteer_id, cell, "unlisted"))


def _choose(answer: str, cells: Sequence[Cell]) -> list[Cell]:
    chosen = [cell for cell in cells if answer in (ALL, describe_time(cell))]
    if not chosen:
        raise NotPlaced(Issue("no_shift"))
    return chosen


def _refuse(refusal: Refusal | None) -> None:
    if refusal:
        raise NotPlaced(Issue("refused", refusal=refusal))
