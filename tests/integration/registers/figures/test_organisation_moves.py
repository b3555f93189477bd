"""An organisation that moved keeps what it did, and counts it where it stands now."""

from typing import Any

import pytest

from services.registers.office.operations import follow_moves
from services.registers.store import Store
from tests.contexts import context_of
from tests.integration.registers.conftest import Deliver
from tests.integration.registers.figures.season import JULY, season, state_of
from tests.integration.registers.office_records import PLACE, PROJECT, TASK, Ask, ask, tree
from tests.unit.registers import sample_events
from tests.unit.registers.sample_events import ABOVE, PATH, TOWN, VILLAGE, event

__all__ = ["ask", "tree"]
OTHER = "f" * 24
THERE = f"/{OTHER}/{VILLAGE}/"
ALL = [("coordinator", ABOVE), ("coordinator", f"/{OTHER}/")]
KNOWN = {"organisation_id": VILLAGE, "path": THERE, "name": "青禾村", "status": "active"}


@pytest.fixture
def moved(ask: Ask, deliver: Deliver, store: Store) -> Store:
    """The village goes from one town to another, after all that was done in it."""
    deliver(season())
    for path, body in (("tasks", TASK), ("projects", PROJECT), ("places", PLACE)):
        assert ask("POST", path, body).status_code == 201
    known = {"organisation_id": OTHER, "path": f"/{OTHER}/", "name": "白石镇", "status": "active"}
    deliver([event(sample_events.volunteers.OrganisationChanged, **known)])
    assert ask("POST", "reports/2026/send", None, [("coordinator", PATH)]).status_code == 200
    deliver([event(sample_events.volunteers.OrganisationChanged, **KNOWN, revision=9)])
    assert follow_moves(context=context_of(store=store)) > 0
    return store


def texts(ask: Ask, organisation_id: str) -> Any:
    found = ask("GET", f"reports/2026?organisation_id={organisation_id}", None, ALL).json
    return [one["text"] for one in found["sentences"]]


def test_its_year_goes_with_it(ask: Ask, moved: Store) -> None:
    [held, *_] = texts(ask, OTHER)
    assert held.startswith("1 session held, 120 people reached")
    assert texts(ask, TOWN) == []
    assert follow_moves(context=context_of(store=moved)) == 0
    for name in ("tasks", "projects", "places", "reports"):
        assert moved.database[name].distinct("organisation_path") == [THERE], name


def test_what_is_heard_later_counts_there_too(ask: Ask, moved: Store, deliver: Deliver) -> None:
    """The activity still says where it was published."""
    deliver([sample_events.activity("talk", JULY, revision=8, organisation_path=PATH)])
    assert texts(ask, OTHER)[0] == "1 session held."
    assert texts(ask, TOWN) == []


def test_a_refill_may_tell_of_the_tree_last(ask: Ask, moved: Store, deliver: Deliver) -> None:
    before = texts(ask, OTHER)[:4]
    for name in (*state_of(moved), "organisations", "activities"):
        moved.database[name].delete_many({})
    deliver(season())
    town = {**KNOWN, "organisation_id": OTHER, "path": f"/{OTHER}/"}
    for known in (town, KNOWN):
        deliver([event(sample_events.volunteers.OrganisationChanged, **known, revision=9)])
    follow_moves(context=context_of(store=moved))
    assert texts(ask, OTHER)[:4] == before
    assert PATH not in moved.database["months"].distinct("path")
