"""Projects: budgets, expenses and the closing report.

``api(method, path, body, grants)`` calls as USER_ID, by default an organiser of the village (see
office_records.py). Grants are (role, organisation path) pairs: [] is a plain volunteer, None is
signed out. ``visitor`` opens a browser with such grants. 100 fen are one yuan, and the clock shows
21 November 2026.
"""

import io
from concurrent.futures import ThreadPoolExecutor
from threading import Event
from typing import Any

import pytest
from docx import Document
from flask import Flask

from services.registers.records.projects.cases import projects
from services.registers.store import Store
from tests.integration.registers.conftest import Deliver
from tests.integration.registers.office_records import PROJECT, USER_ID, Api, api, organisation_tree
from tests.integration.registers.plans.plans_helpers import MARCH
from tests.support.piles import pile_up
from tests.unit.registers import sample_events
from tests.unit.registers.sample_events import TOWN, TOWN_PATH, VILLAGE_PATH

__all__ = ["api", "organisation_tree"]
RESULTS = {"guests": 120, "goods": {}, "fen": 50_000}
EXPENSE = {"reason": "场地布置", "yuan": 300, "day": "2026-03-05", "paper": "0012"}


@pytest.fixture
def project(api: Api, deliver: Deliver) -> str:
    """Create a project with one session (120 guests, 500 yuan given) and a 300-yuan expense."""
    key: str = api("POST", "projects", PROJECT).json["project_id"]
    deliver(
        [sample_events.activity("one", MARCH, belongs_to=[key], results=RESULTS, title="关爱儿童")]
    )
    assert api("POST", "expenses", {**EXPENSE, "project_id": key}).status_code == 201
    return key


def test_closing_report_states_sessions_and_money(app: Flask, visitor: Any, project: str) -> None:
    browser = visitor(app, USER_ID, [("organiser", VILLAGE_PATH)])
    page = browser.get(f"/desk/projects/{project}")
    document = Document(io.BytesIO(page.click("Word").body))
    text = "".join(paragraph.text for paragraph in document.paragraphs)
    assert "开展活动1场，受益120人次。" in text
    assert "发放款物500元，支出300元，合计800元。预算50,000元，结余49,200元。" in text
    assert "关爱儿童" in [cell.text for cell in document.tables[1].rows[1].cells]
    assert "一、项目概况项目实施期为2026年1月1日至2026年12月31日。" in text
    assert ["开始日期", "2026-01-01"] in [
        [cell.text for cell in row.cells] for row in document.tables[0].rows
    ]
    assert "49,200" in page.text


def test_closing_report_is_available_in_english(app: Flask, visitor: Any, project: str) -> None:
    browser = visitor(app, USER_ID, [("organiser", VILLAGE_PATH)], language="en")
    document = Document(io.BytesIO(browser.get(f"/desk/projects/{project}/closing.docx").body))
    texts = [paragraph.text for paragraph in document.paragraphs]
    assert "The project runs from 1 January 2026 to 31 December 2026." in texts
    assert "1 session, 120 people reached." in texts


def test_a_withdrawn_expense_is_no_longer_counted(api: Api, store: Store, project: str) -> None:
    [row] = store.database["expenses"].find()
    assert store.database["lines"].find_one({"what": "spent"})["fen"] == 30_000  # type: ignore[index]
    assert api("POST", f"expenses/{row['_id']}/take_back").status_code == 200
    assert store.database["lines"].find_one({"what": "spent"}) is None


@pytest.mark.parametrize(
    ("changes", "grants", "status"),
    [
        ({"day": "2027-01-01"}, [("organiser", VILLAGE_PATH)], 422),
        ({"day": "2026-11-22"}, [("organiser", VILLAGE_PATH)], 422),
        ({"day": "2026-11-21"}, [("organiser", VILLAGE_PATH)], 201),
        ({"yuan": 0}, [("organiser", VILLAGE_PATH)], 422),
        ({"yuan": 0.001}, [("organiser", VILLAGE_PATH)], 422),
        ({"yuan": 12.345}, [("organiser", VILLAGE_PATH)], 422),
        ({"yuan": 128.55}, [("organiser", VILLAGE_PATH)], 201),
        ({"yuan": "三百"}, [("organiser", VILLAGE_PATH)], 422),
        ({"project_id": TOWN}, [("organiser", VILLAGE_PATH)], 404),
        ({}, [("organiser", f"/{'e' * 24}/")], 403),
        ({}, [("coordinator", TOWN_PATH)], 201),
        ({}, [], 403),
        ({}, None, 401),
    ],
)
def test_an_expense_needs_a_valid_date_amount_and_role(
    api: Api, project: str, changes: Any, grants: Any, status: int
) -> None:
    body = {**EXPENSE, "project_id": project, **changes}
    assert api("POST", "expenses", body, grants).status_code == status


