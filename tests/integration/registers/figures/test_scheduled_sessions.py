"""A session scheduled for the first day of a period counts only once that day has come.

In a plan target, ``reached`` counts the sessions held and ``arranged`` includes the scheduled ones.
``api(method, path, body, grants)`` calls as USER_ID, by default an organiser of the village (see
office_records.py). Grants are (role, organisation path) pairs: [] is a plain volunteer, None is
signed out. ``visitor`` opens a browser with such grants.
"""

from datetime import UTC, datetime
from typing import Any

import pytest
from flask import Flask

from tests.integration.registers.conftest import Deliver
from tests.integration.registers.office_records import PROJECT, USER_ID, Api, api, organisation_tree
from tests.support.settable_clock import SettableClock
from tests.unit.registers import sample_events
from tests.unit.registers.sample_events import TOWN, TOWN_PATH, VILLAGE, VILLAGE_PATH

__all__ = ["api", "organisation_tree"]
NEW_YEAR = datetime(2027, 1, 1, 1, 0, tzinfo=UTC)
ITEM = {
    "title": "新年慰问", "organisation_id": VILLAGE, "year": 2027, "first_month": 1,
    "last_month": 12, "sessions": 4,
}  # fmt: skip


@pytest.fixture
def project(api: Api, deliver: Deliver) -> str:
    """Create a project and a plan item with a session on New Year's Day."""
    days = {"starts": "2027-01-01", "check_on": None, "ends": "2027-12-31"}
    project_id: str = api("POST", "projects", {**PROJECT, **days}).json["project_id"]
    task_id = api("POST", "tasks", ITEM).json["task_id"]
    deliver([sample_events.activity("one", NEW_YEAR, belongs_to=[project_id, task_id])])
    return project_id


@pytest.mark.parametrize(("now", "held"), [("2026-12-31", 0), ("2027-01-01", 1)])
def test_a_scheduled_session_counts_as_held_only_from_its_day(
    app: Flask, visitor: Any, api: Api, clock: SettableClock, project: str, now: str, held: int
) -> None:
    clock.now = datetime.fromisoformat(f"{now}T12:00:00+08:00")
    grants = [("coordinator", TOWN_PATH)]
    sentences = api("GET", f"reports/2027?organisation_id={TOWN}", None, grants).json["sentences"]
    assert len([sentence for sentence in sentences if "session held" in sentence["text"]]) == held
    year = "first=2027-01-01&last=2027-12-31"
    assert api("GET", f"figures?what=session&{year}", None, grants).json["value"] == held
    [item] = api("GET", f"plans/2027?organisation_id={VILLAGE}", None, grants).json["items"]
    [target] = item["targets"]
    assert (target["reached"], target["arranged"]) == (held, 1)
    browser = visitor(app, USER_ID, [("coordinator", VILLAGE_PATH)])
    pages = [f"/desk/tasks/{item['task_id']}", f"/desk/projects/{project}"]
    for page in pages:
        assert len(browser.get(page).html.select("#history a[href^='/organise/']")) == held, page
    for page in pages if held else pages[:1]:  # a project omits a figure of zero
        session_list = browser.get(page).click(
            href="what=session.*take=rows|take=rows.*what=session"
        )
        assert len(session_list.html.select("main tbody tr")) == held, page
