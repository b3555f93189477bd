"""Behaviour common to all pages: forms, CSRF, preferences, sign-in redirects and error pages.

``visitor(app)`` is a signed-out browser, and ``visitor(app, volunteer_id)`` a volunteer's.
``saved`` collects what the sample form at /thing has accepted.
"""

from collections.abc import Callable
from dataclasses import replace
from pathlib import Path
from typing import Any

import pytest
from flask import Flask, Response
from jinja2 import DictLoader
from marshmallow import fields

from shared.pages import Bilingual, Form, Pages, done, fragment, register_pages, show, t
from shared.pages.words import dial, phone_link
from shared.refusal import Invalid, NotFound
from shared.security.auth import Identity
from shared.security.tokens import sign
from shared.settings import Settings
from shared.storage.mongo import connect
from shared.web import allow, create_app, current
from shared.web.schemas import Input, Instant, Text, WholeNumber
from tests.support.pages import open_browser
from tests.support.settable_clock import SettableClock

TEMPLATES = {
    "form.html": """{% extends "page.html" %}{% import "parts.html" as ui with context %}
{% block content %}{{ ui.errors(form) }}{{ ui.open() }}
{{ ui.field(form, "name", t("名称", "Name"), required=true) }}
{{ ui.field(form, "places", t("名额", "Places"), type="number") }}
{{ ui.field(form, "start", t("开始", "Start"), type="datetime-local") }}
{{ ui.check(form, "open", t("开放", "Open")) }}{{ ui.submit(t("保存", "Save")) }}{{ ui.close() }}
{{ ui.confirm_button("/thing", t("删除", "Delete"), t("确定？", "Sure?"), t("是", "Yes")) }}
{{ ui.bars([("a", 3, "3"), ("b", 1, "1")], "c") }}{% endblock %}""",
    "plain.html": """{% extends "page.html" %}
{% block content %}{{ text }}{{ both }}{% endblock %}""",
    "piece.html": "<b>{{ me.number }}</b>",
}


class Taken(Invalid):
    zh = "名称“{name}”已被使用。"
    en = "The name {name} is taken."


class Thing(Input):
    name = Text(required=True, max=20)
    places = WholeNumber(min=1, allow_none=True)
    start = Instant()
    open = fields.Boolean(load_default=True)


def room(saved: list[Any]) -> Pages:
    """Build the sample pages: a form, plain pages, an organisers' page, a fragment and a 404."""
    pages = Pages("things", __name__)

    @pages.route("/thing", methods=["GET", "POST"])
    @allow("public")
    def thing() -> Response:
        form = Form({"name": "first"})
        if form.sent and form.attempt(lambda: keep(form.load(Thing()))):
            return done("/plain", "已保存。", "Saved.")
        return show("form.html", title="x", form=form, status=form.status)

    def keep(body: dict[str, Any]) -> None:
        if body["name"] == "taken":
            raise Taken(name=body["name"], field="name")
        saved.append(body)

    @pages.get("/plain")
    @allow("public")
    def plain() -> Response:
        return show(
            "plain.html", title=t("甲", "A"), text="<script>x</script>", both=Bilingual("乙", "B")
        )

    @pages.get("/mine")
    @allow("organiser")
    def mine() -> Response:
        return show("plain.html", title=current().number)

    @pages.get("/things/parts/me")
    @allow("volunteer")
    def piece() -> Response:
        return fragment("piece.html")

    @pages.post("/only-sent")
    @pages.get("/gone")
    @allow("public")
    def gone() -> Response:
        raise NotFound

    return pages


@pytest.fixture
def saved() -> list[Any]:
    return []


@pytest.fixture
def app(make_settings: Callable[..., Settings], clock: SettableClock, saved: list[Any]) -> Flask:
    settings = make_settings("things")
    app = create_app(settings, title="T", blueprints=[], database=connect(settings), clock=clock)
    register_pages(app, [room(saved)], service="things", folder=Path("nowhere"))
    app.jinja_loader = DictLoader(TEMPLATES)  # type: ignore[assignment]
    return app


def test_a_form_is_parsed_by_its_schema(app: Flask, visitor: Any, saved: list[Any]) -> None:
    form = visitor(app).get("/thing").forms[0]
    form["name"], form["places"], form["start"] = "甲", "12", "2026-11-22T09:00"
    page = form.submit().follow()
    assert "已保存。" in page
    assert saved[0]["places"] == 12
    assert saved[0]["start"].isoformat() == "2026-11-22T01:00:00+00:00"
    assert saved[0]["open"] is False, "a box that is not ticked is false"
    assert "已保存。" not in page.test_app.get("/plain"), "shown only once"


@pytest.mark.parametrize(
    ("field", "typed", "error_text"),
    [("name", "", "请填写"), ("places", "0", ""), ("name", "taken", "已被使用")],
)
def test_an_invalid_form_keeps_its_input_and_shows_the_error(
    app: Flask, visitor: Any, saved: list[Any], field: str, typed: str, error_text: str
) -> None:
    form = visitor(app).get("/thing").forms[0]
    form["name"], form["places"] = "甲", "7"
    form[field] = typed
    page = form.submit(status=422)
    again = page.forms[0]
    assert again[field].value == typed
    assert error_text in page.html.find(id=f"e-{field}").text
    assert again[field].attrs["aria-invalid"] == "true"
    assert saved == []


