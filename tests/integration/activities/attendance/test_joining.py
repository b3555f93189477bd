"""Joining a shift at its door, without a place in it.

``door`` is a running shift (10:00–12:00) with one accepted volunteer and one free place.
"""

from datetime import timedelta
from typing import Any
from urllib.parse import parse_qs, urlsplit

import pytest

from services.activities import wsgi
from services.activities.core.attendance.operations.digit_search import MAX_WRONG_DIGITS_IN_COUNTY
from services.activities.core.profile_changes.domain import combine, split
from shared.contracts.activity_fields import WITHHELD_ADDRESS
from shared.ids import id_from
from shared.settings import Settings
from shared.storage.mongo import Document
from tests.integration.activities.browsers import (
    browser_for,
    form_posting_to,
    main_text,
    organiser_browser,
)
from tests.integration.activities.harness import ACTIVITY_SETTINGS, ActivitiesService
from tests.integration.activities.samples import shift_fields, shift_id_of
from tests.integration.activities.scenario import ShiftScenario, in_parallel

pytestmark = pytest.mark.usefixtures("webhook_copy")


@pytest.fixture
def door(service: ActivitiesService) -> ShiftScenario:
    return ShiftScenario(service, people=1, places=2)


def join(door: ShiftScenario, person_id: str, **body: Any) -> Any:
    body = body or {"token": door.code()["url"]}
    return door.service.request("POST", "/check-ins/join", body, by=person_id)


def wait_at_door(door: ShiftScenario) -> str:
    person_id = door.service.put_volunteer()
    assert join(door, person_id, digits=door.code()["digits"]).json["state"] == "waiting"
    return person_id


def row_of(door: ShiftScenario, person_id: str) -> Document:
    return door.service.get_sign_up(id_from(door.shift_id, person_id))


def decide(door: ShiftScenario, person_id: str, decision: str) -> Any:
    path = f"/sign-ups/{id_from(door.shift_id, person_id)}/{decision}"
    return door.service.request("POST", path, by=door.organiser_headers())


def counts(door: ShiftScenario) -> tuple[int, int]:
    counter = door.service.store.places.get(f"{door.shift_id}:{door.role_id}")
    assert counter is not None
    return counter["taken"], counter["applied"]


def edit_activity(door: ShiftScenario, **fields: Any) -> None:
    door.service.store.activities.rows.update_one({"_id": door.activity_id}, {"$set": fields})


def scan_path(door: ShiftScenario) -> str:
    return str(door.code()["url"]).removeprefix("http://kindhours.test")


def wrong_digits(door: ShiftScenario) -> str:
    return f"{(int(door.code()['digits']) + 1) % 10**6:06}"


def test_one_tap_joins_and_checks_in_and_a_second_changes_nothing(door: ShiftScenario) -> None:
    person_id = door.service.put_volunteer()
    browser = browser_for(door.service, person_id)
    page = browser.get(scan_path(door))
    other_tab = browser.get(scan_path(door))
    assert "现在可以直接参加" in main_text(page)
    assert "您已签到" in main_text(page.form.submit().follow())
    opened = row_of(door, person_id)["open"]
    assert (opened["by"], opened["recorded_by"]) == ("qr", None)
    page.form.submit().follow()
    other_tab.form.submit().follow()
    assert row_of(door, person_id)["open"] == opened
    assert counts(door) == (2, 0)
    door.advance(hours=1)
    door.check_out(person_id)
    assert len(door.attendance_events()) == 1


def test_released_check_in_without_a_sign_up_is_still_refused(door: ShiftScenario) -> None:
    response = door.scan("check-ins", door.service.put_volunteer())
    assert response.status_code == 409
    assert (response.json or {})["type"].endswith("not-signed-up")
    assert counts(door) == (1, 0)


def test_last_place_goes_to_one_and_the_others_keep_their_arrival(door: ShiftScenario) -> None:
    people = door.service.put_volunteers(5)[1:]  # the first has her place
    token = door.code()["url"]
    arrived_at = door.service.clock.now
    answers = in_parallel(lambda index: join(door, people[index], token=token).json, 4)
    assert sorted(answer["waits_for"] or "" for answer in answers) == ["", "full", "full", "full"]
    assert counts(door) == (2, 3)
    waiting_id = next(key for key in people if not row_of(door, key)["open"])
    door.advance(minutes=25)
    for _ in range(2):
        assert decide(door, waiting_id, "accept").status_code == 200
    row = row_of(door, waiting_id)
    assert (row["open"]["at"], row["first_in_at"]) == (arrived_at, arrived_at)
    assert "over_places" in row["marks"]
    assert counts(door) == (3, 2)


