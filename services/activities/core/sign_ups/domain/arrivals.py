"""Rules for a sign-up that a volunteer made at the door, with the shift's code.

Such a sign-up has an ``arrival``. Waiting there changes only who decides. For example, Hu scans at
14:05 and the shift is full. She gets an ordinary check-in, but it is stored in the arrival's
``uncounted``, where no roster, figure or event finds it. When she gets a place at 14:30,
``count_arrival`` moves it to the sign-up, and she is checked in from 14:05.

To change uncounted attendance, apply the functions of intervals.py to ``as_admitted(row)``, and
store the result with ``uncounted_fields``.
"""

from collections.abc import Iterable
from datetime import datetime, timedelta
from typing import Literal

from services.activities.core.programme.domain.records import Activity, required
from services.activities.core.sign_ups.domain.intervals import (
    FORGOTTEN,
    as_new_interval,
    check_in_from_interval,
    close_interval_early,
    first_check_in_time,
    is_departure_unseen,
    is_reversed,
    list_arrivals,
    with_closed_interval,
    with_interval_recorder,
    with_recorder,
    without_device,
)
from services.activities.core.sign_ups.domain.records import (
    BACK_ENTRY,
    Arrival,
    SignUp,
    SignUpChanges,
    WaitReason,
)
from services.activities.core.sign_ups.domain.rules import ACTIVE_STATUSES, has_attendance
from services.activities.core.sign_ups.domain.terminations import (
    is_restorable,
    status_unless_cancelled,
)
from shared.language.stored_texts import NOT_ON_SITE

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
    if not has_uncounted(row):
        return None
    if row["status"] == "declined":
        return "turned_away" if is_restorable(row) else None
    if arrival.get("is_turned_away"):
        return "turned_away" if row["status"] in (*ACTIVE_STATUSES, "no_show") else None
    return "waiting" if row["status"] in ACTIVE_STATUSES else None


def decision_state(row: SignUp) -> ArrivalState | None:
    """Return the arrival's state for the organiser, who still decides after a cancellation."""
    if row.get("voided"):
        return arrival_state(row)
    return arrival_state({**row, "status": status_unless_cancelled(row)})


def has_uncounted(row: SignUp) -> bool:
    """Return whether she has uncounted attendance, and the shift has not moved away from it."""
    arrival = row.get("arrival")
    if not arrival or "uncounted" not in arrival:
        return False
    return row["opens_at"] <= arrival["at"] < row["end"]


def has_left_door(row: SignUp) -> bool:
    """Return whether the volunteer left while she was waiting, and has not returned."""
    if not has_uncounted(row):
        return False
    arrival = required(row["arrival"])
    return not (arrival["uncounted"]["open"] or arrival.get("is_turned_away"))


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
    return at - required(row["arrival"])["at"] <= SECOND_CHANCE and not has_left_door(row)


def as_admitted(row: SignUp) -> SignUp:
    """Return the sign-up as it would be with a place. It must have uncounted attendance."""
    uncounted = required(row["arrival"])["uncounted"]
    return {
        **row,
        "status": "accepted",
        "open": uncounted["open"],
        "intervals": uncounted["intervals"],
        "pairs": uncounted["pairs"],
    }


def uncounted_fields(admitted: SignUp) -> SignUpChanges:
    """Return the change that stores this sign-up's attendance as uncounted."""
    arrival = required(admitted["arrival"]).copy()
    arrival["uncounted"] = {
        "open": admitted["open"],
        # Undoing a cancellation needs the intervals that it voided.
        "intervals": [
            interval
            for interval in admitted["intervals"]
            if not interval["void"] or "cancellation" in interval
        ],
        "pairs": admitted.get("pairs", {}),
    }
    if admitted["open"]:
        arrival.pop("left_at", None)
    return {"arrival": arrival}


def close_uncounted_early(row: SignUp, at: datetime, reason: str | None) -> SignUpChanges:
    """Return the change that applies ``close_interval_early`` to any uncounted check-in."""
    if not has_uncounted(row):
        return {}
    admitted = as_admitted(row)
    interval = close_interval_early(admitted, at, reason)
    return uncounted_fields(with_closed_interval(admitted, interval)) if interval else {}


def gone_on_fields(row: SignUp, at: datetime) -> SignUpChanges:
    """Return the change that ends her uncounted stay, because she came to another shift."""
    arrival: Arrival = {**required(row["arrival"]), "left_at": at}
    return close_uncounted_early({**row, "arrival": arrival}, at, None)


