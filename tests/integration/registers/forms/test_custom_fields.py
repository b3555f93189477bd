"""What an office asks about places, projects and all else it records: fields of its own."""

from typing import Any

import pytest
from flask import Flask

from services.registers.office.cases.catalogue import KINDS
from tests.integration.registers.office_records import HER, PLACE, PROJECT, TASK, Ask, ask, tree
from tests.integration.registers.projects.test_calls import APPLICATION, CALL, first_of_march
from tests.unit.registers.sample_events import ABOVE, PATH, TOWN, VILLAGE

__all__ = ["ask", "first_of_march", "tree"]
REPORTED = {
    "organisation_id": VILLAGE, "fact": "consoled", "number": 5, "day": "2026-01-05",
    "paper": "统计表",
}  # fmt: skip
EXPENSE = {"reason": "场地", "yuan": 300, "day": "2026-03-01"}
BODIES: dict[str, dict[str, Any]] = {
    "tasks": TASK, "projects": PROJECT, "places": PLACE, "calls": CALL, "expenses": EXPENSE,
    "applications": APPLICATION, "reported": REPORTED,
}  # fmt: skip
AREA, SINCE, OWNED, LIFT, NOTE = "3.8节 面积（㎡）", "建成日期", "产权 $", "母婴室", '<b>备注"</b>'
FIELDS = {
    AREA: ("measure", ""), SINCE: ("date", ""), OWNED: ("choice", "自有\n租用，借用"),
    LIFT: ("yes", ""), NOTE: ("prose", ""),
}  # fmt: skip
SAID = {AREA: 62.5, SINCE: "2020-05-01", OWNED: "租用", LIFT: True, NOTE: "=1+1 😀"}
COORDINATOR = [("coordinator", ABOVE)]


def add(page: Any, name: str, kind: str, choices: str = "", **more: Any) -> Any:
    """Type a new field."""
    form = page.forms["own"]
    form["name"], form["kind"], form["choices"] = name, kind, choices
    return form.submit(**more)


def remove(page: Any, name: str) -> Any:
    """Ask no more."""
    buttons = (one for one in page.forms.values() if "remove" in one.text)
    return next(one for one in buttons if one["name"].value == name).submit().follow()


@pytest.fixture
def above(app: Flask, visitor: Any) -> Any:
    """The coordinator of the town."""
    return visitor(app, HER, COORDINATOR)


@pytest.fixture
def five(above: Any) -> None:
    """The town asks five things more about a place."""
    page = above.get("/desk/places").click("表单设置")
    for name, (kind, choices) in FIELDS.items():
        page = add(page, name, kind, choices).follow()


def body_of(ask: Ask, path: str) -> dict[str, Any]:
    """With the id of what it is about."""
    if path == "applications":
        return {**APPLICATION, "call_id": ask("POST", "calls", CALL, COORDINATOR).json["call_id"]}
    if path == "expenses":
        return {**EXPENSE, "project_id": ask("POST", "projects", PROJECT).json["project_id"]}
    return BODIES[path]


@pytest.mark.usefixtures("answers_as_documented")
@pytest.mark.parametrize("path", KINDS)
def test_each_kind_takes_them(app: Flask, visitor: Any, ask: Ask, above: Any, path: str) -> None:
    """For programs by their names; on its page beside the others."""
    add(above.get(f"/desk/{path}").click("表单设置"), "经办人", "prose").follow()
    made = ask("POST", path, {**body_of(ask, path), "own": {"经办人": "王芳"}}, COORDINATOR)
    assert (made.status_code, made.json["own"]) == (201, {"经办人": "王芳"}), made.text
    key = made.json[f"{KINDS[path].name}_id"]
    assert "王芳" in above.get(f"/desk/{path}/{key}").text
    assert "经办人" in above.get(f"/desk/{path}/new").text


