"""Combine the sign-ups of two merged volunteer profiles, and separate them after an undo.

A person has one sign-up (row) per shift. Where both profiles have one, the better place counts, and
the responses, family and attendance of both are kept. sign_ups/domain/originals.py decides who owns
what was changed while they were merged.

For example, profile A is waitlisted and its duplicate B is accepted. ``combine`` gives A one
accepted row, and ``split`` turns that back into a waitlisted part for A and an accepted one for B.

A combined row stores each profile's place and responses in ``originals``. ``merged_from`` names the
profile whose place it shows, and ``attendance_origins`` the profile of each attendance id. Both
leave out the holder.
"""

from collections.abc import Collection, Mapping
from datetime import datetime
from operator import itemgetter
from typing import cast

from services.activities.programme.domain.lifecycle import find_shift
from services.activities.programme.domain.records import Activity, required
from services.activities.sign_ups.domain import arrivals, originals, questions, terminations
from services.activities.sign_ups.domain.edit_effects import get_cancellation
from services.activities.sign_ups.domain.intervals import first_check_in_time
from services.activities.sign_ups.domain.merged_arrivals import combine_waits, split_arrival
from services.activities.sign_ups.domain.records import Arrival, SignUp, VoidedSignUp
from services.activities.sign_ups.domain.rules import ACTIVE_STATUSES
from services.activities.sign_ups.domain.terminations import ACTIVITY, Termination
from shared.language.stored_texts import MERGED

Parts = dict[str, SignUp]
"""The sign-ups that make up one row, by the id of the record that each was made for."""

_STATUS_ORDER = ("accepted", "no_show", "waitlisted", "applied", "declined")
_ENDED_STATUSES = ("declined", "withdrawn", "cancelled")
# ``combine`` works these out again, so a part must not inherit them.
_DERIVED_FIELDS = ("merged_from", "attendance_origins", "originals", "first_in_at")
# These describe one profile's part, and must not appear on the combined row.
_ORIGINAL_ONLY_FIELDS = ("origin", "ended_for", "shared_with", "contact_dropped_by")


def split(row: SignUp) -> Parts:
    """Separate a combined sign-up into the original ones, by the profile each was made for."""
    holder = row["volunteer_id"]
    origins = row.get("attendance_origins", {})
    common = _without(row, (*_DERIVED_FIELDS, *originals.OWN_FIELDS))
    opened = row["open"]
    places = originals.separate(row)
    owners = {key: origins.get(key, holder) for key in _attendance_ids(row)}
    # The row's own place, without responses. A profile with attendance but no place gets this one.
    shown = _without(originals.record(row, holder), (*questions.FORM_FIELDS, "guardian_id"))
    own_arrivals = split_arrival(row, places)
    parts = {}
    for origin in {*places, *owners.values()}:
        part: SignUp = {**common, **places.get(origin, shown)}
        part["intervals"] = [
            interval for interval in row["intervals"] if owners[interval["attendance_id"]] == origin
        ]
        part["open"] = opened if opened and owners[opened["attendance_id"]] == origin else None
        if origin == holder and _attendance_ids(part):  # whoever attended has the row's place
            part |= shown
        part |= originals.pick(row, ["bound_at"])
        # An offer of the place to a stand-in stays with the profile that made it.
        if (offer := row.get("stand_in_offer")) and offer["offered_by"] != origin:
            del part["stand_in_offer"]
        if origin in own_arrivals:
            part["arrival"] = own_arrivals[origin]
        elif row.get("arrival"):
            del part["arrival"]
        # Voiding annuls an activity afterwards, and ``voided`` holds what restoring it brings
        # back. Each part stores its own status and attendance there, and stays cancelled.
        if voided := row.get("voided"):
            own_ids = [key for key in voided["attendance_ids"] if owners.get(key) == origin]
            state = {"status": part["status"], "reason": part["reason"], "attendance_ids": own_ids}
            part["voided"] = cast(VoidedSignUp, {**voided, **state})
            if part["status"] not in _ENDED_STATUSES:
                part |= {"status": "cancelled", "reason": row["reason"]}
        parts[origin] = part
    return parts


