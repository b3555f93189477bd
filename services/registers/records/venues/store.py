"""The types of venue that offices define (``venue_types``), and the erasure of an address.

A venue of such a type has its name in ``type`` and its id in ``type_id``.
"""

from collections.abc import Iterable

from pymongo.client_session import ClientSession

from services.registers.core.case_forms.store.collections import VENUES
from services.registers.core.figures.domain.venue_types import VenueType
from services.registers.records.venues.domain import LOCATION_FIELDS
from shared.cases.indexes import HISTORY
from shared.storage.mongo import Db
from shared.storage.rows import indexes_by
from shared.storage.subtrees import in_subtrees

TYPES = "venue_types"
INDEXES = {TYPES: indexes_by("organisation_id")}


def types_defined_by(
    database: Db, organisation_ids: Iterable[str], session: ClientSession | None = None
) -> list[VenueType]:
    """List these organisations' types, oldest first, also retired ones."""
    rows = database[TYPES].find({"organisation_id": {"$in": [*organisation_ids]}}, session=session)
    return [
        VenueType(
            row["title"], row["title"], row["is_shelter"], row["_id"], row["status"] != "open"
        )
        for row in rows.sort([("at", 1), ("_id", 1)])
    ]


def lock_types(database: Db, session: ClientSession) -> None:
    """Make concurrent writes that rely on the types' names conflict, so that one is retried."""
    database[TYPES].insert_one({"_id": "lock"}, session=session)
    database[TYPES].delete_one({"_id": "lock"}, session=session)


def rename_type(database: Db, type_id: str, name: str, session: ClientSession) -> None:
    update = {"$set": {"type": name}, "$inc": {"revision": 1}}
    database[VENUES].update_many({"type_id": type_id}, update, session=session)


def erase_earlier_locations(database: Db, venue_id: str, session: ClientSession) -> None:
    names = [f"{side}.{name}" for side in ("values", "previous") for name in LOCATION_FIELDS]
    entries = in_subtrees("_id", [f"{VENUES}/{venue_id}/"])
    database[HISTORY].update_many(entries, {"$unset": dict.fromkeys(names, "")}, session=session)