@pytest.mark.usefixtures("five")
def test_a_form_asks_them_and_a_page_says_them(app: Flask, visitor: Any, ask: Ask) -> None:
    """Whatever signs are in their names."""
    mine = visitor(app, HER, [("organiser", PATH)])
    form = mine.get("/desk/places/new").forms[0]
    labels = {one.text.split(" 选填")[0]: one["for"][2:] for one in form.html.select("label[for]")}
    for name, value in {**PLACE, "map": "wgs84"}.items():
        form[name] = value
    for name, value in SAID.items():
        form[labels[name]] = value
    page = form.submit().follow()
    for text in (AREA, "62.5", "2020年5月1日", "租用", "=1+1 😀"):
        assert text in page.html.text
    [row] = ask("GET", "places").json["items"]
    assert row["own"] == SAID
    change = mine.get(f"/desk/places/{row['place_id']}/change").forms[0]
    assert change[labels[AREA]].value == "62.5"
    change[labels[AREA]], change[labels[LIFT]] = "", False
    change.submit().follow()
    assert ask("GET", "places").json["items"][0]["own"] == {
        SINCE: "2020-05-01", OWNED: "租用", LIFT: False, NOTE: "=1+1 😀",
    }  # fmt: skip


@pytest.mark.usefixtures("five")
@pytest.mark.parametrize(
    ("name", "value"),
    [
        (AREA, "六十"),
        (AREA, True),
        (AREA, -1),
        (SINCE, "2020-02-30"),
        (OWNED, "买"),
        (LIFT, "yes"),
        ("面积", 1),
    ],
)
def test_what_does_not_fit_is_named(ask: Ask, name: str, value: Any) -> None:
    answer = ask("POST", "places", {**PLACE, "own": {name: value}})
    assert (answer.status_code, answer.json["errors"][0]["field"]) == (422, f"own.{name}")
    assert not ask("GET", "places").json["items"]


@pytest.mark.usefixtures("five")
def test_they_are_columns_of_the_register(ask: Ask, above: Any) -> None:
    """Those that say yes or no are points of the standard, too."""
    ask("POST", "places", {**PLACE, "own": SAID})
    ask("POST", "places", {**PLACE, "title": "白石村妇女之家"})
    found = ask("GET", "registers/places").json
    assert {"name": f"own.{AREA}", "title": AREA} in found["columns"]
    assert {(row.get(f"own.{AREA}"), row["standard"]) for row in found["items"]} == {
        (62.5, "2/8"), (None, "1/8"),
    }  # fmt: skip
    page = above.get("/desk/registers/places")
    assert AREA in page.text
    columns = above.get("/desk/registers/places/columns")
    assert AREA in columns.text


@pytest.mark.usefixtures("answers_as_documented", "five")
def test_a_program_can_ask_for_them(ask: Ask) -> None:
    found = ask("GET", f"forms/places?organisation_id={VILLAGE}").json
    assert [one["name"] for one in found["own"]] == [*FIELDS]
    assert found["own"][2] == {"name": OWNED, "kind": "choice", "choices": ["自有", "租用", "借用"]}
    assert ask("GET", "forms/nothing").status_code == 404


def test_a_program_that_does_not_know_them_loses_nothing(ask: Ask, above: Any) -> None:
    add(above.get("/desk/places/asked"), "面积", "measure")
    key = ask("POST", "places", {**PLACE, "own": {"面积": 60}}).json["place_id"]
    anew = {name: value for name, value in PLACE.items() if name != "organisation_id"}
    assert ask("PUT", f"places/{key}", anew).json["own"] == {"面积": 60}
    assert ask("PUT", f"places/{key}", {**anew, "own": {}}).json["own"] == {}


def test_what_is_asked_no_more_stays_said(ask: Ask, above: Any) -> None:
    """Asked again by the same name, it is filled in."""
    page = add(above.get("/desk/places/asked"), "面积", "measure").follow()
    key = ask("POST", "places", {**PLACE, "own": {"面积": 60}}).json["place_id"]
    page = remove(page, "面积")
    assert "面积" not in above.get("/desk/places/new").text
    change = above.get(f"/desk/places/{key}/change").forms[0]
    assert change.submit().follow().html.find("dt", string="面积").find_next("dd").text == "60"
    add(page, "面积", "measure")
    assert 'value="60"' in above.get(f"/desk/places/{key}/change").text


