"""Find the shifts that each turn of an imported rota means, and ask where that is unclear.

"4 May, morning, Wang Li" means the morning shift of that day. If the day has two morning shifts,
``ask`` returns the one that staff chose, or raises NotPlaced until they have.
"""

import re
from collections import defaultdict
from collections.abc import Iterator, Sequence
from datetime import date
from typing import NamedTuple

from services.activities.staffing.duties.domain.cells import Cell
from services.activities.staffing.duties.domain.month import Month
from services.activities.staffing.duties.domain.pattern import month_key
from services.activities.staffing.duties.domain.rota_days import Calendar
from services.activities.staffing.duties.domain.rota_people import RotaPeople
from services.activities.staffing.duties.domain.rota_shifts import (
    describe_time,
    match_shift,
)
from services.activities.staffing.duties.domain.rota_texts import (
    TextQuestions,
    describe_mark,
    find_issue,
)
from services.activities.staffing.duties.domain.rotas import (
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
from shared.rotas.records import Turn

_FORTNIGHT = 14
HOLDS_BACK = -1
"""The position of a turn that only keeps a person out of a cell.

If her leave, or a remark about her, names no clear shift, each cell of that day gets such a turn.
"""
# A remark about a swap or an absence, such as 换班 or 请假, but not 带雨具 ("bring rain gear").
_ABOUT_ONE_PERSON = re.compile("[换调替代顶假休缺改→]")
# A day without duty, which concerns everyone beside it: 休息 (closed), 春节放假 (holiday).
_DAY_OFF = re.compile("休息|[调公]休|放假|假[日期]")


class ShiftTurn(NamedTuple):
    """A turn applied to one cell. ``position`` is the turn's index in the rota.

    ``shift`` is the rota's own wording, such as 上午 or "08:30-11:30", and may be empty.
    """

    position: int
    turn: Turn
    cell: Cell
    shift: str


class Locator:
    """A finder of the shifts of one rota's turns. It collects those that it cannot place."""

    def __init__(self, rota: Rota, turns: Sequence[Turn], month: Month, people: RotaPeople) -> None:
        self._rota = rota
        self._month = month
        self._people = people
        self.unplaced: list[Unplaced] = []
        self.elsewhere: dict[str, set[int]] = {}  # the positions of other months' turns
        self.unsettled: set[Cell] = set()  # whose people depend on an open question
        self._calendar = Calendar(rota, [turn.slot for turn in turns])
        self._cells: dict[date, list[Cell]] = defaultdict(list)
        for cell in month.cells:
            self._cells[cell.day].append(cell)
        self._texts = TextQuestions(rota, turns, self._calendar, self._cells)
        own = [turn for turn in turns if turn.role != "signer" and self._is_in_month(turn)]
        self._has_own_days = bool(own)
        venues = dict.fromkeys(turn.venue for turn in own or turns if turn.venue)
        # A sheet may cover several posts. List first those whose name's last characters occur in
        # this duty's title or address.
        known_as = f"{month.title} {month.duty['address']}"
        self._venues = sorted(venues, key=lambda venue: venue.split()[-1][-4:] not in known_as)

    def leave_out(self, turn: Turn, day: date | None, issue: Issue) -> None:
        self.unplaced.append(Unplaced(turn, day, issue))

    def _is_in_month(self, turn: Turn) -> bool:
        try:
            days = self._calendar.list_days(turn.slot)
        except NotPlaced as reason:
            # While a question decides the turn's days, they may still lie in this month.
            return bool(reason.issue.key)
        return any(month_key(day) == self._month.key for day in days)

    def locate(self, position: int, turn: Turn) -> Iterator[ShiftTurn]:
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
            self.leave_out(turn, None, Issue("off") if is_rest else reason.issue)
            return
        held = sorted({*self._cells.keys() & days, *self._texts.list_ticked(turn)})
        if not held:
            self._leave_out_unheld(turn, days[0])
        for day in held:
            issues = self._texts.list_issues(turn, day)
            if not issues:
                for question in self._texts.list_leave_questions(turn, day):
                    self.leave_out(turn, day, question)
                try:
                    yield from self._list_shift_turns(position, turn, day)
                except NotPlaced as reason:
                    issues = [reason.issue]
            for issue in issues:
                if not issue.is_skipped:
                    self.unsettled.update(self._cells[day])
                self.leave_out(turn, day, issue)

    def _leave_out_unheld(self, turn: Turn, day: date) -> None:
        """List a turn whose days have no shift. Ask about its text if that may mean other days."""
        issues = [issue for issue in self._texts.list_issues(turn, day) if issue.days[1:]]
        self.leave_out(
            turn, day, issues[0] if issues else Issue("off" if turn.is_off else "no_shift")
        )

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
        self.elsewhere.setdefault(key, set()).add(position)
        try:
            if ask(self._rota, "month", key, (THERE, HERE) if may_move else (THERE,)) == THERE:
                raise NotPlaced(Issue("moved", key))
            if not may_move:
                raise NotPlaced(Issue("no_shift"))
        except NotPlaced as reason:
            self.leave_out(turn, day, reason.issue)
            return False
        return True

    def _check_belongs(self, turn: Turn) -> None:
        """Ask which of several posts is this duty, and whether a 带班领导 serves in it."""
        if turn.venue and len(self._venues) > 1:
            options = [*map(str, range(len(self._venues))), ALL]
            subject = "\n".join(self._venues)
            answer = ask(self._rota, "place", subject, options)
            if answer not in (ALL, str(self._venues.index(turn.venue))):
                key = question_key("place", subject, "")
                raise NotPlaced(Issue("place", subject, (*options, SKIP), key, is_skipped=True))
        # Only "leader" (a supervisor) and "hidden" (in a hidden row or column) get this far.
        if turn.role:
            ask(self._rota, "role", turn.label, (YES,))

    def _list_shift_turns(self, position: int, turn: Turn, day: date) -> Iterator[ShiftTurn]:
        """Yield the turn in each of the day's cells that it means. Raises NotPlaced.

        ``turn.mark`` is a sign of unknown meaning, such as △, and ``mark_words`` is what the
        sheet's legend says about it. Staff answer YES (she is on duty) or choose the shift that it
        stands for. ``turn.remark`` is any text beside the name that may change its meaning.
        """
        cells = self._cells[day]
        shifts = turn.slot.shifts or ("",)
        if turn.mark:
            subject, about = describe_mark(turn)
            options = (YES,) if turn.slot.shifts else self._list_shift_options()
            answer = ask(self._rota, "mark", subject, options, about=about)
            if answer != YES:
                yield from (ShiftTurn(position, turn, cell, "") for cell in _choose(answer, cells))
                return
        for shift in shifts:
            matches = match_shift(shift, cells)
            if not matches and (turn.is_off or turn.remark):
                yield from (ShiftTurn(HOLDS_BACK, turn, cell, shift) for cell in cells)
                if turn.is_off or not self._is_remark_accepted(turn, day):
                    continue
            if not matches:
                times = [option for option in self._list_shift_options() if option != YES]
                matches = _choose(ask(self._rota, "shift", shift, times or (ALL,)), cells)
            yield from (ShiftTurn(position, turn, cell, shift) for cell in matches)

    def _is_remark_accepted(self, turn: Turn, day: date) -> bool:
        try:
            self.ask_about_remark(turn, day)
        except NotPlaced:
            return False
        return True

    def _list_shift_options(self) -> list[str]:
        """Return answers such as "08:30-11:30 志愿者", or only YES if no day has a choice."""
        if all(len(cells) == 1 for cells in self._cells.values()):
            return [YES]
        return [*sorted({describe_time(cell) for cell in self._month.cells}), ALL]

    def ask_about_remark(self, turn: Turn, day: date) -> None:
        """Raise NotPlaced unless staff have confirmed the turn despite its remark.

        The person is identified first, so that nobody is asked about a name that is left out. A
        personal remark is asked about for each person and day, and any other only once.
        """
        self._people.identify(turn)
        words = turn.remark if turn.name in turn.remark else _DAY_OFF.sub("", turn.remark)
        is_personal = _ABOUT_ONE_PERSON.search(words)
        about = f"{turn.name} {day}" if is_personal else ""
        key = question_key("remark", turn.remark, about)
        question = Issue("remark", turn.remark, (YES, SKIP), key, days=(day,))
        if issue := find_issue(self._rota, question, day):
            raise NotPlaced(issue)


def _choose(answer: str, cells: Sequence[Cell]) -> list[Cell]:
    chosen = [cell for cell in cells if answer in (ALL, describe_time(cell))]
    if not chosen:
        raise NotPlaced(Issue("no_shift"))
    return chosen
