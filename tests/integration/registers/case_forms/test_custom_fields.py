"""Custom fields that an office adds to its forms for venues, projects and other records.

The API calls custom fields ``own``, venues "places" and plan items "tasks". /desk/<type>/asked is
the form settings page (表单设置). FIELDS maps a field's name to its (kind, choices). A venue's
``standard``, such as "2/8", is how many of its yes/no criteria it meets.

``api(method, path, body, grants)`` calls as USER_ID, by default an organiser of the village (see
office_records.py).
"""

from typing import Any

import pytest
from flask import Flask

from services.registers.workspace.case_catalogue.cases import KINDS
from tests.integration.registers.case_forms.custom_fields_helpers import REPORTED
from tests.integration.registers.office_records import (
    PLACE,
    PROJECT,
    TASK,
    USER_ID,
    Api,
    api,
    organisation_tree,
)
from tests.integration.registers.projects.calls_helpers import APPLICATION, CALL, first_of_march
from tests.unit.registers.sample_events import TOWN, TOWN_PATH, VILLAGE, VILLAGE_PATH

__all__ = ["api", "first_of_march", "organisation_tree"]
EXPENSE = {"reason": "场地", "yuan": 300, "day": "2026-03-01"}
BODIES: dict[str, dict[str, Any]] = {
    "tasks": TASK, "projects": PROJECT, "places": PLACE, "calls": CALL, "expenses": EXPENSE,
    "applications": APPLICATION, "reported": REPORTED,
}  # fmt: skip
AREA, SINCE, OWNED, LIFT, NOTE = "3.8节 面积（㎡）", "建成日期", "产权 $", "母婴室", '<b>备注"</b>'
FIELDS = {
    AREA: ("measure", ""), SINCE: ("date", ""), OWNED: ("choice", "自有\n租用\n借用"),
    LIFT: ("yes", ""), NOTE: ("prose", ""),
}  # fmt: skip
VALUES = {AREA: 62.5, SINCE: "2020-05-01", OWNED: "租用", LIFT: True, NOTE: "=1+1 😀"}
COORDINATOR = [("coordinator", TOWN_PATH)]


def add_field(page: Any, name: str, kind: str, choices: str = "", **options: Any) -> Any:
    """Add a custom field on the form settings page."""
    form = page.forms["own"]
    form["name"], form["kind"], form["choices"] = name, kind, choices
    return form.submit(**options)


def remove_field(page: Any, name: str) -> Any:
    """Remove a custom field on the form settings page."""
    forms = (form for form in page.forms.values() if "remove" in form.text)
    return next(form for form in forms if form["name"].value == name).submit().follow()


@pytest.fixture
def town_browser(app: Flask, visitor: Any) -> Any:
    """Return a browser signed in as the town's coordinator."""
    return visitor(app, USER_ID, COORDINATOR)


@pytest.fixture
def five_fields(town_browser: Any) -> None:
    """Add five custom fields to the town's venue form."""
    page = town_browser.get("/desk/places").click("表单设置")
    for name, (kind, choices) in FIELDS.items():
        page = add_field(page, name, kind, choices).follow()


def body_of(api: Api, path: str) -> dict[str, Any]:
    """Return a valid request body, creating the parent record if there must be one."""
    if path == "applications":
        return {**APPLICATION, "call_id": api("POST", "calls", CALL, COORDINATOR).json["call_id"]}
    if path == "expenses":
        return {**EXPENSE, "project_id": api("POST", "projects", PROJECT).json["project_id"]}
    return BODIES[path]


@pytest.mark.usefixtures("check_openapi")
@pytest.mark.parametrize("path", KINDS)
def test_every_record_type_accepts_custom_fields(
    app: Flask, visitor: Any, api: Api, town_browser: Any, path: str
) -> None:
    add_field(town_browser.get(f"/desk/{path}").click("表单设置"), "经办人", "prose").follow()
    created = api("POST", path, {**body_of(api, path), "own": {"经办人": "王芳"}}, COORDINATOR)
    assert (created.status_code, created.json["own"]) == (201, {"经办人": "王芳"}), created.text
    key = created.json[f"{KINDS[path].name}_id"]
    assert "王芳" in town_browser.get(f"/desk/{path}/{key}").text
    assert "经办人" in town_browser.get(f"/desk/{path}/new").text


