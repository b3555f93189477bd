"""What lies quiet is named once to whom it belongs."""

from datetime import UTC, datetime
from typing import Any

import pytest

from services.registers.office.cases.jobs import send_reminders
from services.registers.settings import RegistersSettings
from services.registers.store import Store
from shared.storage.outbox import unpack_events
from tests.conftest import SettableClock
from tests.contexts import context_of
from tests.integration.registers.conftest import Deliver
from tests.integration.registers.office_records import HER, PLACE, PROJECT, TASK, Ask, ask, tree
from tests.integration.registers.plans.test_plans import talk
from tests.unit.registers.sample_events import PATH, VILLAGE

__all__ = ["ask", "tree"]
RECORDED = datetime(2026, 3, 1, 4, tzinfo=UTC)
SOON = datetime(2026, 5, 12, 4, tzinfo=UTC)


@pytest.fixture
def remind(store: Store, clock: SettableClock) -> Any:
    context = context_of(store, clock, RegistersSettings())
    return lambda: send_reminders(context=context)


def told(store: Store, path: str, name: str) -> list[dict[str, Any]]:
    rows = store.database[path].find()
    facts = [one for row in rows for one in unpack_events(row.get("outbox", ()))]
    return [one["data"] for one in facts if one["type"] == f"registers.{name}"]


def test_an_item_that_ends_soon_without_activities(
    ask: Ask, store: Store, clock: SettableClock, deliver: Deliver, remind: Any
) -> None:
    """Those of one owner together; what has an activity, ends later or is done is not named."""
    clock.now = RECORDED
    keys = {
        name: ask("POST", "tasks", {**TASK, "title": name, "last_month": month}).json["task_id"]
        for name, month in {"甲": 5, "乙": 5, "有": 5, "后": 6, "完": 5}.items()
    }
    ask("POST", f"tasks/{keys['完']}/finish")
    deliver([talk("one", RECORDED, keys["有"])])
    clock.now = datetime(2026, 5, 9, 4, tzinfo=UTC)
    assert remind() == 0
    clock.now = SOON
    assert (remind(), remind()) == (1, 0)
    [said] = told(store, "tasks", "tasks_due")
    assert said == {"volunteer_id": HER, "titles": ["甲", "乙"], "last_day": "2026-05-31"}


def test_the_days_of_a_project(ask: Ask, store: Store, clock: SettableClock, remind: Any) -> None:
    """Each once, a week ahead; what was done in time is not named."""
    clock.now = RECORDED
    for title in ("甲", "乙"):
        key = ask("POST", "projects", {**PROJECT, "title": title}).json["project_id"]
    for day, reminded in ((22, 0), (23, 1), (29, 0)):
        clock.now = datetime(2026, 6, day, 4, tzinfo=UTC)
        assert remind() == reminded
    ask("POST", f"projects/{key}/check")
    ask("POST", f"projects/{key}/close")
    clock.now = datetime(2026, 12, 28, 4, tzinfo=UTC)
    assert (remind(), remind()) == (1, 0)
    assert told(store, "projects", "projects_due") == [
        {"volunteer_id": HER, "titles": ["甲", "乙"], "last_day": "2026-06-30"},
        {"volunteer_id": HER, "titles": ["甲"], "last_day": "2026-12-31"},
    ]


def test_the_last_days_of_a_call(ask: Ask, store: Store, clock: SettableClock, remind: Any) -> None:
    """Each once, a day ahead; of a call that is over none."""
    clock.now = RECORDED
    body = {"organisation_id": VILLAGE, "yuan": 1, "starts": "2026-03-01"}
    for title in ("甲", "乙"):
        made = ask("POST", "calls", {**body, "title": title}, [("coordinator", PATH)])
    for day, reminded in ((3, 0), (4, 1), (5, 0)):
        clock.now = datetime(2026, 3, day, 4, tzinfo=UTC)
        assert remind() == reminded
    ask("POST", f"calls/{made.json['call_id']}/finish", None, [("coordinator", PATH)])
    for day, reminded in ((6, 1), (7, 0), (9, 1), (10, 0), (11, 0)):
        clock.now = datetime(2026, 3, day, 4, tzinfo=UTC)
        assert remind() == reminded
    assert [(one["titles"], one["last_day"]) for one in told(store, "calls", "calls_due")] == [
        (["甲", "乙"], "2026-03-05"),
        (["甲"], "2026-03-07"),
        (["甲"], "2026-03-10"),
    ]


def test_a_place_where_nothing_was_held(
    ask: Ask, store: Store, clock: SettableClock, deliver: Deliver, remind: Any
) -> None:
    """Again only after something was held there."""
    clock.now = RECORDED
    key = ask("POST", "places", {**PLACE, "keeper_id": HER}).json["place_id"]
    ask("POST", "places", {**PLACE, "title": "没有负责人"})
    clock.now = SOON
    assert (remind(), remind()) == (1, 0)
    held = talk("one", SOON)
    held["data"]["place_id"] = key
    deliver([held])
    assert remind() == 0
    clock.now = datetime(2026, 7, 12, 4, tzinfo=UTC)
    assert (remind(), remind()) == (1, 0)
    said = told(store, "places", "places_unused")
    assert said == [{"volunteer_id": HER, "titles": [PLACE["title"]], "days": 60}] * 2
