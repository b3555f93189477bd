"""Calls for projects: applying, judging, and signing, which creates the project.

In a call, the town offers a budget for which its village applies. The verdict "judged" approves an
application, and ``share`` is the percentage of own funds that earns priority. A record's ``by`` is
the person who entered it.

``api(method, path, body, grants)`` calls as USER_ID, by default an organiser of the village (see
office_records.py). Grants are (role, organisation path) pairs: [] is a plain volunteer, None is
signed out. ``visitor`` opens a browser with such grants.
"""

from concurrent.futures import ThreadPoolExecutor
from datetime import UTC, datetime
from typing import Any

import pytest
from flask import Flask

from services.registers.store import Store
from tests.integration.registers.office_records import (
    ELSEWHERE,
    OTHER_USER_ID,
    USER_ID,
    Api,
    api,
    organisation_tree,
    published_data,
)
from tests.integration.registers.projects.calls_helpers import APPLICATION, CALL, first_of_march
from tests.support.gathering import list_task_titles, open_tasks
from tests.support.settable_clock import SettableClock
from tests.unit.registers.sample_events import TOWN, TOWN_PATH, VILLAGE, VILLAGE_PATH

__all__ = ["api", "first_of_march", "organisation_tree"]
COORDINATOR, VILLAGER = [("coordinator", TOWN_PATH)], [("organiser", VILLAGE_PATH)]


@pytest.fixture
def call(api: Api) -> str:
    key: str = api("POST", "calls", CALL, COORDINATOR).json["call_id"]
    return key


@pytest.fixture
def application_id(api: Api, call: str, store: Store) -> str:
    """Create an application of the village, recorded by someone other than the caller."""
    created = api("POST", "applications", {**APPLICATION, "call_id": call})
    assert created.status_code == 201, created.text
    store.database["applications"].update_one({}, {"$set": {"by": OTHER_USER_ID}})
    key: str = created.json["application_id"]
    return key


def test_village_applies_to_the_call_of_its_former_town_after_a_merger(
    api: Api, call: str, store: Store
) -> None:
    successor, tree = "f" * 24, store.database["organisations"]
    tree.insert_one({"_id": successor, "path": f"/{successor}/", "status": "active"})
    merged = {"path": f"/{successor}/{TOWN}/", "status": "closed", "successor_id": successor}
    tree.update_one({"_id": TOWN}, {"$set": merged})
    tree.update_one({"_id": VILLAGE}, {"$set": {"path": f"/{successor}/{VILLAGE}/"}})
    villager = [("organiser", f"/{successor}/{VILLAGE}/")]
    assert (
        api("POST", "applications", {**APPLICATION, "call_id": call}, villager).status_code == 201
    )


@pytest.mark.usefixtures("check_openapi")
def test_omitted_deadlines_default_to_days_after_the_previous_one(api: Api) -> None:
    created = api("POST", "calls", CALL, COORDINATOR).json
    assert [created[f"{name}_by"] for name in ("apply", "judge", "sign")] == [
        "2026-03-05", "2026-03-07", "2026-03-10",
    ]  # fmt: skip
    assert created["share"] == 20
    later = api("POST", "calls", {**CALL, "judge_by": "2026-04-01", "share": 0}, COORDINATOR).json
    assert (later["apply_by"], later["sign_by"]) == ("2026-03-05", "2026-04-04")
    assert later["share"] == 0


@pytest.mark.parametrize(
    ("wrong", "field"),
    [
        ({"apply_by": "2026-02-28"}, "apply_by"),
        ({"judge_by": "2026-03-04"}, "judge_by"),
        ({"sign_by": "2026-03-06"}, "sign_by"),
        ({"starts": "9999-12-31"}, "starts"),
        ({"share": 101}, "share"),
        ({"yuan": 0}, "yuan"),
    ],
)
def test_invalid_call_is_refused_naming_the_field(
    api: Api, wrong: dict[str, Any], field: str
) -> None:
    response = api("POST", "calls", {**CALL, **wrong}, COORDINATOR)
    assert (response.status_code, response.json["errors"][0]["field"]) == (422, field)


