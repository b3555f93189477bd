"""The ``forms`` collection: each organisation's hidden and custom fields per case kind.

_id = derived from organisation and kind; organisation_id, kind: its collection name,
without [hidden field names; inherited from the parent organisation if absent],
own [{name, kind: a shared.fields type, choices [text]}]: custom fields, also for descendants
"""

from collections.abc import Iterable, Mapping
from typing import Any

from pymongo import ASCENDING, IndexModel

from shared.ids import id_from
from shared.storage.indexes import Indexes
from shared.storage.mongo import Db, Document
from shared.storage.repeats import command_id_field

COLLECTION = "forms"
INDEXES: Indexes = {COLLECTION: [IndexModel([("kind", ASCENDING)], name="kind")]}


class Forms:
    """Form settings. Each method is one round trip."""

    def __init__(self, database: Db) -> None:
        self._rows = database[COLLECTION]

    def by_organisation(self, kind: str) -> dict[str, Document]:
        """Return a kind's form settings by organisation id."""
        return {row["organisation_id"]: row for row in self._rows.find({"kind": kind})}

    def set_hidden(self, organisation_id: str, kind: str, names: Iterable[str]) -> None:
        """Set the hidden fields for the organisation and descendants that do not override them."""
        self._change(organisation_id, kind, {"$set": {"without": [*names]}})

    def replace(self, organisation_id: str, kind: str, settings: Mapping[str, Any]) -> None:
        """Replace ``without``, ``own`` or both."""
        self._change(organisation_id, kind, {"$set": {**settings, **command_id_field()}})

    def add(self, organisation_id: str, kind: str, field: Mapping[str, Any]) -> None:
        """Add a custom field."""
        self._change(organisation_id, kind, {"$push": {"own": dict(field)}})

    def remove(self, organisation_id: str, kind: str, name: str) -> None:
        """Remove a custom field, if it exists."""
        self._change(organisation_id, kind, {"$pull": {"own": {"name": name}}})

    def _change(self, organisation_id: str, kind: str, change: Mapping[str, Any]) -> None:
        key = id_from("form", organisation_id, kind)
        owner = {"organisation_id": organisation_id, "kind": kind}
        self._rows.update_one({"_id": key}, {**change, "$setOnInsert": owner}, upsert=True)
