"""The overview's fill rate and no-shows, and the places filled this week.

``ShiftScenario(service, people, places=…)`` publishes a two-hour shift, signs people up and moves
the clock to its start.
"""

from datetime import UTC, datetime
from functools import partial

import pytest

from deploy.verify.readers import Databases
from deploy.verify.series import check_turnout
from services.activities.consumers import handlers
from services.activities.core.attendance.operations.after_shift import mark_no_shows
from services.activities.store.format import FORMAT, STEPS
from services.activities.workspace.turnout.operations import count_turnout
from shared.contracts.catalogue import SUBSCRIPTIONS
from shared.messaging.batch import process_events
from shared.messaging.outcomes import Done
from shared.storage.indexes import sync_indexes
from tests.integration.activities.browsers import browser_for
from tests.integration.activities.samples import COUNTY, ORGANISER, OTHER, PATHS, TOWN, shift_fields
from tests.integration.activities.scenario import ShiftScenario
from tests.support.database_commands import count_examined, count_queries
from tests.support.gathering import read_card
from tests.support.migrations import check_migration


def count(service):
    """Give the worker the new events, backwards and twice."""
    service.publish_events()
    name = "activities.count_turnout"
    types = {contract.type for contract in SUBSCRIPTIONS[name]}
    for event in [event for event in reversed(service.published) if event["type"] in types] * 2:
        assert process_events(name, handlers(service.context)[name], [event]) == [Done()]
    service.published.clear()
    assert findings(service) == []


def findings(service):
    return check_turnout(Databases(*[service.store.database] * 5))


def totals(service, period="current"):
    """Return (count, out of) for the fill rate and for the no-shows."""
    count(service)
    path = f"/overview/turnout?year={service.context.today.year}"
    measures = service.request("GET", path, by=service.organiser_headers()).json["measures"]
    return [(row["total"][period]["count"], row["total"][period]["out_of"]) for row in measures]


@pytest.mark.usefixtures("check_openapi")
def test_shift_counts_once_it_has_ended_and_until_it_is_voided(service):
    scenario = ShiftScenario(service, 3, places=4)
    scenario.check_in(scenario.people[0])
    assert totals(service) == [(None, None), (None, None)]
    scenario.advance(hours=3)
    assert totals(service) == [(3, 4), (2, 3)]
    scenario.advance(hours=1)
    assert mark_no_shows(context=service.context) == 2
    assert totals(service) == [(3, 4), (2, 3)]
    coordinator = service.bearer(ORGANISER, [("coordinator", PATHS[COUNTY])])
    path = f"/activities/{scenario.activity_id}/void"
    assert service.request("POST", path, {"reason": "重复登记"}, by=coordinator).status_code == 200
    assert totals(service) == [(None, None), (None, None)]


def test_last_years_shift_is_compared_only_from_the_same_day(service):
    scenario = ShiftScenario(service, 1, places=2)
    scenario.advance(days=363)
    assert totals(service, "previous")[0] == (None, None)
    scenario.advance(days=3)
    assert totals(service, "previous")[0] == (1, 2)


def test_fill_rate_follows_the_minimum_and_leaves_out_cancelled_activities(service):
    roles = [{"name": "志愿者", "places": 9, "minimum": 2}]
    cancelled = service.publish_activity()
    assert service.post_action(cancelled, "cancel", {"reason": "下雨"}).status_code == 200
    ShiftScenario(service, 3, shifts=[shift_fields(service, roles=roles)]).advance(hours=3)
    assert totals(service)[0] == (2, 2)


def test_organiser_sees_this_weeks_short_shifts_in_her_own_organisations(service):
    activity = service.publish_activity(shifts=[shift_fields(service, hours=1, places=4)])
    service.sign_up(activity["shifts"][0]["shift_id"], service.put_volunteer())
    count(service)
    browser = browser_for(service, ORGANISER, [("organiser", PATHS[COUNTY])], "en")
    card = read_card(browser, "activities", "week_filled")
    assert " ".join(card.text.split()) == "Places filled this week 25% 1 shift is short"
    elsewhere = browser_for(service, ORGANISER, [("organiser", PATHS[OTHER])], "en")
    assert "No shift needs people" in read_card(elsewhere, "activities", "week_filled").text


