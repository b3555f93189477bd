"""Find who could decide for an organisation, now or until recently."""

from collections.abc import Collection, Iterator, Mapping, Sequence
from datetime import datetime
from typing import Any, NamedTuple

from shared.security.auth import ROLES
from shared.storage.mongo import Db, Document

STAFF_FIELDS = ("roles", "role_losses", "deactivated_at")
"""The published fields that a service's replica of people needs, besides ``status``."""


class Decider(NamedTuple):
    volunteer_id: str
    until: datetime | None
    """When the person lost the role or was suspended; None while they can decide."""


class Staff:
    """The role holders in a service's replica of people."""

    def __init__(self, database: Db) -> None:
        self._people = database["people"]

    def deciders(self, organisation_ids: Collection[str], role: str) -> Iterator[Decider]:
        """Yield the holders of at least ``role`` in these organisations, then former holders.

        The second query has no index, so callers stop as soon as they have found a colleague.
        """
        ids = [*organisation_ids]
        roles = ROLES[ROLES.index(role) :]
        for person in self._holders(ids, roles):
            if person["status"] == "active":
                yield Decider(person["_id"], None)
            elif since := person.get("deactivated_at"):
                yield Decider(person["_id"], datetime.fromisoformat(since))
        for person in self._former_holders(ids):
            for loss in person.get("role_losses", ()):
                if loss["organisation_id"] in ids:
                    yield Decider(person["_id"], datetime.fromisoformat(loss["at"]))

    def _holders(self, ids: list[str], roles: Sequence[str]) -> Iterator[Mapping[str, Any]]:
        held: Document = {"organisation_id": {"$in": ids}, "role": {"$in": roles}}
        return self._people.find({"roles": {"$elemMatch": held}}, ["status", *STAFF_FIELDS])

    def _former_holders(self, ids: list[str]) -> Iterator[Mapping[str, Any]]:
        return self._people.find({"role_losses.organisation_id": {"$in": ids}}, STAFF_FIELDS)
