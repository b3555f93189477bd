"""A call for projects: who may apply and until when, who judges, and what signing begins."""

from concurrent.futures import ThreadPoolExecutor
from datetime import UTC, datetime
from typing import Any

import pytest
from flask import Flask

from services.registers.store import Store
from tests.conftest import SettableClock
from tests.integration.registers.office_records import (
    ELSEWHERE,
    HER,
    OTHER,
    PROJECT,
    Ask,
    ask,
    told,
    tree,
)
from tests.unit.registers.sample_events import ABOVE, PATH, TOWN, VILLAGE

__all__ = ["ask", "tree"]
COORDINATOR, VILLAGER = [("coordinator", ABOVE)], [("organiser", PATH)]
CALL = {
    "title": "公益创投", "organisation_id": TOWN, "yuan": 100_000, "starts": "2026-03-01",
    "fund": "福彩公益金",
}  # fmt: skip
APPLICATION = {**PROJECT, "partner": "春风社工中心", "own_yuan": 10_000}


@pytest.fixture(autouse=True)
def first_of_march(clock: SettableClock) -> None:
    clock.now = datetime(2026, 3, 1, 4, tzinfo=UTC)


@pytest.fixture
def call(ask: Ask) -> str:
    key: str = ask("POST", "calls", CALL, COORDINATOR).json["call_id"]
    return key


@pytest.fixture
def applied(ask: Ask, call: str, store: Store) -> str:
    """By the village, in the hands of somebody else than who asks."""
    made = ask("POST", "applications", {**APPLICATION, "call_id": call})
    assert made.status_code == 201, made.text
    store.database["applications"].update_one({}, {"$set": {"by": OTHER}})
    key: str = made.json["application_id"]
    return key


@pytest.mark.usefixtures("answers_as_documented")
def test_days_that_are_left_out_follow_each_other(ask: Ask) -> None:
    made = ask("POST", "calls", CALL, COORDINATOR).json
    assert [made[f"{name}_by"] for name in ("apply", "judge", "sign")] == [
        "2026-03-05", "2026-03-07", "2026-03-10",
    ]  # fmt: skip
    assert made["share"] == 20
    later = ask("POST", "calls", {**CALL, "judge_by": "2026-04-01", "share": 0}, COORDINATOR).json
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
def test_a_call_that_makes_no_sense(ask: Ask, wrong: dict[str, Any], field: str) -> None:
    answer = ask("POST", "calls", {**CALL, **wrong}, COORDINATOR)
    assert (answer.status_code, answer.json["errors"][0]["field"]) == (422, field)


def test_only_coordinators_call(ask: Ask) -> None:
    assert ask("POST", "calls", CALL, [("organiser", ABOVE)]).status_code == 403
    assert ask("POST", "calls", CALL, [("coordinator", PATH)]).status_code == 403


@pytest.mark.parametrize(("day", "status"), [(28, 422), (1, 201), (5, 201), (6, 422)])
def test_one_applies_in_time(
    ask: Ask, call: str, clock: SettableClock, day: int, status: int
) -> None:
    """The refusal names the days; what was filed in time changes only in time."""
    key = ask("POST", "applications", {**APPLICATION, "call_id": call}).json["application_id"]
    clock.now = datetime(2026, 2 if day == 28 else 3, day, 4, tzinfo=UTC)
    answer = ask("POST", "applications", {**APPLICATION, "call_id": call})
    assert answer.status_code == status
    if status == 422:
        assert "from 2026-03-01 to 2026-03-05" in answer.json["errors"][0]["message"]
    anew = {name: value for name, value in APPLICATION.items() if name != "organisation_id"}
    changed = ask("PUT", f"applications/{key}", anew)
    assert changed.status_code == (200 if status == 201 else 422)