@pytest.mark.parametrize(("years_later", "expected"), [(0, (None, None)), (1, (1, 2))])
def test_a_town_that_moves_away_takes_only_that_years_shifts(service, years_later, expected):
    ShiftScenario(service, 1, places=2, organisation_id=TOWN).advance(hours=3)
    assert totals(service)[0] == (1, 2)
    former = {"parent_id": COUNTY, "last_year": service.context.today.year + years_later - 1}
    service.put_organisation(TOWN, path=f"/{TOWN}/", former_parents=[former], revision=2)
    assert totals(service)[0] == expected


def test_the_tree_comes_from_the_cache_until_it_changes(service):
    headers = service.organiser_headers()

    def list_names():
        fill_rate, _ = service.request("GET", "/overview/turnout", by=headers).json["measures"]
        return [unit["name"] for unit in fill_rate["organisations"]]

    assert "新名称" not in list_names()
    # The cache's tokens, the two corrections, and the series of both years.
    assert count_queries(service.store.database, list_names) == 4
    service.put_organisation(TOWN, name="新名称", revision=2)
    assert "新名称" in list_names()


def test_a_week_over_new_year_has_the_shifts_of_both_years(service):
    service.clock.now = datetime(2026, 12, 29, 1, tzinfo=UTC)
    for days in (1, 4, 7):
        activity = service.publish_activity(shifts=[shift_fields(service, 24 * days, places=days)])
        service.sign_up(activity["shifts"][0]["shift_id"], service.put_volunteer())
    count(service)
    browser = browser_for(service, ORGANISER, [("organiser", PATHS[COUNTY])], "en")
    card = read_card(browser, "activities", "week_filled")
    assert " ".join(card.text.split()) == "Places filled this week 40% 1 shift is short"


@pytest.mark.parametrize("collection", ["series", "shift_turnout", "sign_ups", "activities"])
def test_verify_notices_counts_that_differ_from_the_records(service, collection):
    ShiftScenario(service, 1)
    count(service)
    service.store.database[collection].delete_one({})
    assert "its rows give" in findings(service)[0].what


def test_the_upgrade_counts_existing_shifts(service):
    ShiftScenario(service, 2, places=3)
    count(service)
    before, added = (
        {name: list(service.store.database[name].find().sort("_id")) for name in names}
        for names in (("activities", "sign_ups"), ("series", "shift_turnout"))
    )
    [step] = (step for step in STEPS if "turnout" in step.says)
    scratch = service.store.database.client[f"{service.store.database.name}_old"]
    assert check_migration(scratch, step, before) == before | added
    scratch.client.drop_database(scratch.name)


def test_counting_a_rush_does_not_read_the_earlier_sign_ups(service):
    activity, examined = service.publish_activity(shifts=[shift_fields(service, places=50)]), []
    work = partial(count_turnout, [activity["activity_id"]], context=service.context)
    work()
    for people in (1, 8):
        for person in service.put_volunteers(people):
            service.sign_up(activity["shifts"][0]["shift_id"], person)
        examined.append(count_examined(service.store.database, work).documents)
    assert examined[0] == examined[1]
    assert findings(service) == []


def test_someone_who_took_no_place_is_counted(service):
    ShiftScenario(service, 2, places=4).advance(hours=3)
    service.store.database.places.update_many({}, {"$inc": {"taken": -1}})  # as after a back-entry
    assert totals(service)[0] == (2, 4)


def test_a_restart_rebuilds_no_index(service):
    assert sync_indexes(service.store.database, FORMAT.indexes, dry_run=True) == []
