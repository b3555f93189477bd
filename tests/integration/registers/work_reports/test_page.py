"""The report page, where a coordinator reads, edits and submits the work report.

``browser`` is the town's coordinator. HELD is the report's first sentence as the API lists it, and
OPENING its wording on the page. {{…}} in an edited sentence inserts a live figure. ``credit("talk",
JULY, "qian", 0)`` adds a third volunteer with no minutes. A manual figure ("reported") is a number
copied from a source document ("paper").

The sample season (figures/season.py) has a talk in July with 120 guests, 500 yuan given and two
credited volunteers (90 and 60 minutes), a course with one learner, and one valid honour.
"""

from collections.abc import Callable
from typing import Any

import pytest
from flask import Flask
from flask.testing import FlaskClient

from services.registers.core.figures.store.rollups import MONTHS
from services.registers.core.figures.store.rows import COLLECTION
from services.registers.store import Store
from services.registers.workspace.case_catalogue.operations import count_cases
from tests.integration.registers.conftest import Deliver
from tests.integration.registers.figures.season import JULY
from tests.integration.registers.work_reports.api_helpers import YEAR, organisation_tree
from tests.support.contexts import make_context
from tests.unit.registers.sample_events import (
    TOWN,
    TOWN_PATH,
    VILLAGE,
    VILLAGE_PATH,
    activity,
    credit,
)

__all__ = ["organisation_tree"]
PAGE = f"/desk/report/2026?organisation_id={TOWN}"
HELD = "开展活动1场，服务群众120人次，发放慰问款物500元。"
OPENING = "开展活动1场，服务群众120人次；"
GRANTS = [("coordinator", TOWN_PATH)]
Texts = Callable[..., list[str]]


@pytest.fixture
def browser(app: Flask, visitor: Any) -> Any:
    return visitor(app, "0" * 24, GRANTS)


@pytest.fixture
def texts(client: FlaskClient, bearer: Callable[..., dict[str, str]]) -> Texts:
    """Return a function that reads the report's sentences through the API."""

    def read(query: str = "") -> list[str]:
        report: Any = client.get(f"{YEAR}{query}", headers=bearer("0" * 24, GRANTS)).json
        return [row["text"] for row in report["sentences"]]

    return read


def sentence_form(page: Any, phrase: str = "开展活动") -> Any:
    """Open the editors of the section that contains the phrase, and return that sentence's form."""
    section = page.html.select_one(f".report section:has(li:-soup-contains('{phrase}'))")
    switch = next(form for form in page.forms.values() if form.action.endswith(section["id"]))
    page = switch.submit() if "edit" in switch.fields else page
    forms = [form for form in page.forms.values() if "text" in form.fields]
    return next(form for form in forms if phrase in form["text"].value)


def test_each_number_links_to_its_records(browser: Any) -> None:
    page = browser.get("/desk/report").follow()
    assert "2026年工作总结" in page.html.h1.text
    assert "来自系统记录：开展活动1场" in page.text
    guests = page.click("^120$", index=0)
    assert "120" in guests.html.find(class_="stat-value").text
    assert guests.html.find("a", href=lambda url: url.startswith("/organise/"))


@pytest.mark.slow
def test_page_shows_the_previous_year_once_it_has_records(browser: Any) -> None:
    assert "去年同期" not in browser.get(PAGE).text
    form = browser.get("/desk/reported/new").forms[0]
    form["organisation_id"], form["fact"], form["number"] = VILLAGE, "screened", "12257"
    form["day"], form["paper"] = "2025-06-30", "县卫健局2025年半年报表"
    form.submit().follow()  # a village has nobody below it, so nothing is asked
    page = browser.get(PAGE).text
    assert "括号里是去年整个时段" in page, "this year is not over"
    assert "括号里是去年同期" in browser.get(f"{PAGE}&half=1").text
    assert "(0)" in page
    legend = browser.get(PAGE).html.select(".chart-legend span")
    assert [name.text for name in legend] == ["2025年", "2026年"]


def test_only_the_chosen_section_has_editors(browser: Any) -> None:
    page = browser.get(PAGE)
    assert not page.html.select(".report textarea")
    first, *others = [section["id"] for section in page.html.select(".report .box-body section")]
    assert others
    page = browser.get(f"{PAGE}&edit={first.removeprefix('section-')}")
    assert [section["id"] for section in page.html.select(".report section:has(textarea)")] == [
        first
    ]


