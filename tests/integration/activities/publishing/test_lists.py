"""The lists Upcoming, To close and Past, as the county's organiser sees them."""

from typing import Any

import pytest

from services.activities.core.publishing.pages import activity_lists
from tests.integration.activities.browsers import organiser_browser
from tests.integration.activities.harness import ActivitiesService
from tests.integration.activities.samples import ORGANISER, OTHER, PATHS, shift_fields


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
