"""The directory shows, filters and exports the star ratings of the hours service."""

import csv

import pytest

from services.volunteers.consumers import handlers
from shared.contracts.envelope import new_event
from shared.contracts.hours import CountingRulesChanged, StarReached
from shared.ids import new_id
from shared.messaging.batch import process_events
from tests.contracts.examples import AT
from tests.integration.volunteers.browsing import browser_as

HANDLER = "volunteers.keep_stars"
MINUTES = {"volunteer": 6_000, "organiser": 18_000, "coordinator": 5_999}


def deliver(service, contract, data):
    event = new_event(contract(), "s", data, event_id=new_id(), at=AT, request_id="r")
    process_events(HANDLER, handlers(service.context)[HANDLER], [event])


def publish_rules(service, revision, **own_values):
    """Publish the default rules, and any that the volunteer's organisation sets."""
    home = service.person("volunteer")["organisation_id"]
    periods = [{"organisation_id": home, "first": "2020-01-01", "values": own_values}]
    defaults = {"stars": [6_000, 18_000], "stars_on_application": False}
    state = {"rules_id": "counting_rules", "defaults": defaults, "periods": periods}
    deliver(service, CountingRulesChanged, state | {"revision": revision})


@pytest.fixture(autouse=True)
def serve(service):
    for role, minutes in MINUTES.items():
        totals = {"service": {"minutes": minutes, "last": "2025-05-01", "periods": {}}}
        service.store.people.collection.update_one(
            {"_id": service.person(role)["_id"]}, {"$set": totals}
        )
    publish_rules(service, 1)


def find(service, star):
    rows = service.call("GET", f"/volunteers?star={star}", "coordinator").json["items"]
    roles = {service.person(role)["_id"]: role for role in MINUTES}
    return {roles[row["volunteer_id"]]: row["star"] for row in rows}


def test_the_filter_finds_one_rating_or_any(service):
    assert find(service, "any") == {"volunteer": 1, "organiser": 2}
    assert [find(service, star) for star in (1, 2, 3)] == [{"volunteer": 1}, {"organiser": 2}, {}]
    assert service.call("GET", "/volunteers?star=gold", "coordinator").status_code == 422


def test_an_organisations_own_thresholds_apply(service):
    publish_rules(service, 2, stars=[60, 120, 6_000, 7_000])
    assert find(service, 3)["volunteer"] == 3
    assert "volunteer" not in find(service, 1)


def test_a_star_on_application_shows_once_it_is_awarded(service):
    publish_rules(service, 2, stars_on_application=True)
    assert "volunteer" not in find(service, "any")
    award = {"volunteer_id": service.person("volunteer")["_id"], "star": 1, "minutes": 6_000}
    deliver(service, StarReached, award)
    assert find(service, 1)["volunteer"] == 1


def test_the_export_has_the_star_after_all_released_columns(service):
    path = "/volunteers/export?format=csv&star=2&period=this_year"
    text = service.call("GET", path, "coordinator").data.decode("utf-8-sig")
    headings, row = csv.reader(text.splitlines())
    assert (len(headings), row[12]) == (20, "18000")
    assert (headings[15], row[15]) in (("星级", "二星级"), ("Star rating", "2-star"))


def test_a_result_is_passed_on_for_commending_or_star_certificates(service):
    browser = browser_as(service, "coordinator")
    ids = f"volunteer_ids={service.person('organiser')['_id']}"
    year = service.context.today.year - 1
    location = browser.get("/office/people/commend?star=2&period=last_year").location
    assert location.endswith(f"/office/records/commendations/new?for_year={year}&{ids}")
    location = browser.get("/office/people/star-certificates?star=2").location
    assert location.endswith(f"/office/records/star-certificates?{ids}")
