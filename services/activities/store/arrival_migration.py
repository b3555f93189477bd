"""Migrate to format 19, in which a volunteer who waits at the door has an uncounted check-in."""

import os
from typing import cast
from zoneinfo import ZoneInfo

from services.activities.core.closing.domain.attendance import Terms, complete_attendance
from services.activities.core.programme.domain.lifecycle import find_ending
from services.activities.core.programme.domain.records import Activity, required
from services.activities.core.programme.store import activities
from services.activities.core.sign_ups.domain.arrivals import uncounted_fields
from services.activities.core.sign_ups.domain.intervals import (
    new_check_in,
    self_check_out_of,
    with_closed_interval,
)
from services.activities.core.sign_ups.domain.records import SignUp
from services.activities.core.sign_ups.store import sign_ups
from shared.ids import id_from, new_id
from shared.settings import DEFAULT_TIMEZONE
from shared.storage.format import Progress, rewrite
from shared.storage.mongo import Db, Document

_WITHOUT_CHECK_IN: Document = {
    "arrival.at": {"$exists": True},
    "arrival.uncounted": {"$exists": False},
    "open": None,
    "$or": [
        {
            "status": {"$in": ["applied", "waitlisted", "declined"]},
            "intervals.void": {"$ne": False},
        },
        {"status": {"$in": ["accepted", "cancelled"]}, "intervals": []},
    ],
}


def add_uncounted_check_ins(database: Db, progress: Progress) -> None:
    """Give a check-in to each volunteer who waits, or whom an organiser could still accept."""
    zone = ZoneInfo(os.environ.get("TIMEZONE") or DEFAULT_TIMEZONE)

    def build_update(row: Document) -> Document:
        activity = database[activities.COLLECTION].find_one({"_id": row["activity_id"]}) or {}
        admitted = _as_admitted(cast(SignUp, row), cast(Activity, activity), zone)
        arrival = required(uncounted_fields(admitted)["arrival"])
        if row["status"] == "declined":
            arrival["is_turned_away"] = True
        return {"$set": {"arrival": arrival}}

    rewrite(database[sign_ups.COLLECTION], _WITHOUT_CHECK_IN, build_update, progress)


def _as_admitted(row: SignUp, activity: Activity, zone: ZoneInfo) -> SignUp:
    """Check her in at her arrival, and out when she left or the shift was ended."""
    arrival = required(row["arrival"])
    at = arrival["at"]
    method = "code" if arrival["waits_for"] == "digits" else "qr"
    admitted: SignUp = {
        **row,
        "open": new_check_in(id_from("arrival", row["_id"], at.isoformat()), at, method, None),
        "intervals": [],
        "pairs": {at.astimezone(zone).date().isoformat(): 1},
    }
    if left_at := arrival.get("left_at"):
        return with_closed_interval(admitted, self_check_out_of(admitted, left_at, method, []))
    if ending := find_ending(activity, row["shift_id"]):
        terms = Terms(ending["ending_id"], ending["by"], ending["at"], ending["at"], zone, new_id)
        return complete_attendance(admitted, None, terms).after
    return admitted
