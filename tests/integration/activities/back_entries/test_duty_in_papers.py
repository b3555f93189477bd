"""A back-entered month of duty in the activity register and in the annual archive."""

import io
from datetime import timedelta

import pytest

from services.activities import archiver as activities_archiver
from services.activities.staffing.duties.operations.days import keep_duties
from services.activities.store.duty_migration import publish_series_ids
from services.notifications.messages.domain.builders import build_group_message
from services.registers import archiver as office_archiver
from shared.contracts.envelope import parse_body
from shared.storage.outbox import build_messages
from tests.integration.activities.back_entries.town import at
from tests.simulation.features.programme import build_shift, publish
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


@pytest.mark.parametrize(("language", "advice"), [("zh", "值班逐日列出"), ("en", "Duties by day")])
def test_a_register_by_month_is_not_imported_as_new_activities(town, language, advice):
    excel = town.browser(language=language).get(URL).click("Excel").body
    response = town.county.system.clients["activities"].post(
        "/api/v1/imports/activities",
        data={
            "file": (io.BytesIO(excel), "register.xlsx"),
            "dry_run": "true",
            "organisation_id": town.county.organisations[0].id,
        },
        headers={
            "Authorization": f"Bearer {town.county.token(town.cadre)}",
            "Accept-Language": language,
        },
    )
    assert advice in response.json["detail"]


def test_the_upgrade_announces_no_coming_week_of_a_series(town):
    county = town.county
    host = county.organisation("East Town")
    first_id = publish(county, town.cadre, host, shifts=[build_shift(at(31, 16))])["activity_id"]
    town.call(f"POST activities/{first_id}/repeat", times=1, publish=True)

    publish_series_ids(county.db.activities, print)

    [message] = build_messages([county.db.activities["activities"].find_one({"series": first_id})])
    [event] = parse_body(message["body"])
    assert event["data"]["series_id"] == first_id
    assert build_group_message(event, at(31, 16).tzinfo, "") is None