def test_an_edited_sentence_keeps_its_live_figures(
    browser: Any, deliver: Deliver, texts: Texts
) -> None:
    form = sentence_form(browser.get(PAGE), "名志愿者")
    form["text"] = "全镇有{{志愿服务·参与志愿者}}名志愿者参加了服务，共2.5小时。"
    page = form.submit().follow()
    assert page.click("^2$").html.find(class_="stat-value").span.text == "2人"
    deliver([credit("talk", JULY, "qian", 0)])
    assert "全镇有3名志愿者参加了服务，共2.5小时。" in texts()
    form = sentence_form(browser.get(PAGE), "全镇有")
    form["text"] = ""
    form.submit()
    assert "参与志愿者3人，服务3人次，共2.5小时。" in texts()


@pytest.mark.slow
def test_large_numbers_are_rounded(browser: Any, deliver: Deliver, texts: Texts) -> None:
    form = sentence_form(browser.get(PAGE))
    form["text"], form["rounded"] = "走访1312户，服务{{活动·受益人次}}人次。", True
    form.submit()
    deliver([activity("fair", JULY, results={"guests": 1192, "goods": {}, "fen": 0})])
    assert texts()[0] == "走访1312户，服务1300多人次。"


@pytest.mark.slow
def test_a_sentence_is_excluded_and_included_again(browser: Any, texts: Texts) -> None:
    page = sentence_form(browser.get(PAGE)).submit("left").follow()
    assert HELD not in texts()
    assert OPENING in page.text
    back = next(form for form in page.forms.values() if form.html.button.text == "列入总结")
    back.submit()
    assert texts()[0] == HELD


@pytest.mark.slow
def test_a_paragraph_is_added_and_deleted(browser: Any, texts: Texts) -> None:
    def add(text: str) -> None:
        form = next(
            form for form in browser.get(PAGE).forms.values() if form.html.button.text == "添加"
        )
        form["text"] = text
        form.submit().follow()

    add("宣讲进村，120名群众到场。")
    assert texts()[-1] == "宣讲进村，120名群众到场。"
    form = sentence_form(browser.get(PAGE), "宣讲进村")
    form["text"] = ""
    form.submit()
    assert "宣讲进村，120名群众到场。" not in texts()


@pytest.mark.slow
def test_a_submitted_report_is_frozen_until_it_is_withdrawn(
    browser: Any, deliver: Deliver, texts: Texts
) -> None:
    before, tables = texts(), browser.get(PAGE).html.find_all("table")
    assert tables
    next(
        form for form in browser.get(PAGE).forms.values() if "上级组织可以查看" in form.html.text
    ).submit()
    deliver([credit("talk", JULY, "qian", 0)])
    assert texts() == before
    page = browser.get(PAGE)
    assert "现为 3" in page.text
    assert page.html.find_all("table") == tables
    assert not [form for form in page.forms.values() if "text" in form.fields]
    next(form for form in page.forms.values() if "撤回后" in form.html.text).submit()
    assert texts() != before


@pytest.mark.slow
def test_town_sees_a_villages_edits_only_after_submission(
    app: Flask, visitor: Any, browser: Any
) -> None:
    page = f"/desk/report/2026?organisation_id={VILLAGE}"
    village_browser = visitor(app, "1" * 24, [("coordinator", VILLAGE_PATH)])
    form = sentence_form(village_browser.get(page))
    form["text"] = "全村办了1场活动。"
    form.submit().follow()
    town_page = browser.get(page)
    assert OPENING in town_page.html.text
    assert "尚未报送" in town_page.text
    assert not [form for form in town_page.forms.values() if form.method == "post"]
    send = next(
        form
        for form in village_browser.get(page).forms.values()
        if "上级组织可以查看" in form.html.text
    )
    send.action = page
    send.submit().follow()
    town_page = browser.get(page)
    assert "全村办了1场活动。" in town_page.html.text
    assert not [form for form in town_page.forms.values() if form.method == "post"]


