"""Draft one-off cover: replace a person on a shift, swap two people, or move one to a free place.

The entries of an exchange share an id. They are confirmed together or not at all, so a swap never
takes a woman off her shift without giving her the other one.

Swapping Li's Monday with Wang's Friday stores two removals and two additions. Each addition says
for whom its person covers; see usual_people.py.
"""

from collections.abc import Sequence
from typing import NamedTuple

from pymongo.client_session import ClientSession

from services.activities.context import Context
from services.activities.core.sign_ups.domain.records import Covering, EndingCause
from services.activities.staffing.duties.domain import usual_people
from services.activities.staffing.duties.domain.cells import Cell
from services.activities.staffing.duties.domain.errors import CellFull, NotFreeThen
from services.activities.staffing.duties.domain.month import Month
from services.activities.staffing.duties.domain.records import Entry
from services.activities.staffing.duties.operations.draft import (
    NotInCell,
    SeatRequest,
    find_cell,
    require_removable_seat,
)
from services.activities.staffing.duties.operations.members import (
    build_change,
    enrol,
    require_in_scope,
)
from services.activities.staffing.duties.operations.months import change_month, log_availability
from shared.ids import new_id
from shared.refusal import Conflict, Refusal


class CannotTakeShift(Conflict):
    zh = "{name}（{day:date}）：{zh}"
    en = "{name} ({day:date}): {en}"


class AlreadyOnShift(Conflict):
    zh = "此人已在这一班。"
    en = "Already on this shift."


class OtherPlace(NamedTuple):
    """The other side of a swap: a person in a cell or, without one, a free place in it."""

    shift_id: str
    role_id: str | None
    volunteer_id: str | None


class _Seating(NamedTuple):
    volunteer_id: str
    cell: Cell


def replace_person(request: SeatRequest, replacement_id: str, *, context: Context) -> None:
    """Give a person's place to another, who becomes one of the duty's people.

    Raises UnknownPerson, NotInCell, HasAttendance, CannotTakeShift and the errors of find_cell.
    """

    def change(month: Month, session: ClientSession) -> None:
        cell = find_cell(month, request.shift_id, request.role_id)
        if replacement_id not in month.members:
            require_in_scope(month.people.get(replacement_id), request.by, "replacement_id")
        leaving = [_Seating(request.volunteer_id, cell)]
        _exchange(month, leaving, [_Seating(replacement_id, cell)], request, context, session)

    change_month(request.duty_id, request.first, request.by, change, context, also=[replacement_id])


def swap_places(request: SeatRequest, other: OtherPlace, *, context: Context) -> None:
    """Let two people of one month take each other's shift, or move one to a free place.

    Raises NotInCell, HasAttendance, CannotTakeShift and the errors of find_cell.
    """

    def change(month: Month, session: ClientSession) -> None:
        cell = find_cell(month, request.shift_id, request.role_id)
        other_cell = find_cell(month, other.shift_id, other.role_id)
        leaving = [_Seating(request.volunteer_id, cell)]
        joining = [_Seating(request.volunteer_id, other_cell)]
        if other.volunteer_id:
            leaving.append(_Seating(other.volunteer_id, other_cell))
            joining.append(_Seating(other.volunteer_id, cell))
        _exchange(month, leaving, joining, request, context, session)

    change_month(request.duty_id, request.first, request.by, change, context)


