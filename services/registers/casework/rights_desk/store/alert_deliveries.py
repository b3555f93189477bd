"""Whether danger alerts went out, as the notifications service reports it.

alert_deliveries  _id = id_from(case, person, channel), and the fields of ``AlertDelivery``

They are apart from the case, so that a report never conflicts with a member's edit.
"""

from contextlib import suppress
from typing import cast

from pymongo import IndexModel
from pymongo.errors import DuplicateKeyError

from services.registers.casework.rights_desk.domain.alerts import AlertDelivery
from shared.ids import id_from
from shared.storage.mongo import Db

_COLLECTION = "alert_deliveries"
INDEXES = {_COLLECTION: [IndexModel("case_id", name="case")]}


class AlertDeliveries:
    """The latest result for each case, person and channel."""

    def __init__(self, database: Db) -> None:
        self._rows = database[_COLLECTION]

    def save(self, delivery: AlertDelivery) -> None:
        """Store a result, unless a later one is known."""
        key = id_from(delivery["case_id"], delivery["volunteer_id"], delivery["channel"])
        older = {"_id": key, "revision": {"$lt": delivery["revision"]}}
        with suppress(DuplicateKeyError):
            self._rows.replace_one(older, dict(delivery), upsert=True)

    def of_case(self, case_id: str) -> list[AlertDelivery]:
        return cast("list[AlertDelivery]", self._rows.find({"case_id": case_id}).to_list())
