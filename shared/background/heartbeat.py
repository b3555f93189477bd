"""A worker's heartbeat, which reports its state and finds out whether it is the leader."""

import os
import signal
import time
from collections.abc import Callable

from shared.memory import MemorySweeper
from shared.messaging.batch_handler import list_consumers
from shared.messaging.relay import Relay
from shared.observability import logs, watchdog
from shared.storage import kernel
from shared.storage.format import Format, find_incompatibility
from shared.storage.mongo import Db, Document

_PAUSE_SECONDS = 7.5
_FIRST_PAUSE_SECONDS = 0.2
_HELD_AFTER_RETRIES = 9  # about half a minute


class Heartbeat:
    """The heartbeat loop, which also checks whether the process should keep running.

    ``leads`` is True if this worker is the leader. Set ``relay`` before running the loop.
    """

    idle = True

    def __init__(
        self, database: Db, owner: str, required_format: Format, *, can_continue: Callable[[], bool]
    ) -> None:
        self._database = database
        self._can_continue = can_continue
        self._owner = owner
        self._required_format = required_format
        self.leads = kernel.is_leader(database, owner)
        self.relay: Relay

    def finish(self) -> None:
        """Do nothing: heartbeats continue until shutdown."""

    def run(self) -> None:
        """Send heartbeats, more often at first so that readiness is reported quickly."""
        pause = _FIRST_PAUSE_SECONDS
        memory = MemorySweeper()
        while True:
            try:
                with watchdog.watch("heartbeat"):
                    self._beat()
            except Exception as error:
                logs.logger().warning("no beat", reason=error)
            memory.sweep()
            # All workers beat at the same moments, so that MongoDB wakes once for all of them.
            time.sleep(pause - time.time() % pause)
            pause = min(pause * 1.5, _PAUSE_SECONDS)

    def _beat(self) -> None:
        database = self._database
        if reason := find_incompatibility(database, self._required_format):
            logs.logger().error("ending: the data changes its format", reason=reason)
            os.kill(os.getpid(), signal.SIGTERM)
            return
        kernel.record_heartbeat(database, self._owner, self._describe_state())
        if self.relay.is_cut_off and kernel.step_back(database, self._owner):
            logs.logger().warning("no broker: another worker takes precedence")
        self.leads = kernel.is_leader(database, self._owner)
        if not self._can_continue():
            logs.logger().error("another process has the place of this one")
            os._exit(1)

    def _describe_state(self) -> Document:
        """Return the fields from which shared/health/states.py derives the service's status."""
        consumers = list_consumers()
        running = [consumer for consumer in consumers if not consumer.stopped_because]
        return {
            "broker": self.relay.connected and all(consumer.connected for consumer in running),
            "stopped": [consumer.handler for consumer in consumers if consumer.stopped_because],
            "held": [
                consumer.handler for consumer in consumers if consumer.holds >= _HELD_AFTER_RETRIES
            ],
            "stuck": sorted(
                watchdog.stalled_tasks() & {consumer.handler for consumer in consumers}
            ),
            "late": [consumer.handler for consumer in running if consumer.is_late],
            "delay_seconds": int(max((consumer.delay_seconds for consumer in running), default=0)),
            "relayed_at": self.relay.relayed_at,
        }
