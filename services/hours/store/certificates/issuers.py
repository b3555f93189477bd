"""The ``issuers`` collection: each organisation's certificate signatories.

Fields: _id (the organisation id), name (None uses the organisation's), responsible, handler,
contact, by, at, commands (idempotency keys).
"""

from collections.abc import Mapping, Sequence

from shared.storage.mongo import Db, Document

COLLECTION = "issuers"


class Issuers:
    """Repository of signatory profiles. Each method is one round trip."""

    def __init__(self, database: Db) -> None:
        self._rows = database[COLLECTION]

    def put(self, organisation_id: str, profile: Mapping[str, object]) -> None:
        """Replace the profile. Certificates already issued do not change."""
        self._rows.replace_one({"_id": organisation_id}, profile, upsert=True)

    def any(self) -> bool:
        """Return whether any organisation has set signatories."""
        return self._rows.find_one({}, {}) is not None

    def nearest(self, organisation_ids: Sequence[str]) -> Document | None:
        """Return the profile of the first of these organisations that has one."""
        profiles = {row["_id"]: row for row in self._rows.find({"_id": {"$in": organisation_ids}})}
        return next((profiles[key] for key in organisation_ids if key in profiles), None)
