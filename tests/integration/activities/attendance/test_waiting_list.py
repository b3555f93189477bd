"""What the organiser sees of those who wait at the door, and accepting them together."""

from typing import Any
from urllib.parse import quote

import pytest

from services.activities.core.attendance.operations import arrival_list
from services.activities.core.sign_ups.domain.arrivals import arrival_state
from shared.ids import id_from
from tests.integration.activities.browsers import form_posting_to, main_text, organiser_browser
from tests.integration.activities.harness import ActivitiesService
from tests.integration.activities.scenario import ShiftScenario
from tests.support.gathering import read_card

pytestmark = pytest.mark.usefixtures("webhook_copy")


@pytest.fixture
def door(service: ActivitiesService) -> ShiftScenario:
    return ShiftScenario(service, people=1, places=5)


def arrive(door: ShiftScenario, name: str, *, scans: bool = False) -> str:
    """Let a volunteer type the digits or scan the code, and return her id."""
    person_id: str = door.service.put_volunteer(name=name)
    body = {"token": door.code()["url"]} if scans else {"digits": door.code()["digits"]}
    assert door.service.request("POST", "/check-ins/join", body, by=person_id).status_code == 200
    door.advance(minutes=1)
    return person_id


def state_of(door: ShiftScenario, person_id: str) -> str | None:
    return arrival_state(door.service.store.sign_ups.get_for_shift(door.shift_id, person_id))


def open_day(door: ShiftScenario, suffix: str = "") -> Any:
    return organiser_browser(door.service).get(f"/onsite/{door.shift_id}{suffix}")


def names_in(page: Any, selector: str) -> list[str]:
    return [name.text for name in page.html.select(f"{selector} .item-text > strong")]


def test_screen_and_today_count_those_who_wait_and_name_nobody(door: ShiftScenario) -> None:
    browser = organiser_browser(door.service)
    day_url = f"/onsite/{door.shift_id}"

    def open_both():
        return browser.get(f"{day_url}/screen").html, read_card(browser, "activities", "on_now")

    for page in open_both():
        assert page.select_one("[data-at-door]").has_attr("hidden")
    arrive(door, "沈桂芳")
    arrive(door, "孙秀英")
    arrive(door, "钱阿花", scans=True)
    for page in open_both():
        banner = page.select_one("[data-at-door]:not([hidden])")
        assert "2人已到，等您同意" in banner.text
        assert banner.a["href"] == f"{day_url}#arrivals"
        assert "沈桂芳" not in str(page)
    for path in ("/now", "/screen/now"):
        assert open_day(door, path).json["waiting"] == 2


def test_only_those_who_wait_are_listed_and_not_here_is_in_menus(door: ShiftScenario) -> None:
    arrive(door, "沈桂芳")
    arrive(door, "钱阿花", scans=True)
    page = open_day(door)
    assert names_in(page, "#arrivals") == ["沈桂芳"]
    assert sorted(names_in(page, ".day-list")) == ["李000", "钱阿花"]
    assert "10:01 · 现场加入" in main_text(page)
    forms = page.html.select("form[action$='not-here']")
    assert [bool(form.find_parent("details", class_="more")) for form in forms] == [True, True]
    page = next(form for form in page.forms.values() if "not-here" in form.action).submit().follow()
    assert page.html.find(id="arrivals") is None
    assert names_in(page, "#turned-away") == ["沈桂芳"]


def test_accept_all_names_a_refusal_and_leaves_out_later_arrivals(door: ShiftScenario) -> None:
    people = [arrive(door, name) for name in ("沈桂芳", "孙秀英", "周玉兰")]
    form = form_posting_to(open_day(door), "/arrivals/accept-all")
    door.service.store.people.rows.update_one({"_id": people[1]}, {"$set": {"status": "suspended"}})
    people.append(arrive(door, "吴小妹"))
    page = form.submit().follow()
    assert [state_of(door, key) for key in people] == ["joined", "waiting", "joined", "waiting"]
    assert "已同意2人参加" in page.text
    assert "未能同意孙秀英：" in page.text


def test_accept_all_does_not_overrule_a_colleagues_not_here(door: ShiftScenario) -> None:
    people = [arrive(door, name) for name in ("沈桂芳", "孙秀英", "周玉兰")]
    form = form_posting_to(open_day(door), "/arrivals/accept-all")
    for person_id in people[:2]:
        path = f"/sign-ups/{id_from(door.shift_id, person_id)}/not-here"
        door.service.request("POST", path, by=door.organiser_headers())
    assert "2人未能同意：沈桂芳、孙秀英" in form.submit().follow().text
    assert [state_of(door, key) for key in people] == ["turned_away", "turned_away", "joined"]


def test_those_beyond_the_page_can_be_found_and_are_accepted_too(
    door: ShiftScenario, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(arrival_list, "MAX_SHOWN", 1)
    people = [arrive(door, name) for name in ("沈桂芳", "孙秀英")]
    assert names_in(open_day(door, f"?q={quote('孙秀英')}"), "#arrivals") == ["孙秀英"]
    page = open_day(door)
    assert names_in(page, "#day") == ["沈桂芳", "李000"]
    form_posting_to(page, "/arrivals/accept-all").submit().follow()
    assert [state_of(door, key) for key in people] == ["joined", "joined"]


def test_api_refuses_only_the_id_that_is_not_from_this_door(door: ShiftScenario) -> None:
    def accept(*ids: str) -> Any:
        path = f"/shifts/{door.shift_id}/arrivals/accept"
        return door.service.request("POST", path, {"sign_up_ids": ids}, by=door.organiser_headers())

    person_id = arrive(door, "沈桂芳")
    sign_up_id = id_from(door.shift_id, person_id)
    assert accept().status_code == 422
    result = accept(sign_up_id, door.sign_up_ids[0]).json
    assert (result["accepted"], len(result["refused"])) == (1, 1)
    assert state_of(door, person_id) == "joined"
