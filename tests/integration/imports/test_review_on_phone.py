"""On a phone, the sheet does not cut off the panel of an open row."""

import threading

import pytest
from webtest import Upload
from werkzeug.serving import make_server

from services.volunteers.imports.earlier_hours.operations.crediting import import_hours
from shared.pages import cookies
from tests.integration.imports.conftest import VOLUNTEER_SETTINGS
from tests.integration.imports.lists import TOWN
from tests.integration.volunteers.browsing import form_with
from tests.support.contexts import make_context
from tests.support.pages import open_browser

pytestmark = pytest.mark.system

LEDGER = "姓名,手机号,服务日期,时长\n李梅,13800000002,2019-10-03,2\n无此人,,2019-10-03,2"


@pytest.fixture
def home(volunteers):
    server = make_server("localhost", 0, volunteers.client.application, threaded=True)
    threading.Thread(target=server.serve_forever, daemon=True).start()
    yield f"http://localhost:{server.server_port}"
    server.shutdown()


def test_an_open_row_of_hours_shows_its_save_button(volunteers, clock, chromium, home):
    volunteers.run_import("姓名,手机号,同意\n李梅,13800000002,是")
    token = volunteers.headers["Authorization"].removeprefix("Bearer ")
    browser = open_browser(volunteers.client.application, token)
    form = form_with(browser.get("/office/people/import-hours"), "file")
    form["organisation_id"] = TOWN
    form["source"] = "台账"
    form["file"] = Upload("台账.csv", LEDGER.encode())
    path = form.submit().location
    import_hours(context=make_context(volunteers.store, clock, VOLUNTEER_SETTINGS))

    viewport = {"width": 390, "height": 844}
    with chromium.new_context(locale="zh-CN", base_url=home, viewport=viewport) as context:
        for name, value in ((cookies.SESSION, token), (cookies.SIGNED, "1")):
            context.add_cookies([{"name": name, "value": value, "url": home}])
        page = context.new_page()
        page.goto(path.removeprefix("http://localhost"))
        with page.expect_navigation():
            page.locator("#row-2 .to-question").click()
        frame = page.locator(".sheet-frame").bounding_box()
        save = page.locator(".row-details").get_by_role("button", name="保存").bounding_box()

    assert frame["y"] <= save["y"]
    assert save["y"] + save["height"] <= frame["y"] + frame["height"]
