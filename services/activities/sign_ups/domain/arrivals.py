"""Rules for a sign-up that a volunteer made at the door, with the shift's code.

Such a sign-up has an ``arrival``. For example, Hu scans at 14:05 and the shift is full. Her sign-up
is an application that arrived at 14:05. When the organiser accepts it at 14:30, Hu is checked in
from 14:05.
"""

from datetime import datetime, timedelta, tzinfo
from typing import Literal

from services.activities.programme.domain.records import Activity, required
from services.activities.sign_ups.domain.records import Arrival, SignUp, SignUpChanges, WaitReason
from services.activities.sign_ups.domain.rules import has_attendance
from services.activities.sign_ups.domain.terminations import is_restorable

ArrivalState = Literal["joined", "waiting", "turned_away"]

SECOND_CHANCE = timedelta(minutes=10)
"""For this long, somebody who waits can still join at once, as by scanning after she has typed."""


def arrival_state(row: SignUp | None) -> ArrivalState | None:
    """Return what became of the sign-up's arrival, or None if it has none that still matters."""
    arrival = row.get("arrival") if row else None
    if row is None or not arrival:
        return None
    if has_attendance(row):
        return "joined"
    if not row["opens_at"] <= arrival["at"] < row["end"]:  # the shift has been moved since
        return None
    if row["status"] == "declined":
        return "turned_away" if is_restorable(row) else None
    # An organiser may have given her a place without checking her in, as by pasting a list.
    lacks_check_in = row["status"] == "accepted" and not row["intervals"]
    return "waiting" if lacks_check_in or row["status"] in ("applied", "waitlisted") else None


def find_wait_reason(
    activity: Activity, arrival: Arrival, *, is_in_team: bool
) -> WaitReason | None:
    """Return why the organiser must decide even if a place is free, or None."""
    has_opened = activity["opens_at"] is None or activity["opens_at"] <= arrival["at"]
    if activity["mode"] == "organiser_chooses" or not has_opened:
        return "approval"
    return arrival["waits_for"] if is_in_team else "team"


def has_second_chance(row: SignUp, at: datetime) -> bool:
    """Return whether a scan at this time still belongs to the sign-up's arrival."""
    return at - required(row["arrival"])["at"] <= SECOND_CHANCE


def first_check_in_fields(row: SignUp, at: datetime, zone: tzinfo) -> SignUpChanges:
    """Return the fields that note and count a check-in, for a sign-up that has no attendance."""
    day = at.astimezone(zone).date().isoformat()
    pairs = row.get("pairs", {})
    return {"first_in_at": at, "pairs": {**pairs, day: pairs.get(day, 0) + 1}}
