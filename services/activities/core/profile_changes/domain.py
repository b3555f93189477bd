"""Combine the sign-ups of two merged volunteer profiles, and separate them after an undo.

A person has one sign-up per shift, stored under the profile that is *kept*. It is made of *parts*:
the sign-up that each profile would have without the merge. The best part gives the status and role,
and the responses, family and attendance of all are kept.

For example, profile A is waitlisted and its duplicate B is accepted. ``combine`` gives A one
accepted sign-up, and ``split`` turns that back into a waitlisted part for A and an accepted one for
B. sign_ups/domain/originals.py decides who owns what was changed while they were merged.
"""

from collections.abc import Collection, Mapping
from datetime import datetime
from operator import itemgetter
from typing import cast

from services.activities.core.programme.domain.lifecycle import find_shift
from services.activities.core.programme.domain.records import Activity, required
from services.activities.core.sign_ups.domain import arrivals, originals, questions, terminations
from services.activities.core.sign_ups.domain.edit_effects import get_cancellation
from services.activities.core.sign_ups.domain.intervals import first_check_in_time
from services.activities.core.sign_ups.domain.merged_arrivals import combine_waits, split_arrival
from services.activities.core.sign_ups.domain.records import (
    BACK_ENTRY,
    Arrival,
    SignUp,
    VoidedSignUp,
)
from services.activities.core.sign_ups.domain.rules import ACTIVE_STATUSES
from services.activities.core.sign_ups.domain.terminations import ACTIVITY, Termination
from shared.language.stored_texts import MERGED

Parts = dict[str, SignUp]
"""The sign-ups that make up a combined one, by the id of the profile that each was made for."""

_STATUS_ORDER = ("accepted", "no_show", "waitlisted", "applied", "declined")
_ENDED_STATUSES = ("declined", "withdrawn", "cancelled")
# ``combine`` works these out again, so a part must not inherit them.
_DERIVED_FIELDS = ("merged_from", "attendance_origins", "originals", "first_in_at")
# These describe one profile's part, and must not appear on the combined sign-up.
_PART_ONLY_FIELDS = ("origin", "ended_for", "shared_with", "contact_dropped_by")


def split(sign_up: SignUp) -> Parts:
    """Separate a combined sign-up into its parts."""
    kept_id = sign_up["volunteer_id"]
    duplicate_ids = sign_up.get("attendance_origins", {})
    common = _without(sign_up, (*_DERIVED_FIELDS, *originals.OWN_FIELDS))
    opened = sign_up["open"]
    own_fields = originals.separate(sign_up)
    attended_by = {key: duplicate_ids.get(key, kept_id) for key in _attendance_ids(sign_up)}
    # The status and role that the sign-up shows, for a profile that brought only attendance.
    shown = _without(originals.record(sign_up, kept_id), (*questions.FORM_FIELDS, "guardian_id"))
    own_arrivals = split_arrival(sign_up, own_fields)
    outranked_ids = {*originals.origin_ids(sign_up)} - {originals.best_origin(sign_up)}
    parts = {}
    for profile_id in {*own_fields, *attended_by.values()}:
        part: SignUp = {**common, **own_fields.get(profile_id, shown)}
        part["intervals"] = [
            interval
            for interval in sign_up["intervals"]
            if attended_by[interval["attendance_id"]] == profile_id
        ]
        part["open"] = (
            opened if opened and attended_by[opened["attendance_id"]] == profile_id else None
        )
        if profile_id == kept_id and _attendance_ids(part):  # she attended, so the status is hers
            part |= shown
        if profile_id in outranked_ids:
            part = _follow_back_entries(part, own_fields[profile_id]["status"])
        part |= originals.pick(sign_up, ["bound_at"])
        # An offer to a stand-in stays with the profile that made it.
        if (offer := sign_up.get("stand_in_offer")) and offer["offered_by"] != profile_id:
            del part["stand_in_offer"]
        if profile_id in own_arrivals:
            part["arrival"] = own_arrivals[profile_id]
        elif sign_up.get("arrival"):
            del part["arrival"]
        # Voiding annuls an activity afterwards, and ``voided`` holds what restoring it brings
        # back. Each part stores its own status and attendance there, and stays cancelled.
        if voided := sign_up.get("voided"):
            own_ids = [
                key for key in voided["attendance_ids"] if attended_by.get(key) == profile_id
            ]
            state = {"status": part["status"], "reason": part["reason"], "attendance_ids": own_ids}
            part["voided"] = cast(VoidedSignUp, {**voided, **state})
            if part["status"] not in _ENDED_STATUSES:
                part |= {"status": "cancelled", "reason": sign_up["reason"]}
        parts[profile_id] = part
    return parts


