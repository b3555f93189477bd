"""Desk members are notified once of each case that reaches them, unless it excludes them.

A desk is an organisation's team for confidential cases. In ``city`` (city.py), ``town``,
``county``, ``colleague`` (also of the county) and ``city`` are desk members, and ``director`` is a
village organiser on no desk. ``city.notified()`` names those sent a danger alert (or the given
event) since the last call, and ``city.wait(minutes)`` advances the clock and runs the deadline job.
To be excluded is to be barred from a case, for example by being named in its ``keep_from``.
"""

import pytest

from services.registers.casework.rights_desk.cases.help_requests.receipts import Receipts
from services.registers.casework.rights_desk.cases.upkeep import maintain_desks
from services.registers.store import Store
from tests.integration.registers import desks
from tests.integration.registers.desks import CITY, COUNTY, KEYS, OTHER_TOWN, PATHS, TOWN, VILLAGE
from tests.integration.registers.rights_desk.city import MARKER, City, credentials

REQUEST = {"channel": "referral", "category": "domestic_violence", "story": MARKER}
COUNTY_DESK = ["colleague", "county"]


@pytest.fixture
def store(store):
    return Store(store.database, KEYS)


@pytest.fixture
def city(store, clock):
    return City(store, clock)


def announced(city, kind="work_arrived"):
    """Run the desks' job twice, and name those newly sent an event of this kind."""
    for _ in range(2):
        maintain_desks(context=city.context)
    return city.notified(kind)


def refer(city, **values):
    """Send a help request as the village's director, and return its id."""
    return city.requests.create(REQUEST | values, by=city.director)["_id"]


def end_seats(city, organisation_id):
    """Remove all members from the organisation's desk."""
    seats = {"organisation_id": organisation_id}
    city.database.desk_members.update_many(seats, {"$set": {"status": "ended"}})


def test_referral_is_announced_in_its_own_write_and_only_once(city):
    key = refer(city)
    assert city.notified("work_arrived") == ["town"]
    revision = city.requests.apply(key, "accept", by=city.town)["revision"]
    assert announced(city) == []
    assert city.requests.get(key, by=city.town)["revision"] == revision


def test_danger_alert_replaces_the_announcement(city):
    refer(city, dangers=["violence"])
    assert (announced(city), city.notified()) == ([], ["town"])


def test_colleagues_learn_of_recorded_and_reopened_requests(city):
    key = city.requests.create(REQUEST, by=city.county)["_id"]
    assert announced(city) == ["colleague"]
    city.requests.apply(key, "void", {"reason": "twice"}, by=city.county)
    assert announced(city) == []
    city.requests.apply(key, "reopen", by=city.colleague)
    assert announced(city) == ["county"]


def test_request_answered_on_the_spot_notifies_nobody(city, app, visitor):
    page = visitor(app, *credentials(city.county), language="en").get("/desk/requests/new")
    form = next(form for form in page.forms.values() if "category" in form.fields)
    form["category"] = "labour"
    form.submit("next", value="answer_now", status=303)
    assert city.requests.count({"status": "closed"}, by=city.county) == 1
    assert announced(city) == []


def test_online_request_and_its_additions_skip_the_excluded(city):
    receipts = Receipts(city.context, "network")
    receipt = receipts.submit({"story": MARKER, "keep_from": "colleague"})
    assert announced(city) == ["county"]
    key = city.database.help_requests.find_one()["_id"]
    for _ in range(2):
        receipts.add(receipt, {"text": "more"})
        assert announced(city) == ["county"]
        city.requests.apply(key, "read_addition", by=city.county)


def test_a_flood_of_requests_is_announced_every_ten_minutes_until_none_is_left(city):
    """A flood is whatever exceeds 20 requests an hour from one IP address."""
    receipts = Receipts(city.context, "network")
    for index in range(20):
        receipts.submit({"story": str(index)})
    announced(city)
    for index in range(4):
        receipts.submit({"story": f"flood {index}"})
    # One message for the flood's first request, then one for the other three.
    for expected in (COUNTY_DESK, COUNTY_DESK, []):
        assert announced(city) == expected
        city.wait(10)


