"""Drive the hours service in tests: deliver events to its consumers and read its database."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import UTC, datetime
from typing import Any

from services.hours.consumers import handlers
from services.hours.context import Context
from services.hours.core.ledger.domain.journals import volunteer_account
from services.hours.settings import HoursSettings
from services.hours.store import Store
from shared.contracts import volunteers
from shared.contracts.catalogue import CONTRACTS
from shared.contracts.envelope import Contract, Event, new_event
from shared.ids import new_id
from shared.messaging.batch import process_events
from shared.messaging.outcomes import Done, Outcome
from shared.storage.mongo import Db
from shared.storage.outbox import unpack_events
from tests.support.contexts import make_context
from tests.support.recount import Recount, recount
from tests.support.settable_clock import SettableClock
from tests.unit.hours.attendances import attendance_event

AT = datetime(2026, 5, 1, tzinfo=UTC)
SETTINGS = HoursSettings(master_keys={1: b"m" * 32})


@dataclass
class HoursService:
    """The hours service's consumers and store on a test database."""

    database: Db
    settings: HoursSettings
    clock: SettableClock

    def __post_init__(self) -> None:
        self.store = Store(self.database, self.settings.master_keys, rules=self.settings.rules)
        self.handlers = handlers(self.context)

    @property
    def context(self) -> Context:
        """Build the context from the current settings, which a test may have replaced."""
        return make_context(self.store, self.clock, self.settings)

    def deliver(self, *events: Event) -> list[Outcome]:
        """Deliver one batch of attendances."""
        name = "hours.credit_attendance"
        return process_events(name, self.handlers[name], list(events))

    def credit(self, *payloads: dict[str, Any]) -> None:
        """Deliver these attendances as one batch, and assert that all are accepted."""
        outcomes = self.deliver(*(attendance_event(payload) for payload in payloads))
        assert outcomes == [Done()] * len(payloads)

    def replicate(self, contract: type[Contract], *payloads: dict[str, Any]) -> None:
        """Deliver the volunteers service's events about people or organisations."""
        name = {
            volunteers.OrganisationChanged: "hours.keep_organisation",
            volunteers.VolunteerRegistered: "hours.keep_volunteer",
        }[contract]
        events = [
            new_event(
                CONTRACTS[contract.type], "x", payload, event_id=new_id(), at=AT, request_id=""
            )
            for payload in payloads
        ]
        assert process_events(name, self.handlers[name], events) == [Done()] * len(payloads)

    def minutes(self, volunteer_id: str) -> int:
        row = self.database["accounts"].find_one({"_id": volunteer_account(volunteer_id)})
        return int(row["minutes"]) if row else 0

    def journals(self, **query: Any) -> list[dict[str, Any]]:
        """Return the hours ledger's journals, without its blocks."""
        return list(self.database["journals"].find({"kind": {"$ne": "page"}, **query}).sort("_id"))

    def events(self, kind: str = "") -> list[Event]:
        """Return the unpublished events in order, each validated against its contract."""
        rows = self.database["journals"].find({"outbox": {"$exists": True}}).sort("at", 1)
        events = [event for row in rows for event in unpack_events(row["outbox"])]
        for event in events:
            assert CONTRACTS[event["type"]].validate(event["data"]) == {}
        return [event for event in events if event["type"].endswith(kind)]

    def verify_ledger(self) -> Recount:
        result = recount(self.database)
        assert result.exact, result
        return result


def web_store(database: Db) -> Store:
    """Return a new store, configured as in a web process."""
    return Store(database, SETTINGS.master_keys, partition="web", rules=SETTINGS.rules)


def organisation(name: str, path: str, *, revision: int = 1, **more: Any) -> dict[str, Any]:
    """The data of an ``organisation_changed``; its id is the last part of ``path``."""
    parts: Sequence[str] = path.strip("/").split("/")
    return {
        "organisation_id": parts[-1],
        "name": name,
        "level": "town",
        "code": None,
        "parent_id": parts[-2] if len(parts) > 1 else None,
        "path": path,
        "status": "active",
        "revision": revision,
        **more,
    }


def person(volunteer_id: str, path: str, **more: Any) -> dict[str, Any]:
    """The data of a ``volunteer_registered``."""
    return {
        "volunteer_id": volunteer_id,
        "number": "V1",
        "name": "王秀英",
        "pinyin": ["wang xiu ying"],
        "sex": "female",
        "birth_date": "1970-05-05",
        "phone": None,
        "email": None,
        "wants_email": False,
        "language": "zh",
        "status": "active",
        "organisation_id": path.strip("/").split("/")[-1],
        "organisation_path": path,
        "team_ids": [],
        "qualifications": [],
        "revision": 1,
        **more,
    }
