"""One of a service's workers is the leader, which publishes events and runs jobs."""

from datetime import timedelta

from shared.messaging.relay import Relay
from shared.storage import kernel
from shared.storage.mongo import Db
from shared.time.clock import system_clock


def beat(database: Db, owner: str, *, came: float, beat: float = 0) -> None:
    """Store the heartbeat of a worker that started ``came`` and last beat ``beat`` seconds ago."""
    kernel.record_heartbeat(database, owner, {})
    now = system_clock()
    times = {"since": now - timedelta(seconds=came), "at": now - timedelta(seconds=beat)}
    database[kernel.HEARTBEATS].update_one({"_id": owner}, {"$set": times})


def leaders(database: Db) -> list[str]:
    return [name for name in ("a", "b", "c") if kernel.is_leader(database, name)]


def test_the_oldest_live_worker_leads(make_database) -> None:
    database = make_database("hours")
    assert kernel.is_leader(database, "a")  # it may begin before its first beat is seen
    beat(database, "b", came=60)
    beat(database, "a", came=30)
    beat(database, "c", came=10)
    assert leaders(database) == ["b"]
    beat(database, "b", came=60, beat=20)  # killed: no more heartbeats
    assert leaders(database) == ["a"]
    kernel.remove_heartbeat(database, "a")
    assert leaders(database) == ["c"]


def test_a_restarted_worker_goes_to_the_back_of_the_line(make_database) -> None:
    database = make_database("hours")
    beat(database, "a", came=60, beat=20)
    beat(database, "b", came=30)
    kernel.remove_heartbeat(database, "a")  # as a worker does when it starts
    kernel.record_heartbeat(database, "a", {})
    assert leaders(database) == ["b"]


def test_there_is_one_leader_when_an_earlier_releases_worker_has_no_start_time(
    make_database,
) -> None:
    database = make_database("hours")
    beat(database, "a", came=60)
    database[kernel.HEARTBEATS].update_one({"_id": "a"}, {"$unset": {"since": 1}})
    beat(database, "b", came=30)
    assert len(leaders(database)) == 1


def test_a_silent_leader_is_replaced_by_the_time_of_its_second_missed_beat(make_database) -> None:
    """All workers beat at the same moments, 7.5 seconds apart, give or take a delay."""
    database = make_database("hours")
    beat(database, "a", came=60, beat=7.5)
    beat(database, "b", came=30)
    assert leaders(database) == ["a"]
    beat(database, "a", came=60, beat=13)
    assert leaders(database) == ["b"]


def test_a_leader_without_a_broker_hands_over_once_to_a_worker_that_has_one(make_database) -> None:
    database = make_database("hours")
    for name, came in (("a", 60), ("b", 30), ("c", 10)):
        beat(database, name, came=came)
        kernel.record_heartbeat(database, name, {"broker": False})
    assert not kernel.step_back(database, "a")  # nobody else could publish either
    assert leaders(database) == ["a"]

    kernel.record_heartbeat(database, "c", {"broker": True})
    assert [kernel.step_back(database, name) for name in "abab"] == [True, True, False, False]
    assert leaders(database) == ["c"]
    kernel.record_heartbeat(database, "a", {"broker": True})
    assert leaders(database) == ["c"]


def test_a_relay_is_cut_off_only_after_failing_to_connect_for_a_while(
    make_database, monkeypatch
) -> None:
    def refuse():
        relay.finish()
        raise ConnectionRefusedError

    relay = Relay(make_database("hours"), ["records"], refuse, idle_seconds=0.01)
    monkeypatch.setattr("shared.messaging.relay._CUT_OFF_SECONDS", 0)
    assert not relay.is_cut_off
    relay.run()
    assert relay.is_cut_off
    monkeypatch.setattr("shared.messaging.relay._CUT_OFF_SECONDS", 3600)
    assert not relay.is_cut_off