def test_only_the_organisations_coordinator_creates_a_call(api: Api) -> None:
    assert api("POST", "calls", CALL, [("organiser", TOWN_PATH)]).status_code == 403
    assert api("POST", "calls", CALL, [("coordinator", VILLAGE_PATH)]).status_code == 403


@pytest.mark.parametrize(("day", "status"), [(28, 422), (1, 201), (5, 201), (6, 422)])
def test_applications_are_accepted_only_within_the_window(
    api: Api, call: str, clock: SettableClock, day: int, status: int
) -> None:
    """Edits have the same window, and the error names its dates."""
    application_id = api("POST", "applications", {**APPLICATION, "call_id": call}).json[
        "application_id"
    ]
    clock.now = datetime(2026, 2 if day == 28 else 3, day, 4, tzinfo=UTC)
    response = api("POST", "applications", {**APPLICATION, "call_id": call})
    assert response.status_code == status
    if status == 422:
        assert "from 1 Mar 2026 to 5 Mar 2026" in response.json["errors"][0]["message"]
    editable = {name: value for name, value in APPLICATION.items() if name != "organisation_id"}
    changed = api("PUT", f"applications/{application_id}", editable)
    assert changed.status_code == (200 if status == 201 else 422)


def test_only_organisations_within_an_open_call_apply(api: Api, call: str) -> None:
    """The calling organisation and those below it may apply until the call is finished."""
    body = {**APPLICATION, "call_id": call}
    assert api("POST", "applications", body, [("organiser", ELSEWHERE)]).status_code == 403
    assert api("POST", "applications", {**body, "call_id": VILLAGE}).status_code == 404
    village = {**CALL, "organisation_id": VILLAGE}
    own = api("POST", "calls", village, COORDINATOR).json["call_id"]
    above = {**body, "call_id": own, "organisation_id": TOWN}
    assert api("POST", "applications", above, COORDINATOR).status_code == 422
    assert api("POST", f"calls/{call}/finish", None, COORDINATOR).status_code == 200
    assert api("POST", "applications", body).status_code == 409


@pytest.mark.parametrize(
    ("grants", "by", "status"),
    [
        (COORDINATOR, OTHER_USER_ID, 200),
        (COORDINATOR, USER_ID, 403),
        ([("coordinator", VILLAGE_PATH)], OTHER_USER_ID, 403),
        ([("organiser", TOWN_PATH)], OTHER_USER_ID, 403),
        ([("coordinator", ELSEWHERE)], OTHER_USER_ID, 403),
        ([], OTHER_USER_ID, 403),
        (None, OTHER_USER_ID, 401),
    ],
)
def test_only_a_coordinator_of_the_calling_organisation_judges(
    api: Api, store: Store, application_id: str, grants: Any, by: str, status: int
) -> None:
    """The coordinator who recorded the application may not judge it."""
    store.database["applications"].update_one({}, {"$set": {"by": by}})
    response = api("POST", f"applications/{application_id}/judge", {"verdict": "judged"}, grants)
    assert response.status_code == status


def test_signing_a_judged_application_creates_the_project(
    api: Api, store: Store, application_id: str
) -> None:

    def apply_step(step: str, **body: Any) -> Any:
        return api("POST", f"applications/{application_id}/{step}", body or None, COORDINATOR)

    assert apply_step("sign", number="1").status_code == 409
    assert apply_step("judge", verdict="judged").json["status"] == "judged"
    assert store.database["projects"].count_documents({}) == 0
    signed = apply_step("sign", number="2026-07").json
    assert (signed["status"], signed["signed"]["number"]) == ("signed", "2026-07")
    [project] = store.database["projects"].find()
    assert [data["status"] for data in published_data(store, "projects")] == ["open"]
    assert project["_id"] == signed["project_id"]
    assert project.items() >= {**APPLICATION, "status": "open", "fund": "福彩公益金"}.items()
    assert project["by"] == OTHER_USER_ID
    assert apply_step("sign", number="1").status_code == 409
    assert api("POST", f"projects/{project['_id']}/close").json["status"] == "done"


