"""Users list and end their own sessions, and idle staff sessions expire."""

from typing import Any

from tests.integration.volunteers.accounts.sign_in_pages_helpers import phone_of, submit_sign_in
from tests.integration.volunteers.browsing import browser_as, form_posting_to
from tests.integration.volunteers.conftest import VolunteersService
from tests.unit.volunteers.samples import PASSWORD

ANDROID_USER_AGENT = (
    "Mozilla/5.0 (Linux; Android 14) AppleWebKit/537.36 Chrome/130.0 Mobile Safari/537.36"
)


def start_session(service: VolunteersService, role: str, device: str = ANDROID_USER_AGENT) -> Any:
    body = {"phone": phone_of(service, role), "password": PASSWORD}
    return service.call("POST", "/sessions", json=body, headers={"User-Agent": device}).get_json()


def headers_of(tokens: Any) -> dict[str, str]:
    return {"Authorization": f"Bearer {tokens['access_token']}"}


def test_volunteer_lists_sessions_and_ends_one(service: VolunteersService) -> None:
    phone_session = start_session(service, "volunteer")
    service.clock.advance(minutes=1)
    current_session = start_session(service, "volunteer", "cron of the office")
    items = service.call("GET", "/sessions", headers=headers_of(current_session)).get_json()[
        "items"
    ]
    assert [(item["device"], item["current"]) for item in items] == [
        ("cron of the office", True),
        ("Chrome · Android", False),
    ]
    ended = service.call(
        "DELETE", f"/sessions/{items[1]['session_id']}", headers=headers_of(current_session)
    )
    assert ended.status_code == 204
    assert (
        service.call("GET", "/volunteers/me", headers=headers_of(phone_session)).status_code == 401
    )
    assert (
        service.call("GET", "/volunteers/me", headers=headers_of(current_session)).status_code
        == 200
    )


def test_volunteer_cannot_end_another_users_session(service: VolunteersService) -> None:
    own_session, other = start_session(service, "volunteer"), start_session(service, "stranger")
    session_id = own_session["refresh_token"].partition(".")[0]
    service.call("DELETE", f"/sessions/{session_id}", headers=headers_of(other))
    assert service.call("GET", "/volunteers/me", headers=headers_of(own_session)).status_code == 200


def test_sessions_page_shows_failed_attempts_and_ends_a_session(service: VolunteersService) -> None:
    submit_sign_in(service, phone_of(service, "volunteer"), "wrong password")
    browser, _ = submit_sign_in(service, phone_of(service, "volunteer"))
    page = browser.get("/me/sessions")
    assert "当前设备" in page.text
    assert "失败" in page.text
    start_session(service, "volunteer")
    start_session(service, "volunteer", "curl/8.5.0")
    devices = browser.get("/me/sessions").text
    assert "Chrome · Android" in devices
    assert "curl" not in devices
    out = form_posting_to(page, "/me/sessions/end").submit()
    assert out.headers["Location"] == "/sign-in"
    assert browser.get("/me").status_int == 303


def test_idle_session_expires_for_a_coordinator_but_not_for_a_volunteer(
    service: VolunteersService,
) -> None:
    tokens = {
        role: start_session(service, role)["refresh_token"] for role in ("coordinator", "volunteer")
    }
    statuses = {}
    for hours in (11, 13):
        service.clock.advance(hours=hours)
        for role, token in tokens.items():
            response = service.call("POST", "/sessions/refresh", json={"refresh_token": token})
            statuses[role, hours] = response.status_code
            tokens[role] = (response.get_json() or {}).get("refresh_token", token)
    assert statuses == {
        ("coordinator", 11): 200,
        ("volunteer", 11): 200,
        ("coordinator", 13): 401,
        ("volunteer", 13): 200,
    }


def test_page_counts_every_device_and_folds_all_but_four(service: VolunteersService) -> None:
    browser = browser_as(service, "volunteer", "en")
    for _ in range(4):
        start_session(service, "volunteer")
    devices = browser.get("/me/sessions").html.select_one("#devices")
    assert "5 in all" in devices.text
    assert len(devices.select(".item")) == 5
    assert len(devices.select(".older-items .item")) == 1
    assert "This device" in devices.select_one(".item").text
