"""News and pictures on the home page.

A county coordinator manages them at /office/front, where /back withdraws an item and /again
republishes it. ``browser_for(service)`` is an anonymous visitor, and OTHER is an unrelated
organisation. An illustration is the built-in picture for a kind of activity.
"""

import io
import re
from typing import Any

import pytest
from PIL import Image
from webtest import Upload

from services.activities.core.news.domain import (
    DEFAULT_ILLUSTRATION,
    ILLUSTRATION_KEYWORDS,
    choose_illustration,
)
from shared.pages.assets import asset
from tests.integration.activities.browsers import browser_for, form_posting_to, main_text
from tests.integration.activities.harness import ActivitiesService
from tests.integration.activities.samples import COUNTY, OTHER, PATHS
from tests.support.piles import pile_up

COORDINATOR = "c9" * 12


def coordinator_browser(service: ActivitiesService, where: str = COUNTY) -> Any:
    return browser_for(service, COORDINATOR, [("coordinator", PATHS[where])])


def photo() -> bytes:
    written = io.BytesIO()
    Image.new("RGB", (3000, 1500), "#8fb08a").save(written, "JPEG")
    return written.getvalue()


def news_form(page: Any) -> Any:
    return next(form for form in page.forms.values() if "title" in form.fields)


def submit_news(service: ActivitiesService, **fields: Any) -> Any:
    form = news_form(coordinator_browser(service).get("/office/front/news"))
    for name, value in {"title": "溪边干净了", "text": "大家捡了三十袋垃圾。", **fields}.items():
        form[name] = value
    return form.submit(expect_errors=True)


def test_news_item_is_published_withdrawn_and_republished(service: ActivitiesService) -> None:
    submit_news(service, picture=Upload("a.jpg", photo()), about="溪边的人们").follow()
    front = browser_for(service).get("/")
    assert "溪边干净了" in main_text(front)
    page = browser_for(service).get(front.html.find("a", string="溪边干净了")["href"])
    thumbnail = page.html.find("main").find("img")
    assert thumbnail["alt"] == "溪边的人们"
    sent = browser_for(service).get(thumbnail["src"])
    assert Image.open(io.BytesIO(sent.body)).size == (640, 320)
    listed = coordinator_browser(service).get("/office/front")
    assert "已撤回" in main_text(form_posting_to(listed, "/back").submit().follow())
    assert "溪边干净了" not in main_text(browser_for(service).get("/"))
    browser_for(service).get(page.request.path, status=404)
    browser_for(service).get(thumbnail["src"], status=404)
    assert coordinator_browser(service).get(thumbnail["src"]).headers["Cache-Control"] == "no-store"
    form_posting_to(coordinator_browser(service).get("/office/front"), "/again").submit()
    assert "溪边干净了" in main_text(browser_for(service).get("/"))


def test_scheduled_news_is_hidden_until_its_time(service: ActivitiesService) -> None:
    submit_news(service, shown_from="2026-11-30T08:00")
    assert "溪边干净了" not in main_text(browser_for(service).get("/news"))
    assert "定时发布" in main_text(coordinator_browser(service).get("/office/front"))
    service.clock.advance(days=30)
    assert "溪边干净了" in main_text(browser_for(service).get("/news"))


@pytest.mark.parametrize(
    ("wrong", "expected"),
    [
        ({"title": " "}, "必填"),
        ({"picture": Upload("a.jpg", b"name,phone")}, "只能上传 JPEG、PNG、HEIC 或 WebP"),
    ],
)
def test_invalid_form_shows_the_error_and_keeps_the_input(
    service: ActivitiesService, wrong: dict[str, Any], expected: str
) -> None:
    response = submit_news(service, **wrong)
    assert response.status_int == 422
    assert expected in response.text
    assert "三十袋" in response.text
    assert service.store.news.page_all(None, 1)[0] == []


def test_news_text_is_escaped(service: ActivitiesService) -> None:
    submit_news(service, text="<script>alert(1)</script>")
    assert "<script>alert" not in browser_for(service).get("/").text


def test_another_organisation_cannot_edit_or_withdraw_news(service: ActivitiesService) -> None:
    submit_news(service)
    [item] = service.store.news.page_all(None, 1)[0]
    page = coordinator_browser(service, OTHER).get("/office/front")
    assert not page.html.find("form", action=lambda to: to and to.endswith("/back"))
    form = news_form(coordinator_browser(service, OTHER).get(f"/office/front/news/{item['_id']}"))
    form["title"] = "别的"
    assert form.submit(expect_errors=True).status_int == 403


def test_uploaded_picture_replaces_the_illustration_until_reset(service: ActivitiesService) -> None:
    service.publish_activity(title="重阳陪伴", kind="敬老")
    with service.client.application.test_request_context():
        drawn = asset("kind-elderly.svg")
    assert drawn in browser_for(service).get("/").text
    form = form_posting_to(coordinator_browser(service).get("/office/front"), "/pictures")
    form["place"], form["picture"] = "kind/敬老", Upload("a.jpg", photo())
    form.submit().follow()
    page = browser_for(service).get("/")
    assert drawn not in page.text
    browser_for(service).get(page.html.select_one(".picture-card img")["src"])
    form = form_posting_to(coordinator_browser(service).get("/office/front"), "/pictures")
    form["place"] = "kind/敬老"
    form.submit("ours", value="1").follow()
    assert drawn in browser_for(service).get("/").text


def test_home_page_lists_an_activity_once(service: ActivitiesService) -> None:
    first = service.publish_activity(title="周六义诊")
    page = main_text(browser_for(service).get("/"))
    assert page.count("周六义诊") == 1
    assert first


def test_each_kind_has_an_illustration(service: ActivitiesService) -> None:
    with service.client.application.test_request_context():
        for name in (*(name for name, _ in ILLUSTRATION_KEYWORDS), DEFAULT_ILLUSTRATION):
            assert asset(f"kind-{name}.svg")
    assert choose_illustration("家门口的健康义诊", "助老") == "health"
    assert choose_illustration("值守", "助老") == "elderly"
    assert choose_illustration("Something", "else") == DEFAULT_ILLUSTRATION


def test_visitor_reads_the_news_ten_at_a_time(service: ActivitiesService) -> None:
    for number in range(11):
        submit_news(service, title=f"新闻{number}")
    first = browser_for(service).get("/news")
    pages = (first, first.click("下一页"))
    assert [len(page.html.select(".picture-card")) for page in pages] == [10, 1]


def read_titles(page):
    """Return the numbered headlines on this page and on those that follow."""
    titles = []
    while True:
        titles += set(re.findall(r"第\d+期", page.text))
        if not (following := page.html.select_one("a[rel=next]")):
            return titles
        page = page.goto(following["href"])


def test_every_news_item_is_on_some_page(service):
    submit_news(service)
    pile_up(service.store.database["news"], {}, 55, lambda number: {"title": f"第{number}期"})
    for page in (
        browser_for(service).get("/news"),
        coordinator_browser(service).get("/office/front"),
    ):
        titles = read_titles(page)
        assert len(titles) == len(set(titles)) == 55
    browser_for(service).get("/news?cursor=nonsense", status=422)
