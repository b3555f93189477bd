"""Edit a month's draft.

For example, assigning Li to a Monday "once" stores an addition. Assigning her "weekly" stores a
standing assignment for the cell's ``slot``, which is the same in every week. Each edit touches only
its own seats, so two editors do not overwrite each other. Swaps are in exchanges.py.
"""

from dataclasses import dataclass
from datetime import date, timedelta

from pymongo.client_session import ClientSession

from services.activities.context import Context
from services.activities.core.programme.domain.not_found import NoSuchShift
from services.activities.core.sign_ups.domain import eligibility, rules
from services.activities.staffing.duties.domain import filling, pattern, proposals
from services.activities.staffing.duties.domain.cells import Cell, Seat
from services.activities.staffing.duties.domain.errors import CellFull, CellOver, NotFreeThen
from services.activities.staffing.duties.domain.month import Month
from services.activities.staffing.duties.domain.records import Entry, Repeat
from services.activities.staffing.duties.domain.standing import last_day_of
from services.activities.staffing.duties.domain.usual_people import cover_for_free_place
from services.activities.staffing.duties.operations.members import (
    build_change,
    build_entry,
    enrol,
    require_in_scope,
)
from services.activities.staffing.duties.operations.months import (
    change_month,
    load_editable,
    load_month,
    log_availability,
)
from shared.refusal import Conflict
from shared.security.auth import Identity

_WEEKS: dict[Repeat, int] = {"weekly": 1, "fortnightly": 2}


class NotInCell(Conflict):
    zh = "这位志愿者已不在这一班。"
    en = "This volunteer is no longer on this shift."


class TooLargeToFill(Conflict):
    zh = "缺人的班次超过{shifts}个，无法自动补齐。请先手动排一部分。"
    en = (
        "More than {shifts} shifts are short of people, too many to fill automatically. Fill "
        "some by hand first."
    )


class NotFilled(Conflict):
    zh = "自动排班未能完成，值班表没有改动。请再试一次，或手动安排。"
    en = (
        "No rota could be worked out this time, and nothing changed. Try again, or fill it by hand."
    )


class NobodyToFillWith(Conflict):
    zh = "还没有值班人员。请先添加人员或服务队。"
    en = "This duty has no people yet. Add people or a team first."


@dataclass(frozen=True, slots=True)
class SeatRequest:
    """A person and a cell of the month that begins on ``first``."""

    duty_id: str
    first: date
    shift_id: str
    role_id: str | None
    volunteer_id: str
    by: Identity


@dataclass(frozen=True, slots=True)
class Drafted:
    """How many seats were drafted, and how many places are still free."""

    added: int
    missing: int


def find_cell(month: Month, shift_id: str, role_id: str | None) -> Cell:
    """Return a cell that can be changed. Raises NoSuchShift, ChooseRole, UnknownRole, CellOver."""
    cells = {cell.role_id: cell for cell in month.cells if cell.shift_id == shift_id}
    if not cells:
        raise NoSuchShift()
    cell = cells[eligibility.choose_role(next(iter(cells.values())).shift, role_id)["role_id"]]
    if not cell.is_open:
        raise CellOver()
    return cell


