"""Numbers and names in the office's forms, as people type them."""

from typing import Any

import pytest
from flask import Flask

from services.registers.projects.cases.projects import PROJECTS
from shared.contracts import volunteers
from shared.ids import id_from
from tests.integration.registers.conftest import Deliver
from tests.integration.registers.office_records import HER, TASK, tree
from tests.unit.registers.sample_events import PATH, VILLAGE, event

__all__ = ["tree"]


@pytest.mark.parametrize(
    ("typed", "people"),
    [("1万", 10_000), ("１．２万人次", 12_000), ("10,000", 10_000), ("9600", 9_600)],
)
def test_a_target_is_what_was_meant(app: Flask, visitor: Any, typed: str, people: int) -> None:
    """A number field of the browser would drop the 万 and keep the 1."""
    mine = visitor(app, HER, [("organiser", PATH)])
    form = mine.get("/desk/tasks/new").forms[0]
    assert not mine.get("/desk/tasks/new").html.select("input[type=number]")
    for name, value in {**TASK, "first_month": "3月", "people": typed}.items():
        form[name] = str(value)
    found = form.submit().follow().click("修改").forms[0]
    assert (found["people"].value, found["first_month"].value) == (str(people), "3")


@pytest.mark.parametrize("typed", ["很多", "4.5", "约30", "1-2万"])
def test_what_is_no_number_is_named(app: Flask, visitor: Any, typed: str) -> None:
    mine = visitor(app, HER, [("organiser", PATH)])
    form = mine.get("/desk/tasks/new").forms[0]
    for name, value in {**TASK, "people": typed}.items():
        form[name] = str(value)
    page = form.submit(status=422)
    assert "应为整数，例如 800。" in page.text
    assert page.forms[0]["people"].value == typed


def test_who_is_in_charge_is_called_by_her_name(app: Flask, visitor: Any, deliver: Deliver) -> None:
    """Of several the numbers are shown; nobody outside is meant."""
    for number, name, path in (
        ("V11", "王芳", PATH), ("V12", "李梅", PATH), ("V13", "李梅", PATH), ("V14", "赵敏", "/e/"),
    ):  # fmt: skip
        known = {"volunteer_id": id_from(number), "number": number, "name": name}
        where = {"organisation_id": VILLAGE, "organisation_path": path}
        deliver([event(volunteers.VolunteerRegistered, **known, **where)])
    mine = visitor(app, HER, [("organiser", PATH)])

    def put(typed: str, **more: Any) -> Any:
        form = mine.get("/desk/tasks/new").forms[0]
        for name, value in {**TASK, "owner_id": typed}.items():
            form[name] = str(value)
        return form.submit(**more)

    assert "王芳 V11" in put(" 王芳").follow().text
    assert "李梅 V12, 李梅 V13" in put("李梅", status=422).text
    assert "没有找到“赵敏”" in put("赵敏", status=422).text


def test_an_unclear_budget_of_an_earlier_release_opens_with_a_warning(
    app, client, visitor, bearer, store
):
    grants = [("coordinator", PATH)]
    body = {
        "title": "课堂",
        "organisation_id": VILLAGE,
        "starts": "2026-01-01",
        "ends": "2030-01-01",
    }
    client.post("/api/v1/projects", json=body, headers=bearer(HER, grants))
    stored = {"budget": "场地3000 物料2000", "yuan": 2000}
    key = store.database[PROJECTS.collection].find_one_and_update({}, {"$set": stored})["_id"]
    browser = visitor(app, HER, grants)
    assert "请核对预算" in browser.get(f"/desk/projects/{key}").text
    assert "场地3000 物料" in browser.get("/desk/expenses/new").text
    dropped = client.post(f"/api/v1/projects/{key}/drop", json={}, headers=bearer(HER, grants))
    assert (dropped.status_code, dropped.json["yuan"]) == (200, 2000)
