"""Find the duties whose coming shifts have an unconfirmed draft, in a fixed number of queries.

Only the shifts within ``NOTICE`` are checked, even if they span two months.
"""

from collections import defaultdict
from datetime import datetime, timedelta
from typing import NamedTuple

from services.activities.context import Context
from services.activities.core.programme.domain.records import Activity
from services.activities.core.sign_ups.domain.eligibility import Requirements
from services.activities.core.sign_ups.domain.records import SignUp
from services.activities.staffing.duties.domain.cells import Cell, build_cells
from services.activities.staffing.duties.domain.month import Month
from services.activities.staffing.duties.domain.pattern import month_key
from services.activities.staffing.duties.domain.records import Entry
from shared.security.auth import Identity

NOTICE = timedelta(weeks=2)


class Unconfirmed(NamedTuple):
    duty_id: str
    title: str
    start: datetime  # local, of the first such shift
    seats: int
    shift_ids: frozenset[str]


def list_unconfirmed(by: Identity, *, context: Context) -> list[Unconfirmed]:
    """List the caller's duties and series in which confirming would change a coming shift."""
    store = context.store
    now = context.clock()
    paths = by.paths("organiser")
    month = month_key(context.today)
    entries: dict[str, list[Entry]] = defaultdict(list)
    for entry in store.duties.list_drafting_entries(paths, now, now + NOTICE, month):
        entries[entry["duty_id"]].append(entry)
    if not entries:
        return []
    days = store.duties.list_coming_days([*entries], paths, now, now + NOTICE)
    titles = {str(day["series"]): day["title"] for day in days}
    cells = _build_open_cells(days, context)
    duty_ids = {cell.shift_id: key for key, own in cells.items() for cell in own}
    sign_ups: dict[str, list[SignUp]] = defaultdict(list)
    for row in store.duties.list_seats(duty_ids):
        sign_ups[duty_ids[row["shift_id"]]].append(row)
    people = store.people.get_many({row["volunteer_id"] for own in entries.values() for row in own})
    found = []
    for duty_id, own_cells in cells.items():
        period = Month(
            {"_id": duty_id},
            context.today.replace(day=1),
            own_cells,
            sign_ups[duty_id],
            entries[duty_id],
            people,
            closed_days={},
            can_edit=True,
            accompanied_below=context.settings.accompanied_below_age,
            has_all_cells=False,
        )
        if changed := [cell for cell, seat in period.changes() if not seat.problem]:
            start = min(cell.start for cell in changed)
            shift_ids = frozenset(cell.shift_id for cell in changed)
            found.append(Unconfirmed(duty_id, titles[duty_id], start, len(changed), shift_ids))
    return found


def _build_open_cells(days: list[Activity], context: Context) -> dict[str, list[Cell]]:
    """Return the cells that can still be changed, by duty."""
    team_ids = [*{key for day in days for key in day["team_ids"]}]
    teams = context.store.replicas.teams(team_ids) if team_ids else {}
    dissolved = frozenset(key for key, team in teams.items() if team["status"] != "active")
    cells: dict[str, list[Cell]] = defaultdict(list)
    for day in days:
        own = dissolved.intersection(day["team_ids"])
        requirements = Requirements(day, context.zone, context.settings.youngest_age, own)
        built = build_cells(day, requirements, context.clock(), can_edit=True)
        cells[str(day["series"])] += (cell for cell in built if cell.is_open)
    return cells
