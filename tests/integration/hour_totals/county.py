"""Activities and the hour bank together: what one publishes the other hears, as on the bus."""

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
from tests.conftest import SettableClock
from tests.integration.activities.harness import Office
from tests.integration.activities.samples import COUNTY, PATHS, TOWN
from tests.integration.hours.service import SETTINGS, HoursService, organisation, person

OFFICER = "0c" * 12
SIGNS = {"responsible": "陈月华", "handler": "李敏", "contact": "人民路 12 号"}


class County:
    """Who asks one service may ask the other with the same token."""

    def __init__(
        self,
        make_settings: Callable[..., Settings],
        clock: SettableClock,
        bearer: Callable[..., dict[str, str]],
    ) -> None:
        settings = make_settings("activities")
        store = ActivitiesStore(mongo.connect(settings))
        store.prepare()
        self.office = Office(settings, clock, bearer, store=store)
        banking = make_settings("hours")
        self.bank = HoursService(mongo.connect(banking), SETTINGS, clock)
        self.bank.store.prepare()
        self.hours: FlaskClient = wsgi.create(banking, clock=clock, own=SETTINGS).test_client()
        units = (organisation(f"妇联{key[:2]}", PATHS[key]) for key in (COUNTY, TOWN))
        self.bank.replicate(OrganisationChanged, *units)
        self.officer = bearer(OFFICER, [("coordinator", PATHS[COUNTY])])
        self.ask("PUT", f"certificates/issuers/{COUNTY}", SIGNS)

    def know(self, people: Sequence[str]) -> None:
        """Tell the bank of volunteers."""
        told = (
            person(one, PATHS[TOWN], number=f"{at:012}", phone="+8613800138000")
            for at, one in enumerate(people)
        )
        self.bank.replicate(VolunteerRegistered, *told)

    def ask(self, method: str, path: str, body: Any = None, *, by: Any = None) -> Any:
        """What the hour bank answers; an officer asks unless somebody else does."""
        answer = self.hours.open(
            f"/api/v1/{path}", method=method, json=body, headers=by or self.officer
        )
        assert answer.status_code < 300, answer.text
        return answer

    def tell(self) -> None:
        """Hand over all that waits, until nobody has anything to say."""
        while events := self.office.publish_events():
            self._credit(events)
            self.office.hand_over(self._said())

    def _credit(self, events: Sequence[Event]) -> None:
        for name, handler in self.bank.handlers.items():
            types = {kind.type for kind in SUBSCRIPTIONS[name]}
            if mine := [event for event in events if event["type"] in types]:
                found = process_events(name, handler, mine)
                assert found == [Done()] * len(mine), found

    def _said(self) -> list[Event]:
        records = outbox.pending(self.bank.database, "journals", 100_000)
        if records:
            outbox.clear(self.bank.database, "journals", records)
        return [event for record in records for event in outbox.unpack_events(record["outbox"])]
