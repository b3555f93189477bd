"""Stand in for RabbitMQ and the workers: carry events from outboxes to handlers, and run jobs."""

from collections.abc import Callable, Collection
from dataclasses import dataclass, field
from importlib import import_module
from random import Random

from shared.background.following import Follower
from shared.contracts.catalogue import SERVICES, SUBSCRIPTIONS
from shared.contracts.envelope import Event
from shared.messaging.batch import process_events
from shared.messaging.outcomes import Hold, Poison
from shared.storage import outbox
from shared.storage.read_cache import cached_reads
from tests.simulation.system import System
from tests.simulation.violations import Violation, crash

_OUTBOXES = {service: import_module(f"services.{service}.store").OUTBOXES for service in SERVICES}
_SUBSCRIBED = {name: {kind.type for kind in kinds} for name, kinds in SUBSCRIPTIONS.items()}
_PROMPT_JOB_SECONDS = 5
_MAX_ROUNDS = 30
_HELD_BACK, _REPEATED = 0.25, 3


@dataclass
class _JobState:
    """A job, by its position among its service's jobs, and the collections that it has used."""

    service: str
    index: int
    inputs: set[tuple[str, str]] = field(default_factory=set)
    has_new_input: bool = True


class Bus:
    """The events in flight. ``published`` lists all events of this history, in order."""

    def __init__(self, system: System, report: Callable[[Violation], None]) -> None:
        self._system, self._report = system, report
        self.published: list[Event] = []
        self._queued: list[tuple[str, Event]] = []
        self._delivered: list[tuple[str, Event]] = []
        self._changed_outboxes: set[tuple[str, str]] = set()
        self._jobs = [
            _JobState(service, index)
            for service in SERVICES
            for index in range(len(system.jobs[service]))
        ]
        self._holds: dict[str, Hold] = {}

    @property
    def is_settled(self) -> bool:
        """Whether every service has processed every change."""
        self.note_writes()
        return not (self._queued or self._changed_outboxes)

    @property
    def is_idle(self) -> bool:
        """Whether the frequent jobs, too, have processed every change."""
        return self.is_settled and not self._due_jobs()

    def _due_jobs(self) -> list[_JobState]:
        return [state for state in self._jobs if state.has_new_input and self._is_frequent(state)]

    def note_writes(self) -> set[str]:
        """Return the collections written since the last call, as "service.collection"."""
        services = self._system.service_of_database
        written = {(services[name], collection) for name, collection in self._system.writes.take()}
        self._changed_outboxes |= {row for row in written if row[1] in _OUTBOXES[row[0]]}
        for state in self._jobs if written else ():
            state.has_new_input |= not state.inputs.isdisjoint(written)
        return {".".join(row) for row in written}

    def settle(self, *, all_jobs: bool = False) -> None:
        """Deliver all events in order and run the frequent jobs, until nothing changes.

        A job runs again only if a collection that it used has changed. ``all_jobs`` first runs
        every job once, also those that wait for minutes or hours.
        """
        self.deliver_all()
        for state in self._jobs if all_jobs else ():
            self._run_job(state)
        for _ in range(_MAX_ROUNDS):
            self.deliver_all()
            if not (due := self._due_jobs()):
                break
            for state in due:
                self._run_job(state)
        for name in dict(self._queued):
            hold = self._holds.get(name, "events keep causing events")
            self._report(Violation("No crash", f"{name} never gets through its queue", str(hold)))
        self._queued = []

    def pass_time(self, busy_services: Collection[str]) -> None:
        """Run the jobs after the clock has moved. Those of other services may be late."""
        self.deliver_all()
        for state in self._jobs:
            if state.service in busy_services or self._is_frequent(state):
                self._run_job(state)
        self.settle()

    def check_followers(self, prefix: str = "") -> None:
        """Check the law "Work follows changes" for the jobs whose names start with ``prefix``.

        Once a job has followed the changes, its nightly comparison must find nothing to write.
        """
        for state in self._jobs:
            job = self._system.jobs[state.service][state.index]
            if isinstance(job.work, Follower) and job.name.startswith(prefix):
                for _ in range(_MAX_ROUNDS):
                    self._run_job(state)
                    if not self.note_writes():
                        break
                self._run_job(state, job.work.work)
                if written := self.note_writes():
                    kind = f"{state.service}.{job.name} misses a change"
                    self._report(
                        Violation("Work follows changes", kind, ", ".join(sorted(written)))
                    )

    def check_publications(self) -> None:
        """Check the publishing jobs. Call this before and after each night and restart.

        Their next run compares everything, which would repair what they have missed until then.
        """
        self.check_followers("publish_")

    def deliver_untidily(self, random: Random) -> None:
        """Deliver single events in any order, hold some back and repeat some earlier ones."""
        for _ in range(2):
            self._publish()
            due, self._queued = self._queued, []
            due += random.sample(self._delivered, min(_REPEATED, len(self._delivered)))
            random.shuffle(due)
            for name, event in due:
                if random.random() < _HELD_BACK:
                    self._queued.append((name, event))
                else:
                    self._deliver(name, [event])

    def deliver_all(self) -> None:
        """Deliver until the queues are empty, or hold only events that wait for something."""
        for _ in range(_MAX_ROUNDS):
            self._publish()
            due, self._queued = self._queued, []
            for name in dict(due):
                self._deliver(name, [event for handler, event in due if handler == name])
            if len(self._queued) == len(due):
                return

    def _publish(self) -> None:
        self.note_writes()
        events = []
        for service, collection in sorted(self._changed_outboxes):
            database = self._system.db.of(service)
            if records := outbox.pending(database, collection, 10_000):
                outbox.archive_messages(database, outbox.build_messages(records))
                outbox.clear(database, collection, records)
                events += outbox.unpack_events(entry for row in records for entry in row["outbox"])
        self._changed_outboxes = set()
        self._system.writes.take()
        self.published += events
        self._queued += [
            (name, event)
            for event in events
            for name, types in _SUBSCRIBED.items()
            if event["type"] in types
        ]

    def _deliver(self, name: str, events: list[Event]) -> None:
        try:
            outcomes = process_events(name, self._system.handlers[name], events)
        except Hold as hold:
            self._holds[name] = hold
            self._queued += [(name, event) for event in events]
            return
        self._delivered += [(name, event) for event in events]
        for event, outcome in zip(events, outcomes, strict=True):
            if isinstance(outcome, Poison):
                kind = f"{name} makes a dead letter of {event['type']}"
                self._report(Violation("No crash", kind, outcome.reason))

    def _is_frequent(self, state: _JobState) -> bool:
        return self._system.jobs[state.service][state.index].seconds <= _PROMPT_JOB_SECONDS

    def _run_job(self, state: _JobState, work: Callable[[], object] | None = None) -> None:
        job, listener = self._system.jobs[state.service][state.index], self._system.writes
        self.note_writes()
        state.has_new_input, listener.used = False, set()
        try:
            with cached_reads():
                (work or job.work)()
        except Exception as error:
            self._report(crash(f"the job {state.service}.{job.name}", error))
        state.inputs |= {(state.service, name) for name in listener.used - {"leases"}}
