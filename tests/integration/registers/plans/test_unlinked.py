"""A target states no shortfall while unlinked activities could count for it."""

from datetime import UTC, datetime

import pytest

from services.registers.core.figures.domain.figures import OUTSIDE_PLAN
from services.registers.core.figures.store.recount import mark_cancelled_activities
from services.registers.store.format import STEPS
from tests.integration.registers.office_records import TASK, USER_ID, organisation_tree
from tests.integration.registers.plans.plans_helpers import COORDINATOR, LATER, MARCH, talk
from tests.support.migrations import check_migration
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


def cancelled_class():
    return talk(
        "class",
        MARCH,
        title="家政技能培训班",
        status="cancelled",
        cancelled_at="2026-08-01T00:00:00Z",
    )


def test_a_cancelled_activity_leaves_no_doubt_as_nobody_can_link_it(call, item, deliver, store):
    deliver([cancelled_class()])
    assert store.database.lines.count_documents({"what": "session"}) == 1
    assert doubtful(call) == set()


def test_the_upgrade_marks_cancelled_activities(deliver, store, make_database):
    deliver([cancelled_class(), talk("fair", MARCH)])
    expected = list(store.database.lines.find().sort("_id"))
    marked = {row["_id"]: row for row in expected if OUTSIDE_PLAN in row.get("ids", ())}
    earlier = {
        key: row | {"ids": [link for link in row["ids"] if link != OUTSIDE_PLAN]}
        for key, row in marked.items()
    }
    store.transaction(lambda session: store.lines.put(marked, earlier, session))
    store.database.held_sums.delete_many({"links": OUTSIDE_PLAN})
    names = ("activities", "lines", "held_sums")
    before = {name: list(store.database[name].find()) for name in names}
    [step] = (step for step in STEPS if step.work is mark_cancelled_activities)
    after = check_migration(make_database("old"), step, before)
    assert after["lines"] == expected
    assert any(OUTSIDE_PLAN in sheet["links"] for sheet in after["held_sums"])


@pytest.mark.parametrize("sheet", ["", "/table", "/assessment"])
def test_the_plans_pages_state_no_shortfall(app, visitor, item, deliver, sheet):
    deliver([talk("class", MARCH, title="家政技能培训班")])
    page = visitor(app, USER_ID, COORDINATOR, language="en").get(
        f"/desk/plan/2026{sheet}?organisation_id={TOWN}"
    )
    text = page.html.main.text
    assert "Some activities are not linked yet" in text
    assert not [words for words in ("to go", "behind schedule", "0%") if words in text]
