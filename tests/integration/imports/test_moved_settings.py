"""Move out and Move in keep the age of time credits, and the settings of people and offices."""

import json
from datetime import timedelta
from functools import partial

import pytest
from webtest import Upload

from services.hours.core.time_credits.domain.journals import EARN, build_time_credit_journal
from services.hours.core.time_credits.operations.expiry import expire_minutes
from services.hours.core.time_credits.operations.posting import post_time_credits
from services.volunteers.core.people.domain.payloads import event_payload
from shared.contracts import notifications
from shared.people.team_periods import list_periods
from tests.integration.imports.installation import Installation
from tests.integration.imports.moving_helpers import TABLES
from tests.support.moments import START
from tests.support.pages import open_browser
from tests.support.settable_clock import SettableClock
from tests.unit.notifications.events import event

pytestmark = pytest.mark.slow

PREFERENCES = {"language": "en", "email": {"hours_credited": False}, "sms": False, "wechat": None}


@pytest.fixture(scope="module")
def installation(settings_for):
    services = Installation(settings_for, SettableClock(START))
    yield services
    services.close()


@pytest.fixture
def office(installation, bearer, clock):
    installation.clock.now = clock()
    installation.reset(bearer)
    for kind in ("organisations", "volunteers"):
        installation.load(kind, TABLES[kind])
    return installation


def move(office, bearer, *kinds):
    files = office.export()
    office.reset(bearer)
    for kind in ("organisations", "volunteers", *kinds):
        office.load(kind, files[kind])
    return files


def find_her(office):
    return office.database("volunteers")["people"].find_one({"name": "李梅"})


def find_town(office):
    return office.database("volunteers")["organisations"].find_one({"level": "town"})


def set_rules(office, organisation, first, **values):
    row = {"_id": f"{organisation['_id']}{first}", "from": str(first), "values": values}
    row |= {"organisation_id": organisation["_id"], "path": organisation["path"]}
    office.contexts["hours"].store.rules.add(row | {"by": office.user_id, "at": office.clock()})


def upload_settings(office, service, content):
    token = office.headers["Authorization"].removeprefix("Bearer ")
    page = open_browser(office.apps[service], token, "en").get(f"/{service}/move-in")
    form = page.forms["settings"]
    form["file"] = Upload("settings.json", content)
    return form.submit(status="*")


def test_time_credits_expire_when_they_would_have_without_the_move(office, bearer):
    context = office.contexts["hours"]
    for months_ago, hours in ((14, 10), (2, 4)):
        at = office.clock() - timedelta(days=31 * months_ago)
        lines = {f"volunteer:{find_her(office)['_id']}": hours * 60, "minted:x:y": -hours * 60}
        journal = build_time_credit_journal(f"earn:{hours}", EARN, lines, at=at)
        context.store.transaction(partial(post_journal, journal, context))
    move(office, bearer, "hours")
    move(office, bearer, "hours")
    set_rules(office, find_town(office) | {"_id": office.root}, "2020-01-01", expire_months=12)
    assert expire_minutes(context=context) == 1
    assert context.store.wallets.find(f"volunteer:{find_her(office)['_id']}")["minutes"] == 4 * 60


def post_journal(journal, context, session):
    post_time_credits([journal], store=context.store, session=session, at=journal["at"])


def test_notification_settings_come_with_her_first_event(office, bearer):
    data = {"volunteer_id": find_her(office)["_id"], "preferences": PREFERENCES, "revision": 1}
    office.deliver([event(notifications.PreferencesChanged, **data)])
    for _ in range(2):
        move(office, bearer)
        assert event_payload(find_her(office))["moved_preferences"] == PREFERENCES


def test_present_and_former_members_keep_their_time_in_a_team(office, bearer):
    def read_periods():
        people = office.database("volunteers")["people"].find({"team_periods.0": {"$exists": True}})
        return {row["number"]: [each[1:] for each in list_periods(row)] for row in people}

    office.load("teams", TABLES["teams"])
    people = office.database("volunteers")["people"]
    people.update_many({"team_ids": {"$ne": []}}, {"$set": {"team_periods.0.since": "2019-05-01"}})
    left = {"team_ids": [], "team_periods.0.until": "2021-02-03"}
    people.update_one({"name": "王芳", "team_ids": {"$ne": []}}, {"$set": left})
    before = read_periods()

    move(office, bearer, "teams")

    assert sorted(before.values()) == [[("2019-05-01", "")], [("2019-05-01", "2021-02-03")]]
    assert read_periods() == before


def test_hour_rules_apply_from_tomorrow_and_a_scheduled_change_keeps_its_day(office, bearer):
    context = office.contexts["hours"]
    tomorrow, later = (context.today + timedelta(days=days) for days in (1, 30))
    set_rules(office, {"_id": office.root, "path": f"/{office.root}/"}, "2020-01-01", step=30)
    set_rules(office, find_town(office), "2020-01-01", day_limit=540, stars=[60, 120])
    set_rules(office, find_town(office), later, day_limit=None)
    files = move(office, bearer)
    role = {"role": "administrator", "organisation_id": office.root}
    office.database("hours")["people"].update_one(
        {"_id": office.user_id}, {"$set": {"roles": [role]}}
    )
    for _ in range(2):
        assert upload_settings(office, "hours", files["hour-rules.json"]).status_code == 303

    def read(day):
        rules = context.store.rules.book().rules_for(find_town(office)["path"], day)
        return rules.step, rules.day_limit, rules.stars

    assert read(tomorrow) == (30, 540, (60, 120))
    assert read(later) == (30, 480, (60, 120))
    assert office.database("hours")["rules"].count_documents({}) == 3


@pytest.mark.parametrize(
    "entry",
    [
        {"organisation": "没有的镇", "values": {"step": 15}},
        {"values": {"step": 0}},
        {"values": "step"},
        {"first": "soon"},
    ],
)
def test_a_wrong_file_of_rules_changes_nothing(office, entry):
    right = {
        "organisation": find_town(office)["name"],
        "first": "2020-01-01",
        "values": {"step": 5},
    }
    for content in (json.dumps([right, right | entry]).encode(), b"\xff", b"{}"):
        assert upload_settings(office, "hours", content).status_code in (400, 422)
    assert office.database("hours")["rules"].count_documents({}) == 0


def test_custom_fields_and_a_venues_values_move(office, bearer):
    field = {"name": "面积（平方米）", "kind": "measure", "choices": []}
    office.contexts["registers"].store.forms.replace(
        office.root, "places", {"own": [field], "without": ["rooms"]}
    )
    office.load("places", TABLES["places"])
    venues = office.database("registers")["places"]
    venues.update_many({}, {"$set": {"own": {field["name"]: 60.5}}})
    files = move(office, bearer, "places")
    for _ in range(2):
        assert upload_settings(office, "registers", files["form-fields.json"]).status_code == 303
    form = office.call("registers", "GET", f"forms/places?organisation_id={office.root}").json
    assert (form["own"], form["without"]) == ([field], ["rooms"])
    assert venues.distinct("own") == [{field["name"]: 60.5}]