def test_what_only_the_village_asks_comes_after_filing(
    app: Flask, visitor: Any, above: Any
) -> None:
    """Whoever files for several cannot be asked what each of them wants to know."""
    hers = visitor(app, HER, [("coordinator", PATH)])
    add(hers.get("/desk/places/asked"), "面积", "measure")
    form = above.get("/desk/places/new").forms[0]
    assert "面积" not in form.text
    for name, value in {**PLACE, "map": "wgs84"}.items():
        form[name] = value
    page = form.submit().follow()
    assert page.request.path.endswith("/change")
    assert "面积" in page.text
    assert "上级组织添加" not in hers.get("/desk/places/asked").text


def test_last_years_items_keep_what_can_still_be_said(ask: Ask, above: Any) -> None:
    for name in ("分管领导", "旧口径"):
        add(above.get("/desk/tasks/asked"), name, "prose")
    own = {"分管领导": "王芳", "旧口径": "甲"}
    ask("POST", "tasks", {**TASK, "year": 2025, "own": own})
    page = above.get("/desk/tasks/asked")
    remove(page, "旧口径")
    ask("POST", "tasks/copies", {"organisation_id": VILLAGE, "year": 2026}, COORDINATOR)
    found = {one["year"]: one["own"] for one in ask("GET", "tasks").json["items"]}
    assert found == {2025: own, 2026: {"分管领导": "王芳"}}


def test_the_table_of_the_plan_has_them(ask: Ask, above: Any) -> None:
    plan = above.get(f"/desk/plan/2026?organisation_id={VILLAGE}")
    add(plan.click("表单设置"), "分管领导", "prose")
    ask("POST", "tasks", {**TASK, "own": {"分管领导": "王芳"}})
    table = above.get(f"/desk/plan/2026/table?organisation_id={VILLAGE}")
    assert [one.text for one in table.html.select("tr > :nth-child(7)")] == ["分管领导", "王芳", ""]


@pytest.mark.parametrize(
    ("typed", "said"),
    [
        (("地址", "prose"), "“地址”已存在"),
        (("address", "prose"), "已存在"),
        (("面积", "choice", "自有"), "至少填写两个选项"),
        (("", "prose"), "必填"),
        (("字" * 41, "prose"), "40"),
    ],
)
def test_a_field_that_cannot_be(above: Any, typed: tuple[str, ...], said: str) -> None:
    page = add(above.get("/desk/places/asked"), *typed, status=422)
    assert said in page.html.select_one("#trouble").text


def test_a_form_ends_somewhere(above: Any) -> None:
    page = above.get("/desk/places/asked")
    for number in range(30):
        page = add(page, f"第{number}项", "prose").follow()
    assert "最多30项" in add(page, "又一项", "prose", status=422).text


def test_an_office_leaves_out_what_it_does_not_need(
    above: Any, app: Flask, visitor: Any, ask: Ask
) -> None:
    """It is asked for and counted no more, by nobody below; what was recorded stays."""
    key = ask("POST", "places", {**PLACE, "filed": True}).json["place_id"]
    form = above.get("/desk/places/asked").forms["fields"]
    assert all(box.checked for box in form.fields["fields"])
    for box in form.fields["fields"]:
        box.checked = box.value not in ("filed", "regular", "rooms")
    form.submit().follow()
    mine = visitor(app, HER, [("organiser", PATH)])
    assert not {"filed", "rooms"} & {*mine.get("/desk/places/new").forms[0].fields}
    change = mine.get(f"/desk/places/{key}/change").forms[0]
    assert "sign" in change.fields
    assert "filed" not in change.fields
    change["title"] = "新名称"
    page = change.submit().follow()
    assert "有活动档案" in page.text, "it was met"
    assert "定期开展活动" not in page.text
    assert ask("GET", f"places?organisation_id={VILLAGE}").json["items"][0]["filed"] is True
    assert "1/5" in mine.get("/desk/registers/places").text


def test_only_a_coordinator_says_what_her_own_asks(app: Flask, visitor: Any) -> None:
    """An organiser reads it."""
    mine = visitor(app, HER, [("organiser", PATH)])
    page = mine.get("/desk/places").click("表单设置")
    assert "有标识牌" in page.text
    assert not {"own", "fields"} & {*page.forms}
    form = mine.get("/desk/places/new").forms[0]
    form.action = f"/desk/places/asked?organisation_id={TOWN}"
    assert form.submit(status=403)