def test_organiser_records_an_expense_from_the_project_page(
    app: Flask, visitor: Any, project: str
) -> None:
    """The form comes with the project filled in."""
    browser = visitor(app, USER_ID, [("organiser", VILLAGE_PATH)])
    form = browser.get(f"/desk/projects/{project}").click("登记支出").forms[0]
    assert form["project_id"].value == project
    form["reason"], form["yuan"], form["day"] = "车费", "80", "2026-03-06"
    assert "已登记" in form.submit().follow().text
    assert "380" in browser.get(f"/desk/projects/{project}").text


def test_millions_are_written_in_full(app: Flask, visitor: Any, api: Api) -> None:
    project_id = api("POST", "projects", {**PROJECT, "yuan": 3_000_000}).json["project_id"]
    api("POST", "expenses", {**EXPENSE, "project_id": project_id, "yuan": 1_234_567})
    page = visitor(app, USER_ID, [("organiser", VILLAGE_PATH)]).get(f"/desk/projects/{project_id}")
    assert "1,234,567" in page.text
    text = "".join(
        paragraph.text for paragraph in Document(io.BytesIO(page.click("Word").body)).paragraphs
    )
    assert "支出1,234,567元。预算3,000,000元，结余1,765,433元。" in text


def test_spending_is_broken_down_by_budget_line(
    app: Flask, visitor: Any, api: Api, deliver: Deliver
) -> None:
    """Spending without a budget line counts as "other", on the page and in the report."""
    body = {**PROJECT, "yuan": 6000, "budget": "场地 3000\n交通 2000"}
    project_id = api("POST", "projects", body).json["project_id"]
    deliver([sample_events.activity("one", MARCH, belongs_to=[project_id], results=RESULTS)])
    for line, yuan in (("场地", 300), ("场地", 50), ("", 80)):
        spent = {**EXPENSE, "project_id": project_id, "yuan": yuan, "budget_line": line}
        assert api("POST", "expenses", spent).status_code == 201
    response = api("POST", "expenses", {**EXPENSE, "project_id": project_id, "budget_line": "餐费"})
    assert response.json["errors"][0]["field"] == "budget_line"
    browser = visitor(app, USER_ID, [("organiser", VILLAGE_PATH)])
    page = browser.get(f"/desk/projects/{project_id}")
    lines = [" ".join(row.stripped_strings) for row in page.html.select("#budget tbody tr")]
    assert lines == ["场地 3,000 350", "交通 2,000 0", "其他 1,000 580"]
    assert "结余5,070元" in page
    assert page.click("支出300元").click("暖心行动").request.path == page.request.path
    _, _, budget = Document(io.BytesIO(page.click("Word").body)).tables
    assert [[cell.text for cell in row.cells] for row in budget.rows[1:]] == [
        ["场地", "3,000", "350", "2,650"],
        ["交通", "2,000", "0", "2,000"],
        ["其他", "1,000", "580", "420"],
        ["合计", "6,000", "930", "5,070"],
    ]
    form = page.click("登记支出").forms[0]
    assert [value for value, _, _ in form["budget_line"].options] == ["", "场地", "交通"]


def test_a_project_stored_without_budget_lines_still_works(
    app: Flask, visitor: Any, api: Api, store: Store, project: str
) -> None:
    for name in ("projects", "expenses"):
        newer_fields = dict.fromkeys(("own_yuan", "budget", "budget_line"), "")
        store.database[name].update_many({}, {"$unset": newer_fields})
    browser = visitor(app, USER_ID, [("organiser", VILLAGE_PATH)])
    page = browser.get(f"/desk/projects/{project}")
    assert not page.html.select("#budget table")
    assert len(Document(io.BytesIO(page.click("Word").body)).tables) == 2
    assert "暖心行动" in browser.get("/desk/registers/projects").text
    assert api("GET", "expenses").json["items"][0]["budget_line"] == ""
    assert api("GET", "projects").json["items"][0]["own_yuan"] is None
    assert api("POST", "expenses", {**EXPENSE, "project_id": project}).status_code == 201
    assert api("POST", f"projects/{project}/close").status_code == 200


