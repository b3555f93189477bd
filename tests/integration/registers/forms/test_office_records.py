"""Items of the plan, projects and places: filed, changed, finished, and told to the others."""

from typing import Any

import pytest
from flask import Flask

from services.registers.store import Store
from tests.integration.registers.office_records import (
    ELSEWHERE,
    HER,
    PLACE,
    PROJECT,
    TASK,
    Ask,
    ask,
    told,
    tree,
)
from tests.unit.registers.sample_events import ABOVE, PATH, VILLAGE

__all__ = ["ask", "tree"]
FILED = {"tasks": (TASK, "finish"), "projects": (PROJECT, "close"), "places": (PLACE, "leave")}
WHO: dict[str, tuple[list[tuple[str, str]] | None, int]] = {
    "nobody": (None, 401),
    "a volunteer": ([], 403),
    "an organiser of the village": ([("organiser", PATH)], 200),
    "an organiser elsewhere": ([("organiser", ELSEWHERE)], 403),
    "a coordinator of the town": ([("coordinator", ABOVE)], 200),
    "a coordinator elsewhere": ([("coordinator", ELSEWHERE)], 403),
}


@pytest.mark.usefixtures("answers_as_documented")
@pytest.mark.parametrize("path", FILED)
def test_one_is_filed_changed_and_finished(ask: Ask, store: Store, path: str) -> None:
    body, last = FILED[path]
    made = ask("POST", path, body)
    assert made.status_code == 201, made.text
    assert made.json.items() >= {**body, "status": "open"}.items()
    key = made.json[f"{path.removesuffix('s')}_id"]
    anew = {name: value for name, value in body.items() if name != "organisation_id"}
    changed = ask("PUT", f"{path}/{key}", {**anew, "title": "新名称"})
    assert (changed.status_code, changed.json["title"]) == (200, "新名称")
    assert ask("POST", f"{path}/{key}/{last}").json["status"] == "done"
    assert ask("PUT", f"{path}/{key}", anew).status_code == 409
    facts = told(store, path)
    assert [one["revision"] for one in facts] == [1, 2, 3]
    assert [one["status"] for one in facts] == ["open", "open", "done"]
    assert (facts[0]["title"], facts[0]["year"]) == (body["title"], body.get("year"))
    assert {one["organisation_path"] for one in facts} == {PATH}


@pytest.mark.usefixtures("answers_as_documented")
@pytest.mark.parametrize("path", FILED)
def test_what_was_ended_in_error_goes_on(
    app: Flask, visitor: Any, ask: Ask, store: Store, path: str
) -> None:
    """By one button; what was said when it ended is gone, and organisers can choose it again."""
    body, last = FILED[path]
    made = ask("POST", path, body).json
    key = made[f"{path.removesuffix('s')}_id"]
    assert ask("POST", f"{path}/{key}/reopen").status_code == 409
    assert ask("POST", f"{path}/{key}/{last}").json["done"]
    page = visitor(app, HER, [("organiser", PATH)]).get(f"/desk/{path}/{key}")
    page = page.forms[0].submit().follow()
    assert "修改" in page.text
    assert "处理时间" not in page.text, "nothing is settled"
    [now] = ask("GET", path).json["items"]
    assert (now["status"], now["done"], bool(now["reopened"])) == ("open", None, True)
    assert [one["status"] for one in told(store, path)] == ["open", "done", "open"]


def test_a_place_that_is_used_again_stands(ask: Ask, store: Store) -> None:
    key = ask("POST", "places", {**PLACE, "level": "county"}).json["place_id"]
    lines = store.database["lines"]
    before = list(lines.find().sort("_id"))
    ask("POST", f"places/{key}/leave")
    assert lines.count_documents({"until": {"$gt": ""}}) == 2
    ask("POST", f"places/{key}/reopen")
    assert list(lines.find().sort("_id")) == before


def test_a_place_tells_where_it_is(ask: Ask, store: Store) -> None:
    """A map gives longitude first or latitude first."""
    assert ask("POST", "places", PLACE).status_code == 201
    [fact] = told(store, "places")
    assert fact["address"] == "青禾村8号"
    assert fact["place"] == {"latitude": 29.4501, "longitude": 119.8902, "radius": 100}


