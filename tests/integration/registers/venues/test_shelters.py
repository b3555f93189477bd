"""A marked address and position are followed through all five services."""

import io
import re
from contextlib import ExitStack
from copy import deepcopy
from zipfile import ZipFile, is_zipfile

import pytest
from bs4 import BeautifulSoup

from shared.contracts.catalogue import SERVICES
from tests.integration.activities.duties.office import DUTY
from tests.simulation.county import County, Memory, Refused
from tests.simulation.feature import Turn, load_features
from tests.simulation.features.attendance import serve
from tests.simulation.features.certificates import issue_certificate
from tests.simulation.features.field_values import today
from tests.simulation.features.programme import create_draft, publish
from tests.simulation.system import open_system
from tests.support.databases import borrowed_database
from tests.support.pages import fields_of

CANARY = re.compile(r"canary|119\.8765", re.IGNORECASE)
LOCATION = {"address": "Canary Lane 7", "point": "29.4321, 119.8765"}
TYPED = {"address": "Canary Lane 7, rear", "point": {"latitude": 29.4321, "longitude": 119.8765}}


@pytest.fixture(scope="module")
def start(mongo_uri):
    with ExitStack() as stack:
        names = {name: stack.enter_context(borrowed_database(mongo_uri, name)) for name in SERVICES}
        system = stack.enter_context(open_system(mongo_uri, names))
        county = County(system, Memory(), set())
        for name in ("founding", "certificates"):
            for setup in load_features()[name].setups:
                setup(county)
                county.bus.settle()
        assert not county.violations
        yield system, system.save(), county.memory


@pytest.fixture
def county(start):
    system, state, memory = start
    system.reset(state)
    county = County(system, deepcopy(memory), set())
    yield county
    assert not county.violations


def use_venue(county, kind):
    """Give a new venue a past, a coming and a drafted activity, a duty and a certificate."""
    chair, hill, mei = (
        county.administrator,
        county.organisation("Hill Village"),
        county.person("Mei"),
    )
    venue = {"title": "暖阳之家", "type": kind, **LOCATION}
    key = county.call(chair, "POST places", organisation_id=hill.id, **venue)["place_id"]
    county.call(chair, f"PUT places/{key}", **venue | {"address": "Canary Lane 8"})
    county.bus.settle()
    past = serve(county, chair, hill, [mei], place_id=key, address="")
    county.wait_until(county.from_now(days=1))
    coming = publish(county, chair, hill, place_id=key, **TYPED)
    route = f"POST shifts/{coming['shifts'][0]['shift_id']}/sign-ups"
    county.call(mei, route)
    county.call(chair, f"POST sign-ups/{county.call(chair, route)['sign_up_id']}/withdraw")
    edit = {
        "json": {"address": "Canary Lane 9"},
        "headers": {"If-Match": f'"{coming["revision"]}"'},
    }
    assert county.send(chair, f"PATCH activities/{coming['activity_id']}", **edit).ok
    create_draft(county, chair, hill, place_id=key, **TYPED)
    duty = {"organisation_id": hill.id, "place_id": key, "address": TYPED["address"]}
    county.call(chair, "POST schedule/duties", **DUTY | duty | {"weekdays": ["mon"]})
    county.bus.settle()
    issue_certificate(county, Turn({}))
    return key, [past["activity_id"], coming["activity_id"]]


def holders(county):
    """Name the collections of any service that hold the canary."""
    return {
        f"{service}.{name}"
        for service in SERVICES
        for name in county.db.of(service).list_collection_names()
        if CANARY.search(repr([*county.db.of(service)[name].find()]))
    }


def text_of(data):
    if isinstance(data, bytes) and is_zipfile(io.BytesIO(data)):
        with ZipFile(io.BytesIO(data)) as archive:
            return "".join(text_of(archive.read(name)) for name in archive.namelist())
    return str(data)


def showing(county, key, activity_ids):
    """Map pages and downloads to whether they show the canary."""
    [certificate], scope = county.things("certificate"), county.organisations[0].id
    public = ["/", "/places", f"/places/{key}", f"/activities?place={key}", "activities"]
    public += [f"/activities/{activity_id}" for activity_id in activity_ids]
    public.append(f"/certificates/{certificate.id}?c={certificate.facts['code']}")
    office = ["places", f"/desk/places/{key}", f"/desk/places/{key}/door", "schedule/duties"]
    office += [f"exports/{name}?organisation_id={scope}" for name in ("registers", "activities")]
    office.append(f"registers/places?year={today(county)[:4]}")
    readers = {"": public, county.token(county.administrator): office}
    readers[county.token(county.person("Mei"))] = ["/my/shifts"]
    return {
        path: bool(CANARY.search(text_of(county.send_with_token(token, f"GET {path}").data)))
        for token, paths in readers.items()
        for path in paths
    }


