"""Numbers and names in the office's forms, as people enter them."""

from typing import Any

import pytest
from flask import Flask

from services.registers.records.projects.cases.projects import PROJECTS
from services.registers.store.shape_migrations import store_unclear_budgets
from shared.contracts import volunteers
from shared.ids import id_from
from tests.integration.registers.conftest import Deliver
from tests.integration.registers.office_records import TASK, USER_ID, organisation_tree
from tests.support.migrations import run_migration
from tests.unit.registers.sample_events import VILLAGE, VILLAGE_PATH, event

__all__ = ["organisation_tree"]


@pytest.mark.parametrize(
    ("text", "people"),
    [("1万", 10_000), ("１．２万人次", 12_000), ("10,000", 10_000), ("9600", 9_600)],
)
def test_a_target_accepts_chinese_units_and_full_width_digits(
    app: Flask, visitor: Any, text: str, people: int
) -> None:
    """A number field of the browser would drop the 万 and keep the 1."""
    browser = visitor(app, USER_ID, [("organiser", VILLAGE_PATH)])
    form = browser.get("/desk/tasks/new").forms[0]
    assert not browser.get("/desk/tasks/new").html.select("input[type=number]")
    for name, value in {**TASK, "people": text}.items():
        form[name] = str(value)
    form["first_month"].force_value("3月")  # as typed into the form of earlier releases
    edit_form = form.submit().follow().click("修改").forms[0]
    assert (edit_form["people"].value, edit_form["first_month"].value) == (str(people), "3")


@pytest.mark.parametrize("text", ["很多", "4.5", "约30", "1-2万"])
def test_a_target_that_is_no_integer_is_refused_and_stays_in_the_form(
    app: Flask, visitor: Any, text: str
) -> None:
    browser = visitor(app, USER_ID, [("organiser", VILLAGE_PATH)])
    form = browser.get("/desk/tasks/new").forms[0]
    for name, value in {**TASK, "people": text}.items():
        form[name] = str(value)
    page = form.submit(status=422)
    assert "应为整数，请用阿拉伯数字填写。" in page.text
    assert page.forms[0]["people"].value == text


def test_a_plan_items_owner_is_entered_by_name(app: Flask, visitor: Any, deliver: Deliver) -> None:
    """Namesakes are listed with their numbers, and people out of scope are not matched."""
    for number, name, path in (
        ("V11", "王芳", VILLAGE_PATH), ("V12", "李梅", VILLAGE_PATH),
        ("V13", "李梅", VILLAGE_PATH), ("V14", "赵敏", "/e/"),
    ):  # fmt: skip
        data = {"volunteer_id": id_from(number), "number": number, "name": name}
        home = {"organisation_id": VILLAGE, "organisation_path": path}
        deliver([event(volunteers.VolunteerRegistered, **data, **home)])
    browser = visitor(app, USER_ID, [("organiser", VILLAGE_PATH)])

    def submit_owner(text: str, **options: Any) -> Any:
        form = browser.get("/desk/tasks/new").forms[0]
        for name, value in {**TASK, "owner_id": text}.items():
            form[name] = str(value)
        return form.submit(**options)

    assert "王芳" in submit_owner(" 王芳").follow().text
    assert "李梅 V12 (青禾村), 李梅 V13 (青禾村)" in submit_owner("李梅", status=422).text
    assert "没有找到“赵敏”" in submit_owner("赵敏", status=422).text


def test_an_unclear_budget_of_an_earlier_release_opens_with_a_warning(
    app, client, visitor, bearer, store
):
    grants = [("coordinator", VILLAGE_PATH)]
    body = {
        "title": "课堂",
        "organisation_id": VILLAGE,
        "starts": "2026-01-01",
        "ends": "2030-01-01",
    }
    client.post("/api/v1/projects", json=body, headers=bearer(USER_ID, grants))
    stored = {"budget": "场地3000 物料2000", "yuan": 2000}
    key = store.database[PROJECTS.collection].find_one_and_update({}, {"$set": stored})["_id"]
    run_migration(store.database, store_unclear_budgets)
    browser = visitor(app, USER_ID, grants)
    page = browser.get(f"/desk/projects/{key}")
    assert "请核对预算" in page.text
    assert "场地3000 物料" in browser.get(f"/desk/expenses/new?project_id={key}").text
    dropped = client.post(f"/api/v1/projects/{key}/drop", json={}, headers=bearer(USER_ID, grants))
    assert (dropped.status_code, dropped.json["yuan"]) == (200, 2000)


def test_an_empty_list_tells_an_organiser_its_purpose_once(app: Flask, visitor: Any) -> None:
    page = visitor(app, USER_ID, [("organiser", VILLAGE_PATH)]).get("/desk/projects")
    assert page.text.count(PROJECTS.description[0]) == 1
    assert PROJECTS.description[0] in page.html.select_one(".empty").text
    [button] = page.html.select("main a[href='/desk/projects/new']")
    assert button.find_parent(class_="empty")
