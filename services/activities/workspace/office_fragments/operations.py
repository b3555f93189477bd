"""Measure how closing an organisation or dissolving a team would affect sign-ups.

The volunteers service makes these changes, and this service follows its events. The impacts name
nobody, as the caller may have no access to the rosters.
"""

from services.activities.context import Context
from services.activities.core.impacts.operations import Edit, list_effects, list_seats
from services.activities.core.programme.domain.records import Activity
from services.activities.core.publishing.domain.organisation_closure import (
    cancellation,
    is_recruiting,
)
from services.activities.core.sign_ups.operations.eligibility import list_flagged_without_team
from shared.impacts.domain import Impact, SeatImpact, order_seats
from shared.security.auth import Identity, OutOfScope


def measure_closure(
    organisation_id: str, by: Identity, context: Context
) -> tuple[list[Activity], Impact]:
    """Return the activities that closing would cancel, and its impact. Raises OutOfScope."""
    store = context.store
    now = context.clock()
    organisation = store.replicas.organisation(organisation_id)
    if organisation is None or not by.reaches("administrator", organisation["path"]):
        raise OutOfScope()
    subtree = [unit["_id"] for unit in store.replicas.within([organisation["path"]])]
    rows = [row for row in store.activities.unfinished(now, subtree) if is_recruiting(row, now)]
    edits = [Edit(row, row | cancellation(row, now)) for row in rows]
    return rows, Impact(order_seats(list_seats(list_effects(edits, context), context)))


def measure_dissolution(team_id: str, by: Identity, context: Context) -> Impact:
    """Return the sign-ups that rest on membership of this team alone. Raises OutOfScope."""
    team = context.store.replicas.teams([team_id]).get(team_id)
    if team is None or not by.reaches("coordinator", team["organisation_path"]):
        raise OutOfScope()
    seats = []
    for row in list_flagged_without_team(team_id, context):
        day = row["start"].astimezone(context.zone).date()
        seats.append(SeatImpact(day, row["shift_id"], row["volunteer_id"], "flagged"))
    return Impact(order_seats(seats))
