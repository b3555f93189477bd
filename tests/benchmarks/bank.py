"""Kindhours' hour bank by itself, without the bus: the one place that knows how to make it."""

from services.hours.consumers import handlers
from services.hours.settings import HoursSettings
from services.hours.store import Store
from shared.contracts.envelope import Event
from shared.messaging.batch import process_events
from shared.messaging.outcomes import Done
from shared.time.clock import system_clock
from tests.benchmarks.job import Db
from tests.support.contexts import make_context

HANDLER = "hours.credit_attendance"


class Bank:
    """The handler that credits attendances, over a database of its own with all its indexes."""

    def __init__(self, database: Db) -> None:
        self.database = database
        self.store = Store(database)
        self.store.prepare()
        self._handler = handlers(
            make_context(store=self.store, clock=system_clock, settings=HoursSettings())
        )[HANDLER]

    def credit(self, events: list[Event]) -> bool:
        """Settle one batch as the consumer does; whether all of it was done."""
        return process_events(HANDLER, self._handler, events) == [Done()] * len(events)