@pytest.mark.usefixtures("five_fields")
def test_custom_values_are_entered_displayed_and_edited_on_the_pages(
    app: Flask, visitor: Any, api: Api
) -> None:
    """The field names contain punctuation and markup."""
    browser = visitor(app, USER_ID, [("organiser", VILLAGE_PATH)])
    form = browser.get("/desk/places/new").forms[0]
    labels = {
        label.text.split(" 选填")[0]: label["for"][2:] for label in form.html.select("label[for]")
    }
    for name, value in {**PLACE, "map": "wgs84"}.items():
        form[name] = value
    for name, value in VALUES.items():
        form[labels[name]] = value
    page = form.submit().follow()
    for text in (AREA, "62.5", "2020年5月1日", "租用", "=1+1 😀"):
        assert text in page.html.text
    [row] = api("GET", "places").json["items"]
    assert row["own"] == VALUES
    change = browser.get(f"/desk/places/{row['place_id']}/change").forms[0]
    assert change[labels[AREA]].value == "62.5"
    change[labels[AREA]], change[labels[LIFT]] = "", False
    change.submit().follow()
    assert api("GET", "places").json["items"][0]["own"] == {
        SINCE: "2020-05-01", OWNED: "租用", LIFT: False, NOTE: "=1+1 😀",
    }  # fmt: skip


@pytest.mark.usefixtures("five_fields")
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
def test_invalid_custom_value_is_refused_naming_the_field(api: Api, name: str, value: Any) -> None:
    response = api("POST", "places", {**PLACE, "own": {name: value}})
    assert (response.status_code, response.json["errors"][0]["field"]) == (422, f"own.{name}")
    assert not api("GET", "places").json["items"]


@pytest.mark.usefixtures("five_fields")
def test_custom_fields_are_columns_of_the_register(api: Api, town_browser: Any) -> None:
    """Yes/no fields also count towards the venue standard."""
    api("POST", "places", {**PLACE, "own": VALUES})
    api("POST", "places", {**PLACE, "title": "白石村妇女之家"})
    register = api("GET", "registers/places").json
    assert {"name": f"own.{AREA}", "title": AREA} in register["columns"]
    assert {(row.get(f"own.{AREA}"), row["standard"]) for row in register["items"]} == {
        (62.5, "2/8"), (None, "1/8"),
    }  # fmt: skip
    page = town_browser.get("/desk/registers/places")
    assert AREA in page.text
    columns = town_browser.get("/desk/registers/places/columns")
    assert AREA in columns.text


@pytest.mark.usefixtures("check_openapi", "five_fields")
def test_api_lists_the_custom_fields(api: Api) -> None:
    settings = api("GET", f"forms/places?organisation_id={VILLAGE}").json
    assert [field["name"] for field in settings["own"]] == [*FIELDS]
    assert settings["own"][2] == {
        "name": OWNED,
        "kind": "choice",
        "choices": ["自有", "租用", "借用"],
    }
    assert api("GET", "forms/nothing").status_code == 404


def test_an_edit_that_omits_custom_values_keeps_them(api: Api, town_browser: Any) -> None:
    add_field(town_browser.get("/desk/places/asked"), "面积", "measure")
    place_id = api("POST", "places", {**PLACE, "own": {"面积": 60}}).json["place_id"]
    editable = {name: value for name, value in PLACE.items() if name != "organisation_id"}
    assert api("PUT", f"places/{place_id}", editable).json["own"] == {"面积": 60}
    assert api("PUT", f"places/{place_id}", {**editable, "own": {}}).json["own"] == {}


@pytest.mark.parametrize(
    ("kind", "stored", "entered", "saved"),
    [("measure", 5, "0", {AREA: 0}), ("measure", 5, "", {}), ("yes", True, False, {AREA: False})],
    ids=["zero", "emptied", "unticked"],
)
def test_the_only_custom_value_can_be_cleared_on_the_page(
    api: Api, town_browser: Any, kind: str, stored: Any, entered: Any, saved: dict[str, Any]
) -> None:
    add_field(town_browser.get("/desk/places/asked"), AREA, kind)
    place_id = api("POST", "places", {**PLACE, "own": {AREA: stored}}).json["place_id"]
    change = town_browser.get(f"/desk/places/{place_id}/change").forms[0]
    change[change.html.select_one("[name^='own.']")["name"]] = entered
    change.submit().follow()
    assert api("GET", "places").json["items"][0]["own"] == saved


def test_removing_a_custom_field_keeps_its_stored_values(api: Api, town_browser: Any) -> None:
    """Adding a field of the same name fills the value in again."""
    page = add_field(town_browser.get("/desk/places/asked"), "面积", "measure").follow()
    place_id = api("POST", "places", {**PLACE, "own": {"面积": 60}}).json["place_id"]
    page = remove_field(page, "面积")
    assert "面积" not in town_browser.get("/desk/places/new").text
    change = town_browser.get(f"/desk/places/{place_id}/change").forms[0]
    assert change.submit().follow().html.find("dt", string="面积").find_next("dd").text == "60"
    add_field(page, "面积", "measure")
    assert 'value="60"' in town_browser.get(f"/desk/places/{place_id}/change").text


def test_options_typed_one_to_a_line_keep_their_commas(town_browser: Any) -> None:
    settings, options = town_browser.get("/desk/places/asked"), ["1,500元以下", "老人、儿童"]
    assert "至少填写两个选项" in add_field(settings, "对象", "choice", options[1], status="*").text
    add_field(settings, "对象", "choice", "\r\n".join(options))
    page = town_browser.get("/desk/places/new")
    assert all(f'value="{option}"' in page.text for option in options)


