"""A coordinator reads the report, rewords it, leaves out, adds, reports what is missing, sends."""

from collections.abc import Callable
from typing import Any

import pytest
from flask import Flask
from flask.testing import FlaskClient

from services.registers.figures.store.rollups import MONTHS
from services.registers.figures.store.rows import COLLECTION
from services.registers.office.operations import count_cases
from services.registers.store import Store
from tests.contexts import context_of
from tests.integration.registers.conftest import Deliver
from tests.integration.registers.figures.season import JULY
from tests.integration.registers.reports.test_api import YEAR, tree
from tests.unit.registers.sample_events import ABOVE, PATH, TOWN, VILLAGE, activity, credit

__all__ = ["tree"]
PAGE = f"/desk/report/2026?organisation_id={TOWN}"
HELD = "开展活动1场，服务群众120人次，发放慰问款物500元。"
OPENING = "开展各类活动1场，服务群众120人次，发放慰问款物500元。"
GRANTS = [("coordinator", ABOVE)]
Texts = Callable[..., list[str]]


@pytest.fixture
def her(app: Flask, visitor: Any) -> Any:
    return visitor(app, "0" * 24, GRANTS)


@pytest.fixture
def texts(client: FlaskClient, bearer: Callable[..., dict[str, str]]) -> Texts:
    """What programs read of it."""

    def read(query: str = "") -> list[str]:
        found: Any = client.get(f"{YEAR}{query}", headers=bearer("0" * 24, GRANTS)).json
        return [one["text"] for one in found["sentences"]]

    return read


def sentence(page: Any, phrase: str = "开展各类活动") -> Any:
    """The form that rewords this one."""
    found = [form for form in page.forms.values() if "text" in form.fields]
    return next(form for form in found if phrase in form["text"].value)


def test_each_number_opens_to_its_records(her: Any) -> None:
    page = her.get("/desk/report").follow()
    assert "2026年工作总结" in page.html.h1.text
    assert "来自系统记录：开展活动1场" in page.text
    guests = page.click("^120$", index=0)
    assert "120" in guests.html.find(class_="lead").text
    assert guests.html.find("a", href=lambda to: to.startswith("/organise/"))


def test_the_year_before_stands_beside_it_once_there_is_one(her: Any) -> None:
    assert "去年同期" not in her.get(PAGE).text
    form = her.get("/desk/reported/new").forms[0]
    form["organisation_id"], form["fact"], form["number"] = VILLAGE, "screened", "12257"
    form["day"], form["paper"] = "2025-06-30", "县卫健局2025年半年报表"
    form.submit().follow()
    page = her.get(PAGE).text
    assert "括号里是去年整个时段" in page, "this year is not over"
    assert "括号里是去年同期" in her.get(f"{PAGE}&half=1").text
    assert "(0)" in page


def test_a_sentence_is_reworded_and_its_figures_go_on(
    her: Any, deliver: Deliver, texts: Texts
) -> None:
    form = sentence(her.get(PAGE), "名志愿者")
    form["text"] = "全镇有{{志愿服务·参与志愿者}}名志愿者参加了服务，共2.5小时。"
    page = form.submit().follow()
    assert page.click("^2$").html.find(class_="lead").strong.text == "2"
    deliver([credit("talk", JULY, "qian", 0)])
    assert "全镇有3名志愿者参加了服务，共2.5小时。" in texts()
    form = sentence(her.get(PAGE), "全镇有")
    form["text"] = ""
    form.submit()
    assert "参与志愿者3人，服务3人次，共2.5小时。" in texts()


def test_large_numbers_are_rounded(her: Any, deliver: Deliver, texts: Texts) -> None:
    form = sentence(her.get(PAGE))
    form["text"], form["rounded"] = "走访1312户，服务{{活动·受益人次}}人次。", True
    form.submit()
    deliver([activity("fair", JULY, results={"guests": 1192, "goods": {}, "fen": 0})])
    assert texts()[0] == "走访1312户，服务1300多人次。"


def test_a_sentence_is_left_out_and_put_in_again(her: Any, texts: Texts) -> None:
    sentence(her.get(PAGE)).submit("left")
    assert HELD not in texts()
    page = her.get(PAGE)
    assert OPENING in page.text
    back = next(form for form in page.forms.values() if form.html.button.text == "列入总结")
    back.submit()
    assert texts()[0] == HELD


def test_a_paragraph_is_added_and_deleted(her: Any, texts: Texts) -> None:
    def add(text: str) -> None:
        form = next(
            form for form in her.get(PAGE).forms.values() if form.html.button.text == "添加"
        )
        form["text"] = text
        form.submit().follow()

    add("宣讲进村，120名群众到场。")
    assert texts()[-1] == "宣讲进村，120名群众到场。"
    form = sentence(her.get(PAGE), "宣讲进村")
    form["text"] = ""
    form.submit()
    assert "宣讲进村，120名群众到场。" not in texts()


