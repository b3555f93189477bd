"""Owners get one reminder of an approaching deadline or an unused venue.

``remind()`` runs the reminder job and returns how many reminders it sent, so ``(remind(), remind())
== (1, 0)`` means one reminder and no repeat. Plan items are "tasks" in the API, and venues
"places". A call invites applications for projects.

``api(method, path, body, grants)`` calls as USER_ID, by default an organiser of the village (see
office_records.py).
"""

from datetime import UTC, datetime
from typing import Any

import pytest

from services.registers.settings import RegistersSettings
from services.registers.store import Store
from services.registers.workspace.reminders.cases import send_reminders
from shared.storage.outbox import unpack_events
from tests.integration.registers.conftest import Deliver
from tests.integration.registers.office_records import (
    PLACE,
    PROJECT,
    TASK,
    USER_ID,
    Api,
    api,
    organisation_tree,
)
from tests.integration.registers.plans.plans_helpers import talk
from tests.support.contexts import make_context
from tests.support.settable_clock import SettableClock
from tests.unit.registers.sample_events import VILLAGE, VILLAGE_PATH

__all__ = ["api", "organisation_tree"]
RECORDED = datetime(2026, 3, 1, 4, tzinfo=UTC)
SOON = datetime(2026, 5, 12, 4, tzinfo=UTC)


@pytest.fixture
def remind(store: Store, clock: SettableClock) -> Any:
    context = make_context(store, clock, RegistersSettings())
    return lambda: send_reminders(context=context)


def published_reminders(store: Store, path: str, name: str) -> list[dict[str, Any]]:
    rows = store.database[path].find()
    events = [event for row in rows for event in unpack_events(row.get("outbox", ()))]
    return [event["data"] for event in events if event["type"] == f"registers.{name}"]


def test_owner_is_reminded_of_plan_items_that_end_soon_without_activities(
    api: Api, store: Store, clock: SettableClock, deliver: Deliver, remind: Any
) -> None:
    """One reminder lists them all, except items with activities, later ends or done status."""
    clock.now = RECORDED
    keys = {
        name: api("POST", "tasks", {**TASK, "title": name, "last_month": month}).json["task_id"]
        for name, month in {"甲": 5, "乙": 5, "有": 5, "后": 6, "完": 5}.items()
    }
    api("POST", f"tasks/{keys['完']}/finish")
    deliver([talk("one", RECORDED, keys["有"])])
    clock.now = datetime(2026, 5, 9, 4, tzinfo=UTC)
    assert remind() == 0
    clock.now = SOON
    assert (remind(), remind()) == (1, 0)
    [reminder] = published_reminders(store, "tasks", "tasks_due")
    assert reminder == {"volunteer_id": USER_ID, "titles": ["甲", "乙"], "last_day": "2026-05-31"}


def test_owner_is_reminded_again_of_a_postponed_plan_item(
    api: Api, store: Store, clock: SettableClock, remind: Any
) -> None:
    clock.now = SOON
    task_id = api("POST", "tasks", {**TASK, "last_month": 5}).json["task_id"]
    assert remind() == 1
    editable = {name: value for name, value in TASK.items() if name != "organisation_id"}
    assert api("PUT", f"tasks/{task_id}", {**editable, "last_month": 6}).status_code == 200
    assert remind() == 0
    clock.now = datetime(2026, 6, 12, 4, tzinfo=UTC)
    assert (remind(), remind()) == (1, 0)
    reminders = published_reminders(store, "tasks", "tasks_due")
    assert [reminder["last_day"] for reminder in reminders] == ["2026-05-31", "2026-06-30"]


def test_owner_is_reminded_once_of_a_projects_review_and_end(
    api: Api, store: Store, clock: SettableClock, remind: Any
) -> None:
    """Each reminder comes a week ahead, unless the step is already done."""
    clock.now = RECORDED
    for title in ("甲", "乙"):
        project_id = api("POST", "projects", {**PROJECT, "title": title}).json["project_id"]
    for day, reminded in ((22, 0), (23, 1), (29, 0)):
        clock.now = datetime(2026, 6, day, 4, tzinfo=UTC)
        assert remind() == reminded
    api("POST", f"projects/{project_id}/check")
    api("POST", f"projects/{project_id}/close")
    clock.now = datetime(2026, 12, 28, 4, tzinfo=UTC)
    assert (remind(), remind()) == (1, 0)
    assert published_reminders(store, "projects", "projects_due") == [
        {"volunteer_id": USER_ID, "titles": ["甲", "乙"], "last_day": "2026-06-30"},
        {"volunteer_id": USER_ID, "titles": ["甲"], "last_day": "2026-12-31"},
    ]


def test_owner_is_reminded_once_of_each_deadline_of_a_call(
    api: Api, store: Store, clock: SettableClock, remind: Any
) -> None:
    """Each reminder comes a day ahead, unless the call is finished."""
    clock.now = RECORDED
    body = {"organisation_id": VILLAGE, "yuan": 1, "starts": "2026-03-01"}
    for title in ("甲", "乙"):
        created = api("POST", "calls", {**body, "title": title}, [("coordinator", VILLAGE_PATH)])
    for day, reminded in ((3, 0), (4, 1), (5, 0)):
        clock.now = datetime(2026, 3, day, 4, tzinfo=UTC)
        assert remind() == reminded
    api("POST", f"calls/{created.json['call_id']}/finish", None, [("coordinator", VILLAGE_PATH)])
    for day, reminded in ((6, 1), (7, 0), (9, 1), (10, 0), (11, 0)):
        clock.now = datetime(2026, 3, day, 4, tzinfo=UTC)
        assert remind() == reminded
    assert [
        (reminder["titles"], reminder["last_day"])
        for reminder in published_reminders(store, "calls", "calls_due")
    ] == [
        (["甲", "乙"], "2026-03-05"),
        (["甲"], "2026-03-07"),
        (["甲"], "2026-03-10"),
    ]


def test_keeper_is_reminded_of_an_unused_venue(
    api: Api, store: Store, clock: SettableClock, deliver: Deliver, remind: Any
) -> None:
    """Another reminder comes only after an activity there."""
    clock.now = RECORDED
    place_id = api("POST", "places", {**PLACE, "keeper_id": USER_ID}).json["place_id"]
    api("POST", "places", {**PLACE, "title": "没有负责人"})
    clock.now = SOON
    assert (remind(), remind()) == (1, 0)
    held = talk("one", SOON)
    held["data"]["place_id"] = place_id
    deliver([held])
    assert remind() == 0
    clock.now = datetime(2026, 7, 12, 4, tzinfo=UTC)
    assert (remind(), remind()) == (1, 0)
    reminders = published_reminders(store, "places", "places_unused")
    assert reminders == [{"volunteer_id": USER_ID, "titles": [PLACE["title"]], "days": 60}] * 2
