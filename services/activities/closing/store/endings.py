"""Read and write the sign-ups of shifts that are ended by hand.

A sign-up's revision rises only with an event about the sign-up: here, its no-show.
"""

from collections.abc import Iterable, Sequence
from datetime import datetime, timedelta
from typing import cast

from pymongo import IndexModel, UpdateOne
from pymongo.client_session import ClientSession

from services.activities.closing.domain.attendance import EXPECTED, Outcome
from services.activities.programme.domain.records import Shift
from services.activities.sign_ups.domain.intervals import first_check_in_time
from services.activities.sign_ups.domain.records import SignUp
from services.activities.sign_ups.store import sign_ups
from shared.storage.mongo import Db, Document
from shared.storage.outbox import OutboxEntry

_NOTICE = "absence_notice_at"
SIGN_UP_INDEXES = [
    IndexModel(
        _NOTICE, name="absence_notices", partialFilterExpression={_NOTICE: {"$exists": True}}
    )
]
_NEARBY = timedelta(days=1)


class Endings:
    """Repository of the sign-ups that an ending changes. Write them in one transaction."""

    def __init__(self, database: Db) -> None:
        self._rows = database[sign_ups.COLLECTION]

    def list_expected(
        self, shift_ids: Iterable[str], limit: int, session: ClientSession | None = None
    ) -> list[SignUp]:
        """Return the accepted and absent people of these shifts, by start time and name."""
        query = {"shift_id": {"$in": list(shift_ids)}, "status": {"$in": list(EXPECTED)}}
        rows = self._rows.find(
            query, {"outbox": 0}, limit=limit, hint="roster_shift_id_status", session=session
        )
        return cast(list[SignUp], sorted(rows, key=lambda row: (row["start"], row["name_key"])))

    def list_nearby(self, rows: Sequence[SignUp]) -> list[SignUp]:
        """Return these people's other attendance that may overlap or share a daily limit."""
        if not rows:
            return []
        first, last = min(row["start"] for row in rows), max(row["end"] for row in rows)
        query = {
            "volunteer_id": {"$in": list({row["volunteer_id"] for row in rows})},
            "start": {"$gt": first - sign_ups.LONGEST_SHIFT - _NEARBY, "$lt": last + _NEARBY},
            "intervals.0": {"$exists": True},
        }
        known = {row["_id"] for row in rows}
        fields = ["volunteer_id", "shift_id", "organisation_path", "start", "end", "gives"]
        others = self._rows.find(query, [*fields, "intervals"], hint="volunteer_id_1_start_1")
        return [cast(SignUp, row) for row in others if row["_id"] not in known]

    def move_end(self, shift: Shift, closes_at: datetime, session: ClientSession) -> None:
        """Give the shift's sign-ups its new end."""
        self._rows.update_many(
            {"shift_id": shift["shift_id"], "status": {"$in": [*sign_ups.LIVE, "no_show"]}},
            {
                "$set": {"end": shift["end"], "closes_at": closes_at},
                "$currentDate": {"changed_at": True},
            },
            session=session,
        )

    def save(
        self,
        outcomes: Iterable[tuple[Outcome, list[OutboxEntry]]],
        notice_at: datetime | None,
        session: ClientSession,
    ) -> None:
        """Store the outcomes with their events. New no-shows are published at ``notice_at``."""
        writes = [
            UpdateOne({"_id": outcome.before["_id"]}, _build_change(outcome, events, notice_at))
            for outcome, events in outcomes
            if outcome.written or outcome.before["status"] != outcome.after["status"]
        ]
        if writes:
            self._rows.bulk_write(writes, ordered=False, session=session)

    def list_due_notices(self, now: datetime, limit: int) -> list[SignUp]:
        """Return the sign-ups whose absence can no longer be undone and is not yet published."""
        query = {_NOTICE: {"$lt": now}}
        rows = self._rows.find(query, {"outbox": 0}, limit=limit, hint="absence_notices")
        return cast(list[SignUp], list(rows))

    def finish_notices(self, notices: Iterable[tuple[SignUp, list[OutboxEntry]]]) -> int:
        """Queue each sign-up's event, if any, exactly once. Return how many had no conflict."""
        writes = [
            UpdateOne(
                {"_id": row["_id"], "status": row["status"], _NOTICE: row["absence_notice_at"]},
                {
                    "$unset": {_NOTICE: ""},
                    "$inc": {"revision": len(events)},
                    "$push": {"outbox": {"$each": events}},
                },
            )
            for row, events in notices
        ]
        return self._rows.bulk_write(writes, ordered=False).modified_count if writes else 0


def _build_change(
    outcome: Outcome, events: list[OutboxEntry], notice_at: datetime | None
) -> Document:
    after = outcome.after
    fields: Document = {name: after.get(name) for name in ("status", "open", "intervals")}
    optional = {"first_in_at": first_check_in_time(after, after["intervals"])}
    if after["status"] != outcome.before["status"]:
        optional[_NOTICE] = notice_at if after["status"] == "no_show" else None
    change: Document = {
        "$set": fields | {name: value for name, value in optional.items() if value},
        "$unset": {name: "" for name, value in optional.items() if not value},
        "$currentDate": {"changed_at": True},
        "$push": {"outbox": {"$each": events}},
    }
    traces = [interval["ending"] for interval in outcome.written if "ending" in interval]
    if any(trace["is_edited"] for trace in traces):
        change["$addToSet"] = {"marks": "corrected"}
    return {operator: values for operator, values in change.items() if values}
