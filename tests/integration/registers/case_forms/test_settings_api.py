"""Register layouts and form fields can be set through the API, as on the pages.

A layout is a saved choice of a register's columns. In a form's settings, ``own`` lists the custom
fields and ``without`` the disabled standard ones. A village inherits both layouts and fields from
its town. ``retry_after_crash`` sends a command, drops its stored response and sends it again.

``api(method, path, body, grants)`` calls as USER_ID, by default an organiser of the village (see
office_records.py). IN_TOWN and IN_VILLAGE are coordinators' grants.
"""

import pytest

from tests.integration.registers.office_records import USER_ID, api, organisation_tree
from tests.integration.shared.retries import retry_after_crash
from tests.unit.registers.sample_events import AT, TOWN, TOWN_PATH, VILLAGE_PATH, activity

__all__ = ["api", "organisation_tree"]
pytestmark = pytest.mark.usefixtures("check_openapi")
IN_TOWN, IN_VILLAGE = [("coordinator", TOWN_PATH)], [("coordinator", VILLAGE_PATH)]
LAYOUTS, FORM = "registers/activities/layouts", "forms/places"
AREA = {"name": "建筑面积", "kind": "measure", "choices": []}
COLUMNS = [{"name": "number"}, {"name": "sessions", "title": "场数"}, {"title": "备注"}]


def test_a_towns_layout_is_used_by_its_village_and_deleted_only_by_the_town(
    api, deliver, app, visitor
):
    deliver([activity("talk", AT)])
    layout = api("POST", LAYOUTS, {"name": "县表", "columns": COLUMNS}, IN_TOWN).json
    assert api("GET", LAYOUTS).json["items"] == [layout]
    register = f"registers/activities?layout={layout['layout_id']}"
    assert api("GET", register).json["items"] == [{"number": 1, "sessions": 1}]
    assert "场数" in visitor(app, USER_ID, IN_VILLAGE).get(f"/desk/{register}").text
    url = f"registers/layouts/{layout['layout_id']}"
    assert [api("DELETE", url, None, role).status_code for role in (IN_VILLAGE, IN_TOWN)] == [
        403,
        204,
    ]
    assert api("GET", register).status_code == 422


def test_form_fields_round_trip_with_inherited_ones(api):
    api("PATCH", FORM, {"own": [AREA]}, IN_TOWN)
    settings = api("GET", FORM)
    body = {"without": ["rooms"], "own": [*settings.json["own"], {**AREA, "name": "藏书"}]}
    condition = {"If-Match": settings.headers["ETag"]}
    assert api("PATCH", FORM, body, IN_VILLAGE, **condition).json == body
    assert api("PATCH", FORM, body, IN_VILLAGE, **condition).json["type"].endswith("changed")
    api("PATCH", FORM, {"own": []}, IN_TOWN)
    assert api("GET", FORM).json["own"] == body["own"][1:]


@pytest.mark.parametrize(
    ("method", "url", "body", "status"),
    [
        ("POST", LAYOUTS, {"name": "县表", "columns": [{"name": "colour"}]}, 422),
        ("POST", LAYOUTS, {"name": "县表", "columns": [{}]}, 422),
        ("PATCH", FORM, {"without": ["title"]}, 422),
        ("PATCH", FORM, {"without": ["rooms"], "own": [AREA, AREA]}, 422),
        ("PATCH", f"{FORM}?organisation_id={TOWN}", {"own": [AREA]}, 403),
        ("PATCH", "forms/nothing", {}, 404),
    ],
)
def test_a_refused_request_writes_nothing(api, store, method, url, body, status):
    assert api(method, url, body, IN_VILLAGE).status_code == status
    assert not [*store.database["forms"].find(), *store.database["layouts"].find()]


@pytest.mark.parametrize(
    ("method", "url", "body"),
    [("POST", LAYOUTS, {"name": "县表", "columns": COLUMNS}), ("PATCH", FORM, {"own": [AREA]})],
)
def test_a_retry_gets_the_first_response(api, store, clock, method, url, body):
    first, again = retry_after_crash(
        lambda key: api(method, url, body, IN_TOWN, **key), store.database, clock
    )
    assert again == first