@pytest.mark.slow
def test_a_manual_figure_needs_a_source_document(browser: Any, texts: Texts) -> None:
    form = browser.get("/desk/reported/new").forms[0]
    form["organisation_id"], form["fact"], form["number"] = VILLAGE, "screened", "12257"
    form["day"] = "2026-06-30"
    assert "必填" in form.submit(status=422).text, "the source document is required"
    form["paper"] = "县卫健局2026年半年报表"
    page = form.submit().follow()
    assert "两癌普查12257人次。" in texts("?half=1")
    next(iter(page.forms.values()))
    page.forms[0].submit()
    assert "两癌普查12257人次。" not in texts("?half=1")


@pytest.mark.slow
def test_recount_restores_the_lost_row_of_a_manual_figure(
    client: FlaskClient, bearer: Callable[..., dict[str, str]], store: Store, texts: Texts
) -> None:
    body = {"organisation_id": VILLAGE, "fact": "screened", "number": 12257, "day": "2026-05-01"}
    client.post(
        "/api/v1/reported", json={**body, "paper": "报表"}, headers=bearer("0" * 24, GRANTS)
    )
    for name in (COLLECTION, MONTHS):
        store.database[name].delete_many({"what": "reported"})
    assert "两癌普查12257人次。" not in texts()
    for _ in range(2):
        count_cases(context=make_context(store))
        assert "两癌普查12257人次。" in texts()


def test_town_does_not_see_a_villages_small_help_figures(
    app: Flask, client: FlaskClient, bearer: Callable[..., dict[str, str]]
) -> None:
    """The village reads its number of requests, and the town no number."""
    body = {"organisation_id": VILLAGE, "fact": "calls", "number": 2, "day": "2026-05-01"}
    in_village, in_town = (
        bearer("0" * 24, [("coordinator", VILLAGE_PATH)]),
        bearer("1" * 24, GRANTS),
    )
    created = client.post("/api/v1/reported", json={**body, "paper": "登记本"}, headers=in_village)
    assert created.status_code == 201, created.json

    def calls_sentence(headers: dict[str, str]) -> str:
        report: Any = client.get(f"{YEAR}?organisation_id={VILLAGE}", headers=headers).json
        return next(row["text"] for row in report["sentences"] if row["name"] == "help")

    for _ in ("before it is sent", "and after"):
        assert calls_sentence(in_village) == "求助2件，部分数字不公开。"
        assert calls_sentence(in_town) == "部分数字不公开。"
        client.post("/api/v1/reports/2026/send", headers=in_village)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("url", "status"),
    [
        ("/desk/report/20x6", 404),
        ("/desk/report/2026?half=3", 200),
        (f"/desk/report/2026?organisation_id={'f' * 24}", 404),
        ("/desk/figures", 404),
        ("/desk/figures?what=phone&first=2026-01-01&last=2026-12-31", 404),
    ],
)
def test_malformed_urls_give_404_or_the_default_page(browser: Any, url: str, status: int) -> None:
    assert browser.get(url, expect_errors=True).status_code == status


def test_a_rate_does_not_reveal_small_numbers(client, bearer):
    village, town = bearer("0" * 24, [("coordinator", VILLAGE_PATH)]), bearer("1" * 24, GRANTS)
    body = {"organisation_id": VILLAGE, "day": "2026-05-01", "paper": "登记本"}
    for fact, number in (("calls", 3), ("handled", 2)):
        client.post(
            "/api/v1/reported", json=body | {"fact": fact, "number": number}, headers=village
        )
    assert client.post("/api/v1/reports/2026/send", headers=village).status_code == 200
    url = f"{YEAR}?organisation_id={VILLAGE}"
    for reader in (village, town):
        assert "66.7" not in client.get(url, headers=reader).text
        assert "66.67" not in client.get(url, headers=reader).text
    assert "接到妇女求助3件，办结2件" in client.get(url, headers=village).text
    assert "办结" not in client.get(url, headers=town).text


def test_a_long_paste_is_refused_and_stays_in_the_form(browser, texts):
    page, before, text = browser.get(PAGE), texts(), "长" * 5001
    assert not page.html.select("textarea[maxlength]"), "browsers cut a paste off silently"
    for form in (
        sentence_form(page),
        next(f for f in page.forms.values() if f.html.find(id="t-new")),
    ):
        form["text"] = text
        refused = form.submit(status=422).html
        assert "5000" in refused.find(id="trouble").text
        assert refused.select_one("details[open] textarea[data-unsaved]").text == text
    assert texts() == before
