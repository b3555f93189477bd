"""Signing out clears a shared phone's offline data, except check-ins not yet synced."""

import json
import threading
from collections.abc import Iterator

import pytest
from playwright.sync_api import Browser, Page, expect
from werkzeug.serving import make_server

from shared.pages import cookies
from tests.integration.volunteers.conftest import VolunteersService

pytestmark = pytest.mark.system

SENT, UNSENT = "a" * 24, "b" * 24
OFFLINE_DATA = {
    f"onsite:{SENT}:roster": {"people": [{"name": "王小芳"}]},
    f"onsite:{SENT}:tap:1": {"state": "done"},
    f"onsite:{UNSENT}:roster": {"people": [{"name": "李小明"}]},
    f"onsite:{UNSENT}:tap:2": {"state": "waiting"},
    "device": "0123456789",
}


@pytest.fixture
def phone(service: VolunteersService, chromium: Browser) -> Iterator[Page]:
    """A signed-in browser page, open at the sign-out form."""
    server = make_server("localhost", 0, service.app, threaded=True)
    threading.Thread(target=server.serve_forever, daemon=True).start()
    home = f"http://localhost:{server.server_port}"
    token = service.signed_in("volunteer")["Authorization"].removeprefix("Bearer ")
    with chromium.new_context(locale="zh-CN") as context:
        context.add_cookies([{"name": cookies.SESSION, "value": token, "url": home}])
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
    return set(page.evaluate("Object.keys(localStorage)"))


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