@pytest.mark.parametrize(
    ("fields", "reason"),
    [({"mode": "organiser_chooses"}, "approval"), ({"team_ids": ["7e" * 12]}, "team")],
)
def test_she_waits_if_she_could_not_have_signed_up_alone(
    door: ShiftScenario, fields: Document, reason: str
) -> None:
    edit_activity(door, **fields)
    person_id = door.service.put_volunteer()
    assert join(door, person_id).json["waits_for"] == reason
    assert row_of(door, person_id)["open"] is None
    assert decide(door, person_id, "accept").status_code == 200


def test_digits_lead_to_the_waiting_list_and_a_scan_ends_the_wait(door: ShiftScenario) -> None:
    person_id = door.service.put_volunteer()
    browser = browser_for(door.service, person_id)
    arrived_at = door.service.clock.now
    page = browser.get("/c")
    assert "扫一扫" in main_text(page)
    form = form_posting_to(page, "/c/in")
    form["digits"] = door.code()["digits"]
    waiting = form.submit().follow().form.submit().follow()
    assert "10:00 到场" in main_text(waiting)
    assert row_of(door, person_id)["open"] is None
    door.advance(minutes=3)
    browser.get(scan_path(door)).form.submit().follow()
    assert row_of(door, person_id)["open"]["at"] == arrived_at
    assert counts(door) == (2, 0)


def test_organiser_accepts_when_closing_and_her_leaving_time_counts(door: ShiftScenario) -> None:
    early_id = wait_at_door(door)
    late_id = wait_at_door(door)
    door.advance(minutes=40)
    browser_for(door.service, early_id).get(scan_path(door)).form.submit("leaving").follow()
    door.advance(minutes=20)
    end = f"/activities/{door.activity_id}/end"
    assert door.service.request("POST", end, {}, by=door.organiser_headers()).status_code == 200
    page = organiser_browser(door.service).get(f"/organise/{door.activity_id}/close")
    for _ in range(2):
        forms = [form for form in page.forms.values() if "/arrivals/accept?" in form.action]
        page = forms[0].submit().follow()
        assert page.request.path.endswith("/close")
    assert page.html.find(id="arrivals") is None
    for person_id, minutes in ((early_id, 40), (late_id, 60)):
        [interval] = row_of(door, person_id)["intervals"]
        assert interval["check_out_at"] - interval["check_in_at"] == timedelta(minutes=minutes)
    assert len(door.attendance_events()) == 2


def test_not_here_voids_her_hours_and_can_be_taken_back(door: ShiftScenario) -> None:
    person_id = door.service.put_volunteer()
    join(door, person_id)
    door.advance(minutes=30)
    door.check_out(person_id)
    page = organiser_browser(door.service).get(f"/onsite/{door.shift_id}")
    page = form_posting_to(page, "/arrivals/not-here").submit().follow()
    assert [event["data"]["void"] for event in door.attendance_events()] == [False, True]
    assert counts(door) == (1, 0)
    assert join(door, person_id).json["type"].endswith("was-declined")
    door.advance(minutes=30)
    form_posting_to(page, "/arrivals/accept").submit().follow()
    restored = row_of(door, person_id)["intervals"][-1]
    assert restored["check_out_at"] - restored["check_in_at"] == timedelta(minutes=30)
    assert counts(door) == (2, 0)


def test_not_here_is_only_for_those_who_joined_at_the_door(door: ShiftScenario) -> None:
    door.check_in(door.people[0])
    assert decide(door, door.people[0], "not-here").status_code == 409
    assert door.row()["open"]


def test_visitor_keeps_her_scan_through_registration_and_a_restart(
    door: ShiftScenario, shared_settings: Settings
) -> None:
    service = door.service
    arrived_at = service.clock.now
    sign_in = urlsplit(browser_for(service).get(scan_path(door)).location)
    [back] = parse_qs(sign_in.query)["next"]
    part = browser_for(service).get(f"/activities/parts/in-view?{back.partition('?')[2]}")
    assert door.activity["title"] in part.text
    door.advance(minutes=6)
    restarted = wsgi.create(shared_settings, clock=service.clock, own=ACTIVITY_SETTINGS)
    service.client = restarted.test_client()
    person_id = service.put_volunteer()
    browser_for(service, person_id).get(f"{back}&new=1").form.submit().follow()
    arrival = row_of(door, person_id)["arrival"]
    assert (arrival["at"], arrival["waits_for"]) == (arrived_at, "registered")
    assert "刚注册" in main_text(organiser_browser(door.service).get(f"/onsite/{door.shift_id}"))
    door.advance(minutes=25)
    assert "已过期" in main_text(
        browser_for(service, service.put_volunteer()).get(back, status=409)
    )