def test_no_service_stores_the_location_of_an_offices_own_shelter(county):
    own = {"title": "安心驿站", "is_shelter": True, "organisation_id": county.organisations[0].id}
    county.call(county.administrator, "POST venue-types", **own)
    key, activity_ids = use_venue(county, "安心驿站")
    assert holders(county) == set()
    for path in (
        "/places",
        f"/places/{key}",
        f"/activities?place={key}",
        f"/activities/{activity_ids[1]}",
    ):
        assert "暖阳之家" not in county.send_with_token("", f"GET {path}").data


def test_a_venue_that_becomes_a_shelter_loses_its_location_for_good(county):
    key, activity_ids = use_venue(county, "station")

    def change(kind, address):
        county.call(
            county.administrator, f"PUT places/{key}", title="暖阳之家", type=kind, address=address
        )
        county.bus.settle()

    with pytest.raises(Refused, match="shelter-unconfirmed"):
        change("shelter", "Canary Lane 8")
    assert [path for path, shows in showing(county, key, activity_ids).items() if not shows] == []
    county.bus.settle()
    messages = county.db.notifications["messages"].count_documents({})
    for kind, address in (("shelter", "保密"), ("station", "东街1号")):
        change(kind, address)
        assert [path for path, shows in showing(county, key, activity_ids).items() if shows] == []
        # What was sent stays. A certificate is masked when it is read.
        assert holders(county) == {"hours.certificates", "notifications.messages"}
    assert county.db.notifications["messages"].count_documents({}) == messages


def test_a_location_saved_during_the_change_is_erased_afterwards(county):
    key, _ = use_venue(county, "shelter")
    for name in ("activities", "duties"):
        county.db.activities[name].update_many({"place_id": key}, {"$set": {"address": "Canary"}})
    county.wait_until(county.from_now(minutes=1))
    assert holders(county) == set()


def hold_without_venue(county, kind):
    """Return a new venue, and an activity that has ended at the typed address."""
    chair = county.administrator
    hill = county.organisation("Hill Village")
    venue = {"title": "暖阳之家", "type": kind, "address": "东街1号", "organisation_id": hill.id}
    key = county.call(chair, "POST places", **venue)["place_id"]
    past = serve(county, chair, hill, [county.person("Mei")], **TYPED)
    county.wait_until(county.from_now(days=1))
    county.bus.settle(all_jobs=True)
    return key, past["activity_id"]


def test_an_ended_activity_gets_its_venue_and_keeps_its_address(county):
    key, activity_id = hold_without_venue(county, "station")
    url = f"/organise/{activity_id}"
    assert f"{url}/venue" in county.read_page(county.administrator, url)
    assert key in county.read_page(county.administrator, f"{url}/venue")
    messages = county.db.notifications["messages"].count_documents({})

    county.post_page(county.administrator, f"{url}/venue", {"place_id": key})

    county.bus.settle()
    activity = county.call(county.administrator, f"GET activities/{activity_id}")
    assert (activity["place_id"], activity["address"]) == (key, TYPED["address"])
    assert county.db.registers["lines"].count_documents({"what": "session", "ids": key}) == 1
    assert county.db.notifications["messages"].count_documents({}) == messages


def test_a_stale_page_does_not_take_an_activitys_new_venue_away(county):
    key, activity_id = hold_without_venue(county, "station")
    url = f"/organise/{activity_id}/venue"
    page = BeautifulSoup(county.read_page(county.administrator, url), "lxml")
    county.call(county.administrator, f"PUT activities/{activity_id}/venue", place_id=key)

    with pytest.raises(Refused, match="412"):
        county.post_page(county.administrator, url, dict(fields_of(page.find(id="venue-form"))))

    assert county.call(county.administrator, f"GET activities/{activity_id}")["place_id"] == key


def test_a_past_activity_gets_a_venue_that_has_closed_since(county):
    key, activity_id = hold_without_venue(county, "station")
    county.call(county.administrator, f"POST places/{key}/leave")
    county.bus.settle()

    saved = county.call(county.administrator, f"PUT activities/{activity_id}/venue", place_id=key)

    assert saved["place_id"] == key


def test_an_activity_that_is_given_a_shelter_afterwards_loses_its_location(county):
    key, activity_id = hold_without_venue(county, "shelter")

    county.call(county.administrator, f"PUT activities/{activity_id}/venue", place_id=key)

    county.bus.settle()
    county.wait_until(county.from_now(minutes=1))
    county.bus.settle()
    assert holders(county) <= {"notifications.messages"}, "only what was sent stays"
