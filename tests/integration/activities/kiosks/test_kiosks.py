"""Kiosks. In a KioskScenario, a two-hour shift starts now, and ``enter`` types 李000's code."""

from dataclasses import replace
from hashlib import sha256

import pytest

from services.activities.on_site.kiosks.operations.codes import reencrypt_codes
from services.activities.on_site.kiosks.operations.scans import record_scan
from services.activities.on_site.offline_roll_call.operations.download import personal_codes
from tests.integration.activities.browsers import (
    browser_for,
    form_posting_to,
    main_text,
    organiser_browser,
)
from tests.integration.activities.harness import ActivitiesService
from tests.integration.activities.kiosks.builders import (
    VENUE,
    KioskScenario,
    add_kiosk,
    issue_code,
    pair,
)
from tests.integration.activities.samples import COUNTY, ORGANISER, OTHER, PATHS, shift_fields
from tests.integration.activities.scenario import in_parallel


def problem(response) -> str:
    return response.json["type"].rpartition("/")[2]


def test_double_scans_record_one_attendance(service: ActivitiesService) -> None:
    scenario = KioskScenario(service)
    daily_code = personal_codes(service.activity_settings).generate(
        scenario.people[0], service.context.today
    )
    assert {r.json["action"] for r in in_parallel(lambda _: scenario.enter(), 3)} == {"in"}
    scenario.advance(seconds=90)
    again = scenario.enter(daily_code).json
    assert (again["action"], again["is_repeat"], again["masked_name"]) == ("in", True, "李*0")
    scenario.advance(hours=1)
    assert {r.json["action"] for r in in_parallel(lambda _: scenario.enter(), 3)} == {"out"}
    scenario.advance(seconds=90)
    assert scenario.enter().json["action"] == "out"
    [event] = scenario.attendance_events()
    assert (event["data"]["checked_in_by"], event["data"]["checked_out_by"]) == ("code", "code")
    assert "device" not in event["data"], "a kiosk must not be reported as a shared phone"
    assert (scenario.row()["open"], scenario.row()["marks"]) == (None, ["kiosk"])


def test_database_reveals_no_digits_that_were_typed_at_a_kiosk(service: ActivitiesService) -> None:
    scenario, unused = KioskScenario(service), add_kiosk(service)["pairing_code"]
    body = {"token": scenario.token, "code": scenario.kiosk_code}
    service.request("POST", "/kiosks/scans", body, **{"Idempotency-Key": "first"})
    tablet = browser_for(service)
    form = form_posting_to(tablet.get("/kiosk"), "/pair")
    form["pairing_code"] = add_kiosk(service)["pairing_code"]
    form = form.submit().follow().forms["kiosk"]
    form["code"] = scenario.kiosk_code
    scenario.advance(minutes=5)
    form.submit()
    service.publish_events()
    assert len(scenario.row()["intervals"]) == 1
    database = service.store.database
    stored = str([list(database[name].find()) for name in database.list_collection_names()])
    for digits in (scenario.kiosk_code, unused):
        assert digits not in stored
        assert sha256(digits.encode()).hexdigest() not in stored, "all digits can be tried"


def test_printed_code_outlasts_a_key_rotation(service: ActivitiesService) -> None:
    scenario, old = KioskScenario(service), service.activity_settings
    during = replace(old, code_secret="new", code_secret_before=old.code_secret)
    after = replace(old, code_secret="new")
    codes, person = service.store.kiosk_codes, scenario.people[0]
    assert codes.find_owner(scenario.kiosk_code, during.code_keys) == person
    assert codes.get_digits(person, after.code_keys) is None
    reencrypt_codes(context=replace(service.context, settings=during))
    assert codes.get_digits(person, after.code_keys) == scenario.kiosk_code
    context = replace(service.context, settings=after)
    assert record_scan(scenario.token, scenario.kiosk_code, context=context)["action"] == "in"


def test_volunteer_goes_from_one_shift_to_the_next(service: ActivitiesService) -> None:
    scenario = KioskScenario(service, shifts=[shift_fields(service, 49), shift_fields(service, 51)])
    scenario.enter()
    scenario.advance(hours=2)
    assert scenario.enter().json["action"] == "out"
    assert scenario.enter().json["is_repeat"]
    scenario.advance(seconds=20)
    assert scenario.enter().json["action"] == "in"


def test_volunteer_who_types_a_volunteer_number_is_sent_to_her_code(
    service: ActivitiesService,
) -> None:
    scenario = KioskScenario(service)
    assert problem(scenario.enter("2275 5930 5962")) == "not-a-kiosk-code"
    page = browser_for(service, scenario.people[0]).get("/c").click(href="/my/code")
    assert scenario.enter(page.html.select_one(".kiosk-digits").text).json["action"] == "in"


def test_volunteer_gets_her_first_code_from_her_personal_code(service: ActivitiesService) -> None:
    page = browser_for(service, service.put_volunteer()).get("/my/code")
    assert form_posting_to(page, "/my/code/kiosk").submit().follow().html.select(".kiosk-digits")


def test_visitor_sees_the_name_of_the_venue(service: ActivitiesService) -> None:
    service.put_case(VENUE, "place", title="妇女之家", address="村委会二楼")
    path = f"/activities/{service.publish_activity(place_id=VENUE)['activity_id']}"
    for url in ("/", "/activities", path, f"{path}/poster"):
        assert "妇女之家 · " in str(browser_for(service).get(url).html.main), url


def test_early_volunteer_learns_when_check_in_opens(service: ActivitiesService) -> None:
    scenario = KioskScenario(service)
    service.clock.now = scenario.row()["opens_at"]
    scenario.advance(seconds=-1)
    assert problem(scenario.enter()) == "too-early"