def end_at_other_shifts(row: SignUp, others: Iterable[SignUp]) -> SignUpChanges:
    """Return the change that ends her last stay when she came to a clashing shift, if she did.

    Hu waits here from 9:05, and is on another activity's roll call at 10:00. Her stay here ends at
    10:00, even if this shift was ended or cancelled at 11:00. A departure that she scanned stands.
    """
    admitted = as_admitted(row)
    until = row["end"]
    if not admitted["open"]:
        if "left_at" in required(row["arrival"]) or not admitted["intervals"]:
            return {}
        *earlier, last = admitted["intervals"]
        until = last["check_out_at"]
        admitted |= {"open": check_in_from_interval(last), "intervals": earlier}
    since = required(admitted["open"])["at"]
    clashing = [
        other
        for other in others
        if other["shift_id"] != row["shift_id"]
        and other["start"] < row["end"]
        and row["start"] < other["end"]
    ]
    later = [at for other in clashing for at in list_arrivals(other) if since < at < until]
    return gone_on_fields(row | uncounted_fields(admitted), min(later)) if later else {}


def turned_away_fields(row: SignUp) -> SignUpChanges:
    """Return the change after which a place alone does not count her attendance."""
    if not has_uncounted(row):
        return {}
    admitted = as_admitted(row)
    if opened := admitted["open"]:  # it may never be closed, which is what discards these
        admitted["open"] = without_device(opened)
    arrival = required(uncounted_fields(admitted)["arrival"])
    return {"arrival": {**arrival, "is_turned_away": True}}


def was_recorded_on_site(row: SignUp) -> bool:
    """Return whether she has a finished check-in, even a void one. "Not here" leaves none."""
    return any(
        interval["checked_in_by"] != BACK_ENTRY and interval["reason"] != NOT_ON_SITE
        for interval in row["intervals"]
    )


def with_decider(row: SignUp, decider_id: str, key_name: str | None) -> Arrival:
    """Return the arrival, with the organiser who lets her in as the witness that she came."""
    admitted = as_admitted(row)
    if opened := admitted["open"]:
        admitted["open"] = with_recorder(opened, decider_id, key_name)
    admitted["intervals"] = [
        with_interval_recorder(interval, decider_id, key_name) for interval in admitted["intervals"]
    ]
    arrival = required(uncounted_fields(admitted)["arrival"])
    arrival.pop("is_turned_away", None)
    return arrival


def count_arrival(row: SignUp, now: datetime) -> SignUpChanges:
    """Return the change that makes uncounted attendance count. Nothing else does that."""
    arrival = required(row["arrival"]).copy()
    uncounted = arrival.pop("uncounted")
    arrival["counted_at"] = now
    pairs = dict(row.get("pairs", {}))
    for day, count in uncounted["pairs"].items():
        pairs[day] = pairs.get(day, 0) + count
    intervals = [*row["intervals"], *uncounted["intervals"]]
    fields: SignUpChanges = {
        "arrival": arrival,
        "open": uncounted["open"],
        "intervals": intervals,
        "pairs": pairs,
    }
    if any(is_departure_unseen(interval) for interval in uncounted["intervals"]):
        fields["marks"] = [*dict.fromkeys([*row["marks"], FORGOTTEN])]
    if first_in_at := first_check_in_time(fields, intervals):
        fields["first_in_at"] = first_in_at
        if now > row["closes_at"]:
            # The shift may have counted as unrecorded. This makes ``end_waits`` look at it again.
            fields["unrecorded"] = "waiting"
    return fields


def count_for_own_place(row: SignUp, now: datetime) -> SignUpChanges:
    """Count the arrival of a volunteer who gets a place that she would have without her scan.

    She may be on a pasted list, or move up from the waitlist. "Not here" leaves her that place.
    """
    arrival = required(row["arrival"]).copy()
    arrival["without_scan"] = {"status": "accepted", "queue": None, "role_id": row["role_id"]}
    return count_arrival({**row, "arrival": arrival}, now)


def uncount_arrival(row: SignUp, new_ids: list[str]) -> SignUpChanges:
    """Return the change that keeps a copy of her attendance, in case "Not here" is taken back.

    The ledger knows the originals as void, so each interval needs one of ``new_ids``.
    """
    intervals = []
    for interval, attendance_id in zip(row["intervals"], new_ids, strict=True):
        if not (interval["void"] or is_reversed(interval)):
            intervals.append(as_new_interval(interval, attendance_id))
    arrival = required(row["arrival"]).copy()
    if intervals:
        arrival["left_at"] = intervals[-1]["check_out_at"]
    return uncounted_fields({**row, "arrival": arrival, "intervals": intervals})
