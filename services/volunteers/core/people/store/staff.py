"""The role holders, read from the profiles themselves."""

from collections.abc import Iterator, Mapping, Sequence
from typing import Any, cast

from services.volunteers.core.organisations.store.queries import WITHOUT_OUTBOX
from services.volunteers.core.people.domain.payloads import past_payload
from services.volunteers.core.records.domain.types import Volunteer
from shared.sole_decisions.staff import Staff
from shared.storage.mongo import Document


class ProfileStaff(Staff):
    """The role holders with the fields that other services receive in events."""

    def _holders(self, ids: list[str], roles: Sequence[str]) -> Iterator[Mapping[str, Any]]:
        held = {"organisation_id": {"$in": ids}, "role": {"$in": roles}}
        return self._published({"grants": {"$elemMatch": held}})

    def _former_holders(self, ids: list[str]) -> Iterator[Mapping[str, Any]]:
        loss = {"step": "taken", "organisation_id": {"$in": ids}}
        return self._published({"role_history": {"$elemMatch": loss}})

    def _published(self, query: Document) -> Iterator[Mapping[str, Any]]:
        for row in self._people.find(query, WITHOUT_OUTBOX):
            yield {"_id": row["_id"], "status": row["status"], **past_payload(cast(Volunteer, row))}