def test_town_fills_in_a_villages_custom_fields_after_saving(
    app: Flask, visitor: Any, town_browser: Any
) -> None:
    """The first form cannot know which organisation the record is for."""
    village_browser = visitor(app, USER_ID, [("coordinator", VILLAGE_PATH)])
    add_field(village_browser.get("/desk/places/asked"), "面积", "measure")
    form = town_browser.get("/desk/places/new").forms[0]
    assert "面积" not in form.text
    for name, value in {**PLACE, "map": "wgs84"}.items():
        form[name] = value
    page = form.submit().follow()
    assert page.request.path.endswith("/change")
    assert "面积" in page.text
    assert "上级组织添加" not in village_browser.get("/desk/places/asked").text


def test_copied_plan_items_keep_only_values_of_current_fields(api: Api, town_browser: Any) -> None:
    for name in ("分管领导", "旧口径"):
        add_field(town_browser.get("/desk/tasks/asked"), name, "prose")
    own = {"分管领导": "王芳", "旧口径": "甲"}
    api("POST", "tasks", {**TASK, "year": 2025, "own": own})
    page = town_browser.get("/desk/tasks/asked")
    remove_field(page, "旧口径")
    api("POST", "tasks/copies", {"organisation_id": VILLAGE, "year": 2026}, COORDINATOR)
    values_by_year = {item["year"]: item["own"] for item in api("GET", "tasks").json["items"]}
    assert values_by_year == {2025: own, 2026: {"分管领导": "王芳"}}


def test_plan_table_shows_custom_fields(api: Api, town_browser: Any) -> None:
    plan = town_browser.get(f"/desk/plan/2026?organisation_id={VILLAGE}")
    add_field(plan.click("表单设置"), "分管领导", "prose")
    api("POST", "tasks", {**TASK, "own": {"分管领导": "王芳"}})
    table = town_browser.get(f"/desk/plan/2026/table?organisation_id={VILLAGE}")
    assert [cell.text for cell in table.html.select("tr > :last-child")] == [
        "分管领导",
        "王芳",
        "",
    ]


@pytest.mark.parametrize(
    ("definition", "message"),
    [
        (("地址", "prose"), "“地址”已存在"),
        (("address", "prose"), "已存在"),
        (("面积", "choice", "自有"), "至少填写两个选项"),
        (("", "prose"), "必填"),
        (("字" * 41, "prose"), "40"),
    ],
)
def test_invalid_field_definition_is_refused(
    town_browser: Any, definition: tuple[str, ...], message: str
) -> None:
    page = add_field(town_browser.get("/desk/places/asked"), *definition, status=422)
    assert message in page.html.select_one("#trouble").text


@pytest.mark.slow
def test_a_form_has_at_most_30_custom_fields(town_browser: Any) -> None:
    page = town_browser.get("/desk/places/asked")
    for number in range(30):
        page = add_field(page, f"第{number}项", "prose").follow()
    assert "最多30项" in add_field(page, "又一项", "prose", status=422).text


def test_disabled_fields_are_neither_shown_nor_scored(
    town_browser: Any, app: Flask, visitor: Any, api: Api
) -> None:
    """The setting applies to lower organisations too, and stored values are retained."""
    place_id = api("POST", "places", {**PLACE, "filed": True}).json["place_id"]
    form = town_browser.get("/desk/places/asked").forms["fields"]
    assert all(box.checked for box in form.fields["fields"])
    for box in form.fields["fields"]:
        box.checked = box.value not in ("filed", "regular", "rooms")
    form.submit().follow()
    browser = visitor(app, USER_ID, [("organiser", VILLAGE_PATH)])
    assert not {"filed", "rooms"} & {*browser.get("/desk/places/new").forms[0].fields}
    change = browser.get(f"/desk/places/{place_id}/change").forms[0]
    assert "sign" in change.fields
    assert "filed" not in change.fields
    change["title"] = "新名称"
    page = change.submit().follow()
    assert "有活动档案" in page.text, "a criterion that was met is still shown"
    assert "定期开展活动" not in page.text
    assert api("GET", f"places?organisation_id={VILLAGE}").json["items"][0]["filed"] is True
    assert "1/5" in browser.get("/desk/registers/places").text


def test_only_a_coordinator_changes_the_form_settings(app: Flask, visitor: Any) -> None:
    """An organiser can only read them."""
    browser = visitor(app, USER_ID, [("organiser", VILLAGE_PATH)])
    page = browser.get("/desk/places").click("表单设置")
    assert "有标识牌" in page.text
    assert not {"own", "fields"} & {*page.forms}
    form = browser.get("/desk/places/new").forms[0]
    form.action = f"/desk/places/asked?organisation_id={TOWN}"
    assert form.submit(status=403)
