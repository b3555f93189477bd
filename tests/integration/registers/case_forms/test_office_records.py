"""Plan items, projects and venues: creation, edits, completion, access and published events.

Plan items are "tasks" in the API, and venues "places". SAMPLES gives each a valid body and the step
that completes it. CALLERS gives each caller's grants and expected status. The collection "lines"
holds the rows that statistics count.

``api(method, path, body, grants)`` calls as USER_ID, by default an organiser of the village (see
office_records.py). Grants are (role, organisation path) pairs: [] is a plain volunteer, None is
signed out. ``visitor`` opens a browser with such grants.
"""

from typing import Any

import pytest
from flask import Flask

from services.registers.store import Store
from tests.integration.registers.office_records import (
    ELSEWHERE,
    PLACE,
    PROJECT,
    TASK,
    USER_ID,
    Api,
    api,
    organisation_tree,
    published_data,
)
from tests.unit.registers.sample_events import TOWN_PATH, VILLAGE, VILLAGE_PATH

__all__ = ["api", "organisation_tree"]
SAMPLES = {"tasks": (TASK, "finish"), "projects": (PROJECT, "close"), "places": (PLACE, "leave")}
CALLERS: dict[str, tuple[list[tuple[str, str]] | None, int]] = {
    "nobody": (None, 401),
    "a volunteer": ([], 403),
    "an organiser of the village": ([("organiser", VILLAGE_PATH)], 200),
    "an organiser elsewhere": ([("organiser", ELSEWHERE)], 403),
    "a coordinator of the town": ([("coordinator", TOWN_PATH)], 200),
    "a coordinator elsewhere": ([("coordinator", ELSEWHERE)], 403),
}


@pytest.mark.usefixtures("check_openapi")
@pytest.mark.parametrize("path", SAMPLES)
def test_organiser_creates_edits_and_completes_a_record(api: Api, store: Store, path: str) -> None:
    body, final_step = SAMPLES[path]
    created = api("POST", path, body)
    assert created.status_code == 201, created.text
    assert created.json.items() >= {**body, "status": "open"}.items()
    record_id = created.json[f"{path.removesuffix('s')}_id"]
    editable = {name: value for name, value in body.items() if name != "organisation_id"}
    changed = api("PUT", f"{path}/{record_id}", {**editable, "title": "新名称"})
    assert (changed.status_code, changed.json["title"]) == (200, "新名称")
    assert api("POST", f"{path}/{record_id}/{final_step}").json["status"] == "done"
    assert api("PUT", f"{path}/{record_id}", editable).status_code == 409
    events = published_data(store, path)
    assert [data["revision"] for data in events] == [1, 2, 3]
    assert [data["status"] for data in events] == ["open", "open", "done"]
    assert (events[0]["title"], events[0]["year"]) == (body["title"], body.get("year"))
    assert {data["organisation_path"] for data in events} == {VILLAGE_PATH}


@pytest.mark.usefixtures("check_openapi")
@pytest.mark.parametrize("path", SAMPLES)
def test_organiser_reopens_a_completed_record(
    app: Flask, visitor: Any, api: Api, store: Store, path: str
) -> None:
    """Reopening clears the completion, and organisers can choose the record again."""
    body, final_step = SAMPLES[path]
    created = api("POST", path, body).json
    record_id = created[f"{path.removesuffix('s')}_id"]
    assert api("POST", f"{path}/{record_id}/reopen").status_code == 409
    assert api("POST", f"{path}/{record_id}/{final_step}").json["done"]
    page = visitor(app, USER_ID, [("organiser", VILLAGE_PATH)]).get(f"/desk/{path}/{record_id}")
    page = page.forms[0].submit().follow()
    assert "修改" in page.text
    assert "处理时间" not in page.text, "the completion time is cleared"
    [reopened] = api("GET", path).json["items"]
    assert (reopened["status"], reopened["done"], bool(reopened["reopened"])) == (
        "open",
        None,
        True,
    )
    assert [data["status"] for data in published_data(store, path)] == ["open", "done", "open"]


def test_a_reopened_venue_counts_again(api: Api, store: Store) -> None:
    place_id = api("POST", "places", {**PLACE, "level": "county"}).json["place_id"]
    lines = store.database["lines"]
    before = list(lines.find().sort("_id"))
    api("POST", f"places/{place_id}/leave")
    assert lines.count_documents({"until": {"$gt": ""}}) == 2
    api("POST", f"places/{place_id}/reopen")
    assert list(lines.find().sort("_id")) == before