def test_who_may_apply(ask: Ask, call: str) -> None:
    """The organisation that calls and those below; nobody once the call is over."""
    body = {**APPLICATION, "call_id": call}
    assert ask("POST", "applications", body, [("organiser", ELSEWHERE)]).status_code == 403
    assert ask("POST", "applications", {**body, "call_id": VILLAGE}).status_code == 404
    village = {**CALL, "organisation_id": VILLAGE}
    own = ask("POST", "calls", village, COORDINATOR).json["call_id"]
    above = {**body, "call_id": own, "organisation_id": TOWN}
    assert ask("POST", "applications", above, COORDINATOR).status_code == 422
    assert ask("POST", f"calls/{call}/finish", None, COORDINATOR).status_code == 200
    assert ask("POST", "applications", body).status_code == 409


@pytest.mark.parametrize(
    ("grants", "by", "status"),
    [
        (COORDINATOR, OTHER, 200),
        (COORDINATOR, HER, 403),
        ([("coordinator", PATH)], OTHER, 403),
        ([("organiser", ABOVE)], OTHER, 403),
        ([("coordinator", ELSEWHERE)], OTHER, 403),
        ([], OTHER, 403),
        (None, OTHER, 401),
    ],
)
def test_who_judges(
    ask: Ask, store: Store, applied: str, grants: Any, by: str, status: int
) -> None:
    """Who called, and not who recorded the application."""
    store.database["applications"].update_one({}, {"$set": {"by": by}})
    answer = ask("POST", f"applications/{applied}/judge", {"verdict": "judged"}, grants)
    assert answer.status_code == status


def test_the_road_to_a_project(ask: Ask, store: Store, applied: str) -> None:
    """Nothing is told, spent or counted before it is signed; then the applicant has a project."""

    def take(step: str, **body: Any) -> Any:
        return ask("POST", f"applications/{applied}/{step}", body or None, COORDINATOR)

    assert take("sign", number="1").status_code == 409
    assert take("judge", verdict="judged").json["status"] == "judged"
    assert store.database["projects"].count_documents({}) == 0
    signed = take("sign", number="2026-07").json
    assert (signed["status"], signed["signed"]["number"]) == ("signed", "2026-07")
    [project] = store.database["projects"].find()
    assert [one["status"] for one in told(store, "projects")] == ["open"]
    assert project["_id"] == signed["project_id"]
    assert project.items() >= {**APPLICATION, "status": "open", "fund": "福彩公益金"}.items()
    assert project["by"] == OTHER
    assert take("sign", number="1").status_code == 409
    assert ask("POST", f"projects/{project['_id']}/close").json["status"] == "done"


def test_no_more_is_signed_for_than_there_is(
    app: Flask, bearer: Any, ask: Ask, call: str, store: Store
) -> None:
    """40,000 yuan each of 100,000, also where all are signed at once."""
    headers = bearer(HER, COORDINATOR, "en")
    body = {**APPLICATION, "call_id": call}
    keys = [ask("POST", "applications", body).json["application_id"] for _ in range(3)]
    store.database["applications"].update_many({}, {"$set": {"by": OTHER}})

    def sign(key: str) -> Any:
        path = f"/api/v1/applications/{key}"
        mine = app.test_client()
        mine.post(f"{path}/judge", json={"verdict": "judged"}, headers=headers)
        return mine.post(f"{path}/sign", json={}, headers=headers)

    with ThreadPoolExecutor() as threads:
        answers = sorted(threads.map(sign, keys), key=lambda one: one.status_code)
    assert [one.status_code for one in answers] == [200, 200, 409]
    assert "80000 yuan have been signed. Another 40000 yuan" in answers[2].text
    assert store.database["projects"].count_documents({}) == 2
    anew = {name: value for name, value in CALL.items() if name != "organisation_id"}
    ask("PUT", f"calls/{call}", {**anew, "yuan": 120_000}, COORDINATOR)
    assert {sign(key).status_code for key in keys} == {200, 409}
    assert store.database["projects"].count_documents({}) == 3


def test_what_was_judged_stays(ask: Ask, applied: str) -> None:
    """The applicant cannot ask for more then; who called can give less."""
    anew = {name: value for name, value in APPLICATION.items() if name != "organisation_id"}
    assert ask("PUT", f"applications/{applied}", {**anew, "yuan": 60_000}).status_code == 200
    ask("POST", f"applications/{applied}/judge", {"verdict": "judged"}, COORDINATOR)
    assert ask("PUT", f"applications/{applied}", {**anew, "yuan": 90_000}).status_code == 403
    less = ask("PUT", f"applications/{applied}", {**anew, "yuan": 40_000}, COORDINATOR)
    assert (less.status_code, less.json["yuan"]) == (200, 40_000)


