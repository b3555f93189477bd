"""Wait until the system has processed all events, then run the consistency checks."""

import time
from collections.abc import Sequence

from kombu.exceptions import OperationalError
from pymongo.errors import PyMongoError

from deploy.verify import bus
from deploy.verify.messages import count_required_messages
from deploy.verify.readers import EARNS_HOURS, Databases, Db, Document
from deploy.verify.verifier import Evidence, Verdict, verify
from services.notifications.channels.domain.channels import KINDS_WITHOUT_EVENT
from shared.storage import outbox

_POLL_SECONDS = 0.2


def is_idle(databases: Databases, amqp_uri: str) -> bool:
    """Check that outboxes and queues are empty and all expected credits and messages exist.

    Only compares counts, so it is cheap to poll; the counts also reveal in-flight events. Returns
    False while MongoDB or the broker is unreachable.
    """
    try:
        return _counts_match(databases, amqp_uri)
    except (PyMongoError, OSError, OperationalError):
        return False


def are_replicas_current(databases: Databases) -> bool:
    """Check that all replicas of volunteers, organisations and teams are up to date."""
    try:
        return not bus.check_outboxes(databases) and not bus.check_replicas(databases)
    except PyMongoError:
        return False


def _counts_match(databases: Databases, amqp_uri: str) -> bool:
    if bus.check_outboxes(databases) or bus.check_queues(amqp_uri):
        return False
    events = count_required_messages(databases)
    of_events = {"kind": {"$nin": KINDS_WITHOUT_EVENT}}
    if databases.notifications["messages"].count_documents(of_events) < events:
        return False
    # Each check-out is either credited, or held until its volunteer's identity is confirmed.
    chains = _count_published(databases.hours, ["hours.hours_credited"])
    held = databases.hours["unidentified"].count_documents({})
    return chains + held >= _closed_intervals(databases)


def _count_published(database: Db, types: Sequence[str]) -> int:
    return sum(1 for _ in outbox.history(database, types))


def _closed_intervals(databases: Databases) -> int:
    steps: list[Document] = [
        {"$match": {"intervals.attendance_id": {"$exists": True}, **EARNS_HOURS}},
        {"$group": {"_id": None, "all": {"$sum": {"$size": "$intervals"}}}},
    ]
    totals = next(databases.activities["sign_ups"].aggregate(steps), {"all": 0})
    return int(totals["all"])


def verify_when_idle(
    databases: Databases, amqp_uri: str, evidence: Evidence, *, patience: float = 60
) -> tuple[Verdict, float]:
    """Return the verdict and the seconds the system took to become idle.

    Failed checks are retried for ``patience`` seconds, because the idle check does not detect a
    correction in flight.
    """
    started = time.monotonic()
    while not is_idle(databases, amqp_uri) and time.monotonic() - started < patience:
        time.sleep(_POLL_SECONDS)
    while True:
        settled = time.monotonic() - started
        verdict = verify(databases, amqp_uri, evidence)
        if verdict.exact or time.monotonic() - started > patience:
            return verdict, settled
        time.sleep(_POLL_SECONDS)
