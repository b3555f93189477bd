"""Take back what a rota gave a woman, when staff say that its name means somebody else.

As in an undo, her drafted shifts and proposed attendance are deleted, and her removal is drafted
from the shifts of which she was notified. The turns can then be placed again.
"""

from collections.abc import Sequence

from pymongo.client_session import ClientSession

from services.activities.context import Context
from services.activities.past.back_entries.domain.places import (
    has_attendance,
    is_pending,
    list_attendance_ids,
)
from services.activities.staffing.duties.domain.month import Month
from services.activities.staffing.duties.domain.records import Entry
from services.activities.staffing.duties.domain.rota_results import find_person, sort_entries
from services.activities.staffing.duties.domain.rotas import AttendanceRecorded, Rota
from services.activities.staffing.duties.operations.rotas import build_opposite


def take_back_turns(
    rota: Rota,
    positions: Sequence[int],
    new_id: str,
    month: Month,
    context: Context,
    session: ClientSession,
) -> list[Entry]:
    """Free the turns that somebody other than ``new_id`` has, and seat the month without them.

    Return the entries of those who joined the duty through the rota and may now have no shift.
    Raises AttendanceRecorded.
    """
    former_ids = set()
    for turn in (rota["turns"][position] for position in positions):
        person = find_person(turn, month)
        if person and person["_id"] == new_id:
            continue
        if person:
            if _has_served(person["_id"], turn["done"], month, context):
                raise AttendanceRecorded(name=person["name"])
            former_ids.add(person["_id"])
        turn["done"] = []
        del turn["volunteer_id"]

    # She keeps the shifts for which the rota names her in another way.
    kept = {
        (person["_id"], cell_id)
        for turn in rota["turns"]
        if turn["done"] and (person := find_person(turn, month))
        for cell_id in turn["done"]
    }
    own = [
        entry
        for entry in month.entries
        if entry.get("rota_id") == rota["_id"] and entry["volunteer_id"] in former_ids
    ]
    taken = [
        entry
        for entry in own
        if entry["kind"] != "member" and (entry["volunteer_id"], entry["cell_id"]) not in kept
    ]
    notified = [entry for entry in sort_entries(rota["_id"], month).notified if entry in taken]
    opposites = [build_opposite(entry, month, context) for entry in notified]
    context.store.duty_entries.delete(taken, session)
    context.store.duty_entries.put(opposites, session)
    month.reseat([*(entry for entry in month.entries if entry not in taken), *opposites])
    return [entry for entry in own if entry["kind"] == "member" and entry["month"]]


def _has_served(volunteer_id: str, cell_ids: Sequence[str], month: Month, context: Context) -> bool:
    """Check for her attendance in these cells, also if it awaits approval."""
    shift_ids = [cell.shift_id for cell in month.cells if cell.id in cell_ids]
    rows = [row for key in shift_ids if (row := month.sign_ups.get((key, volunteer_id)))]
    statements = context.store.back_entries.list_statements(shift_ids) if shift_ids else []
    own = (row for row in statements if row["volunteer_id"] == volunteer_id)
    return any(map(has_attendance, rows)) or any(
        row["kind"] == "present" and is_pending(row, list_attendance_ids(rows)) for row in own
    )
