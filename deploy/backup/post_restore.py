"""Wait for the replayed events to be consumed after a restore."""

import time

from deploy.backup.progress_bar import ProgressCallback
from deploy.verify import bus
from deploy.verify.erasures import check_erasures
from deploy.verify.findings import Finding
from deploy.verify.readers import Databases
from deploy.verify.verifier import TRANSIT_SECONDS
from services.registers.workspace.later_endings import store as case_endings
from services.volunteers.membership.later_endings import store as later_endings
from shared.contracts.catalogue import SUBSCRIPTIONS
from shared.messaging.connection import connection_to

_POLL_SECONDS = 0.5
_IN_FLIGHT_SECONDS = 5.0
"""Time allowed for in-flight events, which queue lengths do not include."""


class QueuesStalled(Exception):
    """Raised when the queues stop draining."""


def wait_until_drained(
    databases: Databases, amqp_uri: str, patience: float, on_progress: ProgressCallback
) -> None:
    """Wait for the queues to drain. Raises QueuesStalled after ``patience`` seconds of stalling."""
    peak = lowest = _count_queued(amqp_uri)
    progressed_at = idle_since = time.monotonic()
    while time.monotonic() - idle_since < _IN_FLIGHT_SECONDS:
        waiting = _count_queued(amqp_uri) + later_endings.count_pending(databases.volunteers)
        waiting += case_endings.count_pending(databases.registers)
        if waiting or bus.check_outboxes(databases):
            idle_since = time.monotonic()
        if waiting < lowest or not waiting:
            lowest = waiting
            progressed_at = time.monotonic()
        if time.monotonic() - progressed_at > patience:
            raise QueuesStalled
        peak = max(peak, waiting)
        on_progress(peak - waiting, peak)
        time.sleep(_POLL_SECONDS)


def wait_for_erasures(databases: Databases) -> list[Finding]:
    """Wait for the account deletions that the backup caught midway; return those that remain."""
    until = time.monotonic() + TRANSIT_SECONDS
    while (findings := check_erasures(databases)) and time.monotonic() < until:
        time.sleep(_POLL_SECONDS)
    return findings


def _count_queued(amqp_uri: str) -> int:
    with connection_to(amqp_uri) as connection:
        channel = connection.default_channel
        queues = (channel.queue_declare(handler, passive=True) for handler in SUBSCRIPTIONS)
        return sum(int(queue.message_count) for queue in queues)