def test_expenses_with_fen_add_up_exactly(app: Flask, visitor: Any, api: Api, project: str) -> None:
    browser = visitor(app, USER_ID, [("organiser", VILLAGE_PATH)])
    for yuan in ("0.10", "0.2元", "1,128.57"):
        form = browser.get(f"/desk/expenses/new?project_id={project}").forms[0]
        for name, value in {**EXPENSE, "yuan": yuan}.items():
            form[name] = str(value)
        form.submit().follow()
    assert "1,428.87" in browser.get(f"/desk/projects/{project}").text


@pytest.mark.parametrize("ending", ["close", "drop"])
def test_the_expenses_of_a_closed_project_do_not_change(
    api: Api, store: Store, project: str, ending: str
) -> None:
    body = {**EXPENSE, "project_id": project}
    [valid] = store.database["expenses"].distinct("_id")
    voided = api("POST", "expenses", body).json["expense_id"]
    api("POST", f"expenses/{voided}/take_back")
    writes = [
        ("expenses", body),
        (f"expenses/{valid}/take_back", None),
        (f"expenses/{voided}/reopen", None),
    ]

    api("POST", f"projects/{project}/{ending}")

    problems = {api("POST", *write).json.get("type") for write in writes}
    assert problems == {"/problems/project-closed"}
    api("POST", f"projects/{project}/reopen")
    assert [api("POST", *write).status_code for write in writes] == [201, 200, 200]


def test_expense_of_a_closed_project_opens_with_a_neutral_note(
    api: Api, app: Flask, visitor: Any, store: Store, project: str
) -> None:
    [expense] = store.database["expenses"].distinct("_id")
    api("POST", f"projects/{project}/close")
    browser = visitor(app, USER_ID, [("organiser", VILLAGE_PATH)], language="en")
    page = browser.get(f"/desk/expenses/{expense}").html
    assert "its expenses cannot change" in page.select_one("main .alert-info").text
    assert not page.select("main .alert-danger")


@pytest.mark.parametrize("ending", ["close", "drop"])
@pytest.mark.parametrize("is_voided", [False, True])
def test_an_expense_page_offers_no_change_until_its_project_is_restored(
    app: Flask, visitor: Any, api: Api, project: str, ending: str, is_voided: bool
) -> None:
    key = api("POST", "expenses", {**EXPENSE, "project_id": project}).json["expense_id"]
    if is_voided:
        api("POST", f"expenses/{key}/take_back")
    browser = visitor(app, USER_ID, [("organiser", VILLAGE_PATH)])
    decision = "form input[name=verdict]"

    api("POST", f"projects/{project}/{ending}")
    page = browser.get(f"/desk/expenses/{key}")
    assert not page.html.select(decision)
    assert "请先恢复项目" in page.text

    api("POST", f"projects/{project}/reopen")
    page = browser.get(f"/desk/expenses/{key}")
    assert page.html.select(decision)
    assert "请先恢复项目" not in page.text


def test_an_expense_that_is_overtaken_by_the_closing_is_refused(
    api: Api, project: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    """The project is closed after the expense's transaction has read it as open."""
    validate = projects.validate_expense_date
    closed = Event()

    def close_meanwhile(*arguments: Any) -> None:
        validate(*arguments)
        if not closed.is_set():
            with ThreadPoolExecutor(1) as pool:
                closing = pool.submit(api, "POST", f"projects/{project}/close")
            assert closing.result().status_code == 200
            closed.set()

    monkeypatch.setattr(projects, "validate_expense_date", close_meanwhile)

    response = api("POST", "expenses", {**EXPENSE, "project_id": project})

    assert response.json.get("type") == "/problems/project-closed"


def test_a_course_on_the_timeline_counts_its_named_learners_too(app, visitor, deliver, project):
    results = {"guests": 8, "goods": {}, "fen": 0}
    details = {"belongs_to": [project], "results": results, "nature": "class"}
    deliver([sample_events.activity("class", MARCH, **details)])
    deliver([sample_events.attendance("class", MARCH, USER_ID, gives="training")])
    page = visitor(app, USER_ID, [("coordinator", VILLAGE_PATH)]).get(f"/desk/projects/{project}")
    assert "· 9人次" in " ".join(page.html.text.split())


def test_a_long_project_reports_every_session_and_links_to_earlier_ones(
    app: Flask, visitor: Any, store: Store, project: str
) -> None:
    pile_up(store.database["lines"], {"what": "session"}, 500)
    browser = visitor(app, USER_ID, [("coordinator", VILLAGE_PATH)])
    document = Document(io.BytesIO(browser.get(f"/desk/projects/{project}/closing.docx").body))
    assert document.tables[1].rows[-1].cells[-1].text.replace(",", "") == str(501 * 120)
    earlier = browser.get(f"/desk/projects/{project}").click("查看更早的活动")
    assert "关爱儿童" in earlier.text
