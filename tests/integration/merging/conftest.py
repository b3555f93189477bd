"""All five services in one process, with the events between them delivered by the test."""

from contextlib import ExitStack
from datetime import timedelta
from importlib import import_module
from random import Random

import pytest

from deploy.verify import bus
from deploy.verify.readers import Databases
from deploy.verify.verifier import verify
from services.activities.store import Store as ActivitiesStore
from services.hours.oversight.public_notices.operations import finalise_notices, open_new_notices
from services.hours.store import Store as HoursStore
from services.notifications.store import Store as NotificationsStore
from services.registers.store import Store as RegistersStore
from shared.contracts.catalogue import SUBSCRIPTIONS
from shared.ids import id_from
from shared.messaging.batch import process_events
from shared.messaging.outcomes import Done, Hold
from shared.settings import Settings
from shared.storage import outbox
from shared.storage.mongo import connect
from tests.integration.activities.harness import ACTIVITY_SETTINGS
from tests.integration.activities.samples import activity_fields, shift_fields
from tests.integration.hour_totals.county import SIGNS
from tests.integration.hours.service import SETTINGS as HOURS_SETTINGS
from tests.integration.volunteers.conftest import ACCOUNTS, start_service
from tests.support.contexts import make_context
from tests.support.databases import borrowed_database

STORES = {
    "activities": (ActivitiesStore, ACTIVITY_SETTINGS),
    "hours": (lambda database: HoursStore(database, HOURS_SETTINGS.master_keys), HOURS_SETTINGS),
    "notifications": (NotificationsStore, None),
    "registers": (lambda database: RegistersStore(database, {1: b"1" * 32}), None),
}