def test_signed_grants_never_exceed_the_calls_budget(
    app: Flask, bearer: Any, api: Api, call: str, store: Store
) -> None:
    """Three applications for 40,000 of 100,000 yuan are signed concurrently."""
    headers = bearer(USER_ID, COORDINATOR, "en")
    body = {**APPLICATION, "call_id": call}
    keys = [api("POST", "applications", body).json["application_id"] for _ in range(3)]
    store.database["applications"].update_many({}, {"$set": {"by": OTHER_USER_ID}})

    def sign(key: str) -> Any:
        path = f"/api/v1/applications/{key}"
        client = app.test_client()
        client.post(f"{path}/judge", json={"verdict": "judged"}, headers=headers)
        return client.post(f"{path}/sign", json={}, headers=headers)

    with ThreadPoolExecutor() as threads:
        responses = sorted(threads.map(sign, keys), key=lambda response: response.status_code)
    assert [response.status_code for response in responses] == [200, 200, 409]
    assert "80,000 yuan have been signed. Another 40,000 yuan" in responses[2].text
    assert store.database["projects"].count_documents({}) == 2
    editable = {name: value for name, value in CALL.items() if name != "organisation_id"}
    api("PUT", f"calls/{call}", {**editable, "yuan": 120_000}, COORDINATOR)
    assert {sign(key).status_code for key in keys} == {200, 409}
    assert store.database["projects"].count_documents({}) == 3


def test_only_the_calling_organisation_edits_a_judged_application(
    api: Api, application_id: str
) -> None:
    editable = {name: value for name, value in APPLICATION.items() if name != "organisation_id"}
    assert (
        api("PUT", f"applications/{application_id}", {**editable, "yuan": 60_000}).status_code
        == 200
    )
    api("POST", f"applications/{application_id}/judge", {"verdict": "judged"}, COORDINATOR)
    assert (
        api("PUT", f"applications/{application_id}", {**editable, "yuan": 90_000}).status_code
        == 403
    )
    less = api("PUT", f"applications/{application_id}", {**editable, "yuan": 40_000}, COORDINATOR)
    assert (less.status_code, less.json["yuan"]) == (200, 40_000)


def test_rejecting_an_application_needs_a_reason(api: Api, application_id: str) -> None:
    path, body = f"applications/{application_id}/judge", {"verdict": "refused"}
    assert api("POST", path, body, COORDINATOR).json["errors"][0]["field"] == "reason"
    response = api("POST", path, {**body, "reason": "与征集方向不符"}, COORDINATOR)
    assert response.json["status"] == "refused"
    assert api("POST", f"applications/{application_id}/withdraw").status_code == 409


