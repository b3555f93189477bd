"""A back-entered month of duty in the activity register and in the annual archive."""

from datetime import timedelta

import pytest

from services.activities import archiver as activities_archiver
from services.activities.duties.operations.days import keep_duties
from services.activities.store.duty_migration import publish_series_ids
from services.registers import archiver as office_archiver
from tests.support.archives import catalogue, item_text, unpack

URL = "/desk/registers/activities?year=2026"


@pytest.fixture(autouse=True)
def attended_days(town):
    lines = (town.line(13, town.fang), town.line(13, town.lan), town.line(16, town.fang))
    town.submit(*lines, alone_reason="只有我一名干部")
    town.county.wait_until(town.county.now + timedelta(minutes=1))


def test_a_months_row_opens_its_records(town):
    page = town.browser().get(URL)
    [row] = page.html.select("tbody tr")
    assert row.select("td")[-1].text == "3 days, 3 people, 10 h"
    for link in row.select("a"):
        assert "王芳" in page.goto(link["href"]).text


def test_the_upgrade_tells_the_register_which_duty_a_day_belongs_to(town):
    town.county.db.registers["activities"].update_many({}, {"$unset": {"series_id": ""}})
    assert len(town.browser().get(URL).html.select("tbody tr")) == 3
    messages = town.county.db.notifications["messages"].count_documents({})

    for _ in range(2):
        publish_series_ids(town.county.db.activities, print)
    town.settle()

    assert len(town.browser().get(URL).html.select("tbody tr")) == 1
    assert town.county.db.notifications["messages"].count_documents({}) == messages
    town.verify()


@pytest.mark.slow
def test_the_page_archives_by_month_without_a_fonds_number(town, tmp_path):
    contexts = town.county.system.contexts
    town.county.wait_until(town.county.now + timedelta(days=10))
    keep_duties(context=contexts["activities"])
    town.settle()
    browser = town.browser(language="zh")
    [form] = [
        form for form in browser.get("/desk/archives").forms.values() if "fonds" in form.fields
    ]
    form["year"] = "2026"
    browser.post(form.submit(status=307).location, form.submit_fields())
    activities_archiver.build(contexts["activities"])
    office_archiver.build(contexts["registers"])

    for service, path, title in (
        ("activities", "archives/activities", "（2026年3月）"),
        ("registers", "archives", "活动台账"),
    ):
        [package] = town.call(f"GET {path}")["items"]
        url = f"/{service}/archives/{package['archive_id']}"
        root = unpack(browser.get(f"{url}/package.zip").body, tmp_path)
        [item] = [item for item in catalogue(root) if title in item["title"]]
        assert item["number"].startswith("WS·2026-")
        assert "3天，3人，10小时" in item_text(root, item).replace("计入", "")
    assert not browser.get("/desk/archives").html.select("#new-archive")
