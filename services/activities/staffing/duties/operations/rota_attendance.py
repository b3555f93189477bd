"""Pre-fill a month's attendance form from imported rotas.

Importing a rota credits no hours: for past shifts it stores "listed" entries. If Li was expected on
4 May but the rota names only Wang, Li is unticked and Wang is added, ticked. An entry's ``listing``
becomes the note beside her box. Attendance that staff have already submitted stays as it is.
"""

from collections import defaultdict
from collections.abc import Collection
from dataclasses import replace

from services.activities.context import Context
from services.activities.past.back_entries.domain.places import Place
from services.activities.past.back_entries.operations.sheets import Sheet, ShiftSheet
from services.activities.staffing.duties.domain.month import Month
from services.activities.staffing.duties.domain.records import Entry
from services.activities.staffing.duties.domain.rota_results import list_waiting


def add_listed(sheet: Sheet, month: Month, context: Context) -> Sheet:
    """Tick or untick the places as the rotas say, except those submitted since the import."""
    waiting = list(list_waiting(month))
    if not waiting:
        return sheet
    shift_ids = [*{cell.shift_id for cell, _ in waiting}]
    # A batch is one submission of the form, so there are no marks without one.
    marks = context.store.back_entries.list_statements(shift_ids) if sheet.batches else []
    # The sort lets the latest mark of each place win.
    marked = {
        (mark["shift_id"], mark["volunteer_id"]): mark["at"]
        for mark in sorted(marks, key=lambda mark: mark["at"])
    }
    by_shift: dict[str, list[Entry]] = defaultdict(list)
    for cell, entry in waiting:
        marked_at = marked.get((cell.shift_id, entry["volunteer_id"]))
        if marked_at is None or marked_at < entry["at"]:
            by_shift[cell.shift_id].append(entry)
    people = {entry["volunteer_id"]: month.people[entry["volunteer_id"]] for _, entry in waiting}
    shifts = [_tick(row, by_shift[row.shift["shift_id"]]) for row in sheet.shifts]
    return replace(sheet, shifts=shifts, people={**people, **sheet.people})


def _tick(row: ShiftSheet, entries: list[Entry]) -> ShiftSheet:
    """Apply the entries to one shift, unless a ``refusal`` says that it cannot be recorded.

    Only an "open" place changes: the others are attended, awaiting approval or still to come. A
    person who is recorded as absent is ticked if the rota names her, but keeps the note "absent".
    """
    if row.refusal is not None:
        return row
    places = {place.volunteer_id: place for place in row.places}
    for entry in entries:
        volunteer_id = entry["volunteer_id"]
        came = entry["listing"] == "listed"
        extra = Place(row.shift["shift_id"], volunteer_id, "open", is_planned=False)
        place = places.get(volunteer_id, extra if came else None)
        if place is None or place.state != "open" or (place.note == "absent" and not came):
            continue
        # An entry has ``times`` only if she served a part of the shift.
        check_in_at, check_out_at = entry.get("times") or (None, None)
        places[volunteer_id] = replace(
            place,
            came=came,
            note=place.note if place.note == "absent" else entry["listing"],
            check_in_at=check_in_at,
            check_out_at=check_out_at,
        )
    return replace(row, places=list(places.values()))


def settle_listed(month: Month, sheet: Sheet, keys: Collection[str], context: Context) -> None:
    """Stop proposing the places with these keys, which were just submitted, ticked or not."""
    decided = {
        (place.shift_id, place.volunteer_id)
        for row in sheet.shifts
        for place in row.places
        if place.key in keys
    }
    entries = [
        entry
        for entry in month.entries
        if entry["kind"] == "listed"
        and (cell := month.cells_by_id.get(entry["cell_id"]))
        and (cell.shift_id, entry["volunteer_id"]) in decided
    ]
    context.store.duty_entries.settle_listed(entries)