def test_expired_code_and_another_persons_ticket_are_refused(door: ShiftScenario) -> None:
    service = door.service
    token = door.code()["url"]
    url = browser_for(service, service.put_volunteer()).get(scan_path(door)).form.action
    other_id = service.put_volunteer()
    assert "不是有效的签到码" in main_text(browser_for(service, other_id).get(url, status=409))
    door.advance(seconds=61)
    assert join(door, other_id, token=token).json["type"].endswith("code-expired")
    assert counts(door) == (1, 0)


@pytest.mark.parametrize(
    ("person", "activity", "text"),
    [
        ({"status": "suspended"}, {}, "目前不能报名"),
        ({"birth_date": "2012-01-01"}, {"minimum_age": 18}, "须年满18岁"),
        ({}, {"qualifications": ["急救"]}, "需要资格"),
        ({}, {"is_joining_off": True}, "不能自行现场加入"),
    ],
)
def test_refusals_are_those_of_any_sign_up(
    door: ShiftScenario, person: Document, activity: Document, text: str
) -> None:
    edit_activity(door, **activity)
    person_id = door.service.put_volunteer(**person)
    page = browser_for(door.service, person_id).get(scan_path(door))
    assert text in main_text(page)
    assert page.forms == {}
    assert text in join(door, person_id).json["detail"]
    assert counts(door) == (1, 0)


def test_overlapping_shift_is_refused_even_for_a_wait(service: ActivitiesService) -> None:
    elsewhere = service.publish_activity(shifts=[shift_fields(service, 49, 2)])
    person_id = service.put_volunteer()
    service.sign_up(shift_id_of(elsewhere), person_id)
    door = ShiftScenario(service, people=1)
    assert join(door, person_id).json["type"].endswith("times-overlap")


@pytest.mark.parametrize("evidence", ["url", "digits"])
def test_shift_that_she_has_left_does_not_block_her(
    service: ActivitiesService, evidence: str
) -> None:
    elsewhere = service.publish_activity(shifts=[shift_fields(service, 49, 2)])
    first = ShiftScenario(service, people=1)
    [person_id] = first.people
    first.check_in(person_id)
    first.advance(minutes=30)
    path = f"/shifts/{shift_id_of(elsewhere)}/code"
    code = service.request("GET", path, by=first.organiser_headers()).json or {}
    body = {"token" if evidence == "url" else "digits": code[evidence]}
    assert join(first, person_id, **body).json["type"].endswith("times-overlap")
    first.check_out(person_id)
    assert join(first, person_id, **body).json["state"] in ("joined", "waiting")
    sign_up_id = id_from(shift_id_of(elsewhere), person_id)
    if evidence == "digits":
        service.request("POST", f"/sign-ups/{sign_up_id}/accept", by=first.organiser_headers())
    assert service.get_sign_up(sign_up_id)["open"]
    for key in (sign_up_id, first.sign_up_ids[0]):
        assert "时间冲突" not in browser_for(service, person_id).get(f"/my/shifts/{key}").text


def test_not_here_tells_her_what_to_do(door: ShiftScenario) -> None:
    person_id = wait_at_door(door)
    decide(door, person_id, "not-here")
    path = f"/c/attendances/{id_from(door.shift_id, person_id)}"
    page = browser_for(door.service, person_id).get(path).follow()
    assert "如果您在现场" in main_text(page)
    assert page.html.find("a", href=path)


def test_code_leads_the_days_page_while_people_are_to_come(door: ShiftScenario) -> None:
    def main_button() -> str:
        page = organiser_browser(door.service).get(f"/onsite/{door.shift_id}")
        return str(page.html.select_one(".action-bar .btn-primary").text.strip())

    join(door, door.service.put_volunteer())
    assert main_button() == "出示签到码"
    door.check_in(door.people[0])
    assert main_button() == "结束活动"
    wait_at_door(door)
    assert main_button() == "出示签到码"
    door.advance(minutes=110)
    assert main_button() == "结束活动"


