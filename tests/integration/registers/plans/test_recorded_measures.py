"""Targets that read the figures which the registers keep anyway."""

import pytest

from shared.contracts import hours, volunteers
from shared.ids import id_from
from tests.integration.registers.conftest import shuffled_twice
from tests.integration.registers.office_records import PLACE, TASK, USER_ID, organisation_tree
from tests.integration.registers.plans.plan_text_helpers import call, office
from tests.integration.registers.plans.plans_helpers import LATER, MARCH
from tests.unit.registers.sample_events import TOWN, TOWN_PATH, VILLAGE_PATH, credit, event

__all__ = ["call", "office", "organisation_tree"]


@pytest.fixture
def reached(call, clock):
    """Give a plan item targets in these measures, and return their figures."""
    clock.now = LATER
    item = call("POST", "tasks", {**TASK, "organisation_id": TOWN}).json

    def read(*measures):
        targets = [{"indicator": key, "amount": 10} for key in measures]
        assert call("PUT", f"tasks/{item['task_id']}/targets", {"targets": targets}).json["task_id"]
        [planned] = call("GET", "plans/2026").json["items"]
        return [target["reached"] for target in planned["indicator_targets"]]

    return read


def volunteer(name, contract=volunteers.VolunteerRegistered, **data):
    return event(contract, volunteer_id=id_from(name), number=name, **data)


def team(name, path):
    data = {"team_id": id_from(name), "organisation_path": path, "status": "active"}
    return event(volunteers.TeamChanged, **data)


def test_a_target_in_hours_shows_the_recorded_hours(reached, deliver, office):
    deliver([credit("fair", MARCH, "li", 120), credit("fair", MARCH, "wang", 90)])
    assert reached("hours") == [3.5]
    office.get(f"/desk/plan/2026?organisation_id={TOWN}").mustcontain("3.5 of 10 hours")


def test_a_register_that_the_office_never_kept_has_no_figure(reached, call, clock):
    assert (
        reached("households", "honours", "new_venues_women", "duty_days", "duty_hours")
        == [None] * 5
    )
    clock.now = LATER.replace(year=2025)
    assert call("POST", "places", PLACE | {"opened_on": "2025-01"}).status_code == 201
    clock.now = LATER
    assert reached("venues_women", "new_venues_women") == [1, 0]


def test_only_dated_and_distinct_registrations_are_new_volunteers(reached, deliver):
    [before] = reached("new_volunteers")
    changed = volunteers.VolunteerChanged
    events = [
        volunteer("new"),
        volunteer("imported this year", registered_on="2026-02"),
        volunteer("imported earlier", registered_on="2019"),
        volunteer("undated", registered_on=""),
        volunteer("duplicate", revision=1),
        volunteer("duplicate", changed, revision=2, merged_into=id_from("new")),
        volunteer("undone", revision=1),
        volunteer("undone", changed, revision=2, undone=True),
    ]
    deliver(shuffled_twice(events), batch=1)
    assert reached("new_volunteers") == [before + 2]


def test_staff_are_new_volunteers_only_once_they_serve(reached, deliver):
    [before] = reached("new_volunteers")
    role = {"role": "coordinator", "organisation_id": TOWN, "path": TOWN_PATH}
    deliver([volunteer("cadre", revision=1), volunteer("neighbour")])
    deliver([volunteer("cadre", volunteers.VolunteerChanged, revision=2, roles=[role])])
    assert reached("new_volunteers") == [before + 1]
    deliver([credit("fair", MARCH, "cadre", 120)])
    assert reached("new_volunteers") == [before + 2]


@pytest.mark.parametrize(
    ("dates", "count"),
    [
        ({"opened_on": "2026-05-20"}, 1),
        ({"opened_on": "2019"}, 0),
        ({"opened_on": "2019", "model_on": "2026"}, 1),
        ({"opened_on": "2026-05-20", "model_on": "2027"}, None),
    ],
)
def test_a_model_venue_counts_in_its_stated_year(reached, call, clock, dates, count):
    clock.now = LATER.replace(year=2027)
    assert call("POST", "places", PLACE | {"level": "county"} | dates).status_code == 201
    assert reached("new_models_women_county") == [count]


def test_a_volunteer_with_two_new_stars_counts_once(reached, deliver):
    stars = [event(hours.StarReached, volunteer_id=USER_ID, star=star) for star in (1, 2)]
    deliver(shuffled_twice(stars))
    assert reached("stars") == [1]


def test_a_village_counts_once_however_many_teams_it_has(reached, deliver):
    for key, level in (
        (TOWN, "town"),
        (id_from("village"), "village"),
        (id_from("far"), "village"),
    ):
        path = TOWN_PATH if key == TOWN else f"{TOWN_PATH}{key}/"
        data = {"organisation_id": key, "path": path, "level": level, "status": "active"}
        deliver([event(volunteers.OrganisationChanged, revision=99, **data)])
    deliver([team("first", VILLAGE_PATH), team("second", VILLAGE_PATH), team("town", TOWN_PATH)])
    assert reached("teams", "team_villages") == [3, 1]


@pytest.mark.parametrize(("fewer", "goals"), [(0, [3, 4, 2, 1]), (1, [2, 2, 2, 1])])
def test_a_target_of_all_villages_follows_them(call, clock, deliver, fewer, goals):
    def change(name, **data):
        unit = {"organisation_id": id_from(name), "path": f"{TOWN_PATH}{id_from(name)}/"}
        state = {"level": "village", "status": "active", "revision": 1} | data
        return event(volunteers.OrganisationChanged, **unit, **state)

    def wanted():
        [planned] = call("GET", "plans/2026").json["items"]
        return planned["indicator_targets"][0]["wanted"]

    clock.now = LATER
    deliver([change("hill"), change("lake"), change("river")])
    item = call("POST", "tasks", {**TASK, "organisation_id": TOWN}).json
    targets = [{"indicator": "team_villages", "amount": 3 - fewer}]
    call("PUT", f"tasks/{item['task_id']}/targets", {"targets": targets})
    closed = {"status": "closed", "revision": 2}
    steps = (
        [change("new")],
        [change("hill", **closed), change("lake", **closed)],
        [change("new", **closed)],
    )
    seen = [wanted()]
    for events in steps:
        deliver(events)
        seen.append(wanted())
    assert seen == goals
