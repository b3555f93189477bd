"""What is arranged for the first day of a period counts once that day is there, not before."""

from datetime import UTC, datetime
from typing import Any

import pytest
from flask import Flask

from tests.conftest import SettableClock
from tests.integration.registers.conftest import Deliver
from tests.integration.registers.office_records import HER, PROJECT, Ask, ask, tree
from tests.unit.registers import sample_events
from tests.unit.registers.sample_events import ABOVE, PATH, TOWN, VILLAGE

__all__ = ["ask", "tree"]
NEW_YEAR = datetime(2027, 1, 1, 1, 0, tzinfo=UTC)
ITEM = {
    "title": "新年慰问", "organisation_id": VILLAGE, "year": 2027, "first_month": 1,
    "last_month": 12, "sessions": 4,
}  # fmt: skip


@pytest.fixture
def project(ask: Ask, deliver: Deliver) -> str:
    """It begins on New Year's Day, with a session."""
    days = {"starts": "2027-01-01", "check_on": None, "ends": "2027-12-31"}
    key: str = ask("POST", "projects", {**PROJECT, **days}).json["project_id"]
    task = ask("POST", "tasks", ITEM).json["task_id"]
    deliver([sample_events.activity("one", NEW_YEAR, belongs_to=[key, task])])
    return key


@pytest.mark.parametrize(("now", "held"), [("2026-12-31", 0), ("2027-01-01", 1)])
def test_what_is_arranged_is_not_held(
    app: Flask, visitor: Any, ask: Ask, clock: SettableClock, project: str, now: str, held: int
) -> None:
    clock.now = datetime.fromisoformat(f"{now}T12:00:00+08:00")
    grants = [("coordinator", ABOVE)]
    said = ask("GET", f"reports/2027?organisation_id={TOWN}", None, grants).json["sentences"]
    assert len([one for one in said if "session held" in one["text"]]) == held
    year = "first=2027-01-01&last=2027-12-31"
    assert ask("GET", f"figures?what=session&{year}", None, grants).json["value"] == held
    [item] = ask("GET", f"plans/2027?organisation_id={VILLAGE}", None, grants).json["items"]
    [target] = item["targets"]
    assert (target["reached"], target["arranged"]) == (held, 1)
    mine = visitor(app, HER, [("coordinator", PATH)])
    for page in (f"/desk/projects/{project}", f"/desk/tasks/{item['task_id']}"):
        opened = mine.get(page).click(href="what=session.*take=rows|take=rows.*what=session")
        assert len(opened.lxml.xpath("//main//li")) == held, page