def test_a_venue_publishes_its_address_and_coordinates(api: Api, store: Store) -> None:
    """Maps give the longitude or the latitude first."""
    assert api("POST", "places", PLACE).status_code == 201
    [fact] = published_data(store, "places")
    assert fact["address"] == "青禾村8号"
    assert fact["place"] == {"latitude": 29.4501, "longitude": 119.8902, "radius": 100}


@pytest.mark.parametrize(
    ("path", "invalid", "field"),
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
def test_invalid_input_is_refused_naming_the_field(
    api: Api, store: Store, path: str, invalid: dict[str, Any], field: str
) -> None:
    response = api("POST", path, {**SAMPLES[path][0], **invalid})
    assert response.status_code == 422
    assert response.json["errors"][0]["field"] == field
    assert not store.database[path].count_documents({})


@pytest.mark.parametrize("caller", CALLERS)
@pytest.mark.parametrize("path", SAMPLES)
def test_only_staff_in_scope_read_and_change_records(api: Api, path: str, caller: str) -> None:
    grants, status = CALLERS[caller]
    body, final_step = SAMPLES[path]
    record_id = api("POST", path, body).json[f"{path.removesuffix('s')}_id"]
    editable = {name: value for name, value in body.items() if name != "organisation_id"}
    responses = [
        api("POST", path, body, grants),
        api("GET", f"{path}?organisation_id={VILLAGE}", None, grants),
        api("PUT", f"{path}/{record_id}", editable, grants),
        api("POST", f"{path}/{record_id}/{final_step}", None, grants),
    ]
    expected = [201 if status == 200 else status, status, status, status]
    assert [response.status_code for response in responses] == expected


@pytest.mark.parametrize("path", SAMPLES)
def test_a_retry_gets_the_first_response(api: Api, store: Store, path: str) -> None:
    """The stored response is deleted, as if the process had died before saving it."""
    body, final_step = SAMPLES[path]
    editable = {name: value for name, value in body.items() if name != "organisation_id"}

    def twice(method: str, url: str, payload: Any, name: str) -> Any:
        first = api(method, url, payload, **{"Idempotency-Key": name})
        store.database["idempotency"].delete_many({})
        again = api(method, url, payload, **{"Idempotency-Key": name})
        assert again.json == first.json
        return first.json

    record_id = twice("POST", path, body, "file")[f"{path.removesuffix('s')}_id"]
    twice("PUT", f"{path}/{record_id}", {**editable, "title": "新名称"}, "change")
    twice("POST", f"{path}/{record_id}/{final_step}", None, "last")
    assert len(published_data(store, path)) == 3


@pytest.mark.parametrize("path", SAMPLES)
def test_organiser_adds_and_edits_a_record_on_its_pages(
    app: Flask, visitor: Any, path: str
) -> None:
    browser = visitor(app, USER_ID, [("organiser", VILLAGE_PATH)], language="en")
    noun = {"tasks": "plan item", "places": "venue", "projects": "project"}[path]
    page = browser.get(f"/desk/{path}").click(f"Add {noun}")
    assert page.html.h1.text == f"Add {noun}"
    form = page.forms[0]
    for name, value in SAMPLES[path][0].items():
        form[name] = value if isinstance(value, bool) else str(value)
    if path == "places":
        form["map"] = "wgs84"  # the form requires the source of new coordinates
    page = form.submit().follow()
    assert SAMPLES[path][0]["title"] in page.html.h1.text
    page = page.click("Edit")
    assert page.html.h1.text == f"Edit {noun}"
    form = page.forms[0]
    assert form["title"].value == SAMPLES[path][0]["title"]
    form["title"] = "新名称"
    page = form.submit().follow()
    assert "Changes saved." in page.text
    assert "新名称" in page.html.h1.text


def test_a_plan_item_has_one_primary_action_and_asks_before_it_is_cancelled(
    app: Flask, visitor: Any, api: Api
) -> None:
    url = f"/desk/tasks/{api('POST', 'tasks', SAMPLES['tasks'][0]).json['task_id']}"
    page = visitor(app, USER_ID, [("organiser", VILLAGE_PATH)], language="en").get(url)
    [primary] = page.html.select("main .btn-primary")
    assert primary.text == "Mark as completed"
    assert page.html.select_one(".more-items > :last-child summary").text == "Mark as cancelled"
    cancelled = page.forms[0].submit().follow().html
    assert cancelled.select_one(".page-header .badge").text == "Cancelled"
    assert not cancelled.select("main .btn-primary"), "restoring is rare"
