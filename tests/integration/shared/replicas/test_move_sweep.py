"""The job that corrects stored paths runs often only while the tree is changing."""

import pytest

from shared.replicas.moves import MoveSweep


@pytest.fixture
def organisations(make_database):
    rows = make_database("hours")["organisations"]
    rows.insert_one({"_id": "a", "path": "/a/", "revision": 1})
    return rows


def start_worker(organisations):
    """Return a function that runs the job at some minutes, and lists those at which it swept."""
    state = {}

    def follow():
        state["swept"].append(state["minute"])
        return state["moved"]

    sweep = MoveSweep(organisations.database, follow, lambda: 60 * state["minute"])

    def run_at(*minutes, moved=0):
        state.update(swept=[], moved=moved)
        for minute in minutes:
            state["minute"] = minute
            sweep()
        return state["swept"]

    return run_at


def test_a_change_is_followed_at_every_run_for_an_hour(organisations):
    run_at = start_worker(organisations)
    assert run_at(0, 1, 9, 10, 11) == [0, 10]
    organisations.update_one({}, {"$inc": {"revision": 1}})
    assert run_at(12, 13, 71, 72, 81) == [12, 13, 71, 81]


def test_a_restart_does_not_forget_a_change(organisations):
    organisations.update_one({}, {"$inc": {"revision": 1}})
    assert start_worker(organisations)(0, 1, 2) == [0, 1, 2]


def test_an_outdated_record_makes_it_look_for_more(organisations):
    run_at = start_worker(organisations)
    assert run_at(0, moved=1) + run_at(1, 2) == [0, 1, 2]
