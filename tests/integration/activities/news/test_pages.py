"""News and pictures on the home page."""

import io
from typing import Any

import pytest
from PIL import Image
from webtest import Upload

from services.activities.news.domain import (
    DEFAULT_ILLUSTRATION,
    ILLUSTRATION_KEYWORDS,
    choose_illustration,
)
from shared.pages.assets import asset
from tests.integration.activities.browsers import browser, form_to, reader, words
from tests.integration.activities.harness import Office
from tests.integration.activities.samples import COUNTY, OTHER, PATHS

CHIEF = "c9" * 12


def chief(office: Office, where: str = COUNTY) -> Any:
    return browser(office, CHIEF, [("coordinator", PATHS[where])])


def photo() -> bytes:
    written = io.BytesIO()
    Image.new("RGB", (3000, 1500), "#8fb08a").save(written, "JPEG")
    return written.getvalue()


def writing(page: Any) -> Any:
    return next(form for form in page.forms.values() if "title" in form.fields)


def write(office: Office, **fields: Any) -> Any:
    form = writing(chief(office).get("/office/front/news"))
    for name, value in {"title": "溪边干净了", "text": "大家捡了三十袋垃圾。", **fields}.items():
        form[name] = value
    return form.submit(expect_errors=True)


def test_news_item_is_published_withdrawn_and_republished(office: Office) -> None:
    write(office, picture=Upload("a.jpg", photo()), about="溪边的人们").follow()
    front = reader(office).get("/")
    assert "溪边干净了" in words(front)
    page = reader(office).get(front.html.find("a", string="溪边干净了")["href"])
    shown = page.html.find("main").find("img")
    assert shown["alt"] == "溪边的人们"
    sent = reader(office).get(shown["src"])
    assert Image.open(io.BytesIO(sent.body)).size == (960, 480)
    listed = chief(office).get("/office/front")
    assert "已撤回" in words(form_to(listed, "/back").submit().follow())
    assert "溪边干净了" not in words(reader(office).get("/"))
    reader(office).get(page.request.path, status=404)
    form_to(chief(office).get("/office/front"), "/again").submit()
    assert "溪边干净了" in words(reader(office).get("/"))


def test_scheduled_news_is_hidden_until_its_time(office: Office) -> None:
    write(office, shown_from="2026-11-30T08:00")
    assert "溪边干净了" not in words(reader(office).get("/news"))
    assert "定时发布" in words(chief(office).get("/office/front"))
    office.clock.advance(days=30)
    assert "溪边干净了" in words(reader(office).get("/news"))


@pytest.mark.parametrize(
    ("wrong", "said"),
    [
        ({"title": " "}, "必填"),
        ({"picture": Upload("a.jpg", b"name,phone")}, "只能上传 JPEG、PNG、HEIC 或 WebP"),
    ],
)
def test_invalid_form_shows_the_error_and_keeps_the_input(
    office: Office, wrong: dict[str, Any], said: str
) -> None:
    answer = write(office, **wrong)
    assert answer.status_int == 422
    assert said in answer.text
    assert "三十袋" in answer.text
    assert office.store.news.list_latest(1) == []


def test_news_text_is_escaped(office: Office) -> None:
    write(office, text="<script>alert(1)</script>")
    assert "<script>alert" not in reader(office).get("/").text


def test_another_organisation_cannot_edit_or_withdraw_news(office: Office) -> None:
    write(office)
    [one] = office.store.news.list_latest(1)
    page = chief(office, OTHER).get("/office/front")
    assert not page.html.find("form", action=lambda to: to and to.endswith("/back"))
    form = writing(chief(office, OTHER).get(f"/office/front/news/{one['_id']}"))
    form["title"] = "别的"
    assert form.submit(expect_errors=True).status_int == 403


def test_uploaded_picture_replaces_the_illustration_until_reset(office: Office) -> None:
    office.published(title="重阳陪伴", kind="敬老")
    with office.client.application.test_request_context():
        drawn = asset("kind-elderly.svg")
    assert drawn in reader(office).get("/").text
    form = form_to(chief(office).get("/office/front"), "/pictures")
    form["place"], form["picture"] = "kind/敬老", Upload("a.jpg", photo())
    form.submit().follow()
    page = reader(office).get("/")
    assert drawn not in page.text
    reader(office).get(page.html.find("img", class_="card-picture")["src"])
    form = form_to(chief(office).get("/office/front"), "/pictures")
    form["place"] = "kind/敬老"
    form.submit("ours", value="1").follow()
    assert drawn in reader(office).get("/").text


def test_home_page_lists_an_activity_once(office: Office) -> None:
    first = office.published(title="周六义诊")
    page = words(reader(office).get("/"))
    assert page.count("周六义诊") == 1
    assert first


def test_each_kind_has_an_illustration(office: Office) -> None:
    with office.client.application.test_request_context():
        for name in (*(name for name, _ in ILLUSTRATION_KEYWORDS), DEFAULT_ILLUSTRATION):
            assert asset(f"kind-{name}.svg")
    assert choose_illustration("家门口的健康义诊", "助老") == "health"
    assert choose_illustration("值守", "助老") == "elderly"
    assert choose_illustration("Something", "else") == DEFAULT_ILLUSTRATION
