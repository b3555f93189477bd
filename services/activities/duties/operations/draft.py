"""Edit a month's draft. Each edit touches only its own seats, so two editors lose nothing."""

from dataclasses import dataclass
from datetime import date, timedelta

from pymongo.client_session import ClientSession

from services.activities.context import Context
from services.activities.duties.domain import filling, pattern, proposals
from services.activities.duties.domain.month import (
    Cell,
    CellFull,
    CellOver,
    Month,
    NotFreeThen,
)
from services.activities.duties.domain.records import Entry, EntryKind, Repeat
from services.activities.duties.operations.members import build_entry, enrol, require_in_scope
from services.activities.duties.operations.months import (
    change_month,
    load_editable,
    load_month,
    log_availability,
)
from services.activities.programme.domain.not_found import NoSuchShift
from services.activities.sign_ups.domain import eligibility, rules
from shared.refusal import Conflict
from shared.security.auth import Identity

_WEEKS: dict[Repeat, int] = {"weekly": 1, "fortnightly": 2}


class NotInCell(Conflict):
    zh = "这位志愿者已不在这一班。"
    en = "This volunteer is no longer on this shift."


class TooLargeToFill(Conflict):
    zh = "自动补齐最多处理{shifts}个缺人的班次。请先手动排一部分。"
    en = "Automatic filling takes at most {shifts} short shifts. Fill some by hand first."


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

    A clash is no refusal but the seat's problem, because learning of it is a logged look-up.
    Raises UnknownPerson, CellFull, the errors of find_cell and those of ``Month.find_refusal``.
    """
    key, by, entries = request.volunteer_id, request.by, context.store.duty_entries

    def change(month: Month, session: ClientSession) -> None:
        cell = find_cell(month, request.shift_id, request.role_id)
        seat = cell.find_seat(key)
        if key not in month.members and not seat:
            require_in_scope(month.people.get(key), by, "volunteer_id")
        if not (seat and seat.takes_place):
            refusal = month.find_refusal(key, cell)
            if refusal and not isinstance(refusal, NotFreeThen):
                raise refusal
            if not cell.missing:
                raise CellFull()
            log_availability([key], month, by, context)
        new = enrol([key], month, context)
        entries.delete(_changes_in(month, key, [cell]), session)
        is_covered = repeat != "once" and not month.basis(key, cell)
        if not (is_covered or (seat and seat.sign_up_id)):
            new.append(_build_change("addition", month, key, cell, context))
        if repeat != "once":
            new += _stop_standing(month, key, cell, context, session)
            rule = {"slot": cell.slot, "weeks": _WEEKS[repeat], "first_day": cell.day.isoformat()}
            rule |= {"last_day": None, "stopped_in": None, "month": month.key}
            new.append(build_entry("standing", month, key, context, **rule))
        entries.put(new, session)

    change_month(request.duty_id, request.first, by, change, context, also=[key])


def unassign(request: SeatRequest, *, onwards: bool, context: Context) -> None:
    """Draft a person's removal from a cell or, with ``onwards``, from its later weeks too.

    Raises NotInCell, HasAttendance and the errors of find_cell.
    """
    key, entries = request.volunteer_id, context.store.duty_entries

    def change(month: Month, session: ClientSession) -> None:
        cell = find_cell(month, request.shift_id, request.role_id)
        seat = cell.find_seat(key)
        if seat is None:
            raise NotInCell()
        if seat.sign_up_id:
            rules.check_releasable(month.sign_ups[cell.shift_id, key])
        new = _stop_standing(month, key, cell, context, session) if onwards else []
        for part in [month, *(_later_months(month, request.by, context) if onwards else ())]:
            cells = (
                [other for other in part.cells if other.slot == cell.slot] if onwards else [cell]
            )
            cells = [other for other in cells if other.start >= cell.start and other.find_seat(key)]
            entries.delete(_changes_in(part, key, cells), session)
            new += (
                _build_change("removal", part, key, other, context)
                for other in cells
                if not onwards or part.basis(key, other)
            )
        entries.put(new, session)

    change_month(request.duty_id, request.first, request.by, change, context)


def _later_months(month: Month, by: Identity, context: Context) -> list[Month]:
    firsts = (pattern.add_months(month.first, n) for n in range(1, pattern.MONTHS_AHEAD + 1))
    return [load_month(month.duty, first, by, context) for first in firsts]


def _stop_standing(
    month: Month, volunteer_id: str, cell: Cell, context: Context, session: ClientSession
) -> list[Entry]:
    """Return the person's standing assignments to the cell's slot, ended before its day."""
    day, stopped = cell.day.isoformat(), []
    for entry in month.entries_of("standing", volunteer_id):
        if entry["slot"] == cell.slot and (entry["last_day"] or day) >= day:
            last_day = (cell.day - timedelta(days=1)).isoformat()
            if entry["month"] and entry["first_day"] >= day:
                context.store.duty_entries.delete([entry], session)
            else:
                stopped.append(entry | {"last_day": last_day, "stopped_in": month.key})
    return stopped


def _changes_in(month: Month, volunteer_id: str, cells: list[Cell]) -> list[Entry]:
    ids = {cell.id for cell in cells}
    drafted = month.entries_of("addition", volunteer_id) + month.entries_of("removal", volunteer_id)
    return [entry for entry in drafted if entry["cell_id"] in ids]


def _build_change(
    kind: EntryKind, month: Month, volunteer_id: str, cell: Cell, context: Context
) -> Entry:
    basis = month.basis(volunteer_id, cell)
    return build_entry(
        kind, month, volunteer_id, context, month=month.key, cell_id=cell.id, basis=basis
    )


def copy_last_month(duty_id: str, first: date, by: Identity, *, context: Context) -> int:
    """Draft the duty's people as in the month before, where they can come. Return how many."""
    month = load_editable(duty_id, first, by, context)
    earlier = load_month(month.duty, pattern.add_months(first, -1), by, context)
    return _propose(month, proposals.copy_month(earlier, month), by, context).added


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
    return _propose(month, proposed, by, context, is_filling=True)