def _follow_back_entries(part: SignUp, own_status: str) -> SignUp:
    """Return an outranked part as "accepted" while its attendance counts, else with its own status.

    The combined sign-up's ``status_before_back_entry`` is that of the best part.
    """
    part = _without(part, ["status_before_back_entry"])
    if not _has_back_entry(part):
        return part
    restorable_ids = voided["attendance_ids"] if (voided := part.get("voided")) else []
    is_restorable = any(key in restorable_ids for key in _attendance_ids(part))
    has_attended = is_restorable or first_check_in_time(part, part["intervals"])
    status = "accepted" if has_attended else own_status
    return {**part, "status": status, "status_before_back_entry": own_status}


def _has_back_entry(part: SignUp) -> bool:
    return any(interval["checked_in_by"] == BACK_ENTRY for interval in part["intervals"])


def leave_behind(part: SignUp, profile_ids: Collection[str], now: datetime) -> SignUp:
    """Undo what another person did to this part while their profiles were merged.

    ``profile_ids`` are the profiles that still count as its owner. Responses that any other may
    have edited (``shared_with``) are dropped. A part that ended with another's sign-up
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

    Edits of the activity update the combined sign-up, but not the parts that are stored inside it.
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
    """Count the attendance of a profile that waits at the door, if another profile was accepted.

    ``nearby`` are the profiles' sign-ups around the time of this shift.
    """
    counted = dict(parts)
    for profile_id, part in parts.items():
        others = [other for key, other in counted.items() if key != profile_id]
        is_accepted = any(other["status"] in ("accepted", "no_show") for other in others)
        if not is_accepted or arrivals.arrival_state(part) != "waiting":
            continue
        waiting = part | arrivals.end_at_other_shifts(part, nearby)
        if any(other["open"] for other in others):  # a sign-up can have only one check-in
            waiting |= arrivals.close_uncounted_early(waiting, now, MERGED)
        counted[profile_id] = waiting | arrivals.count_for_own_place(waiting, now)
    # A volunteer who waits to serve may be accepted as a learner.
    return _keep_one_wait_open(counted if can_combine(counted) else parts, now)


def _keep_one_wait_open(parts: Mapping[str, SignUp], now: datetime) -> Parts:
    """Close every uncounted check-in but the earliest: a sign-up can have only one."""
    open_since = {
        profile_id: opened["at"]
        for profile_id, part in parts.items()
        if _is_waiting(part) and (opened := arrivals.as_admitted(part)["open"])
    }
    closed = dict(parts)
    for profile_id in sorted(
        open_since, key=lambda profile_id: (open_since[profile_id], profile_id)
    )[1:]:
        closed[profile_id] = parts[profile_id] | arrivals.close_uncounted_early(
            parts[profile_id], now, MERGED
        )
    return closed


def _is_waiting(part: SignUp) -> bool:
    return arrivals.decision_state(part) == "waiting"


def can_combine(parts: Mapping[str, SignUp]) -> bool:
    """Check that all attendance is of one type, such as service or training."""
    attended = filter(_attendance_ids, parts.values())
    return len({part.get("gives", "service") for part in attended}) <= 1


def combine(parts: Mapping[str, SignUp], kept_id: str) -> SignUp:
    """Build one sign-up for the kept profile. At most one part may be checked in.

    It also records what each profile brought, so that ``split`` can undo the merge.
    """
    # The best part comes first. Between equal parts, the kept profile's wins.
    ranked = sorted(
        parts, key=lambda profile_id: (*_rank(parts[profile_id]), profile_id != kept_id, profile_id)
    )
    best = ranked[0]
    sign_up = _without(parts[best], _PART_ONLY_FIELDS)
    _add_attendance(sign_up, parts)
    # Whoever displayed the shift's check-in code may not use it, under any of her profiles.
    if any(part.get("shows_code") for part in parts.values()):
        sign_up["shows_code"] = True
    if arrival := _choose_arrival([parts[profile_id] for profile_id in ranked]):
        sign_up["arrival"] = arrival
    # ``merged_from`` and ``attendance_origins`` name only duplicates, never the kept profile.
    if best != kept_id:
        sign_up["merged_from"] = best
    others = {profile_id: part for profile_id, part in parts.items() if profile_id != kept_id}
    attended_by = {
        key: profile_id
        for profile_id, part in others.items()
        for key in [*_attendance_ids(part), *_uncounted_ids(part)]
    }
    if attended_by:
        sign_up["attendance_origins"] = attended_by
    if others:
        _record_parts(sign_up, parts, ranked, kept_id)
    return sign_up


def _choose_arrival(ranked: list[SignUp]) -> Arrival | None:
    """Return the arrival at the door that the combined sign-up keeps. The best part comes first.

    A newcomer keeps her arrival, although her listed profile has the better part. If she is
    waiting under two profiles, she keeps the stays of both.
    """
    arrived = [part for part in ranked if part.get("arrival")]
    if arrived and _is_waiting(arrived[0]):
        return combine_waits([required(part["arrival"]) for part in arrived if _is_waiting(part)])
    return arrived[0]["arrival"] if arrived else None


def _add_attendance(sign_up: SignUp, parts: Mapping[str, SignUp]) -> None:
    """Give the sign-up all parts' attendance. Whoever came is no longer absent or waiting."""
    intervals = [interval for part in parts.values() for interval in part["intervals"]]
    sign_up["intervals"] = sorted(intervals, key=itemgetter("check_in_at", "attendance_id"))
    sign_up["open"] = next((part["open"] for part in parts.values() if part["open"]), None)
    if first := first_check_in_time(sign_up, intervals):
        sign_up["first_in_at"] = first
        if sign_up["status"] in ("no_show", "waitlisted", "applied"):
            sign_up |= {"status": "accepted", "queue": None}
    if voided := sign_up.get("voided"):
        states = filter(None, (part.get("voided") for part in parts.values()))
        voided_ids = [key for state in states for key in state["attendance_ids"]]
        sign_up["voided"] = {**voided, "attendance_ids": voided_ids}


