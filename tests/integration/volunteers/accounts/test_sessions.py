"""Where somebody is signed in: she sees it and ends it; an office's session does not lie about."""

from typing import Any

from tests.integration.volunteers.accounts.test_sign_in_pages import phone_of, signing_in
from tests.integration.volunteers.browsing import form_to
from tests.integration.volunteers.conftest import House
from tests.unit.volunteers.samples import PASSWORD

PHONE = "Mozilla/5.0 (Linux; Android 14) AppleWebKit/537.36 Chrome/130.0 Mobile Safari/537.36"


def begin(house: House, role: str, device: str = PHONE) -> Any:
    sent = {"phone": phone_of(house, role), "password": PASSWORD}
    return house.call("POST", "/sessions", json=sent, headers={"User-Agent": device}).get_json()


def by(signed: Any) -> dict[str, str]:
    return {"Authorization": f"Bearer {signed['access_token']}"}


def test_she_sees_where_she_is_signed_in_and_ends_it_there(house: House) -> None:
    there = begin(house, "volunteer")
    house.clock.advance(minutes=1)
    here = begin(house, "volunteer", "cron of the office")
    items = house.call("GET", "/sessions", headers=by(here)).get_json()["items"]
    assert [(one["device"], one["current"]) for one in items] == [
        ("cron of the office", True),
        ("Chrome · Android", False),
    ]
    ended = house.call("DELETE", f"/sessions/{items[1]['session_id']}", headers=by(here))
    assert ended.status_code == 204
    assert house.call("GET", "/volunteers/me", headers=by(there)).status_code == 401
    assert house.call("GET", "/volunteers/me", headers=by(here)).status_code == 200


def test_nobody_ends_the_session_of_somebody_else(house: House) -> None:
    hers, other = begin(house, "volunteer"), begin(house, "stranger")
    session_id = hers["refresh_token"].partition(".")[0]
    house.call("DELETE", f"/sessions/{session_id}", headers=by(other))
    assert house.call("GET", "/volunteers/me", headers=by(hers)).status_code == 200


def test_the_page_has_the_button_and_names_the_tries(house: House) -> None:
    signing_in(house, phone_of(house, "volunteer"), "wrong password")
    browser, _ = signing_in(house, phone_of(house, "volunteer"))
    page = browser.get("/me/sessions")
    assert "当前设备" in page.text
    assert "失败" in page.text
    out = form_to(page, "/me/sessions/end").submit()
    assert out.headers["Location"] == "/sign-in"
    assert browser.get("/me").status_int == 303


def test_a_coordinator_s_session_ends_after_idle_hours_and_a_volunteer_s_goes_on(
    house: House,
) -> None:
    tokens = {role: begin(house, role)["refresh_token"] for role in ("coordinator", "volunteer")}
    found = {}
    for hours in (11, 13):
        house.clock.advance(hours=hours)
        for role, token in tokens.items():
            answer = house.call("POST", "/sessions/refresh", json={"refresh_token": token})
            found[role, hours] = answer.status_code
            tokens[role] = (answer.get_json() or {}).get("refresh_token", token)
    assert found == {
        ("coordinator", 11): 200,
        ("volunteer", 11): 200,
        ("coordinator", 13): 401,
        ("volunteer", 13): 200,
    }
