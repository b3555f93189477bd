"""The roster access log (collection ``looks``): who viewed or exported which roster.

_id       str, increases with time
at        datetime
by        str, the viewer's volunteer id
number    str, the viewer's volunteer number
scope     str, path of the organisation that owns the roster
filter    {parameter: text}, the filters applied
form      page | csv | xlsx | paper | offline | walk_in | emergency | kiosk_code | new_kiosk_code
          | search
rows      int, rows displayed; ``whole_phones`` of them had an unmasked phone number
outbox    the event that enters a look-up in the volunteers' own access logs
"""

from datetime import datetime

from pymongo import ASCENDING, DESCENDING, IndexModel

from shared.storage.audit import RETENTION_SECONDS, AuditLog
from shared.storage.expiry import ExpiryIndex
from shared.storage.mongo import Db, Document
from shared.storage.outbox import outbox_index
from shared.storage.subtrees import in_subtrees

COLLECTION = "looks"
INDEXES = [
    ExpiryIndex("at", RETENTION_SECONDS),
    IndexModel([("by", ASCENDING), ("_id", DESCENDING)]),
    IndexModel("scope", name="moves"),
    outbox_index(),
    IndexModel(
        [("filter.shift_id", ASCENDING), ("_id", ASCENDING)],
        name="printed",
        partialFilterExpression={"form": "paper"},
    ),
]


class AccessLog(AuditLog):
    """The audit log of rosters."""

    def __init__(self, database: Db) -> None:
        super().__init__(database, COLLECTION)

    def first_accessed_at(self, form: str, shift_id: str) -> datetime | None:
        """Return when a shift's roster was first accessed in this format."""
        query = {"form": form, "filter.shift_id": shift_id}
        entry = self.collection.find_one(query, {"at": 1}, sort=[("_id", ASCENDING)])
        return entry["at"] if entry else None

    def page(
        self,
        scopes: list[str],
        by: str | None,
        since: datetime | None,
        cursor: str | None,
        limit: int,
        *,
        only_unmasked: bool = False,
    ) -> tuple[list[Document], str | None]:
        """Return the newest entries in the ``scopes`` subtrees, and the next cursor."""
        query = in_subtrees("scope", scopes)
        if by:
            query["by"] = by
        if since:
            query["at"] = {"$gte": since}
        if only_unmasked:
            query["whole_phones"] = {"$gt": 0}
        return self.newest(query, cursor, limit)
