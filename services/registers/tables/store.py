"""The ``layouts`` collection: custom column layouts for registers.

_id = derived from organisation, register and name; organisation_id, register, name,
heads [{head: the custom heading, column: the register's column, or "" if none matches}]
"""

from collections.abc import Iterable, Sequence

from pymongo import ASCENDING, IndexModel

from services.registers.figures.domain.figures import Period
from shared.ids import id_from
from shared.storage.mongo import Db, Document

COLLECTION = "layouts"
INDEXES = {COLLECTION: [IndexModel([("organisation_id", ASCENDING)], name="organisation")]}


class Layouts:
    """Custom layouts. Each method is one round trip."""

    def __init__(self, database: Db) -> None:
        self._rows = database[COLLECTION]

    def list_for_organisations(self, organisation_ids: Iterable[str]) -> list[Document]:
        """List these organisations' layouts, sorted by name."""
        query = {"organisation_id": {"$in": [*organisation_ids]}}
        return list(self._rows.find(query).sort("name", ASCENDING))

    def available(self, path: str, register: str) -> list[Document]:
        """List a register's layouts that belong to the organisation at ``path`` or an ancestor."""
        layouts = self.list_for_organisations(path.strip("/").split("/"))
        return [layout for layout in layouts if layout["register"] == register]

    def get(self, key: str) -> Document | None:
        return self._rows.find_one({"_id": key})

    def save(
        self, organisation_id: str, register: str, name: str, heads: Sequence[Document]
    ) -> Document:
        """Save a layout, replacing any with the same name."""
        key = id_from("layout", organisation_id, register, name)
        layout: Document = {"_id": key, "organisation_id": organisation_id, "register": register}
        layout |= {"name": name, "heads": list(heads)}
        self._rows.replace_one({"_id": key}, layout, upsert=True)
        return layout

    def delete(self, key: str) -> None:
        """Delete a layout, if it exists."""
        self._rows.delete_one({"_id": key})


def active_during(organisation_ids: Iterable[str], period: Period) -> Document:
    """Return the filter for these organisations' venues or projects active in the period."""
    return {
        "organisation_id": {"$in": [*organisation_ids]},
        "status": {"$ne": "void"},
        "starts": {"$not": {"$gt": period.last}},
        "since": {"$not": {"$gt": period.last}},
        "ends": {"$not": {"$lt": period.first}},
        "left_on": {"$not": {"$lt": period.first}},
    }