class System:
    """The services' contexts, API clients and handlers. Tests add their own people."""

    def __init__(self, volunteers, mongo_uri, token_keys, databases):
        self.volunteers, self.clock, self.town = (
            volunteers,
            volunteers.clock,
            volunteers.organisation_id("东一镇"),
        )
        self.contexts, self.clients = (
            {"volunteers": volunteers.context},
            {"volunteers": volunteers.client},
        )
        for name, (make_store, service_settings) in STORES.items():
            settings = Settings(
                name, mongo_uri, databases[name], "", token_keys[1], "http://k.test"
            )
            store = make_store(connect(settings))
            store.prepare()
            self.contexts[name] = make_context(store, self.clock, service_settings)
            if service_settings:
                app = import_module(f"services.{name}.wsgi").create(
                    settings, clock=self.clock, own=service_settings
                )
                self.clients[name] = app.test_client()
        self.db = Databases(**{name: row.store.database for name, row in self.contexts.items()})
        self.handlers, self.history, self.queue = {}, [], []
        for name, context in self.contexts.items():
            extra = {"by": tuple} if name == "notifications" else {}
            self.handlers |= import_module(f"services.{name}.consumers").handlers(context, **extra)
        self.deliver()
        self.call("hours", f"PUT /certificates/issuers/{self.town}", **SIGNS)

    def headers(self, caller):
        """Sign in an account of ``ACCOUNTS``, or the volunteer with this id."""
        if caller in ACCOUNTS:
            return self.volunteers.signed_in(caller)
        return self.volunteers.sign_in(self.volunteers.store.people.get(caller)["phone"])

    def call(self, service, route, caller="coordinator", **body):
        method, path = route.split(" ", 1)
        response = self.clients[service].open(
            f"/api/v1{path}",
            method=method,
            json=None if method == "GET" else body,
            headers=self.headers(caller),
        )
        assert response.status_code < 300, response.text
        return response.json if response.data else None

    def publish(self):
        """Move the outboxes to the history and the queue, as the relay does."""
        for name in self.contexts:
            database = self.db.of(name)
            outboxes = import_module(f"services.{name}.store").OUTBOXES
            for collection in outbox.list_pending_collections(database, outboxes):
                if records := outbox.pending(database, collection, 10_000):
                    outbox.archive_messages(database, outbox.build_messages(records))
                    outbox.clear(database, collection, records)
                    events = outbox.unpack_events([e for row in records for e in row["outbox"]])
                    self.history += events
                    self.enqueue(events)
        return self.queue

    def enqueue(self, events):
        for handler, contracts in SUBSCRIPTIONS.items():
            types = {contract.type for contract in contracts}
            if batch := [event for event in events if event["type"] in types]:
                self.queue.append((handler, batch))

    def deliver(self, seed=None):
        """Deliver until idle; with a ``seed``, one event at a time in random order."""
        for _ in range(20):
            open_new_notices(context=self.contexts["hours"])
            batches, self.queue = self.publish(), []
            if not batches:
                return
            if seed is not None:
                batches = [(name, [event]) for name, events in batches for event in events]
                Random(seed).shuffle(batches)
            for name, events in batches:
                try:
                    assert process_events(name, self.handlers[name], events) == [Done()] * len(
                        events
                    ), name
                except Hold:
                    self.queue.append((name, events))
        pytest.fail(f"events never settled: {self.queue}")

    def verify(self):
        """Run every check of ``kindhours verify`` except the two that ask the broker."""
        with pytest.MonkeyPatch.context() as patch:
            for check in ("check_queues", "check_dead_letters"):
                patch.setattr(bus, check, lambda *_: [])
            return [finding.what for finding in verify(self.db, "").findings]

    def from_now(self, **delta):
        return self.clock.now + timedelta(**delta)

    def register(self, count):
        people = [self.volunteers.register().json["volunteer_id"] for _ in range(count)]
        self.deliver()
        return people

    def shift(self, length=4, places=9, **fields):
        """Publish an activity that starts in an hour and return its first shift's id."""
        fields = {
            "shifts": [shift_fields(self, 1, length, places)],
            "organisation_id": self.town,
        } | fields
        draft = self.call(
            "activities", "POST /activities", "organiser", **activity_fields(self, **fields)
        )
        self.activity = self.call(
            "activities", f"POST /activities/{draft['activity_id']}/publish", "organiser"
        )
        return self.activity["shifts"][0]["shift_id"]

    def serve(self, *spans, length=4, **fields):
        """Hold a shift with these (id or written name, from hour, to hour) attendances."""
        self.clock.advance(days=1)
        shift_id, rows = self.shift(length, **fields), []
        for person, start, end in spans:
            times = {
                "came_at": self.from_now(hours=1 + start),
                "left_at": self.from_now(hours=1 + end),
            }
            rows.append({name: time.isoformat() for name, time in times.items()})
            rows[-1]["volunteer_id" if person.isascii() else "written"] = person
        self.call("activities", f"GET /shifts/{shift_id}/sheet", "organiser")
        self.clock.advance(hours=1 + length)
        result = self.call("activities", f"POST /shifts/{shift_id}/sheet", "organiser", rows=rows)
        assert {row["outcome"] for row in result["rows"]} == {"done"}, result
        return shift_id

    def end_notices(self):
        self.clock.advance(days=14)
        finalise_notices(context=self.contexts["hours"])

    def merge(self, duplicate, survivor):
        self.clock.advance(seconds=2)
        body = {
            "into": survivor,
            "reason": "当面核对",
            "documents_checked": True,
            "phone_checked": True,
        }
        self.call("volunteers", f"POST /volunteers/{duplicate}/merge", **body)

    def undo(self, duplicate):
        self.clock.advance(seconds=2)
        self.call("volunteers", f"POST /volunteers/{duplicate}/unmerge", reason="不是同一人")

    def minutes(self, *people, book="accounts"):
        rows = (self.db.hours[book].find_one({"_id": f"volunteer:{key}"}) for key in people)
        return [row["minutes"] if row else 0 for row in rows]

    def wallets(self, *people):
        return self.minutes(*people, book="purses")

    def sign_up(self, shift_id, person):
        return self.db.activities["sign_ups"].find_one({"_id": id_from(shift_id, person)})

    def certify(self, person):
        period = {
            "from": str(self.from_now(days=-60).date()),
            "to": str(self.contexts["hours"].today),
        }
        return self.call("hours", "POST /certificates", person, **period)["items"][0]

    def states(self, *certificates):
        routes = (
            f"GET /certificates/{row['number']}/check?c={row['code']}" for row in certificates
        )
        return [self.call("hours", route)["state"] for route in routes]


@pytest.fixture(scope="module")
def services(mongo_uri, token_keys):
    for volunteers in start_service(mongo_uri, token_keys):
        with ExitStack() as stack:
            names = {key: stack.enter_context(borrowed_database(mongo_uri, key)) for key in STORES}
            system = System(volunteers, mongo_uri, token_keys, names)
            yield system
            for database in map(system.db.of, STORES):
                database.client.close()


@pytest.fixture
def system(services):
    """The shared services, which must pass ``verify`` after each test."""
    services.history.clear()
    yield services
    services.deliver()
    assert services.verify() == []
