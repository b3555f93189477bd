"""The lists Upcoming, To close and Past, as the county's organiser sees them."""

from datetime import UTC, datetime, timedelta
from typing import Any

import pytest

from services.activities.core.publishing.pages import activity_lists
from tests.integration.activities.browsers import organiser_browser
from tests.integration.activities.harness import ActivitiesService
from tests.integration.activities.samples import COUNTY, ORGANISER, OTHER, PATHS, TOWN, shift_fields

HOUR = timedelta(hours=1)


def titles(page: Any) -> list[str]:
    return [link.text for link in page.html.select("tbody th a")]


def test_each_activity_is_listed_in_the_tab_of_its_stage(service: ActivitiesService) -> None:
    for title, hours in (("已结束", 1), ("进行中", 10), ("以后", 48)):
        service.publish_activity(title=title, shifts=[shift_fields(service, hours)])
    service.create_draft(title="草稿")
    cancelled = service.publish_activity(title="已取消")["activity_id"]
    service.request(
        "POST",
        f"/activities/{cancelled}/cancel",
        {"reason": "下雨"},
        by=service.organiser_headers(),
    )
    service.clock.advance(hours=10)
    browser = organiser_browser(service)
    upcoming = browser.get("/organise?all=1")
    assert titles(upcoming) == ["进行中", "草稿", "以后"]
    assert titles(upcoming.click("1 个活动待结项")) == ["已结束"]
    assert titles(browser.get("/organise?status=draft")) == ["草稿"]
    for url in ("/organise/past", "/organise/past?all=1&page=0"):
        assert titles(browser.get(url)) == ["已取消"]


def test_past_activities_are_filtered_by_organisation_dates_and_nature(
    service: ActivitiesService,
) -> None:
    april = datetime(2025, 4, 30, 15, tzinfo=UTC)  # 23:00 local time
    changes = {
        "四月讲座": {"nature": "talk"},
        "四月慰问": {"nature": "support_visit"},
        "五月讲座": {"nature": "talk", "starts_at": april + HOUR, "ends_at": april + 2 * HOUR},
        "镇里的": {"organisation_id": TOWN, "organisation_path": PATHS[TOWN]},
        "未结项的讲座": {"nature": "talk", "status": "ended"},
    }
    closed = {"status": "closed", "starts_at": april, "ends_at": april + HOUR}
    closed |= {"organisation_id": COUNTY, "organisation_path": PATHS[COUNTY]}
    for title, fields in changes.items():
        key = service.publish_activity(title=title)["activity_id"]
        service.store.database["activities"].update_one({"_id": key}, {"$set": closed | fields})
    browser = organiser_browser(service)
    talks = browser.get("/organise/past?period=2025-04&nature=talk")
    assert titles(talks) == ["四月讲座"]
    assert [chip["name"] for chip in talks.html.select("select.on")] == ["nature"]
    assert titles(talks.click("1 个活动待结项")) == ["未结项的讲座"]
    assert titles(browser.get("/organise/past?from=2025-05-01&to=2025-05-01")) == ["五月讲座"]
    assert titles(browser.get(f"/organise/past?organisation_id={TOWN}")) == ["镇里的"]
    browser.get(f"/organise/past?organisation_id={OTHER}", status=403)
    browser.get("/organise/past?from=2025-05-02&to=2025-05-01", status=422).mustcontain("早于")


def test_the_list_opens_at_her_organisations_and_what_she_leads_elsewhere(
    service: ActivitiesService,
) -> None:
    colleague = service.put_volunteer()
    others = {"person_in_charge_id": colleague, "created_by": colleague}
    elsewhere = {"organisation_id": OTHER, "organisation_path": PATHS[OTHER]}
    changes = {
        "本人的": {"person_in_charge_id": ORGANISER},
        "同事的": others,
        "在外单位负责的": elsewhere,
        "外单位的": others | elsewhere,
    }
    for title, fields in changes.items():
        key = service.publish_activity(title=title)["activity_id"]
        service.store.database["activities"].update_one({"_id": key}, {"$set": fields})
    browser = organiser_browser(service)
    assert set(titles(browser.get("/organise"))) == {"本人的", "同事的", "在外单位负责的"}
    assert set(titles(browser.get("/organise?all=0"))) == {"本人的", "在外单位负责的"}


def test_search_by_pinyin_holds_on_the_next_page(
    service: ActivitiesService, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(activity_lists, "PAGE_SIZE", 1)
    for title, hours in (("敬老一", 24), ("讲座", 30), ("敬老二", 48)):
        service.publish_activity(title=title, shifts=[shift_fields(service, hours)])
    browser = organiser_browser(service)
    first = browser.get("/organise?q=jinglao")
    assert (titles(first), titles(first.click("下一页"))) == (["敬老一"], ["敬老二"])
    assert "没有符合条件的活动" in browser.get("/organise?q=(&status=x&page=-1")
