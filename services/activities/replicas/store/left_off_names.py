"""The list of people whose names are left off, which this service publishes for all to follow.

The choice is made on one duty's sheet and stored in ``duty_entries``. It then holds everywhere.
"""

from datetime import datetime

from pymongo.client_session import ClientSession

from shared.context import request_id
from shared.contracts.activities_names import LeftOffNamesChanged
from shared.contracts.envelope import new_event
from shared.ids import id_from
from shared.replicas.left_off_names import LIST_ID, LeftOffNames
from shared.storage.outbox import FIELD, pack_events


class PublishedLeftOffNames(LeftOffNames):
    """The published list, in the service that owns it."""

    def publish(self, at: datetime, session: ClientSession | None = None) -> None:
        """Publish the list if the duties' entries differ from it."""
        query = {"kind": "unnamed"}
        entries = self.rows.database["duty_entries"].find(query, session=session)
        # Readers follow merges, so the profile for which the choice was made never changes.
        ids = sorted({entry.get("merged_from") or entry["volunteer_id"] for entry in entries})
        last = self.rows.find_one({"_id": LIST_ID}, session=session) or {}
        if ids == last.get("volunteer_ids", []):
            return
        revision = last.get("revision", 0) + 1
        fields = {"volunteer_ids": ids, "revision": revision}
        time_prefix = f"{int(at.timestamp()):08x}"  # the history is ordered by event id
        event = new_event(
            LeftOffNamesChanged(),
            LIST_ID,
            {"list_id": LIST_ID, **fields},
            event_id=time_prefix + id_from(LIST_ID, str(revision))[8:],  # the same in a rerun
            at=at,
            request_id=request_id.get(),
        )
        change = {"$set": fields, "$push": {FIELD: {"$each": pack_events([event])}}}
        self.rows.update_one({"_id": LIST_ID}, change, upsert=True, session=session)
