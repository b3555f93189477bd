"""Find the sign-ups of shifts that are ended by hand."""

from collections.abc import Iterable, Sequence
from datetime import datetime, timedelta
from typing import cast

from pymongo import IndexModel
from pymongo.client_session import ClientSession

from services.activities.core.closing.domain.attendance import EXPECTED
from services.activities.core.programme.domain.records import Shift
from services.activities.core.sign_ups.domain.records import SignUp
from services.activities.core.sign_ups.store import sign_ups
from shared.storage.mongo import Db

_NOTICE = "absence_notice_at"
SIGN_UP_INDEXES = [
    IndexModel(
        _NOTICE, name="absence_notices", partialFilterExpression={_NOTICE: {"$exists": True}}
    )
]
_NEARBY = timedelta(days=1)


class Endings:
    """Repository of the sign-ups that an ending changes."""

    def __init__(self, database: Db) -> None:
        self._rows = database[sign_ups.COLLECTION]

    def list_expected(
        self, shift_ids: Iterable[str], limit: int, session: ClientSession | None = None
    ) -> list[SignUp]:
        """Return the accepted and absent people of these shifts, by start time and name.

        A ``limit`` of 0 returns them all.
        """
        query = {"shift_id": {"$in": list(shift_ids)}, "status": {"$in": list(EXPECTED)}}
        rows = self._rows.find(
            query, {"outbox": 0}, limit=limit, hint="roster_shift_id_status", session=session
        )
        return cast(list[SignUp], sorted(rows, key=lambda row: (row["start"], row["name_key"])))

    def list_nearby(self, rows: Sequence[SignUp]) -> list[SignUp]:
        """Return these people's other attendance that may overlap or share a daily limit."""
        if not rows:
            return []
        first = min(row["start"] for row in rows)
        last = max(row["end"] for row in rows)
        query = {
            "volunteer_id": {"$in": list({row["volunteer_id"] for row in rows})},
            "start": {"$gt": first - sign_ups.LONGEST_SHIFT - _NEARBY, "$lt": last + _NEARBY},
            "intervals.0": {"$exists": True},
        }
        known = {row["_id"] for row in rows}
        fields = ["volunteer_id", "shift_id", "organisation_path", "start", "end", "gives"]
        others = self._rows.find(query, [*fields, "intervals"], hint="volunteer_id_1_start_1")
        return [cast(SignUp, row) for row in others if row["_id"] not in known]

    def list_with_other_end(self, shift: Shift, session: ClientSession) -> list[SignUp]:
        """Return the shift's sign-ups that do not have its new end yet."""
        query = {
            "shift_id": shift["shift_id"],
            "status": {"$in": [*sign_ups.LIVE, "no_show"]},
            "end": {"$ne": shift["end"]},
        }
        return cast(list[SignUp], list(self._rows.find(query, {"outbox": 0}, session=session)))

    def list_due_notices(self, now: datetime, limit: int) -> list[SignUp]:
        """Return the sign-ups whose absence can no longer be undone and is not yet notified."""
        query = {_NOTICE: {"$lt": now}}
        rows = self._rows.find(query, {"outbox": 0}, limit=limit, hint="absence_notices")
        return cast(list[SignUp], list(rows))
