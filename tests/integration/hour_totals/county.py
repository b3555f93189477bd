"""The activities and hours services together, exchanging events as they do on the bus."""

from collections.abc import Callable, Sequence
from typing import Any

from flask.testing import FlaskClient

from services.activities.store import Store as ActivitiesStore
from services.hours import wsgi
from shared.contracts.catalogue import SUBSCRIPTIONS
from shared.contracts.envelope import Event
from shared.contracts.volunteers import OrganisationChanged, VolunteerRegistered
from shared.messaging.batch import process_events
from shared.messaging.outcomes import Done
from shared.settings import Settings
from shared.storage import mongo, outbox
from tests.integration.activities.harness import ActivitiesService
from tests.integration.activities.samples import COUNTY, PATHS, TOWN
from tests.integration.hours.service import SETTINGS, HoursService, organisation, person
from tests.support.settable_clock import SettableClock

COORDINATOR_ID = "0c" * 12
SIGNS = {"responsible": "陈月华", "handler": "李敏", "contact": "人民路 12 号"}


class County:
    """Clients for both services, which accept the same tokens."""

    def __init__(
        self,
        make_settings: Callable[..., Settings],
        clock: SettableClock,
        bearer: Callable[..., dict[str, str]],
    ) -> None:
        settings = make_settings("activities")
        store = ActivitiesStore(mongo.connect(settings))
        store.prepare()
        self.activities = ActivitiesService(settings, clock, bearer, store=store)
        hours_settings = make_settings("hours")
        self.ledger = HoursService(mongo.connect(hours_settings), SETTINGS, clock)
        self.ledger.store.prepare()
        self.hours: FlaskClient = wsgi.create(
            hours_settings, clock=clock, own=SETTINGS
        ).test_client()
        units = (organisation(f"妇联{key[:2]}", PATHS[key]) for key in (COUNTY, TOWN))
        self.ledger.replicate(OrganisationChanged, *units)
        self.officer = bearer(COORDINATOR_ID, [("coordinator", PATHS[COUNTY])])
        self.call_hours("PUT", f"certificates/issuers/{COUNTY}", SIGNS)

    def replicate_people(self, people: Sequence[str]) -> None:
        """Replicate volunteers to the hours service."""
        events = (
            person(person_id, PATHS[TOWN], number=f"{index:012}", phone="+8613800138000")
            for index, person_id in enumerate(people)
        )
        self.ledger.replicate(VolunteerRegistered, *events)

    def call_hours(self, method: str, path: str, body: Any = None, *, by: Any = None) -> Any:
        """Call the hours API, by default as the county's coordinator."""
        response = self.hours.open(
            f"/api/v1/{path}", method=method, json=body, headers=by or self.officer
        )
        assert response.status_code < 300, response.text
        return response

    def exchange_events(self) -> None:
        """Exchange events between the services until none is pending."""
        while events := self.activities.publish_events():
            self._credit(events)
            self.activities.consume(self._pending_hours_events())

    def _credit(self, events: Sequence[Event]) -> None:
        for name, handler in self.ledger.handlers.items():
            types = {kind.type for kind in SUBSCRIPTIONS[name]}
            if subscribed := [event for event in events if event["type"] in types]:
                outcomes = process_events(name, handler, subscribed)
                assert outcomes == [Done()] * len(subscribed), outcomes

    def _pending_hours_events(self) -> list[Event]:
        records = outbox.pending(self.ledger.database, "journals", 100_000)
        if records:
            outbox.clear(self.ledger.database, "journals", records)
        return [event for record in records for event in outbox.unpack_events(record["outbox"])]
