"""A restore finds the event handlers that were behind at backup time and need a replay.

A backup holds no queues, so a restore decides from the workers' last status records. A snapshot has
each handler's numbers of ``waiting`` and ``dead`` (unprocessable) messages, and any ``trouble``
reaching the broker. A heartbeat lists stalled handlers as ``held``. ``AT`` is the time of the
backup.
"""

from datetime import UTC, datetime, timedelta
from typing import Any

from pymongo import MongoClient

from deploy.admin.refill import lagging_handlers
from deploy.verify.readers import open_databases
from shared.contracts.catalogue import SERVICES, SUBSCRIPTIONS
from shared.health import bus_store
from shared.storage import kernel

Client = MongoClient[dict[str, Any]]
AT = datetime(2026, 11, 21, 3, tzinfo=UTC)


def save_snapshot(client: Client, service: str, seconds_ago: int = 5, **overrides: Any) -> None:
    """Store a worker's bus snapshot. Its queues are empty unless ``queues`` is given."""
    empty = {"waiting": 0, "dead": 0}
    queues = {
        name: empty for name in SUBSCRIPTIONS if name.startswith(f"{service}.")
    } | overrides.get("queues", {})
    rows = [{"handler": handler, **counts} for handler, counts in queues.items()]
    snapshot = {"trouble": overrides.get("trouble"), "queues": rows}
    bus_store.save_snapshot(
        client[f"kindhours_{service}"], snapshot, AT - timedelta(seconds=seconds_ago)
    )


def handlers_behind(client: Client, mongo_uri: str) -> set[str]:
    return lagging_handlers(open_databases(mongo_uri).of, AT)


def test_no_handler_is_behind_on_a_healthy_system(client: Client, mongo_uri: str) -> None:
    assert handlers_behind(client, mongo_uri) == SUBSCRIPTIONS.keys(), "nobody has looked yet"
    for service in SERVICES:
        save_snapshot(client, service)
    assert handlers_behind(client, mongo_uri) == set()


def test_dead_letters_a_long_queue_or_a_stall_mark_a_handler_as_behind(
    client: Client, mongo_uri: str
) -> None:
    save_snapshot(client, "activities", queues={"activities.keep_team": {"waiting": 3, "dead": 0}})
    save_snapshot(
        client,
        "hours",
        queues={
            "hours.keep_team": {"waiting": 0, "dead": 1},
            "hours.keep_activity": {"waiting": 5_000, "dead": 0},
        },
    )
    save_snapshot(client, "notifications")
    save_snapshot(client, "volunteers")
    save_snapshot(client, "registers")
    beat = {"broker": True, "stopped": [], "held": ["notifications.tell_volunteer"]}
    kernel.record_heartbeat(client["kindhours_notifications"], "worker", beat)
    handlers = {"hours.keep_team", "hours.keep_activity", "notifications.tell_volunteer"}
    assert handlers_behind(client, mongo_uri) == handlers


def test_a_stale_snapshot_marks_all_of_a_services_handlers_as_behind(
    client: Client, mongo_uri: str
) -> None:
    save_snapshot(client, "volunteers")
    save_snapshot(client, "hours", seconds_ago=600)
    save_snapshot(client, "activities", trouble="OperationalError")
    save_snapshot(client, "notifications")
    save_snapshot(client, "registers")
    handlers = handlers_behind(client, mongo_uri)
    assert {handler.partition(".")[0] for handler in handlers} == {"hours", "activities"}