def test_not_chosen_needs_a_reason(ask: Ask, applied: str) -> None:
    path, body = f"applications/{applied}/judge", {"verdict": "refused"}
    assert ask("POST", path, body, COORDINATOR).json["errors"][0]["field"] == "reason"
    answer = ask("POST", path, {**body, "reason": "与征集方向不符"}, COORDINATOR)
    assert answer.json["status"] == "refused"
    assert ask("POST", f"applications/{applied}/withdraw").status_code == 409


def test_its_page_lists_who_applied(
    app: Flask, visitor: Any, clock: SettableClock, call: str, applied: str
) -> None:
    mine = visitor(app, HER, COORDINATOR)
    page = mine.get(f"/desk/calls/{call}")
    text = page.html.text
    assert "春风社工中心 · 申请40,000元 · 自筹20%，符合优先条件 · 已申报" in text
    assert "0 / 100,000" in text
    form = page.click("新增申报").forms[0]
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
    assert "处理本人的" not in page.text
    assert "第二个" in page.click("公益创投").text
    form = mine.get(f"/desk/applications/{applied}").forms[0]
    form["verdict"] = "judged"
    form = form.submit().follow().forms[0]
    form["verdict"] = "signed"
    page = form.submit().follow().click("暖心行动")
    assert page.request.path.startswith("/desk/projects/")
    assert "40,000 / 100,000" in mine.get(f"/desk/calls/{call}").text
    clock.now = datetime(2026, 3, 6, 4, tzinfo=UTC)
    assert "新增申报" not in mine.get(f"/desk/calls/{call}").text


def test_a_village_applies_to_the_town(app: Flask, visitor: Any, call: str) -> None:
    """It chooses the call, whose own page is not open to it."""
    mine = visitor(app, HER, VILLAGER, language="en")
    form = mine.get("/desk/applications").click("Add application").forms[0]
    assert "公益创投 (closes Thu 5 Mar)" in form.text
    for name, value in {**APPLICATION, "call_id": call}.items():
        form[name] = str(value)
    page = form.submit().follow()
    assert "20% match funding, qualifies for priority" in page.text
    assert not page.html.select(f'a[href="/desk/calls/{call}"]')
    assert "公益创投" not in mine.get("/desk/calls").text


def test_the_start_page_of_the_panel_names_what_it_has_to_judge(
    app: Flask, visitor: Any, ask: Ask, applied: str
) -> None:
    part = "/registers/parts/office"
    assert not visitor(app, OTHER, COORDINATOR).get(part).text.strip()
    assert "份项目申报待评审" in (page := visitor(app, HER, COORDINATOR).get(part)).text
    assert APPLICATION["title"] in page.click("处理").text
    ask("POST", f"applications/{applied}/judge", {"verdict": "judged"}, COORDINATOR)
    assert not visitor(app, HER, COORDINATOR).get(part).text.strip()


def test_of_a_call_that_was_dropped_nothing_waits(
    app: Flask, visitor: Any, ask: Ask, applied: str, call: str
) -> None:
    assert applied
    assert visitor(app, HER, COORDINATOR).get("/registers/parts/office").text.strip()
    assert ask("POST", f"calls/{call}/drop", None, COORDINATOR).status_code == 200
    assert not visitor(app, HER, COORDINATOR).get("/registers/parts/office").text.strip()


def test_who_applies_says_for_how_much(ask: Ask, call: str) -> None:
    """In one sum, or by the lines of the budget."""
    bare = {name: one for name, one in APPLICATION.items() if name not in ("yuan", "own_yuan")}
    refused = ask("POST", "applications", {**bare, "call_id": call})
    assert (refused.status_code, refused.json["errors"][0]["field"]) == (422, "yuan")
    by_lines = ask("POST", "applications", {**bare, "call_id": call, "budget": "场地 3000"})
    assert by_lines.json["yuan"] == 3000