def _record_parts(
    sign_up: SignUp, parts: Mapping[str, SignUp], ranked: list[str], kept_id: str
) -> None:
    """Record what each profile brought, and combine their responses and guardians.

    ``ranked`` lists the profiles' ids, beginning with the one that has the best part.
    """
    brought = [originals.record(parts[profile_id], profile_id) for profile_id in ranked]
    best = brought[0]
    # The combined attendance may have changed the status that the best part came with.
    best |= originals.pick(originals.record(sign_up, ranked[0]), ("status", "queue"))
    # The kept profile's responses come first.
    sign_up["originals"] = sorted(brought, key=lambda part: part["origin"] != kept_id)
    sign_up |= originals.combine_responses(sign_up["originals"])
    wanted = [part for part in brought if part is best or _is_wanted(part)]
    guardian_id = next(filter(None, (part.get("guardian_id") for part in wanted)), None)
    # A guardian's own sign-up names herself as guardian, and her id is the kept profile's.
    sign_up["guardian_id"] = kept_id if guardian_id in parts else guardian_id
    # A back-entry may be reversed while the profiles are merged, so ``split`` applies it afresh.
    for original in brought[1:]:
        part = parts[original["origin"]]
        if original["status"] == "accepted" and _has_back_entry(part):
            original["status"] = part.get("status_before_back_entry", "accepted")


def _is_wanted(sign_up: SignUp) -> bool:
    """Return whether the sign-up is active, or would be if its shift were not cancelled."""
    return terminations.status_unless_cancelled(sign_up) in ACTIVE_STATUSES


def _without(sign_up: SignUp, names: Collection[str]) -> SignUp:
    return cast(SignUp, {name: value for name, value in sign_up.items() if name not in names})


def _attendance_ids(sign_up: SignUp) -> list[str]:
    ids = [interval["attendance_id"] for interval in sign_up["intervals"]]
    return [*ids, sign_up["open"]["attendance_id"]] if sign_up["open"] else ids


def _uncounted_ids(sign_up: SignUp) -> list[str]:
    """Return the ids that her attendance will have if she is accepted at the door."""
    return _attendance_ids(arrivals.as_admitted(sign_up)) if arrivals.has_uncounted(sign_up) else []


def _rank(sign_up: SignUp) -> tuple[bool, int, bool, bool, int]:
    """Return a sort key that puts first the sign-up to keep: attended, then by status.

    A sign-up of a cancelled shift ranks by the status that it had. Ties go to one that has not
    ended, then to a family's, and then to the earlier one on the waitlist.
    """
    status = terminations.status_unless_cancelled(sign_up)
    order = (*_STATUS_ORDER, status).index(status)  # an unlisted status comes last
    is_ended = sign_up["status"] in _ENDED_STATUSES
    return (
        not _attendance_ids(sign_up),
        order,
        is_ended,
        not sign_up.get("guardian_id"),
        sign_up["queue"] or 0,
    )
