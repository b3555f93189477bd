"""A target states no shortfall while unlinked activities could count for it."""

from datetime import UTC, datetime

import pytest

from tests.integration.registers.office_records import TASK, USER_ID, organisation_tree
from tests.integration.registers.plans.plans_helpers import COORDINATOR, LATER, MARCH, talk
from tests.unit.registers.sample_events import TOWN, VILLAGE, VILLAGE_PATH

__all__ = ["organisation_tree"]
IN_VILLAGE = {"organisation_id": VILLAGE, "organisation_path": VILLAGE_PATH}


@pytest.fixture
def call(client, bearer, clock):
    clock.now = datetime(2026, 9, 1, tzinfo=UTC)

    def send(path, body=None):
        headers = bearer(USER_ID, COORDINATOR, "en")
        method = "POST" if body else "GET"
        response = client.open(f"/api/v1{path}", method=method, json=body, headers=headers)
        assert response.status_code < 300, response.json
        return response.json

    return send


@pytest.fixture
def item(call):
    return call("/tasks", {**TASK, "organisation_id": TOWN, "courses": 2})["task_id"]


def doubtful(call):
    """Return the flagged targets of the town's item. Exactly the others are behind."""
    [item] = call(f"/plans/2026?organisation_id={TOWN}")["items"]
    assert all(bool(row["behind"]) != row["may_have_unlinked"] for row in item["targets"])
    return {row["name"] for row in item["targets"] if row["may_have_unlinked"]}


def test_only_work_of_the_right_sort_puts_a_target_in_doubt(call, item, deliver):
    deliver([talk("linked", MARCH, item), talk("coming", LATER)])
    deliver([talk("outside", MARCH, outside_plan=True)])
    assert doubtful(call) == set()
    deliver([talk("fair", MARCH)])
    assert doubtful(call) == {"sessions", "people"}
    deliver([talk("class", MARCH, title="家政技能培训班")])
    assert doubtful(call) == {"sessions", "people", "courses"}


def test_a_village_with_its_own_plan_affects_only_the_items_assigned_to_it(call, item, deliver):
    deliver([talk("fair", MARCH, **IN_VILLAGE)])
    assert "sessions" in doubtful(call)
    call("/tasks", {**TASK, "organisation_id": VILLAGE})
    assert doubtful(call) == set()
    call(f"/tasks/{item}/hand-down", {"organisation_ids": [VILLAGE]})
    assert "sessions" in doubtful(call)


@pytest.mark.parametrize("sheet", ["", "/table", "/assessment"])
def test_the_plans_pages_state_no_shortfall(app, visitor, item, deliver, sheet):
    deliver([talk("class", MARCH, title="家政技能培训班")])
    page = visitor(app, USER_ID, COORDINATOR, language="en").get(
        f"/desk/plan/2026{sheet}?organisation_id={TOWN}"
    )
    text = page.html.main.text
    assert "activities to link" in text
    assert not [words for words in ("to go", "behind schedule", "0%") if words in text]