def test_coordinator_adds_judges_and_signs_applications_on_the_pages(
    app: Flask, visitor: Any, clock: SettableClock, call: str, application_id: str
) -> None:
    browser = visitor(app, USER_ID, COORDINATOR)
    page = browser.get(f"/desk/calls/{call}")
    [row] = page.html.select("#proposals tbody tr")
    assert [*row.stripped_strings][1:] == [
        "春风社工中心",
        "40,000",
        "自筹20%，符合优先条件",
        "已申报",
    ]
    assert "资助总额100,000元，已签约0元" in page
    form = page.click("新增项目申报").forms[0]
    assert (form["call_id"].value, form["organisation_id"].value) == (call, TOWN)
    for name, value in {"title": "第二个", "starts": "2026-04-01", "ends": "2026-10-01"}.items():
        form[name] = value
    form["budget"] = "场地 3000\r\n交通"
    page = form.submit(status=422)
    assert "“交通”应写明科目和金额" in page.text
    form = page.forms[0]
    form["budget"] = "场地 3000\r\n交通费 2,000元"
    page = form.submit().follow()
    assert "自筹0%" in page.text
    assert "您不能处理此事项" not in page.text
    assert "第二个" in page.click("公益创投").text
    form = browser.get(f"/desk/applications/{application_id}").forms[0]
    form["verdict"] = "judged"
    form = form.submit().follow().forms[0]
    form["verdict"] = "signed"
    page = form.submit().follow().click("暖心行动")
    assert page.request.path.startswith("/desk/projects/")
    assert "已签约40,000元" in browser.get(f"/desk/calls/{call}").text
    clock.now = datetime(2026, 3, 6, 4, tzinfo=UTC)
    assert "新增项目申报" not in browser.get(f"/desk/calls/{call}").text


def test_a_village_applies_to_the_town(app: Flask, visitor: Any, call: str) -> None:
    """The village chooses the call from a list, but cannot open the call's page."""
    browser = visitor(app, USER_ID, VILLAGER, language="en")
    form = browser.get("/desk/applications").click("Add project proposal").forms[0]
    assert "公益创投 (closes Thu 5 Mar)" in form.text
    for name, value in {**APPLICATION, "call_id": call}.items():
        form[name] = str(value)
    page = form.submit().follow()
    assert "20% match funding, qualifies for priority" in page.text
    assert not page.html.select(f'a[href="/desk/calls/{call}"]')
    assert "公益创投" not in browser.get("/desk/calls").text


def test_start_page_lists_applications_that_await_judging(
    app: Flask, visitor: Any, api: Api, application_id: str
) -> None:
    assert not list_task_titles(visitor(app, OTHER_USER_ID, COORDINATOR), "registers")
    assert (
        "项目申报：" in (page := open_tasks(visitor(app, USER_ID, COORDINATOR), "registers")).text
    )
    assert APPLICATION["title"] in page.click("审核", href="applications").text
    api("POST", f"applications/{application_id}/judge", {"verdict": "judged"}, COORDINATOR)
    assert not list_task_titles(visitor(app, USER_ID, COORDINATOR), "registers")


def test_start_page_omits_applications_of_a_dropped_call(
    app: Flask, visitor: Any, api: Api, application_id: str, call: str
) -> None:
    assert application_id
    assert list_task_titles(visitor(app, USER_ID, COORDINATOR), "registers")
    assert api("POST", f"calls/{call}/drop", None, COORDINATOR).status_code == 200
    assert not list_task_titles(visitor(app, USER_ID, COORDINATOR), "registers")


def test_an_application_needs_an_amount(api: Api, call: str) -> None:
    """The amount is either a total or the sum of the budget lines."""
    bare = {name: value for name, value in APPLICATION.items() if name not in ("yuan", "own_yuan")}
    refused = api("POST", "applications", {**bare, "call_id": call})
    assert (refused.status_code, refused.json["errors"][0]["field"]) == (422, "yuan")
    by_lines = api("POST", "applications", {**bare, "call_id": call, "budget": "场地 3000"})
    assert by_lines.json["yuan"] == 3000


def test_a_coordinator_cannot_sign_a_grant_after_cancelling_the_call(
    api: Api, call: str, application_id: str
) -> None:
    path = f"applications/{application_id}"
    api("POST", f"{path}/judge", {"verdict": "judged"}, COORDINATOR)
    api("POST", f"calls/{call}/drop", {}, COORDINATOR)
    [condition] = api("GET", path, None, COORDINATOR).json["unmet_conditions"]
    refused = api("POST", f"{path}/sign", {}, COORDINATOR)
    assert refused.json["type"] == condition["type"] == "/problems/call-cancelled"
    assert api("POST", f"{path}/withdraw", {}, COORDINATOR).json["status"] == "void"