def test_other_venue_number_and_replaced_code_get_the_same_refusal(
    service: ActivitiesService,
) -> None:
    scenario = KioskScenario(service)
    elsewhere = pair(service, add_kiosk(service, "7f" * 12)).json["token"]
    refusals = [scenario.enter(token=elsewhere), scenario.enter(scenario.row()["number"])]
    new_code = issue_code(service, scenario.people[0])
    refusals.append(scenario.enter())
    assert {problem(response) for response in refusals} == {"no-shift-at-kiosk"}
    assert scenario.enter(new_code).json["action"] == "in"


def test_guesser_is_throttled_even_with_the_right_code(service: ActivitiesService) -> None:
    scenario = KioskScenario(service)
    assert {scenario.enter(f"{guess:010}").status_code for guess in range(10)} == {409}
    assert scenario.enter().status_code == 429
    scenario.advance(minutes=2)
    assert scenario.enter().status_code == 200


@pytest.mark.parametrize("change", [{"status": "suspended"}, {"merged_into": ORGANISER}])
def test_code_of_an_inactive_profile_works_only_after_the_undo(
    service: ActivitiesService, change: dict[str, str]
) -> None:
    scenario = KioskScenario(service)
    people, person = service.store.people.rows, {"_id": scenario.people[0]}
    before = people.find_one_and_update(person, {"$set": change})
    assert problem(scenario.enter()) == "no-shift-at-kiosk"
    people.replace_one(person, before)
    assert scenario.enter().status_code == 200


def test_organiser_cannot_use_the_kiosk_she_added(service: ActivitiesService) -> None:
    scenario = KioskScenario(service)
    her_role = service.bearer(scenario.people[0], [("organiser", PATHS[COUNTY])])
    kiosk = service.request("POST", "/kiosks", {"place_id": VENUE, "name": "手机"}, by=her_role)
    assert problem(scenario.enter(token=pair(service, kiosk.json).json["token"])) == "own-kiosk"


def test_pairing_code_works_once_and_for_ten_minutes(service: ActivitiesService) -> None:
    used, late = add_kiosk(service), add_kiosk(service)
    responses = in_parallel(lambda _: pair(service, used), 3)
    [token] = [response.json["token"] for response in responses if response.status_code == 200]
    assert token not in str(list(service.store.kiosks.rows.find()))
    as_bearer = {"Authorization": f"Bearer {token}"}
    assert service.request("GET", "/sign-ups/mine", by=as_bearer).status_code == 401
    service.clock.advance(minutes=10)
    assert problem(pair(service, late)) == "pairing-code-wrong"


def test_kiosk_follows_its_venue_out_of_use_and_to_other_staff(service: ActivitiesService) -> None:
    scenario = KioskScenario(service)
    service.put_case(VENUE, "place", status="done", revision=2)
    assert problem(scenario.enter()) == "kiosk-paused"
    others = service.organiser_headers(PATHS[OTHER])
    assert service.request("GET", "/kiosks", by=others).json["items"] == []
    moved = {"organisation_id": OTHER, "organisation_path": PATHS[OTHER]}
    service.put_case(VENUE, "place", revision=3, **moved)
    assert scenario.enter().status_code == 200
    [kiosk] = service.request("GET", "/kiosks", by=others).json["items"]
    assert kiosk["last_used_at"]


def test_staff_set_up_use_and_revoke_a_kiosk_without_javascript(service: ActivitiesService) -> None:
    scenario = KioskScenario(service)
    office, tablet = organiser_browser(service, "en"), browser_for(service, language="en")
    form = form_posting_to(
        office.get("/office/activities/kiosks").click(href="add=1", index=0), "/kiosks"
    )
    form["place_id"], form["name"] = VENUE, "Hall"
    pairing_code = form.submit().follow().html.select_one(".kiosk-digits").text
    form = form_posting_to(tablet.get("/kiosk"), "/pair")
    form["pairing_code"] = pairing_code
    refused = office.post(
        "/kiosk/pair", {**dict(form.submit_fields()), "csrf": office.cookies["csrf"]}
    )
    assert "nobody may stay signed in" in main_text(refused)
    paired = form.submit()
    [cookie] = [row for row in paired.headers.getall("Set-Cookie") if row.startswith("kiosk=")]
    assert "HttpOnly" in cookie
    assert "Path=/kiosk" in cookie

    coordinator = browser_for(service, ORGANISER, [("coordinator", PATHS[COUNTY])], "en")
    card = coordinator.get(f"/office/activities/kiosks/codes/{scenario.people[0]}")
    logged = f"Volunteer no. {scenario.row()['number']}"
    assert logged in main_text(coordinator.get("/office/rosters/looks"))
    form = paired.follow().forms["kiosk"]
    form["code"] = card.html.select_one(".kiosk-digits").text
    page = form.submit().follow()
    assert "李*0, checked in at" in main_text(page)
    assert page.html.select_one("noscript meta")["content"] == "7; url=/kiosk"
    assert "李" not in main_text(tablet.get("/kiosk"))

    kiosk_id = service.store.kiosks.rows.find_one({"name": "Hall"})["_id"]
    listing = office.get("/office/activities/kiosks")
    assert "Revoked by" in main_text(
        form_posting_to(listing, f"{kiosk_id}/revoke").submit().follow()
    )
    scenario.advance(minutes=5)
    form = page.forms["kiosk"]
    form["code"] = scenario.kiosk_code
    assert "has been revoked" in main_text(form.submit().follow())
    assert scenario.row()["open"]
