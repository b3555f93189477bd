"""However a session ends, the next page clears the offline lists, except unsent check-ins."""

import json
import threading
from collections.abc import Callable, Iterator

import pytest
from playwright.sync_api import Browser, Page, expect
from werkzeug.serving import make_server

from shared.pages import cookies
from tests.integration.volunteers.conftest import VolunteersService

pytestmark = pytest.mark.system

SENT, UNSENT = "a" * 24, "b" * 24
TAPPED = {"id": "1", "name": "李小明"}
OFFLINE_DATA = {
    f"onsite:{SENT}:roster": {"people": [{"name": "王小芳"}]},
    f"onsite:{SENT}:tap:1": {"state": "done"},
    f"onsite:{UNSENT}:roster": {"people": [TAPPED, {"id": "2", "name": "张小红"}]},
    f"onsite:{UNSENT}:tap:2": {"state": "waiting", "sign_up_id": "1"},
    "device": "0123456789",
}


@pytest.fixture
def phone(service: VolunteersService, chromium: Browser) -> Iterator[Page]:
    """A signed-in browser page, open at the sign-out form."""
    server = make_server("localhost", 0, service.app, threaded=True)
    threading.Thread(target=server.serve_forever, daemon=True).start()
    home = f"http://localhost:{server.server_port}"
    token = service.signed_in("volunteer")["Authorization"].removeprefix("Bearer ")
    with chromium.new_context(locale="zh-CN", base_url=home) as context:
        for name, value in ((cookies.SESSION, token), (cookies.SIGNED, "1")):
            context.add_cookies([{"name": name, "value": value, "url": home}])
        page = context.new_page()
        page.goto(f"{home}/sign-out")
        yield page
    server.shutdown()


def store_offline(page: Page, names: list[str]) -> None:
    for name in names:
        page.evaluate(
            "([name, value]) => localStorage.setItem(name, value)",
            [name, json.dumps(OFFLINE_DATA[name])],
        )
    page.reload()


def stored_keys(page: Page) -> set[str]:
    return set(page.evaluate("Object.keys(localStorage)")) - {"session"}


def test_sign_out_clears_synced_rosters_and_keeps_unsynced_ones(phone: Page) -> None:
    warning = phone.get_by_text("点名的记录没有上传")
    expect(warning).to_be_hidden()
    store_offline(phone, [name for name in OFFLINE_DATA if UNSENT not in name])
    expect(warning).to_be_hidden()
    store_offline(phone, [name for name in OFFLINE_DATA if UNSENT in name])
    expect(warning).to_be_visible()
    phone.get_by_role("button", name="退出登录").click()
    expect(phone.locator("h1")).to_have_text("登录")
    assert stored_keys(phone) == {name for name in OFFLINE_DATA if SENT not in name}
    roster = phone.evaluate("name => localStorage.getItem(name)", f"onsite:{UNSENT}:roster")
    assert json.loads(roster)["people"] == [TAPPED]


def submit_on(page: Page, path: str, action: str) -> None:
    page.goto(path)
    with page.expect_navigation():
        page.locator(f"form[action='{action}']").first.evaluate("form => form.submit()")


def sign_out_everywhere(page: Page, _: VolunteersService) -> None:
    submit_on(page, "/me/sessions", "/me/sign-out")


def end_this_session(page: Page, _: VolunteersService) -> None:
    submit_on(page, "/me/sessions", "/me/sessions/end")


def end_from_another_device(page: Page, service: VolunteersService) -> None:
    assert service.call("DELETE", "/sessions", "volunteer").status_code == 204
    page.goto("/me")


def let_the_cookie_expire(page: Page, _: VolunteersService) -> None:
    page.context.clear_cookies()
    page.goto("/sign-in")


def sign_in_as_somebody_else(page: Page, service: VolunteersService) -> None:
    token = service.signed_in("organiser")["Authorization"].removeprefix("Bearer ")
    page.context.add_cookies([{"name": cookies.SESSION, "value": token, "url": page.url}])
    page.goto("/me")


@pytest.mark.parametrize(
    "end_session",
    [
        sign_out_everywhere,
        end_this_session,
        end_from_another_device,
        let_the_cookie_expire,
        sign_in_as_somebody_else,
    ],
)
def test_list_lasts_as_long_as_its_session(
    phone: Page, service: VolunteersService, end_session: Callable[[Page, VolunteersService], None]
) -> None:
    names = [name for name in OFFLINE_DATA if SENT in name]
    store_offline(phone, names)
    for path in ("/me", "/no-such-page"):
        phone.goto(path)
    assert stored_keys(phone) == set(names)

    end_session(phone, service)

    phone.wait_for_load_state()
    assert stored_keys(phone) == set()