def _propose(
    seen: Month,
    proposed: proposals.Proposed,
    by: Identity,
    context: Context,
    *,
    is_filling: bool = False,
) -> Drafted:
    """Draft the proposals that still fit: somebody may have edited the month meanwhile."""

    def change(month: Month, session: ClientSession) -> Drafted:
        if is_filling:
            context.store.duty_entries.delete(month.drop_proposals(), session)
        entries: list[Entry] = []
        for cell_id, key in proposed:
            cell = month.cells_by_id.get(cell_id)
            if not (cell and cell.missing and key in month.members) or cell.find_seat(key):
                continue
            if month.find_obstacle(key, cell) is None:
                month.draft(key, cell)
                entry = _build_change("addition", month, key, cell, context)
                entries.append(entry | {"is_proposed": is_filling})
        context.store.duty_entries.put(entries, session)
        return Drafted(len(entries), sum(cell.missing for cell in month.cells))

    drafted = change_month(seen.duty["_id"], seen.first, by, change, context)
    if drafted is not None:
        log_availability(seen.members, seen, by, context)
    return drafted or Drafted(0, 0)


def discard_draft(duty_id: str, first: date, by: Identity, *, context: Context) -> None:
    """Delete the month's draft. Leave and confirmed standing assignments draft theirs again."""

    def change(month: Month, session: ClientSession) -> None:
        drafted = [entry for entry in month.entries if entry.get("month") == month.key]
        resumed: list[Entry] = [
            entry | {"last_day": None, "stopped_in": None}
            for entry in month.entries
            if entry.get("stopped_in") == month.key and entry not in drafted
        ]
        context.store.duty_entries.delete(drafted, session)
        context.store.duty_entries.put(resumed, session)

    change_month(duty_id, first, by, change, context)
