"""A project's figures beside its budget, what it spends, and its closing report."""

import io
from typing import Any

import pytest
from docx import Document
from flask import Flask

from services.registers.store import Store
from tests.integration.registers.conftest import Deliver
from tests.integration.registers.office_records import HER, PROJECT, Ask, ask, tree
from tests.integration.registers.plans.test_plans import MARCH
from tests.unit.registers import sample_events
from tests.unit.registers.sample_events import ABOVE, PATH, TOWN

__all__ = ["ask", "tree"]
GIVEN = {"guests": 120, "goods": {}, "fen": 50_000}
SPENT = {"reason": "场地布置", "yuan": 300, "day": "2026-03-05", "paper": "0012"}


@pytest.fixture
def project(ask: Ask, deliver: Deliver) -> str:
    """One session with 120 guests and 500 yuan given, and 300 yuan spent."""
    key: str = ask("POST", "projects", PROJECT).json["project_id"]
    deliver(
        [sample_events.activity("one", MARCH, belongs_to=[key], results=GIVEN, title="关爱儿童")]
    )
    assert ask("POST", "expenses", {**SPENT, "project_id": key}).status_code == 201
    return key


def test_its_closing_report(app: Flask, visitor: Any, project: str) -> None:
    mine = visitor(app, HER, [("organiser", PATH)])
    page = mine.get(f"/desk/projects/{project}")
    paper = Document(io.BytesIO(page.click("Word").body))
    text = "".join(one.text for one in paper.paragraphs)
    assert "开展活动1场，受益120人次。" in text
    assert "发放款物500元，支出300元，合计800元。预算50000元，结余49200元。" in text
    assert "关爱儿童" in [cell.text for cell in paper.tables[1].rows[1].cells]
    assert "项目自2026年1月1日至2026年12月31日。" in text
    assert ["开始日期", "2026-01-01"] in [
        [x.text for x in row.cells] for row in paper.tables[0].rows
    ]
    assert "49,200" in page.text


def test_its_closing_report_in_english(app: Flask, visitor: Any, project: str) -> None:
    mine = visitor(app, HER, [("organiser", PATH)], language="en")
    paper = Document(io.BytesIO(mine.get(f"/desk/projects/{project}/closing.docx").body))
    texts = [one.text for one in paper.paragraphs]
    assert "The project runs from 1 January 2026 to 31 December 2026." in texts
    assert "1 session, 120 people reached." in texts


def test_money_is_counted_while_it_stands(ask: Ask, store: Store, project: str) -> None:
    [row] = store.database["expenses"].find()
    assert store.database["lines"].find_one({"what": "spent"})["fen"] == 30_000  # type: ignore[index]
    assert ask("POST", f"expenses/{row['_id']}/take_back").status_code == 200
    assert store.database["lines"].find_one({"what": "spent"}) is None


@pytest.mark.parametrize(
    ("wrong", "grants", "status"),
    [
        ({"day": "2027-01-01"}, [("organiser", PATH)], 422),
        ({"day": "2026-11-22"}, [("organiser", PATH)], 422),
        ({"day": "2026-11-21"}, [("organiser", PATH)], 201),
        ({"yuan": 0}, [("organiser", PATH)], 422),
        ({"yuan": 0.001}, [("organiser", PATH)], 422),
        ({"yuan": 12.345}, [("organiser", PATH)], 422),
        ({"yuan": 128.55}, [("organiser", PATH)], 201),
        ({"yuan": "三百"}, [("organiser", PATH)], 422),
        ({"project_id": TOWN}, [("organiser", PATH)], 404),
        ({}, [("organiser", f"/{'e' * 24}/")], 403),
        ({}, [("coordinator", ABOVE)], 201),
        ({}, [], 403),
        ({}, None, 401),
    ],
)
def test_what_may_be_spent(ask: Ask, project: str, wrong: Any, grants: Any, status: int) -> None:
    body = {**SPENT, "project_id": project, **wrong}
    assert ask("POST", "expenses", body, grants).status_code == status


