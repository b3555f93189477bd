"""Work out how an imported rota changes a duty's month, and what staff must still decide.

A turn in a coming shift becomes a drafted addition, and one in a past shift becomes proposed
attendance. An unclear turn is listed as unplaced, with its question. This module writes nothing, so
it also runs whenever the month is shown, to list the open questions.
"""

from collections import defaultdict
from collections.abc import Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass, field
from datetime import datetime
from typing import NamedTuple

from services.activities.core.sign_ups.domain import rules
from services.activities.core.sign_ups.domain.terminations import MOVED_REASON, ending_cause
from services.activities.past.back_entries.domain.lines import PastShift, find_shift_refusal
from services.activities.past.back_entries.domain.places import has_attendance
from services.activities.staffing.duties.domain.cells import Cell
from services.activities.staffing.duties.domain.errors import CellFull, CellOver
from services.activities.staffing.duties.domain.month import Month
from services.activities.staffing.duties.domain.records import Listing
from services.activities.staffing.duties.domain.rota_locating import HOLDS_BACK, Locator, ShiftTurn
from services.activities.staffing.duties.domain.rota_people import RotaPeople
from services.activities.staffing.duties.domain.rota_shifts import (
    find_shorter_times,
)
from services.activities.staffing.duties.domain.rota_texts import join_questions
from services.activities.staffing.duties.domain.rotas import (
    YES,
    Issue,
    NotPlaced,
    Rota,
    Unplaced,
    ask,
)
from shared.refusal import Conflict, Refusal
from shared.rotas.records import Turn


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
    identified: dict[int, str] = field(default_factory=dict)  # volunteer ids, by a turn's index
    matched: dict[str, list[int]] = field(default_factory=dict)  # turns, by their person's question
    unplaced: list[Unplaced] = field(default_factory=list)
    elsewhere: dict[str, set[int]] = field(default_factory=dict)  # the turns of other months

    @property
    def has_questions(self) -> bool:
        return any(row.issue.key and not row.issue.is_skipped for row in self.unplaced)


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
        self._locator = Locator(rota, turns, month, people)
        self._changes = RotaChanges(elsewhere=self._locator.elsewhere)
        # The ids of the volunteers whom the rota puts in each cell.
        self._named: dict[Cell, set[str]] = defaultdict(set)

    def run(self) -> RotaChanges:
        """Find each turn's cells, identify its person, and then try to seat her."""
        shift_turns = [
            shift_turn
            for at, turn in enumerate(self._turns)
            for shift_turn in self._locator.locate(at, turn)
        ]
        serving = list(self._identify(self._drop_absent(shift_turns)))
        for shift_turn, volunteer_id in serving:
            self._named[shift_turn.cell].add(volunteer_id)
        entries = self._month.entries
        self._remove_absent([shift_turn for shift_turn in shift_turns if shift_turn.turn.is_off])
        # A standing (weekly or fortnightly) assignment drafts a person automatically. A name on
        # the rota goes first, so those entries are left out while the names are seated.
        self._month.reseat([entry for entry in entries if entry["kind"] != "standing"])
        for shift_turn, volunteer_id in serving:
            try:
                self._seat(shift_turn, volunteer_id)
            except NotPlaced as reason:
                self._locator.leave_out(shift_turn.turn, shift_turn.cell.day, reason.issue)
        self._month.reseat(entries)
        self._list_unnamed()
        for position, turn in enumerate(self._turns):
            with suppress(NotPlaced):
                self._changes.identified[position] = self._people.identify(turn)
        self._changes.unplaced = join_questions(self._rota, self._locator.unplaced)
        self._list_matched()
        return self._changes

    def _list_matched(self) -> None:
        """Note the turns that were taken for somebody, and about which nothing is being asked."""
        asked = {row.issue.key for row in self._changes.unplaced}
        for position, turn in enumerate(self._turns):
            is_taken = "volunteer_id" in self._rota["turns"][position]
            key = self._people.key_of(turn)
            if is_taken and turn.role not in ("signer", "note") and key not in asked:
                self._changes.matched.setdefault(key, []).append(position)

    def _drop_absent(self, shift_turns: Sequence[ShiftTurn]) -> Iterator[ShiftTurn]:
        """Yield the turns of those who are not off, and have no unconfirmed remark.

        If a name appears twice for one shift, leave or a remark beside either applies to both.
        """
        reasons: dict[tuple[str, Cell], Issue] = {}
        for shift_turn in shift_turns:
            seat = (shift_turn.turn.name, shift_turn.cell)
            if shift_turn.turn.is_off:
                reasons[seat] = Issue("off")
            elif shift_turn.turn.remark:
                try:
                    self._locator.ask_about_remark(shift_turn.turn, shift_turn.cell.day)
                except NotPlaced as reason:
                    reasons.setdefault(seat, reason.issue)
        for shift_turn in shift_turns:
            issue = reasons.get((shift_turn.turn.name, shift_turn.cell))
            if issue and not self._is_done(shift_turn):
                if issue.key and not issue.is_skipped:  # an open question
                    self._locator.unsettled.add(shift_turn.cell)
                self._locator.leave_out(shift_turn.turn, shift_turn.cell.day, issue)
            elif shift_turn.position != HOLDS_BACK:
                yield shift_turn

    def _is_done(self, shift_turn: ShiftTurn) -> bool:
        """Return whether an earlier pass placed this turn, so that later edits by staff stay."""
        is_placeable = shift_turn.position != HOLDS_BACK
        return (
            is_placeable and shift_turn.cell.id in self._rota["turns"][shift_turn.position]["done"]
        )

    def _identify(self, shift_turns: Iterator[ShiftTurn]) -> Iterator[tuple[ShiftTurn, str]]:
        for shift_turn in shift_turns:
            try:
                yield shift_turn, self._people.identify(shift_turn.turn)
            except NotPlaced as reason:
                # The rota does name somebody here, so ``_list_unnamed`` must check this cell.
                self._named.setdefault(shift_turn.cell, set())
                if not self._is_done(shift_turn):
                    if not reason.issue.is_skipped:
                        self._locator.unsettled.add(shift_turn.cell)
                    self._locator.leave_out(shift_turn.turn, shift_turn.cell.day, reason.issue)

    def _remove_absent(self, shift_turns: Sequence[ShiftTurn]) -> None:
        """Untick a past place of someone who was off, and ask about a coming one."""
        for shift_turn in shift_turns:
            cell = shift_turn.cell
            with suppress(NotPlaced):
                volunteer_id = self._people.identify(shift_turn.turn)
                seat = cell.find_seat(volunteer_id)
                if (
                    seat is None
                    or not seat.takes_place
                    or volunteer_id in self._named.get(cell, ())
                ):
                    continue
                if not cell.is_open:
                    self._changes.attendance.append(Placement(volunteer_id, cell, "excused"))
                    continue
                try:
                    ask(self._rota, "replace", "", (YES,))
                    self._remove(volunteer_id, cell)
                except NotPlaced as reason:
                    self._locator.leave_out(shift_turn.turn, cell.day, reason.issue)

    def _remove(self, volunteer_id: str, cell: Cell) -> bool:
        """Draft a removal, unless she has checked in."""
        row = self._month.sign_ups.get((cell.shift_id, volunteer_id))
        if row and row["status"] in rules.ACTIVE_STATUSES and not rules.may_be_released(row):
            return False
        if Placement(volunteer_id, cell) not in self._changes.removals:
            self._changes.removals.append(Placement(volunteer_id, cell))
        return True

    def _seat(self, shift_turn: ShiftTurn, volunteer_id: str) -> None:
        if self._is_done(shift_turn):
            return
        if shift_turn.cell.end <= self._now:
            self._seat_past(shift_turn, volunteer_id)
        else:
            self._seat_coming(shift_turn.cell, volunteer_id)
        self._changes.done.append((shift_turn.position, shift_turn.cell.id))

    def _seat_past(self, shift_turn: ShiftTurn, volunteer_id: str) -> None:
        cell = shift_turn.cell
        # This only proposes attendance, so it checks the shift and not whether the office allows
        # back-entries (attendance that is entered afterwards).
        past = PastShift(cell.activity, cell.shift, allows_back_entries=True)
        _refuse(find_shift_refusal(past, self._now, cell.requirements.zone))
        if not has_attendance(self._month.sign_ups.get((cell.shift_id, volunteer_id))):
            times = find_shorter_times(shift_turn.shift, cell)
            self._changes.attendance.append(Placement(volunteer_id, cell, "listed", times))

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
            self._changes.reinstated.append(Placement(volunteer_id, cell))
        else:
            month.draft(volunteer_id, cell)
            self._changes.additions.append(Placement(volunteer_id, cell))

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
        if others and cell not in self._locator.unsettled:
            ask(self._rota, "replace", "", (YES,))
            for seat in others:
                if self._remove(seat.volunteer_id, cell):
                    seat.state = "removing"
        if not cell.missing:
            _refuse(CellFull())

    def _list_unnamed(self) -> None:
        """Untick those who were expected on a past shift for which the rota names others."""
        # This also has those who are ticked: nobody gets a second proposal for one cell.
        excused = {(row.volunteer_id, row.cell) for row in self._changes.attendance}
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
                    self._changes.attendance.append(Placement(volunteer_id, cell, "unlisted"))


def _refuse(refusal: Refusal | None) -> None:
    if refusal:
        raise NotPlaced(Issue("refused", refusal=refusal))