def assign(request: SeatRequest, repeat: Repeat, *, context: Context) -> None:
    """Draft a person into a cell, or keep her in it, and make her one of the duty's people.

    A clash with another shift raises nothing. It becomes the seat's ``problem``, because staff may
    learn that somebody is busy only where that is written to the access log.
    Raises UnknownPerson, CellFull, the errors of find_cell and those of ``Month.find_refusal``.
    """
    key = request.volunteer_id
    by = request.by
    entries = context.store.duty_entries

    def change(month: Month, session: ClientSession) -> None:
        cell = find_cell(month, request.shift_id, request.role_id)
        seat = cell.find_seat(key)
        if key not in month.members and not seat:
            require_in_scope(month.people.get(key), by, "volunteer_id")
        # Assigning her cancels her drafted removal from this cell, and any exchange behind it.
        removals = month.list_drafted("removal", key, cell)
        undone = _with_their_exchanges(removals, month)
        if not (seat and seat.takes_place):
            # Check for room with that exchange undone, but with her still out of the cell.
            month.reseat(
                [entry for entry in month.entries if entry not in undone or entry in removals]
            )
            refusal = month.find_refusal(key, cell)
            if refusal and not isinstance(refusal, NotFreeThen):
                raise refusal
            if not cell.missing:
                raise CellFull()
            log_availability([key], month, by, context)
        new = enrol([key], month, context, is_drafted=True)
        additions = month.list_drafted("addition", key, cell)
        cover = [entry for entry in additions if "exchange_id" in entry]
        entries.delete([*undone, *(entry for entry in additions if entry not in cover)], session)
        month.reseat([entry for entry in month.entries if entry not in undone])
        # No addition is needed if the new standing assignment, an exchange or a sign-up seats her.
        # A standing assignment skips a cell that she gave up or was taken off (``has_left``).
        is_covered = repeat != "once" and not month.has_left(key, cell)
        if not (is_covered or cover or (seat and seat.sign_up_id)):
            addition = build_change("addition", month, key, cell, context)
            if seat:  # she is drafted already, and stays what she was
                addition["covering"] = seat.covering
            else:
                addition["covering"] = cover_for_free_place(month, key, cell)
            new.append(addition)
        if repeat != "once":
            new += _stop_standing(month, key, cell, context, session)
            rule = {"slot": cell.slot, "weeks": _WEEKS[repeat], "first_day": cell.day.isoformat()}
            # ``month`` marks the assignment as a draft. Confirming that month clears it.
            rule |= {"last_day": None, "month": month.key}
            new.append(build_entry("standing", month, key, context, **rule))
        entries.put(new, session)

    change_month(request.duty_id, request.first, by, change, context, also=[key])


def unassign(request: SeatRequest, *, onwards: bool, context: Context) -> None:
    """Draft a person's removal from a cell or, with ``onwards``, from its later weeks too.

    Raises NotInCell, HasAttendance and the errors of find_cell.
    """
    key = request.volunteer_id
    entries = context.store.duty_entries

    def change(month: Month, session: ClientSession) -> None:
        cell = find_cell(month, request.shift_id, request.role_id)
        require_removable_seat(month, key, cell)
        cover = [row for row in month.list_drafted("addition", key, cell) if "exchange_id" in row]
        entries.delete(_with_their_exchanges(cover, month), session)
        if not onwards:
            # If an exchange put her here, deleting it has already removed her.
            if not (cover or month.list_drafted("removal", key, cell)):
                entries.put([build_change("removal", month, key, cell, context)], session)
            return
        new = _stop_standing(month, key, cell, context, session)
        for part in [month, *_later_months(month, request.by, context)]:
            for other in part.cells:
                is_later = other.slot == cell.slot and other.start >= cell.start
                if is_later and _needs_removal(part, key, other):
                    removal = build_change("removal", part, key, other, context)
                    # ``drafted_in`` ties a later month's removal to this month's draft.
                    new.append(removal | {"drafted_in": None if part is month else month.key})
        entries.put(new, session)

    change_month(request.duty_id, request.first, request.by, change, context)


def require_removable_seat(month: Month, volunteer_id: str, cell: Cell) -> Seat:
    """Return the volunteer's seat in the cell, after checking that it can be removed.

    Raises NotInCell, HasAttendance.
    """
    seat = cell.find_seat(volunteer_id)
    if seat is None:
        raise NotInCell()
    if seat.sign_up_id:
        rules.check_releasable(month.sign_ups[cell.shift_id, volunteer_id])
    return seat


def _needs_removal(month: Month, volunteer_id: str, cell: Cell) -> bool:
    """Return whether the volunteer would keep the cell once her standing assignment stops."""
    seat = cell.find_seat(volunteer_id)
    if seat is None or month.list_drafted("removal", volunteer_id, cell):
        return False
    additions = month.list_drafted("addition", volunteer_id, cell)
    return bool(seat.sign_up_id) or any("exchange_id" not in entry for entry in additions)