def test_it_is_recorded_from_the_project(app: Flask, visitor: Any, project: str) -> None:
    """Two fields, the project being chosen."""
    mine = visitor(app, HER, [("organiser", PATH)])
    form = mine.get(f"/desk/projects/{project}").click("登记支出").forms[0]
    assert form["project_id"].value == project
    form["reason"], form["yuan"], form["day"] = "车费", "80", "2026-03-06"
    assert "已登记" in form.submit().follow().text
    assert "380" in mine.get(f"/desk/projects/{project}").text


def test_a_million_is_written_out(app: Flask, visitor: Any, ask: Ask) -> None:
    key = ask("POST", "projects", {**PROJECT, "yuan": 3_000_000}).json["project_id"]
    ask("POST", "expenses", {**SPENT, "project_id": key, "yuan": 1_234_567})
    page = visitor(app, HER, [("organiser", PATH)]).get(f"/desk/projects/{key}")
    assert "1,234,567" in page.text
    text = "".join(one.text for one in Document(io.BytesIO(page.click("Word").body)).paragraphs)
    assert "支出1234567元。预算3000000元，结余1765433元。" in text


def test_money_by_the_lines_of_the_budget(
    app: Flask, visitor: Any, ask: Ask, deliver: Deliver
) -> None:
    """What names no line is counted with the rest; the paper and the page say the same."""
    body = {**PROJECT, "yuan": 6000, "budget": "场地 3000\n交通 2000"}
    key = ask("POST", "projects", body).json["project_id"]
    deliver([sample_events.activity("one", MARCH, belongs_to=[key], results=GIVEN)])
    for line, yuan in (("场地", 300), ("场地", 50), ("", 80)):
        spent = {**SPENT, "project_id": key, "yuan": yuan, "budget_line": line}
        assert ask("POST", "expenses", spent).status_code == 201
    answer = ask("POST", "expenses", {**SPENT, "project_id": key, "budget_line": "餐费"})
    assert answer.json["errors"][0]["field"] == "budget_line"
    mine = visitor(app, HER, [("organiser", PATH)])
    page = mine.get(f"/desk/projects/{key}")
    assert "预算3,000元，已用350元" in page.text
    assert "预算1,000元，已用580元" in page.text
    _, budget, _ = Document(io.BytesIO(page.click("Word").body)).tables
    assert [[cell.text for cell in row.cells] for row in budget.rows[1:]] == [
        ["场地", "3,000", "350", "2,650"],
        ["交通", "2,000", "0", "2,000"],
        ["其他", "1,000", "580", "420"],
        ["合计", "6,000", "930", "5,070"],
    ]
    form = page.click("登记支出").forms[0]
    assert [value for value, _, _ in form["budget_line"].options] == ["", "场地", "交通"]


def test_a_project_from_before_there_were_lines(
    app: Flask, visitor: Any, ask: Ask, store: Store, project: str
) -> None:
    """It shows, is printed, spends and is closed as ever."""
    for name in ("projects", "expenses"):
        younger = dict.fromkeys(("own_yuan", "budget", "budget_line"), "")
        store.database[name].update_many({}, {"$unset": younger})
    mine = visitor(app, HER, [("organiser", PATH)])
    page = mine.get(f"/desk/projects/{project}")
    assert "已用" not in page.text
    assert len(Document(io.BytesIO(page.click("Word").body)).tables) == 2
    assert "暖心行动" in mine.get("/desk/registers/projects").text
    assert ask("GET", "expenses").json["items"][0]["budget_line"] == ""
    assert ask("GET", "projects").json["items"][0]["own_yuan"] is None
    assert ask("POST", "expenses", {**SPENT, "project_id": project}).status_code == 201
    assert ask("POST", f"projects/{project}/close").status_code == 200


def test_receipts_have_fen(app: Flask, visitor: Any, ask: Ask, project: str) -> None:
    """They add up exactly, whatever a computer makes of 0.1 and 0.2."""
    mine = visitor(app, HER, [("organiser", PATH)])
    for yuan in ("0.10", "0.2元", "1,128.57"):
        form = mine.get(f"/desk/expenses/new?project_id={project}").forms[0]
        for name, value in {**SPENT, "yuan": yuan}.items():
            form[name] = str(value)
        form.submit().follow()
    assert "1,428.87" in mine.get(f"/desk/projects/{project}").text
