"""A visitor who scans the code, and joins after registering or signing in.

``door`` is a running shift (10:00–12:00) with one accepted volunteer and one free place.
"""

from typing import Any
from urllib.parse import parse_qs, urlsplit

import pytest

from shared.ids import id_from
from shared.pages import cookies
from shared.storage.mongo import Document
from tests.integration.activities.browsers import browser_for, main_text
from tests.integration.activities.harness import ActivitiesService
from tests.integration.activities.scenario import OTHER_ORGANISER, ShiftScenario, in_parallel

pytestmark = pytest.mark.usefixtures("webhook_copy")


@pytest.fixture
def door(service: ActivitiesService) -> ShiftScenario:
    return ShiftScenario(service, people=1, places=2)


class Visitor:
    """A browser that scans the code without a session. ``link`` is where signing in leads."""

    def __init__(self, door: ShiftScenario) -> None:
        self.door = door
        self.browser = browser_for(door.service)
        self.scanned_at = door.service.clock.now
        self.link = self.scan()

    def scan(self) -> str:
        path = self.door.code()["url"].removeprefix("http://kindhours.test")
        [link] = parse_qs(urlsplit(self.browser.get(path).location).query)["next"]
        return str(link)

    def come_back_as(self, person_id: str) -> Any:
        token = self.door.service.bearer(person_id)["Authorization"].removeprefix("Bearer ")
        self.browser.set_cookie(cookies.SESSION, token)
        return self.browser.get(f"{self.link}&new=1")


def row_of(door: ShiftScenario, person_id: str) -> Document:
    return door.service.get_sign_up(id_from(door.shift_id, person_id))


def waits_for(door: ShiftScenario, person_id: str) -> str | None:
    reason: str | None = row_of(door, person_id)["arrival"]["waits_for"]
    return reason


@pytest.mark.parametrize("seconds", [20, 600])
def test_she_is_checked_in_from_her_scan(door: ShiftScenario, seconds: int) -> None:
    visitor = Visitor(door)
    door.advance(seconds=seconds)
    person_id = door.service.put_volunteer()
    offer = visitor.come_back_as(person_id)
    door.advance(minutes=4)  # the time that she takes to read the offer does not count
    page = offer.form.submit().follow()
    assert "您已签到" in main_text(page)
    assert page.html.find("a", href="/me/claim")
    assert row_of(door, person_id)["open"]["at"] == visitor.scanned_at
    door.check_out(person_id)
    assert row_of(door, person_id)["intervals"][0]["witnesses"]["arrival"] == [OTHER_ORGANISER]


def test_second_scan_does_not_spoil_the_first(door: ShiftScenario) -> None:
    visitor = Visitor(door)
    door.advance(minutes=2)
    visitor.scan()
    person_id = door.service.put_volunteer()
    visitor.come_back_as(person_id).form.submit()
    assert waits_for(door, person_id) is None


def test_after_ten_minutes_she_waits(door: ShiftScenario) -> None:
    visitor = Visitor(door)
    door.advance(seconds=601)
    person_id = door.service.put_volunteer()
    visitor.come_back_as(person_id).form.submit()
    assert waits_for(door, person_id) == "registered"


def test_forwarded_link_admits_nobody_and_costs_her_nothing(door: ShiftScenario) -> None:
    service = door.service
    visitor = Visitor(door)
    door.advance(seconds=1)
    other_visitor = Visitor(door)
    other_visitor.link = visitor.link
    door.advance(minutes=2)
    _, person_id, friend_id, other_id = service.put_volunteers(4)
    offer = visitor.come_back_as(person_id)
    friend = browser_for(service, friend_id)
    assert "不是有效的签到码" in main_text(friend.get(offer.form.action, status=409))
    friend.get(visitor.link).form.submit()
    other_visitor.come_back_as(other_id).form.submit()
    offer.form.submit()
    reasons = [waits_for(door, key) for key in (friend_id, other_id, person_id)]
    assert reasons == ["signed_in", "registered", None]


def test_one_scan_admits_one_of_the_accounts_that_use_it_at_once(
    service: ActivitiesService,
) -> None:
    door = ShiftScenario(service, people=1, places=9)
    visitor = Visitor(door)
    door.advance(minutes=2)
    _, late_id, *people = service.put_volunteers(5)
    urls = [visitor.come_back_as(key).form.action for key in people]
    forms = [browser_for(service, key).get(url).form for key, url in zip(people, urls, strict=True)]
    in_parallel(lambda index: forms[index].submit(), len(forms))
    assert sorted(waits_for(door, key) or "" for key in people) == ["", "signed_in", "signed_in"]
    assert "请现场负责人确认" in main_text(visitor.come_back_as(late_id))


def test_refusal_leaves_the_ticket_unspent(door: ShiftScenario) -> None:
    service = door.service
    service.store.activities.annotate(
        {"_id": door.activity_id}, {"$set": {"agreements": ["注意安全。"]}}
    )
    visitor = Visitor(door)
    door.advance(minutes=2)
    refused = visitor.come_back_as(service.put_volunteer()).form.submit(expect_errors=True)
    assert refused.status_code >= 400
    person_id = service.put_volunteer()
    form = visitor.come_back_as(person_id).form
    form["agreement_version"].checked = True
    form.submit()
    assert waits_for(door, person_id) is None


def test_being_turned_away_does_not_free_the_ticket(door: ShiftScenario) -> None:
    service = door.service
    visitor = Visitor(door)
    door.advance(minutes=2)
    person_id = service.put_volunteer()
    first_tab = visitor.come_back_as(person_id)
    second_tab = visitor.come_back_as(person_id)
    first_tab.form.submit()
    path = f"/sign-ups/{id_from(door.shift_id, person_id)}/not-here"
    assert service.request("POST", path, by=door.organiser_headers()).status_code == 200
    second_tab.form.submit(status=409)
    other_id = service.put_volunteer()
    visitor.come_back_as(other_id).form.submit()
    assert waits_for(door, other_id) == "registered"


def test_if_the_last_place_went_she_waits_ahead_of_later_arrivals(door: ShiftScenario) -> None:
    service = door.service
    visitor = Visitor(door)
    _, person_id, quick_id, later_id = service.put_volunteers(4)
    for key in (quick_id, later_id):
        door.advance(minutes=1)
        service.request("POST", "/check-ins/join", {"token": door.code()["url"]}, by=key)
    visitor.come_back_as(person_id).form.submit()
    path = f"/shifts/{door.shift_id}/arrivals"
    listed = service.request("GET", path, by=door.organiser_headers()).json or {}
    assert [(line["volunteer_id"], line["waits_for"]) for line in listed["arrivals"]] == [
        (person_id, "full"),
        (quick_id, None),
        (later_id, "full"),
    ]
