"""Who gets the whole past again when the queues are lost: whoever was behind."""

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


def look(client: Client, service: str, seconds_ago: int = 5, **seen: Any) -> None:
    """What the worker of a service wrote down; its queues are empty unless ``queues`` says more."""
    empty = {"waiting": 0, "dead": 0}
    queues = {one: empty for one in SUBSCRIPTIONS if one.startswith(f"{service}.")} | seen.get(
        "queues", {}
    )
    rows = [{"handler": handler, **counts} for handler, counts in queues.items()]
    found = {"trouble": seen.get("trouble"), "queues": rows}
    bus_store.save_snapshot(
        client[f"kindhours_{service}"], found, AT - timedelta(seconds=seconds_ago)
    )


def late(client: Client, mongo_uri: str) -> set[str]:
    return lagging_handlers(open_databases(mongo_uri).of, AT)


def test_nobody_where_all_went_well(client: Client, mongo_uri: str) -> None:
    assert late(client, mongo_uri) == SUBSCRIPTIONS.keys(), "nobody has looked yet"
    for service in SERVICES:
        look(client, service)
    assert late(client, mongo_uri) == set()


def test_who_had_dead_letters_a_long_queue_or_stood_still(client: Client, mongo_uri: str) -> None:
    look(client, "activities", queues={"activities.keep_team": {"waiting": 3, "dead": 0}})
    look(
        client,
        "hours",
        queues={
            "hours.keep_team": {"waiting": 0, "dead": 1},
            "hours.keep_activity": {"waiting": 5_000, "dead": 0},
        },
    )
    look(client, "notifications")
    look(client, "volunteers")
    look(client, "registers")
    beat = {"broker": True, "stopped": [], "held": ["notifications.tell_volunteer"]}
    kernel.record_heartbeat(client["kindhours_notifications"], "worker", beat)
    found = {"hours.keep_team", "hours.keep_activity", "notifications.tell_volunteer"}
    assert late(client, mongo_uri) == found


def test_all_of_a_service_that_had_not_looked_of_late(client: Client, mongo_uri: str) -> None:
    look(client, "volunteers")
    look(client, "hours", seconds_ago=600)
    look(client, "activities", trouble="OperationalError")
    look(client, "notifications")
    look(client, "registers")
    found = late(client, mongo_uri)
    assert {one.partition(".")[0] for one in found} == {"hours", "activities"}