def leave_behind(part: SignUp, profile_ids: Collection[str], now: datetime) -> SignUp:
    """Undo what another person did to this part while their profiles were merged.

    ``profile_ids`` are the profiles that still count as its owner. Responses that any other may
    have edited (``shared_with``) are dropped. A place that ended with another's sign-up
    (``ended_for``) is restored, unless the shift has started or was voided.
    """
    if part.get("shared_with", "") not in ("", *profile_ids):
        part = _without(part, (*questions.FORM_FIELDS, "shared_with"))
    if part.get("ended_for") in (None, *profile_ids):
        return part
    part = {**part, "ended_for": None, "reason": None}
    if part["start"] <= now or part.get("voided"):  # too late to come; nothing else may restore it
        return {**part, **terminations.final_fields(part, terminations.VOLUNTEER)}
    return {**part, **terminations.restored_fields(part), "bound_at": now}


def follow_shift(part: SignUp, activity: Activity, now: datetime) -> SignUp:
    """Cancel or reinstate a part to match its upcoming shift.

    Edits of the activity update the combined row, but not the parts that are stored inside it.
    """
    role_ids = {role["role_id"] for shift in activity["shifts"] for role in shift["roles"]}
    if part["role_id"] not in role_ids and _is_wanted(part):  # an edit has deleted its role
        return {**part, "status": "withdrawn", "queue": None, "ended": None}
    is_outdated = part["activity_revision"] < activity["revision"]  # rescheduling will do it
    if is_outdated or part["end"] <= now or part.get("voided"):
        return part
    cancellation = get_cancellation(activity, find_shift(activity, part["shift_id"]))
    if cancellation and part["status"] in ACTIVE_STATUSES:
        # A cancellation is (reason, time). ACTIVITY marks an end that undoing it restores.
        termination = Termination("cancelled", ACTIVITY, cancellation[0])
        return {**part, **terminations.termination_fields(part, termination)}
    if not cancellation and terminations.ended_by(part) == ACTIVITY:
        return {**part, **terminations.restored_fields(part)}
    return part


def join(first: SignUp, second: SignUp) -> SignUp:
    """Join two sign-ups that were made for the same profile and shift."""
    intervals = [*first["intervals"], *second["intervals"]]
    unique = {interval["attendance_id"]: interval for interval in intervals}
    opened = first["open"] or second["open"]
    ranked = sorted((first, second), key=_rank)
    responses = originals.combine_responses(ranked)
    return {**ranked[0], **responses, "intervals": list(unique.values()), "open": opened}


def count_arrivals(
    parts: Mapping[str, SignUp], now: datetime, nearby: Collection[SignUp] = ()
) -> Parts:
    """Count the attendance of a profile that waits at the door, if another profile has a place.

    ``nearby`` are the profiles' sign-ups around the time of this shift.
    """
    counted = dict(parts)
    for origin, part in parts.items():
        others = [other for key, other in counted.items() if key != origin]
        has_place = any(other["status"] in ("accepted", "no_show") for other in others)
        if not has_place or arrivals.arrival_state(part) != "waiting":
            continue
        waiting = part | arrivals.end_at_other_shifts(part, nearby)
        if any(other["open"] for other in others):  # a sign-up can have only one check-in
            waiting |= arrivals.close_uncounted_early(waiting, now, MERGED)
        counted[origin] = waiting | arrivals.count_for_own_place(waiting, now)
    # A volunteer who waits to serve may have a place as a learner.
    return _keep_one_wait_open(counted if can_combine(counted) else parts, now)


def _keep_one_wait_open(parts: Mapping[str, SignUp], now: datetime) -> Parts:
    """Close every uncounted check-in but the earliest: a sign-up can have only one."""
    open_since = {
        origin: opened["at"]
        for origin, part in parts.items()
        if _is_waiting(part) and (opened := arrivals.as_admitted(part)["open"])
    }
    closed = dict(parts)
    for origin in sorted(open_since, key=lambda origin: (open_since[origin], origin))[1:]:
        closed[origin] = parts[origin] | arrivals.close_uncounted_early(parts[origin], now, MERGED)
    return closed


def _is_waiting(part: SignUp) -> bool:
    return arrivals.decision_state(part) == "waiting"


def can_combine(parts: Mapping[str, SignUp]) -> bool:
    """Check that all attendance is of one type, such as service or training."""
    attended = filter(_attendance_ids, parts.values())
    return len({part.get("gives", "service") for part in attended}) <= 1


