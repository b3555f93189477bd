"""Coordinators enter volunteers' backgrounds, which merges and their undo then carry.

Still true: the services that print a background have the profile's present one, and the activities
service, whose readers are organisers, has none.
"""

from shared.contracts.volunteer_background import EDUCATION_LEVELS, get_background
from tests.simulation.feature import Feature
from tests.simulation.features.picking import people_where, pick_coordinator
from tests.simulation.violations import Violation

feature = Feature()


@feature.action()
def enter_background(county, turn):
    person = turn.pick("person", people_where(county, {"status": "active", "merged_into": None}))
    coordinator = pick_coordinator(county, turn, person)
    values = {"education": turn.pick("education", list(EDUCATION_LEVELS))}
    values["workplace"] = None if turn.chance("has none", 0.3) else f"单位{county.step_number}"
    turn.say(f"{coordinator} sets the background of {person} to {values}")
    saved = county.call(coordinator, f"PATCH volunteers/{person.id}/background", **values)
    if not values.items() <= saved.items():
        county.report(Violation("Not lost", "a background differs from what was entered"))


@feature.check
def copies_of_a_background_follow_the_profile(county):
    def read_copies(database):
        rows = database["people"].find({"background": {"$nin": [None, {}]}}, ["background"])
        return {row["_id"]: row["background"] for row in rows}

    people = county.db.volunteers["people"].find({"education": {"$gt": ""}})
    expected = {person["_id"]: get_background(person) for person in people}
    if not read_copies(county.db.hours) == read_copies(county.db.registers) == expected:
        yield Violation("Still true", "a copy of a background differs from the profile")
    if read_copies(county.db.activities):
        yield Violation("Still true", "the activities service has a copy of a background")
