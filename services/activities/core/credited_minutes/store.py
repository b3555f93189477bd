"""Minutes credited by the hours service, stored on the attendance intervals of sign-ups.

ledger_days  what else decides a day's minutes and has no sign-up: ``CreditedVisit`` and
             ``ApprovedLimit``
"""

from collections.abc import Collection, Iterable
from datetime import datetime
from typing import cast

from pymongo import IndexModel, UpdateOne
from pymongo.client_session import ClientSession

from services.activities.core.credited_minutes.domain import ApprovedLimit, Credit, CreditedVisit
from services.activities.core.replicas.domain import VolunteerReplica
from services.activities.core.replicas.store import people
from services.activities.core.sign_ups.domain.intervals import first_check_in_time
from services.activities.core.sign_ups.domain.records import BACK_ENTRY
from services.activities.core.sign_ups.store import sign_ups
from services.activities.core.sign_ups.store.changes import (
    Change,
)
from services.activities.core.sign_ups.store.writer import SignUpWriter
from shared.storage.mongo import Db, Document

DAYS = "ledger_days"
INDEXES = {DAYS: [IndexModel(["volunteer_id", "check_in_at"], name="volunteer")]}


class Credits:
    """Repository of credited minutes and back-entries."""

    def __init__(self, database: Db) -> None:
        self._writer = SignUpWriter(database)
        self._rows = database[sign_ups.COLLECTION]
        self._people = database[people.COLLECTION]
        self._days = database[DAYS]

    def keep_days(self, rows: Iterable[CreditedVisit | ApprovedLimit]) -> None:
        """Store each row, unless that of a later journal is there."""
        writes = []
        for row in rows:
            is_outdated = {"$gte": ["$journal_id", row["journal_id"]]}
            latest = {"$cond": [is_outdated, "$$ROOT", {"$literal": row}]}
            writes.append(UpdateOne({"_id": row["_id"]}, [{"$replaceWith": latest}], upsert=True))
        if writes:
            self._days.bulk_write(writes)

    def list_days(
        self, volunteer_ids: Iterable[str], first: datetime, last: datetime
    ) -> tuple[list[CreditedVisit], list[ApprovedLimit]]:
        """Return the visits that stand, and the limits in the order of their decisions."""
        query = {
            "volunteer_id": {"$in": [*volunteer_ids]},
            "check_in_at": {"$gt": first, "$lt": last},
        }
        rows = self._days.find(query).sort(["at", "day_limit"]).to_list()
        visits = [cast(CreditedVisit, row) for row in rows if row.get("stands")]
        return visits, [cast(ApprovedLimit, row) for row in rows if "day_limit" in row]

    def list_unidentified(self, volunteer_ids: Iterable[str]) -> list[VolunteerReplica]:
        """Return those of the volunteers who have no ID number, with ``listed``.

        That flag means that a coordinator has put the person on the office's list all the same.
        """
        query = {"_id": {"$in": list(volunteer_ids)}, "identified": False}
        return cast(
            list[VolunteerReplica], list(self._people.find(query, ["identified", "listed"]))
        )

    def apply_credits(self, new_credits: Collection[Credit]) -> list[Credit]:
        """Store the credits for attendance recorded by this service, and return the others.

        Takes one round trip, plus a read if any credit is unknown or already applied.
        """
        if not new_credits:
            return []
        writes = [_build_credit_write(credit) for credit in new_credits]
        if self._rows.bulk_write(writes, ordered=False).modified_count == len(new_credits):
            return []
        rows = self._rows.find(
            {"_id": {"$in": [credit.sign_up_id for credit in new_credits]}}, {"intervals": 1}
        )
        # A merge may have moved one credit's attendance into the sign-up of another in the batch.
        known = {
            (row["_id"], interval["attendance_id"])
            for row in rows
            for interval in row["intervals"]
            if interval["checked_in_by"] != BACK_ENTRY
        }
        return [
            credit
            for credit in new_credits
            if (credit.sign_up_id, credit.attendance_id) not in known
        ]

    def save_back_entries(self, changes: Iterable[Change], session: ClientSession) -> None:
        """Store changes to sign-ups that were read with this session, or that do not exist yet."""
        dated = [
            change.with_first_check_in(first_check_in_time(change.after, change.after["intervals"]))
            for change in changes
        ]
        self._writer.save_in_transaction(dated, session)


def _build_credit_write(credit: Credit) -> UpdateOne:
    """Build the write to the credit's interval, unless that has this journal or a later one.

    The conditions are array filters, because a filter on ``_id`` alone skips the query planner.
    A reversal is written again when it is replayed, which adds its cause if that is missing.
    """
    up_to_date = "$gte" if credit.is_withheld is None else "$gt"
    outdated = {
        "it.attendance_id": credit.attendance_id,
        "it.checked_in_by": {"$ne": BACK_ENTRY},
        "it.journal_id": {"$not": {up_to_date: credit.journal_id}},
    }
    fields = {"credited": credit.minutes, "journal_id": credit.journal_id}
    change: Document = {"$set": {f"intervals.$[it].{key}": value for key, value in fields.items()}}
    optional = {"explanation": credit.explanation, "is_withheld": credit.is_withheld}
    for key, value in optional.items():
        operator = "$unset" if value is None else "$set"
        change.setdefault(operator, {})[f"intervals.$[it].{key}"] = value
    return UpdateOne({"_id": credit.sign_up_id}, change, array_filters=[outdated])