def combine(parts: Mapping[str, SignUp], holder: str) -> SignUp:
    """Build one sign-up for the kept profile (``holder``). At most one part may be checked in.

    If the holder is waitlisted and her duplicate is accepted, the result is accepted. It also
    records what each profile brought, so that ``split`` can undo the merge.
    """
    # The best place comes first. Between equal places, the holder's wins.
    ranked = sorted(parts, key=lambda origin: (*_rank(parts[origin]), origin != holder, origin))
    best = ranked[0]
    row = _without(parts[best], _ORIGINAL_ONLY_FIELDS)
    _add_attendance(row, parts)
    # Whoever displayed the shift's check-in code may not use it, under any of her profiles.
    if any(part.get("shows_code") for part in parts.values()):
        row["shows_code"] = True
    if arrival := _choose_arrival([parts[origin] for origin in ranked]):
        row["arrival"] = arrival
    if best != holder:
        row["merged_from"] = best
    others = {origin: part for origin, part in parts.items() if origin != holder}
    origins = {
        key: origin
        for origin, part in others.items()
        for key in [*_attendance_ids(part), *_uncounted_ids(part)]
    }
    if origins:
        row["attendance_origins"] = origins
    if others:
        _add_originals(row, parts, ranked, holder)
    return row


def _choose_arrival(ranked: list[SignUp]) -> Arrival | None:
    """Return the arrival at the door that the combined sign-up keeps. The best place comes first.

    A newcomer keeps her arrival, although her listed profile has the better place. If she is
    waiting under two profiles, she keeps the stays of both.
    """
    arrived = [part for part in ranked if part.get("arrival")]
    if arrived and _is_waiting(arrived[0]):
        return combine_waits([required(part["arrival"]) for part in arrived if _is_waiting(part)])
    return arrived[0]["arrival"] if arrived else None


def _add_attendance(row: SignUp, parts: Mapping[str, SignUp]) -> None:
    """Put the attendance of all parts into ``row``. Whoever came is no longer absent or waiting."""
    intervals = [interval for part in parts.values() for interval in part["intervals"]]
    row["intervals"] = sorted(intervals, key=itemgetter("check_in_at", "attendance_id"))
    row["open"] = next((part["open"] for part in parts.values() if part["open"]), None)
    if first := first_check_in_time(row, intervals):
        row["first_in_at"] = first
        if row["status"] in ("no_show", "waitlisted", "applied"):
            row |= {"status": "accepted", "queue": None}
    if voided := row.get("voided"):
        states = filter(None, (part.get("voided") for part in parts.values()))
        voided_ids = [key for state in states for key in state["attendance_ids"]]
        row["voided"] = {**voided, "attendance_ids": voided_ids}


def _add_originals(
    row: SignUp, parts: Mapping[str, SignUp], ranked: list[str], holder: str
) -> None:
    """Store in ``row`` what each profile brought, and combine their responses and guardians.

    ``ranked`` lists the profiles' ids, beginning with the one that has the best place.
    """
    brought = [originals.record(parts[origin], origin) for origin in ranked]
    best = brought[0]
    # The combined attendance may have changed the status that the best part came with.
    best |= originals.pick(originals.record(row, ranked[0]), ("status", "queue"))
    # The holder's responses come first.
    row["originals"] = sorted(brought, key=lambda original: original["origin"] != holder)
    row |= originals.combine_responses(row["originals"])
    wanted = [part for part in brought if part is best or _is_wanted(part)]
    guardian_id = next(filter(None, (part.get("guardian_id") for part in wanted)), None)
    # A guardian's own sign-up names herself as guardian, and her id is now the holder's.
    row["guardian_id"] = holder if guardian_id in parts else guardian_id


def _is_wanted(row: SignUp) -> bool:
    """Return whether the sign-up is active, or would be if its shift were not cancelled."""
    return terminations.status_unless_cancelled(row) in ACTIVE_STATUSES


def _without(row: SignUp, names: Collection[str]) -> SignUp:
    return cast(SignUp, {name: value for name, value in row.items() if name not in names})


def _attendance_ids(row: SignUp) -> list[str]:
    ids = [interval["attendance_id"] for interval in row["intervals"]]
    return [*ids, row["open"]["attendance_id"]] if row["open"] else ids


def _uncounted_ids(row: SignUp) -> list[str]:
    """Return the ids that her attendance will have if she is accepted at the door."""
    return _attendance_ids(arrivals.as_admitted(row)) if arrivals.has_uncounted(row) else []


def _rank(row: SignUp) -> tuple[bool, int, bool, bool, int]:
    """Return a sort key that puts first the sign-up to keep: attended, then by status.

    A sign-up of a cancelled shift ranks by the status that it had. Ties go to one that has not
    ended, then to a family's, and then to the earlier place on the waitlist.
    """
    status = terminations.status_unless_cancelled(row)
    order = (*_STATUS_ORDER, status).index(status)  # an unlisted status comes last
    is_ended = row["status"] in _ENDED_STATUSES
    return not _attendance_ids(row), order, is_ended, not row.get("guardian_id"), row["queue"] or 0