@pytest.mark.parametrize(
    ("path", "wrong", "field"),
    [
        ("tasks", {"sessions": "很多"}, "sessions"),
        ("tasks", {"sessions": 0}, "sessions"),
        ("tasks", {"people": 2.5}, "people"),
        ("tasks", {"last_month": 13}, "last_month"),
        ("tasks", {"first_month": 0}, "first_month"),
        ("tasks", {"last_month": 2}, "last_month"),
        ("tasks", {"year": 26}, "year"),
        ("tasks", {"title": " "}, "title"),
        ("tasks", {"owner_id": {"$ne": ""}}, "owner_id"),
        ("projects", {"ends": "2025-12-31"}, "ends"),
        ("projects", {"check_on": "2027-01-01"}, "ends"),
        ("projects", {"starts": "2026-02-30"}, "starts"),
        ("projects", {"yuan": -1}, "yuan"),
        ("places", {"point": "48.8584, 2.2945"}, "point"),
        ("places", {"point": "村口"}, "point"),
        ("places", {"radius": 1}, "radius"),
        ("places", {"type": "palace"}, "type"),
        ("places", {"sign": "yes"}, "sign"),
    ],
)
def test_what_makes_no_sense_is_named(
    ask: Ask, store: Store, path: str, wrong: dict[str, Any], field: str
) -> None:
    answer = ask("POST", path, {**FILED[path][0], **wrong})
    assert answer.status_code == 422
    assert answer.json["errors"][0]["field"] == field
    assert not store.database[path].count_documents({})


@pytest.mark.parametrize("who", WHO)
@pytest.mark.parametrize("path", FILED)
def test_who_may(ask: Ask, path: str, who: str) -> None:
    grants, status = WHO[who]
    body, last = FILED[path]
    key = ask("POST", path, body).json[f"{path.removesuffix('s')}_id"]
    anew = {name: value for name, value in body.items() if name != "organisation_id"}
    tries = [
        ask("POST", path, body, grants),
        ask("GET", f"{path}?organisation_id={VILLAGE}", None, grants),
        ask("PUT", f"{path}/{key}", anew, grants),
        ask("POST", f"{path}/{key}/{last}", None, grants),
    ]
    expected = [201 if status == 200 else status, status, status, status]
    assert [one.status_code for one in tries] == expected


@pytest.mark.parametrize("path", FILED)
def test_a_repeat_gets_the_first_answer(ask: Ask, store: Store, path: str) -> None:
    """Also where the process died before it could answer."""
    body, last = FILED[path]
    anew = {name: value for name, value in body.items() if name != "organisation_id"}

    def twice(way: str, where: str, what: Any, name: str) -> Any:
        first = ask(way, where, what, **{"Idempotency-Key": name})
        store.database["idempotency"].delete_many({})
        again = ask(way, where, what, **{"Idempotency-Key": name})
        assert again.json == first.json
        return first.json

    key = twice("POST", path, body, "file")[f"{path.removesuffix('s')}_id"]
    twice("PUT", f"{path}/{key}", {**anew, "title": "新名称"}, "change")
    twice("POST", f"{path}/{key}/{last}", None, "last")
    assert len(told(store, path)) == 3


@pytest.mark.parametrize("path", FILED)
def test_its_pages(app: Flask, visitor: Any, path: str) -> None:
    mine = visitor(app, HER, [("organiser", PATH)], language="en")
    noun = {"tasks": "plan item", "places": "venue", "projects": "project"}[path]
    page = mine.get(f"/desk/{path}").click(f"Add {noun}")
    assert page.html.h1.text == f"Add {noun}"
    form = page.forms[0]
    for name, value in FILED[path][0].items():
        form[name] = value if isinstance(value, bool) else str(value)
    if path == "places":
        form["map"] = "wgs84"  # the form requires the source of new coordinates
    page = form.submit().follow()
    assert FILED[path][0]["title"] in page.html.select_one("dl").text
    page = page.click("Edit")
    assert page.html.h1.text == f"Edit {noun}"
    form = page.forms[0]
    assert form["title"].value == FILED[path][0]["title"]
    form["title"] = "新名称"
    page = form.submit().follow()
    assert "Changes saved." in page.text
    assert "新名称" in page.html.select_one("dl").text