def test_what_was_sent_keeps_what_it_said(her: Any, deliver: Deliver, texts: Texts) -> None:
    before, tables = texts(), her.get(PAGE).html.find_all("table")
    assert tables
    next(
        form for form in her.get(PAGE).forms.values() if "上级组织可以查看" in form.html.text
    ).submit()
    deliver([credit("talk", JULY, "qian", 0)])
    assert texts() == before
    page = her.get(PAGE)
    assert "现为 3" in page.text
    assert page.html.find_all("table") == tables
    assert not [form for form in page.forms.values() if "text" in form.fields]
    next(form for form in page.forms.values() if "撤回后" in form.html.text).submit()
    assert texts() != before


def test_the_level_above_reads_what_was_made_of_it_once_it_is_sent(
    app: Flask, visitor: Any, her: Any
) -> None:
    page = f"/desk/report/2026?organisation_id={VILLAGE}"
    theirs = visitor(app, "1" * 24, [("coordinator", PATH)])
    form = sentence(theirs.get(page))
    form["text"] = "全村办了1场活动。"
    form.submit().follow()
    above = her.get(page)
    assert OPENING in above.html.text
    assert "尚未报送" in above.text
    assert not [form for form in above.forms.values() if form.method == "post"]
    send = next(
        one for one in theirs.get(page).forms.values() if "上级组织可以查看" in one.html.text
    )
    send.action = page
    send.submit().follow()
    above = her.get(page)
    assert "全村办了1场活动。" in above.html.text
    assert not [form for form in above.forms.values() if form.method == "post"]


def test_what_no_record_tells_is_reported_with_its_paper(her: Any, texts: Texts) -> None:
    form = her.get("/desk/reported/new").forms[0]
    form["organisation_id"], form["fact"], form["number"] = VILLAGE, "screened", "12257"
    form["day"] = "2026-06-30"
    assert "必填" in form.submit(status=422).text, "without a paper there is no figure"
    form["paper"] = "县卫健局2026年半年报表"
    page = form.submit().follow()
    assert "两癌普查12257人次。" in texts("?half=1")
    next(iter(page.forms.values()))
    page.forms[0].submit()
    assert "两癌普查12257人次。" not in texts("?half=1")


def test_a_reported_figure_is_counted_again_where_its_line_is_lost(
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
        count_cases(context=context_of(store))
        assert "两癌普查12257人次。" in texts()


def test_few_people_in_trouble_are_not_told_apart(
    app: Flask, client: FlaskClient, bearer: Callable[..., dict[str, str]]
) -> None:
    """The village knows; the town reads that there were some."""
    body = {"organisation_id": VILLAGE, "fact": "calls", "number": 2, "day": "2026-05-01"}
    at_home, above = bearer("0" * 24, [("coordinator", PATH)]), bearer("1" * 24, GRANTS)
    made = client.post("/api/v1/reported", json={**body, "paper": "登记本"}, headers=at_home)
    assert made.status_code == 201, made.json

    def said(who: dict[str, str]) -> str:
        found: Any = client.get(f"{YEAR}?organisation_id={VILLAGE}", headers=who).json
        return next(one["text"] for one in found["sentences"] if "来电" in one["text"])

    for _ in ("before it is sent", "and after"):
        assert said(at_home) == "来电2人次。"
        assert said(above) == "来电少于5人次。"
        client.post("/api/v1/reports/2026/send", headers=at_home)


@pytest.mark.parametrize(
    ("address", "status"),
    [
        ("/desk/report/20x6", 404),
        ("/desk/report/2026?half=3", 200),
        (f"/desk/report/2026?organisation_id={'f' * 24}", 404),
        ("/desk/figures", 404),
        ("/desk/figures?what=phone&first=2026-01-01&last=2026-12-31", 404),
    ],
)
def test_addresses_nobody_means(her: Any, address: str, status: int) -> None:
    assert her.get(address, expect_errors=True).status_code == status


def test_a_rate_does_not_reveal_small_numbers(client, bearer):
    village, town = bearer("0" * 24, [("coordinator", PATH)]), bearer("1" * 24, GRANTS)
    body = {"organisation_id": VILLAGE, "day": "2026-05-01", "paper": "登记本"}
    for fact, number in (("calls", 3), ("handled", 2)):
        client.post(
            "/api/v1/reported", json=body | {"fact": fact, "number": number}, headers=village
        )
    assert client.post("/api/v1/reports/2026/send", headers=village).status_code == 200
    url = f"{YEAR}?organisation_id={VILLAGE}"
    assert "66.67" in client.get(url, headers=village).text
    assert "66.67" not in client.get(url, headers=town).text


def test_a_long_paste_is_refused_and_stays_in_the_form(her, texts):
    page, before, text = her.get(PAGE), texts(), "长" * 5001
    assert not page.html.select("textarea[maxlength]"), "browsers cut a paste off silently"
    for form in (sentence(page), next(f for f in page.forms.values() if f.html.find(id="t-new"))):
        form["text"] = text
        refused = form.submit(status=422).html
        assert "5000" in refused.find(id="trouble").text
        assert refused.select_one("details[open] textarea[data-unsaved]").text == text
    assert texts() == before