def _exchange(
    month: Month,
    leaving: Sequence[_Seating],
    joining: Sequence[_Seating],
    request: SeatRequest,
    context: Context,
    session: ClientSession,
) -> None:
    """Draft the removals and additions of one exchange, linked by an ``exchange_id``.

    A clash elsewhere is not refused. It becomes the seat's problem, as it does for ``assign``.
    """
    for volunteer_id, cell in leaving:
        if require_removable_seat(month, volunteer_id, cell).cause in ("exchange", "cover"):
            raise NotInCell()  # a colleague has just given her place away
    for seating in joining:
        _check_can_join(month, seating, leaving)
    undone: list[Entry] = []
    added: list[Entry] = []
    for volunteer_id, cell in leaving:
        cover = [row for row in month.list_drafted("addition", volunteer_id, cell) if _id_of(row)]
        undone += cover
        if not (cover or month.list_drafted("removal", volunteer_id, cell)):
            removal = build_change("removal", month, volunteer_id, cell, context)
            added.append(removal | {"cause": _choose_cause(month, cell, joining)})
    for volunteer_id, cell in joining:
        removals = month.list_drafted("removal", volunteer_id, cell)
        undone += removals
        if not any(map(_id_of, removals)):  # or else she only returns to her own place
            addition = build_change("addition", month, volunteer_id, cell, context)
            covering = _choose_covering(month, _Seating(volunteer_id, cell), leaving)
            added.append(addition | {"covering": covering})
    # Changing a drafted exchange continues it: A replaced by B, and B by C, is A replaced by C.
    continued = set(filter(None, map(_id_of, undone)))
    added += (row for row in month.entries if _id_of(row) in continued and row not in undone)
    exchange_id = new_id()
    linked: list[Entry] = [{**row, "exchange_id": exchange_id} for row in added]
    joining_ids = [seating.volunteer_id for seating in joining]
    members = enrol(joining_ids, month, context, is_drafted=True)
    context.store.duty_entries.delete(undone, session)
    context.store.duty_entries.put([*linked, *members], session)
    log_availability(joining_ids, month, request.by, context)


def _choose_covering(
    month: Month, seating: _Seating, leaving: Sequence[_Seating]
) -> Covering | None:
    """Return for whom a joining person covers, or None if she gets her own shift back."""
    volunteer_id, cell = seating
    for seat in cell.seats:
        if (seat.volunteer_id, cell) in leaving:
            return usual_people.cover_for_seat(month, volunteer_id, seat, cell)
    if usual_people.is_returning(month, volunteer_id, cell):
        return None
    # A move is for one day, even if she covers for nobody.
    return usual_people.cover_for_free_place(month, volunteer_id, cell) or {"for_id": None}


def _choose_cause(month: Month, cell: Cell, joining: Sequence[_Seating]) -> EndingCause:
    """Return the cause of a removal from the cell.

    If it takes back a swap that did not record who covers, nothing says whether the shift was the
    leaving person's own. Her removal then stays unrecorded too.
    """
    joining_ids = [seating.volunteer_id for seating in joining if seating.cell is cell]
    causes = [usual_people.find_absence_cause(month, key, cell) for key in joining_ids]
    return "cover" if "cover" in causes else "exchange"


def _id_of(entry: Entry) -> str | None:
    return entry.get("exchange_id")


def _check_can_join(month: Month, seating: _Seating, leaving: Sequence[_Seating]) -> None:
    volunteer_id, cell = seating
    vacated = next((row.cell for row in leaving if row.volunteer_id == volunteer_id), None)
    refusal = find_obstacle_to_exchange(month, volunteer_id, cell, vacated)
    frees_place = any(
        seat.takes_place and (seat.volunteer_id, cell) in leaving for seat in cell.seats
    )
    if not refusal and not (frees_place or cell.missing):
        refusal = CellFull()
    if refusal:
        name = month.people[volunteer_id]["name"]
        texts = {language: refusal.text(language) for language in ("zh", "en")}
        raise CannotTakeShift(field=None, name=name, day=cell.day, **texts)


def find_obstacle_to_exchange(
    month: Month, volunteer_id: str, cell: Cell, vacated: Cell | None
) -> Refusal | None:
    """Return why the person cannot go to the cell, as far as this month shows it."""
    seat = cell.find_seat(volunteer_id)
    if seat and seat.state != "removing":
        return AlreadyOnShift()
    if refusal := month.find_unmet_requirement(volunteer_id, cell) or month.find_absence(
        volunteer_id, cell
    ):
        return refusal
    others = (other for other in month.list_cells_of(volunteer_id) if other is not vacated)
    is_busy = any(other.start < cell.end and cell.start < other.end for other in others)
    return NotFreeThen() if is_busy else None