def test_each_step_of_a_hand_over_reaches_those_who_must_act(city):
    key, offer = refer(city), {"to_id": COUNTY, "basis": "consent", "reason": "complex"}
    announced(city)
    city.requests.apply(key, "hand_over", offer, by=city.town)
    city.requests.apply(key, "decline_hand_over", {"reason": "busy"}, by=city.county)
    assert announced(city, "hand_over_declined") == ["town"]
    assert (announced(city, "hand_over_offered"), announced(city)) == (COUNTY_DESK, [])
    city.requests.apply(key, "hand_over", offer, by=city.town)
    city.requests.apply(key, "take_over", by=city.county)
    assert (announced(city, "hand_over_offered"), announced(city)) == (COUNTY_DESK, ["colleague"])


def test_review_reaches_the_desk_above(city):
    key = city.requests.create(REQUEST | {"category": "labour", "petition": True}, by=city.town)
    steps = {
        "accept": {},
        "answer": {"outcome": "advice", "text": "no"},
        "request_review": {"delivered_on": city.context.today.isoformat(), "reason": "unfair"},
    }
    for name, values in steps.items():
        city.requests.apply(key["_id"], name, values, by=city.town)
    assert announced(city) == COUNTY_DESK


def test_taking_charge_reaches_the_colleagues(city):
    key = refer(city, dangers=["violence"])
    city.wait(30)
    city.requests.apply(key, "take_charge", {"reason": "no answer"}, by=city.county)
    assert announced(city) == ["colleague"]


@pytest.mark.parametrize("cause", ["recusal", "departure", "merger", "member joins the excluded"])
def test_inherited_request_is_announced(city, cause):
    key = refer(city, excluded_organisations=[{"organisation_id": OTHER_TOWN}])
    announced(city)
    if cause == "recusal":
        city.requests.apply(key, "recuse", {"reason": "my cousin"}, by=city.town)
    elif cause == "departure":
        end_seats(city, TOWN)
    elif cause == "merger":
        city.database.organisations.update_one({"_id": TOWN}, {"$set": {"status": "inactive"}})
    else:
        moved = {"organisation_id": OTHER_TOWN, "organisation_path": PATHS[OTHER_TOWN]}
        city.database.people.update_one({"_id": city.town.volunteer_id}, {"$set": moved})
    assert announced(city) == COUNTY_DESK


def test_first_member_learns_of_the_waiting_cases(city):
    refer(city, organisation_id=CITY)
    refer(city, organisation_id=CITY, dangers=["violence"])
    end_seats(city, CITY)
    assert (announced(city), city.notified()) == (["city"], ["city"])
    desks.add_member(city.database, "Successor", CITY)
    assert (announced(city), city.notified()) == (["successor"], ["successor"])
    assert city.notified("alert_ended") == ["city"]


def test_incident_reaches_the_new_town_of_a_village_that_moved(city):
    for name, organisation_id in (("Village", VILLAGE), ("Neighbour", OTHER_TOWN)):
        desks.add_member(city.database, name, organisation_id)
    city.incidents.create({"what": MARKER}, by=city.director)
    assert announced(city, "incident_reported") == [*COUNTY_DESK, "town", "village"]
    moved = {"path": f"{PATHS[OTHER_TOWN]}{VILLAGE}/", "parent_id": OTHER_TOWN}
    city.database.organisations.update_one({"_id": VILLAGE}, {"$set": moved})
    assert (announced(city, "incident_reported"), announced(city)) == (["neighbour"], [])


def test_upgrade_announces_only_the_requests_that_nobody_has_accepted(city):
    refer(city)
    city.requests.apply(refer(city), "accept", by=city.town)
    announced(city)
    city.database.help_requests.update_many({}, {"$unset": {"announced": "", "alerted_ids": ""}})
    assert announced(city) == ["town"]