def _later_months(month: Month, by: Identity, context: Context) -> list[Month]:
    firsts = (pattern.add_months(month.first, n) for n in range(1, pattern.MONTHS_AHEAD + 1))
    return [load_month(month.duty, first, by, context) for first in firsts]


def _stop_standing(
    month: Month, volunteer_id: str, cell: Cell, context: Context, session: ClientSession
) -> list[Entry]:
    """Return the person's standing assignments to the cell's slot, ended before its day.

    The caller saves them. One that this month drafted and that would never apply is deleted here.

    The end is only drafted: ``stops`` holds it under this month's key, and confirming the month
    makes it the ``last_day``.
    """
    day = cell.day.isoformat()
    stopped = []
    for entry in month.entries_of("standing", volunteer_id):
        if entry["slot"] == cell.slot and last_day_of(entry) >= day:
            last_day = (cell.day - timedelta(days=1)).isoformat()
            if entry["month"] == month.key and entry["first_day"] >= day:
                context.store.duty_entries.delete([entry], session)
            else:
                stopped.append(entry | {"stops": {**entry.get("stops", {}), month.key: last_day}})
    return stopped


def _with_their_exchanges(entries: list[Entry], month: Month) -> list[Entry]:
    """Add the other entries of any exchange: taking back one half takes back the whole."""
    exchange_ids = {entry["exchange_id"] for entry in entries if "exchange_id" in entry}
    return entries + [row for row in month.entries if row.get("exchange_id") in exchange_ids]


def fill_gaps(duty_id: str, first: date, by: Identity, *, context: Context) -> Drafted:
    """Draft the fullest and fairest rota. It replaces earlier proposals and keeps all other seats.

    Raises NobodyToFillWith, TooLargeToFill, NotFilled.
    """
    month = load_editable(duty_id, first, by, context)
    if not month.members:
        raise NobodyToFillWith()
    month.drop_proposals()
    try:
        proposed = proposals.fill_month(month)
    except filling.TooLarge as error:
        raise TooLargeToFill(shifts=filling.MAX_SHIFTS) from error
    except filling.NotSolved as error:
        raise NotFilled() from error
    return propose(month, proposed, by, context, is_filling=True)


def propose(
    seen: Month,
    proposed: proposals.Proposed,
    by: Identity,
    context: Context,
    *,
    is_filling: bool = False,
) -> Drafted:
    """Draft the proposals that still fit: somebody may have edited the month meanwhile.

    ``proposed`` has (cell id, volunteer id) pairs, which were worked out from ``seen`` without the
    lock. Only automatic filling marks its entries ``is_proposed``, so the next filling replaces
    those but keeps what was copied from last month.
    """

    def change(month: Month, session: ClientSession) -> Drafted:
        if is_filling:
            context.store.duty_entries.delete(month.drop_proposals(), session)
        entries = seat_proposals(month, proposed, context, is_filling=is_filling)
        context.store.duty_entries.put(entries, session)
        return Drafted(len(entries), sum(cell.missing for cell in month.cells))

    drafted = change_month(seen.duty["_id"], seen.first, by, change, context)
    if drafted is not None:
        log_availability(seen.members, seen, by, context)
    return drafted or Drafted(0, 0)


def seat_proposals(
    month: Month, proposed: proposals.Proposed, context: Context, *, is_filling: bool
) -> list[Entry]:
    """Seat the proposals that fit, in memory, and return their entries for the caller to store."""
    entries: list[Entry] = []
    for cell_id, key in proposed:
        cell = month.cells_by_id.get(cell_id)
        if not (cell and cell.missing and key in month.members) or cell.find_seat(key):
            continue
        if month.find_obstacle(key, cell) is None:
            covering = cover_for_free_place(month, key, cell) if is_filling else None
            month.draft(key, cell, covering=covering)
            entry = build_change("addition", month, key, cell, context)
            entries.append(entry | {"is_proposed": is_filling, "covering": covering})
    month.reseat([*month.entries, *entries])
    return entries
