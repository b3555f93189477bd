"""The sweep for outdated paths runs only when there can be some."""

import pytest

from shared.background.moves import MoveSweep
from shared.replicas.volunteers import INDEXES
from tests.support.database_commands import count_examined


@pytest.fixture
def organisations(make_database):
    rows = make_database("hours")["organisations"]
    rows.insert_one({"_id": "a", "path": "/a/", "revision": 1})
    return rows


def start_worker(organisations):
    """Return a function that runs a job at some minutes, and lists those at which it swept."""
    state = {}

    def follow():
        state["swept"].append(state["minute"])
        return state["moved"]

    sweep = MoveSweep(organisations.database, follow, lambda: 60 * state["minute"])

    def run_at(*minutes, moved=0, job=MoveSweep.run_while_settling):
        state.update(swept=[], moved=moved)
        for minute in minutes:
            state["minute"] = minute
            job(sweep)
        return state["swept"]

    return run_at


def test_a_tree_that_was_never_edited_is_never_swept(organisations):
    run_at = start_worker(organisations)
    assert run_at(0, 10, 100) + run_at(101, job=MoveSweep.run_when_settled) == []


def test_a_change_is_followed_at_every_run_for_an_hour(organisations):
    run_at = start_worker(organisations)
    run_at(0)
    organisations.update_one({}, {"$inc": {"revision": 1}})
    assert run_at(12, 13, 71, 72, 81) == [12, 13, 71]


def test_a_restart_does_not_forget_a_change(organisations):
    organisations.update_one({}, {"$inc": {"revision": 1}})
    assert start_worker(organisations)(0, 1, 2) == [0, 1, 2]


def test_a_late_record_is_found_and_makes_it_look_for_more(organisations):
    organisations.update_one({}, {"$inc": {"revision": 1}})
    run_at = start_worker(organisations)
    assert run_at(0, 500, moved=0, job=MoveSweep.run_when_settled) == [500]
    assert run_at(501) == []
    assert run_at(510, moved=1, job=MoveSweep.run_when_settled) + run_at(511) == [510, 511]


def test_a_settled_tree_is_checked_without_reading_its_organisations(organisations):
    organisations.create_indexes(INDEXES["organisations"])
    organisations.insert_many({"path": f"/a/{number}/", "revision": 1} for number in range(300))
    organisations.update_one({"_id": "a"}, {"$inc": {"revision": 1}})
    run_at = start_worker(organisations)
    run_at(0)
    assert count_examined(organisations.database, lambda: run_at(100)) == (1, 0)
