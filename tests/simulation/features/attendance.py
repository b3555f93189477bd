"""Volunteers check in and out; organisers call the roll, enter sheets and correct times."""

from collections.abc import Sequence
from datetime import datetime

from tests.simulation.cast import Organisation, Person
from tests.simulation.county import County
from tests.simulation.feature import Feature
from tests.simulation.features.programme import build_shift, pick_host, publish

feature = Feature(needs=["activities"])


def serve(
    county: County,
    organiser: Person,
    organisation: Organisation,
    people: Sequence[Person],
    hours: float = 2,
    **fields,
) -> dict:
    """Hold a shift from now on, with these people present throughout. The clock moves to its end.

    ``fields`` are as for ``publish``. Return the activity, with the roll call's ``attendances``;
    somebody whom the roll call refuses has none. Hours follow once the events are delivered.
    """
    shifts = [build_shift(county.from_now(minutes=2), hours)]
    activity = publish(county, organiser, organisation, **{"shifts": shifts} | fields)
    shift = activity["shifts"][0]
    route = f"POST shifts/{shift['shift_id']}/roll-call"
    rows = [{"volunteer_id": person.id} for person in people]
    county.call(organiser, route, rows=[row | {"action": "in", "walk_in": True} for row in rows])
    county.wait_until(datetime.fromisoformat(shift["end"]))
    called = county.call(organiser, route, rows=[row | {"action": "out"} for row in rows])
    attendances = [row["attendance"] for row in called["rows"] if row["attendance"]]
    return activity | {"attendances": attendances}


@feature.action(weight=2)
def hold_shift(county, turn):
    organiser, organisation = pick_host(county, turn)
    person, hours = turn.pick("person", county.volunteers), turn.pick("hours", (2, 5))
    turn.say(f"{person} serves {hours} hours at activity {county.step_number} of {organiser}")
    serve(county, organiser, organisation, [person], hours)
