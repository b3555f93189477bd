"""What the volunteer's phone is told while she waits, or when her digits do not work."""

from typing import Any

import pytest

from shared.ids import id_from
from tests.integration.activities.browsers import browser_for, main_text
from tests.integration.activities.harness import ActivitiesService
from tests.integration.activities.samples import OTHER, PATHS
from tests.integration.activities.scenario import ShiftScenario

pytestmark = pytest.mark.usefixtures("webhook_copy")


@pytest.mark.parametrize("decision", ["accept", "not-here"])
def test_poll_tells_only_her_that_the_wait_is_over(
    service: ActivitiesService, decision: str
) -> None:
    door = ShiftScenario(service, people=1)
    person_id = service.put_volunteer()
    body = {"token": door.code()["url"]}
    waiting = service.request("POST", "/check-ins/join", body, by=person_id).json or {}
    browser = browser_for(service, person_id)
    page = browser.get(f"/c/attendances/{waiting['sign_up_id']}")
    url = page.html.find(id="waiting")["data-page"]
    assert page.html.find("a", href=url), "without JavaScript, she reloads by a link"
    assert browser.get(f"{url}/now").json == {"is_waiting": True}
    browser_for(service, door.people[0]).get(f"{url}/now", status=404)
    path = f"/sign-ups/{waiting['sign_up_id']}/{decision}"
    assert service.request("POST", path, by=door.organiser_headers()).status_code == 200
    assert browser.get(f"{url}/now").json == {"is_waiting": False}


def test_digits_of_another_county_send_her_to_the_qr_code(service: ActivitiesService) -> None:
    door = ShiftScenario(service, people=1, places=2)
    person_id = service.put_volunteer(organisation_id=OTHER, organisation_path=PATHS[OTHER])
    code = door.code()
    mistyped = f"{(int(code['digits']) + 1) % 10**6:06}"
    right, wrong, scanned = (
        service.request("POST", "/check-ins/join", body, by=person_id).json or {}
        for body in ({"digits": code["digits"]}, {"digits": mistyped}, {"token": code["url"]})
    )
    assert (right["type"], right["detail"]) == (wrong["type"], wrong["detail"])
    assert "请扫描二维码" in right["detail"]
    assert "不正确" not in right["detail"]
    assert scanned["state"] == "joined"


def test_she_can_leave_and_come_back_while_she_waits(service: ActivitiesService) -> None:
    door = ShiftScenario(service, people=1)
    person_id = service.put_volunteer()

    def scan() -> Any:
        path = door.code()["url"].removeprefix("http://kindhours.test")
        return browser_for(service, person_id).get(path)

    scan().form.submit()
    door.advance(minutes=20)
    assert "回来时请再扫一次码" in main_text(scan().form.submit("leaving").follow())
    door.advance(minutes=30)
    page = scan()
    assert "我回来了" in main_text(page)
    page.form.submit()
    sign_up_id = id_from(door.shift_id, person_id)
    assert (
        service.get_sign_up(sign_up_id)["arrival"]["uncounted"]["open"]["at"] == service.clock.now
    )
    door.advance(minutes=20)
    scan().form.submit("leaving")
    door.advance(minutes=55)
    assert "不能再签到" in main_text(scan().form.submit(status=409))