@pytest.mark.parametrize(
    ("public_url", "origin", "is_accepted"),
    [
        ("https://Hours.test:443/", "https://hours.test", True),
        ("https://妇联.test:8443", f"https://{'妇联.test'.encode('idna').decode()}:8443", True),
        ("https://hours.test", "http://hours.test", False),
        ("https://hours.test", "https://hours.test:8443", False),
        ("https://hours.test", "https://hours.test.elsewhere.test", False),
        ("https://hours.test", "null", False),
        ("https://hours.test", "https://[", False),
    ],
)
def test_behind_a_proxy_a_form_must_come_from_the_public_url(
    app: Flask, visitor: Any, saved: list[Any], public_url: str, origin: str, is_accepted: bool
) -> None:
    kernel = app.extensions["kindhours"]
    settings = replace(kernel.settings, public_url=public_url)
    app.extensions["kindhours"] = replace(kernel, settings=settings)
    browser = visitor(app)
    browser.extra_environ["wsgi.url_scheme"] = "https"
    form = browser.get("/thing").forms[0]
    form["name"] = "甲"
    headers = {"Origin": origin, "X-Forwarded-Host": origin.partition("//")[2]}
    page = form.submit(headers=headers, expect_errors=True)
    assert bool(saved) is is_accepted
    assert is_accepted or (page.status_int == 403 and public_url in page.text)


def test_a_redirect_does_not_name_the_proxys_upstream(app: Flask) -> None:
    app.add_url_rule("/folder/", "folder", lambda: "")
    reply = app.test_client().get("/folder?a=1", headers={"Host": "upstream.test:8080"})
    assert (reply.status_code, reply.location) == (308, "/folder/?a=1")


def test_a_forged_form_is_refused(app: Flask, visitor: Any, saved: list[Any]) -> None:
    browser = visitor(app)
    form = browser.get("/thing").forms[0]
    form["name"] = "甲"
    foreign = form.submit(headers={"Origin": "https://elsewhere.test"}, expect_errors=True)
    assert foreign.status_int == 403
    form["csrf"] = "guessed"
    assert form.submit(expect_errors=True).status_int == 403
    assert browser.post("/thing", {"name": "甲"}, expect_errors=True).status_int == 403
    assert saved == []


def test_any_input_is_rendered_as_text(app: Flask, visitor: Any) -> None:
    page = visitor(app).get("/plain?lang=en")
    assert "&lt;script&gt;x" in page.text
    assert "B" in page.html.find("main").text
    assert page.headers["Content-Security-Policy"].startswith("default-src 'none'")
    assert visitor(app, language="en").get("/plain").headers["Content-Language"] == "en"


def test_the_language_and_the_large_type_are_remembered(app: Flask, visitor: Any) -> None:
    browser = visitor(app)
    browser.get("/plain?lang=en&size=large")
    page = browser.get("/plain")
    assert page.html.html["lang"] == "en"
    assert page.html.html["class"] == ["red", "large"]
    assert browser.get("/plain?lang=zh&size=normal").html.html["lang"] == "zh-CN"


def test_an_anonymous_visitor_signs_in_and_is_redirected_back(app: Flask, visitor: Any) -> None:
    answer = visitor(app).get("/mine?x=1")
    assert answer.status_int == 303
    assert answer.headers["Location"] == "/sign-in?next=/mine%3Fx%3D1"
    assert visitor(app).get("/things/parts/me").text == ""
    assert "<b>V000001" in visitor(app, "0" * 23 + "1").get("/things/parts/me").text
    refused = visitor(app, "0" * 23 + "1").get("/mine", expect_errors=True)
    assert refused.status_int == 403
    assert "组织" in refused.text or "权限" in refused.text


def test_an_expired_session_is_renewed_by_a_redirect(
    app: Flask, token_keys: tuple[str, str], clock: SettableClock, visitor: Any
) -> None:
    token = sign(Identity("0" * 24, "1"), token_keys[0], at=clock.now, minutes=15)
    browser = open_browser(app, token)
    browser.set_cookie("signed", "1")
    form = browser.get("/thing").forms[0]
    clock.advance(minutes=16)
    answer = form.submit()
    assert answer.status_int == 307, "with what was typed"
    assert answer.headers["Location"] == "/session/renew?next=/thing"


def test_errors_are_rendered_as_pages(app: Flask, visitor: Any) -> None:
    for path in ("/gone", "/nowhere"):
        page = visitor(app).get(path, status=404)
        assert page.html.find("h1").text == "未找到相关内容"
    assert (
        visitor(app).get("/api/v1/nowhere", status=404).content_type == "application/problem+json"
    )


@pytest.mark.parametrize(
    ("method", "path", "status"),
    [("get", "/nowhere", 404), ("post", "/nowhere", 404), ("get", "/only-sent", 405)],
)
def test_the_not_found_page_knows_the_signed_in_user(
    app: Flask, visitor: Any, method: str, path: str, status: int
) -> None:
    browser = visitor(app, "0" * 23 + "1")
    browser.set_cookie("language", "en")
    page = getattr(browser, method)(path, headers={"Accept-Language": "zh"}, status=status)
    assert page.html.find("h1").text == "Not found"
    assert "Sign in" not in page.text
    assert "default-src 'none'" in page.headers["Content-Security-Policy"]


def test_assets_are_cached_for_a_year(app: Flask, visitor: Any) -> None:
    browser = visitor(app)
    for link in browser.get("/plain").html.find_all("link"):
        answer = browser.get(link["href"])
        assert "immutable" in answer.headers["Cache-Control"]
    assert browser.get("/assets/0/../pages.py", expect_errors=True).status_int == 404


def test_a_phone_link_cannot_carry_dialler_commands() -> None:
    assert dial("*#06#") == ""
    assert dial("+86 575-8888 0000 王主任") == "+8657588880000"


def test_a_phone_link_dials_the_first_number_or_is_plain_text() -> None:
    assert dial("0575-8412 3456 转 8") == dial("（０５７５）８４１２３４５６") == "057584123456"
    assert dial("13800138000 13900139000") == "13800138000"
    assert phone_link("<abc>", "tap") == "&lt;abc&gt;"
