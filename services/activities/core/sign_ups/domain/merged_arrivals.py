"""Combine the waits of two merged profiles at one door, and separate them after an undo.

Hu waits from 9:00 to 9:20 under one profile, and from 9:25 under another. Her combined arrival is
at 9:00 and has both stays. Its ``originals`` are the two arrivals without their stays, and the
sign-up's ``attendance_origins`` says whose each stay is.
"""

from collections.abc import Collection, Sequence
from operator import itemgetter

from services.activities.core.programme.domain.records import required
from services.activities.core.sign_ups.domain.originals import best_origin
from services.activities.core.sign_ups.domain.records import Arrival, SignUp, UncountedAttendance


def combine_waits(waits: Sequence[Arrival]) -> Arrival:
    """Return one arrival with all stays. The best place comes first, and one stay may be open."""
    if len(waits) == 1:
        return waits[0]
    stays = [wait["uncounted"] for wait in waits]
    intervals = [interval for stay in stays for interval in stay["intervals"]]
    uncounted: UncountedAttendance = {
        "open": next((stay["open"] for stay in stays if stay["open"]), None),
        "intervals": sorted(intervals, key=itemgetter("check_in_at")),
        "pairs": stays[0]["pairs"],
    }
    combined = _with_stays(waits[0], uncounted, has_left=any("left_at" in wait for wait in waits))
    combined["originals"] = [_without_stays(wait) for wait in waits]
    return combined


def split_arrival(row: SignUp, origins: Collection[str]) -> dict[str, Arrival]:
    """Return the sign-up's arrivals, by the profile that each belongs to.

    That is the profile that joined at the door, or that of the place which it joined with.
    """
    arrival = row.get("arrival")
    if not arrival:
        return {}
    by_origin: dict[str, Arrival] = {}
    for original in arrival.get("originals", [arrival]):
        joiner_id = original["volunteer_id"]
        by_origin.setdefault(joiner_id if joiner_id in origins else best_origin(row), original)
    if "originals" not in arrival:
        return by_origin
    separated = {}
    for origin, original in by_origin.items():
        own = original.copy()
        # An organiser's decision about the combined arrival applies to both.
        if "counted_at" in arrival:
            own["counted_at"] = arrival["counted_at"]
        if arrival.get("is_turned_away"):
            own["is_turned_away"] = True
        if "uncounted" in arrival:
            stays = _select_stays(row, origin, list(by_origin))
            if not (stays["open"] or stays["intervals"]):
                continue
            own = _with_stays(own, stays, has_left="left_at" in original or "left_at" in arrival)
        separated[origin] = own
    return separated


def _select_stays(row: SignUp, origin: str, origins: Sequence[str]) -> UncountedAttendance:
    """Return one profile's uncounted attendance. ``origins`` are the profiles that waited."""
    uncounted = required(row["arrival"])["uncounted"]
    owners = row.get("attendance_origins", {})
    holder = row["volunteer_id"]
    default_owner = holder if holder in origins else origins[0]

    def is_own(attendance_id: str) -> bool:
        return owners.get(attendance_id, default_owner) == origin

    opened = uncounted["open"]
    return {
        "open": opened if opened and is_own(opened["attendance_id"]) else None,
        "intervals": [past for past in uncounted["intervals"] if is_own(past["attendance_id"])],
        "pairs": uncounted["pairs"],
    }


def _with_stays(arrival: Arrival, stays: UncountedAttendance, *, has_left: bool) -> Arrival:
    """Return the arrival with these stays, and with the times at which they begin and end."""
    starts = [interval["check_in_at"] for interval in stays["intervals"]]
    if stays["open"]:
        starts.append(stays["open"]["at"])
    changed: Arrival = {**arrival, "at": min(starts, default=arrival["at"]), "uncounted": stays}
    changed.pop("left_at", None)
    if has_left and stays["intervals"] and not stays["open"]:
        changed["left_at"] = max(interval["check_out_at"] for interval in stays["intervals"])
    return changed


def _without_stays(arrival: Arrival) -> Arrival:
    copy = arrival.copy()
    del copy["uncounted"]
    return copy