def test_sharing_leads_after_publishing_although_check_in_is_open(
    service: ActivitiesService,
) -> None:
    activity = service.publish_activity(shifts=[shift_fields(service, 1, 2)])
    start = service.store.activities.get_by_shift(shift_id_of(activity))["starts_at"]
    service.clock.now = start - timedelta(minutes=10)
    key = activity["activity_id"]
    for age, ending in ((1, "/poster"), (20, shift_id_of(activity))):
        published_at = service.clock.now - timedelta(minutes=age)
        service.store.activities.annotate({"_id": key}, {"$set": {"published_at": published_at}})
        page = organiser_browser(service).get(f"/organise/{key}")
        assert page.html.select_one("main a.btn-primary")["href"].endswith(ending)


def test_agreement_must_be_accepted_at_the_door(door: ShiftScenario) -> None:
    edit_activity(door, agreements=["注意安全。"])
    person_id = door.service.put_volunteer()
    assert join(door, person_id).json["type"].endswith("agreement-not-accepted")
    form = browser_for(door.service, person_id).get(scan_path(door)).form
    form["agreement_version"].checked = True
    form.submit().follow()
    assert row_of(door, person_id)["open"]


def test_whoever_displayed_the_code_cannot_join_with_it(door: ShiftScenario) -> None:
    person_id = door.service.put_volunteer()
    edit_activity(door, person_in_charge_id=person_id)
    token = door.code(by=person_id)["url"]
    assert join(door, person_id, token=token).json["type"].endswith("own-code")


def test_a_presenter_whose_profile_arrived_late_cannot_join_either(door: ShiftScenario) -> None:
    person_id = door.service.put_volunteer()
    edit_activity(door, person_in_charge_id=person_id)
    token = door.code(by=person_id)["url"]
    # A replica that is stored after she showed the code does not know that she did.
    door.service.store.people.rows.update_one({"_id": person_id}, {"$unset": {"shown": ""}})
    assert join(door, person_id, token=token).json["type"].endswith("own-code")


def test_shelter_and_closed_door_answer_like_wrong_digits(door: ShiftScenario) -> None:
    person_id = door.service.put_volunteer()
    wrong = join(door, person_id, digits=wrong_digits(door)).json["detail"]
    page = organiser_browser(door.service).get(f"/onsite/{door.shift_id}")
    form_posting_to(page, "/joining").submit().follow()
    assert join(door, person_id, digits=door.code()["digits"]).json["detail"] == wrong
    edit_activity(door, is_joining_off=False, address=WITHHELD_ADDRESS)
    assert join(door, person_id, digits=door.code()["digits"]).json["detail"] == wrong
    scanned = browser_for(door.service, person_id).get(scan_path(door))
    assert door.activity["title"] not in scanned.text
    assert "ticket" not in browser_for(door.service).get(scan_path(door)).location


def test_guessing_is_limited_for_each_account_and_across_accounts(door: ShiftScenario) -> None:
    right = door.code()["digits"]
    wrong = wrong_digits(door)
    accounts_needed = MAX_WRONG_DIGITS_IN_COUNTY // 5
    _, first_id, *other_ids, last_id = door.service.put_volunteers(accounts_needed + 2)
    statuses = [join(door, first_id, digits=wrong).status_code for _ in range(6)]
    assert statuses == [409] * 5 + [429]
    assert join(door, first_id, digits=right).status_code == 429
    for person_id in other_ids * 5:
        assert join(door, person_id, digits=wrong).status_code == 409
    assert join(door, last_id, digits=right).json["type"].endswith("digits-paused")
    assert join(door, last_id).json["state"] == "joined"
    form = form_posting_to(browser_for(door.service, door.people[0]).get("/c"), "/c/in")
    form["digits"] = right
    form.submit().follow()
    assert door.row()["open"]


def test_merge_keeps_her_wait_and_its_undo_returns_it(door: ShiftScenario) -> None:
    newcomer_id = wait_at_door(door)
    listed_id = door.people[0]
    parts: Any = {key: row_of(door, key) for key in (listed_id, newcomer_id)}
    merged = combine(parts, listed_id)
    assert merged["arrival"] == parts[newcomer_id]["arrival"]
    assert [key for key, part in split(merged).items() if part.get("arrival")] == [newcomer_id]
