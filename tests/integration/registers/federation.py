"""A county in the volunteers service, whose events a test delivers to the registers service."""

from copy import copy
from datetime import timedelta

import pytest

from services.registers.consumers import handlers
from services.volunteers.membership.reorganisation.operations import (
    follow_moves,
    merge_organisation,
)
from shared.contracts.catalogue import SUBSCRIPTIONS
from shared.ids import new_id
from shared.messaging.batch import process_events
from shared.messaging.outcomes import Done
from shared.security.auth import Grant, Identity
from shared.storage.outbox import unpack_events
from tests.integration.registers.rights_desk.office import REASON
from tests.support.databases import restore, take_snapshot
from tests.unit.volunteers.samples import registration_body

_REPLICATORS = {
    "organisations": "registers.keep_organisation",
    "teams": "registers.keep_team",
    "people": "registers.keep_volunteer",
}


class Federation:
    """A county with two towns, two villages in the first, and a county desk with its head."""

    def __init__(self, volunteers_app, office, clock):
        self.volunteers_app, self.office, self._clock = volunteers_app, office, clock
        self._handlers, self._delivered = handlers(office.context), set()
        self._root = volunteers_app.signed_in("root")
        self.tick()
        self.county = self.add_organisation("county", volunteers_app.organisation_id("试点市"))
        self.town, self.other_town = (self.add_organisation("town", self.county) for _ in range(2))
        self.village, self.other_village = (
            self.add_organisation("village", self.town) for _ in range(2)
        )
        self.clerk, self.head = self.add_coordinator(), None
        self.head = self.add_member()

    def copy_for(self, office, now):
        """Return a copy that works with another test's office, and set both services' clocks."""
        other = copy(self)
        other.office = office
        other._clock = office.context.clock
        other._handlers = handlers(office.context)
        other._delivered = set(self._delivered)
        other._clock.now = now
        other.volunteers_app.clock.now = now
        return other

    def renew_token(self):
        """Sign the administrator in again, after a long wait."""
        self._root = self.volunteers_app.signed_in("root")

    def tick(self):
        self._clock.now = self.volunteers_app.clock.now = self.volunteers_app.clock.now + timedelta(
            seconds=1
        )

    def change(self, method, path, body=None):
        """Make a change as the city's administrator, without delivering its events."""
        self.tick()
        response = self.volunteers_app.call(method, path, json=body, headers=self._root)
        assert response.status_code < 300, response.json
        follow_moves(context=self.volunteers_app.context)
        self.tick()
        return response.json if response.data else None

    def deliver(self, order=list):
        """Deliver the new events as one batch for each handler, arranged by ``order``."""
        for collection, name in _REPLICATORS.items():
            types = {contract.type for contract in SUBSCRIPTIONS[name]}
            events = [
                event for event in self.volunteers_app.events(collection) if event["type"] in types
            ]
            new = order([event for event in events if event["id"] not in self._delivered])
            self._delivered |= {event["id"] for event in new}
            if new:
                outcomes = process_events(name, self._handlers[name], new)
                assert all(isinstance(outcome, Done) for outcome in outcomes), outcomes

    def add_organisation(self, level, parent_id):
        body = {"name": new_id(), "level": level, "parent_id": parent_id}
        return self.change("POST", "/organisations", body)["organisation_id"]

    def merge_organisation(self, organisation_id, successor_id, revision=1):
        self.tick()
        data = {"organisation_id": organisation_id, "successor_id": successor_id}
        data["by"] = self.volunteers_app.person("root")["_id"]
        merge_organisation(data | {"revision": revision}, context=self.volunteers_app.context)
        self.tick()

    def register(self, home=None, **details):
        body = registration_body(home or self.county, password=None, **details)
        return self.change("POST", "/volunteers/enter", body)["volunteer_id"]

    def edit(self, person_id, **details):
        self.change("PATCH", f"/volunteers/{person_id}", details)

    def grant(self, person_id, organisation_id, role="coordinator"):
        body = {"volunteer_id": person_id, "organisation_id": organisation_id, "role": role}
        self.change("POST", "/grants", body)

    def revoke(self, person_id, organisation_id, role="coordinator"):
        self.change("DELETE", f"/grants/{person_id}/{role}/{organisation_id}")

    def suspend_and_reinstate(self, person_id):
        for step in ("suspend", "return"):
            self.change("POST", f"/volunteers/{person_id}/{step}", REASON)

    def merge(self, duplicate_id, survivor_id):
        body = {"into": survivor_id, "documents_checked": True, "phone_checked": True, **REASON}
        self.change("POST", f"/volunteers/{duplicate_id}/merge", body)

    def undo_merge(self, duplicate_id):
        self.change("POST", f"/volunteers/{duplicate_id}/unmerge", REASON)

    def delete(self, person_id):
        body = {"number": self.user(person_id).number, "received": "in_person"}
        self.change("POST", f"/volunteers/{person_id}/erasure", body)

    def add_coordinator(self, home=None, office_id=None, **details):
        person_id = self.register(home, **details)
        self.grant(person_id, office_id or self.county)
        return person_id

    def add_member(self, home=None, desk_id=None, **details):
        person_id = self.add_coordinator(home, desk_id, **details)
        self.appoint(person_id, desk_id)
        return person_id

    def appoint(self, person_id, desk_id=None):
        self.deliver()
        desk_id = desk_id or self.county
        seat = self.office.propose(self.user(self.clerk), self.user(person_id), desk_id)
        desk = self.office.context.store.desks.tree().by_id.get(desk_id)
        confirmer = (
            desk.members[0].id
            if desk and desk.members
            else self.volunteers_app.person("root")["_id"]
        )
        self.office.ok(self.user(confirmer), f"{seat}/confirm", {})
        self.tick()
        return seat

    def user(self, person_id):
        """Return the identity that a new token of the person would carry."""
        person = self.volunteers_app.store.people.get(person_id)
        grants = tuple(Grant(row["role"], row["organisation_path"]) for row in person["grants"])
        return Identity(person_id, person["number"], grants, name=person["name"])

    def post(self, by, path, **body):
        self.deliver()
        self.tick()
        return self.office.ok(self.user(by), path, body)

    def request(self, by=None, **values):
        self.deliver()
        self.tick()
        return self.office.record(self.user(by or self.head), **values)

    def reads(self, person_id, case):
        return self.office.access(self.user(person_id), case) is not None

    def messages(self, person_id, kind):
        database = self.office.database
        rows = (*database.desk_members.find(), *database.visit_pauses.find())
        events = unpack_events(entry for row in rows for entry in row.get("outbox", ()))
        return [
            event["data"]
            for event in events
            if event["type"].endswith(kind) and event["data"]["volunteer_id"] == person_id
        ]


def newest_only(events):
    """Hold back all but the last event, as if it had overtaken the others."""
    return events[-1:]


def reversed_twice(events):
    return [*reversed(events), *reversed(events)]


class FoundedFederation:
    """A new federation and the records of both services, from which each test continues."""

    def __init__(self, volunteers_app, office):
        self._federation = Federation(volunteers_app, office, office.context.clock)
        self._founded_at = volunteers_app.clock.now
        self._snapshots = [
            (database, take_snapshot(database))
            for database in (volunteers_app.store.database, office.database)
        ]

    def restore(self, office):
        """Reset both services, and return the federation as it was founded."""
        for database, snapshot in self._snapshots:
            restore(database, snapshot)
        return self._federation.copy_for(office, self._founded_at)


@pytest.fixture
def federation(founded_federation, office):
    return founded_federation.restore(office)
