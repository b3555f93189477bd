"""Work out how an edit to an activity affects each of its sign-ups.

``target`` holds the field values that a sign-up should have after the edit. A volunteer's *busy
times* are copies of the times of her accepted shifts, which are used to find clashes.

``withdrawal_minutes`` is the cancellation deadline before the start, so more means earlier.
"""

from collections.abc import Sequence
from datetime import datetime
from difflib import SequenceMatcher
from typing import Any

from services.activities.core.programme.domain.records import Activity, Shift
from services.activities.core.replicas.domain import BusyTime, VolunteerReplica
from services.activities.core.sign_ups.domain import rules
from services.activities.core.sign_ups.domain.records import SignUp, SignUpChanges
from services.activities.core.sign_ups.domain.terminations import status_unless_cancelled
from shared.contracts.activity_fields import ON_ROSTER
from shared.fields import field_values
from shared.language import stored_texts

# The results of ``decide_outcome``. UPDATED copies ``target`` and keeps the status.
UPDATED = "follows"
CANCELLED = "cancelled"
RESTORED = "restored"
RETRY_LATER = "later"
_TYPO_SIMILARITY = 0.75
POSTPONED_REASON = stored_texts.POSTPONED

# The sign-up's field, and the name that the event gives to its change.
_NOTIFIED_FIELDS = {
    "activity_title": "title",
    "address": "address",
    "start": "start",
    "end": "end",
    "role": "role",
}


def changes_to_notify(row: SignUp, target: SignUpChanges) -> list[str]:
    """Return the names of the changes that the volunteer should be notified of.

    A later cancellation deadline and a typo fix in the title are left out.
    """
    names = [
        name for field, name in _NOTIFIED_FIELDS.items() if row.get(field) != target.get(field)
    ]
    # ON_ROSTER are the further activity fields that are declared to be copied to sign-ups.
    names += [
        name for name, value in field_values(ON_ROSTER, row).items() if value != target.get(name)
    ]
    if "title" in names and _is_typo_fix(row["activity_title"], target["activity_title"]):
        names.remove("title")
    before = row.get("withdrawal_minutes", target["withdrawal_minutes"])
    earlier = row["status"] == "accepted" and target["withdrawal_minutes"] > before
    return [*names, "withdrawal_minutes"] if earlier else names


def affects_all_lessons(row: SignUp, target: SignUpChanges) -> bool:
    """Return whether the changes apply equally to every lesson of a course."""
    names = changes_to_notify(row, target)
    return bool(names) and not {"start", "end"} & {*names}


def _is_typo_fix(old: str, new: str) -> bool:
    """Return whether two titles are similar enough for the edit to be a typo fix."""
    return SequenceMatcher(None, old, new).ratio() >= _TYPO_SIMILARITY


def is_postponed_after_check_in(row: SignUp, target: SignUpChanges, now: datetime) -> bool:
    """Return whether the volunteer is checked in to a shift that has since been postponed."""
    return row["open"] is not None and now < target["opens_at"]


def original_end(row: SignUp, target: SignUpChanges) -> datetime | None:
    """Return the shift's original end if it has to be recorded on an open check-in.

    ``open.until`` is set only the first time the end moves, so check-in need not write it.

    It caps her automatic check-out, so extending a shift adds no hours if she forgets to check out.
    """
    opened = row["open"]
    if not opened or "until" in opened or row["end"] == target["end"]:
        return None
    return row["end"]


def reschedule_busy_times(busy: Sequence[BusyTime], activity: Activity) -> list[BusyTime]:
    """Return a volunteer's busy times, updated to the activity's current shift times."""
    shifts = {shift["shift_id"]: shift for shift in activity["shifts"]}
    return [
        {**entry, "start": shift["start"], "end": shift["end"]}
        if (shift := shifts.get(entry["shift_id"]))
        else entry
        for entry in busy
    ]


def get_cancellation(activity: Activity, shift: Shift) -> tuple[str | None, datetime | None] | None:
    """Return the reason and time of a shift's cancellation, or None if it is going ahead."""
    if shift["cancelled"] is not None:
        return shift["cancelled"], shift.get("cancelled_at")
    if activity["status"] == "cancelled":
        return activity["reason"], activity.get("cancelled_at")
    return None


def is_held(activity: Activity, shift: Shift) -> bool:
    """Return whether the shift is going ahead, or was over before its cancellation."""
    cancellation = get_cancellation(activity, shift)
    if cancellation is None:
        return True
    since = cancellation[1]
    return since is not None and shift["end"] <= since


def has_own_restoration_notice(row: SignUp) -> bool:
    """Return whether a restored sign-up for a standing duty needs a message of its own.

    An edit of a duty normally sends each person one message for all her shifts.
    That message says "you are on duty", which is false for the waitlist, and uncertain for a
    family, whose places come back together or not at all.
    """
    return status_unless_cancelled(row) != "accepted" or bool(row.get("guardian_id"))


def active_shift_ids(activity: Activity) -> list[str]:
    """Return the ids of the shifts that are not cancelled."""
    return [
        shift["shift_id"]
        for shift in activity["shifts"]
        if get_cancellation(activity, shift) is None
    ]


def decide_outcome(
    row: SignUp, activity: Activity, target: SignUpChanges, person: VolunteerReplica | None
) -> str:
    """Decide whether to update, cancel, restore or retry a sign-up.

    ``person`` is the current volunteer record, given for accepted sign-ups. A shift that ended
    before the cancellation is unaffected. A retry means that the volunteer's busy times were
    written concurrently.
    """
    shift = next(
        candidate for candidate in activity["shifts"] if candidate["shift_id"] == row["shift_id"]
    )
    if get_cancellation(activity, shift):
        return UPDATED if is_held(activity, shift) else CANCELLED
    if row["status"] == "cancelled":
        return RESTORED
    if row["status"] != "accepted" or person is None:
        return UPDATED
    # The caller has just moved the busy times. If they are still old, its write was skipped.
    own_entries = [entry for entry in person["busy"] if entry["sign_up_id"] == row["_id"]]
    if any(
        (entry["start"], entry["end"]) != (target["start"], target["end"]) for entry in own_entries
    ):
        return RETRY_LATER
    return UPDATED


def overlap_event_data(
    row: SignUp, target: SignUpChanges, person: VolunteerReplica | None
) -> dict[str, Any]:
    """Return ``{"overlaps": title}`` if the shift now clashes with another of the volunteer's.

    Both sign-ups are kept, and the volunteer is asked to choose.
    """
    if row["status"] != "accepted" or person is None:
        return {}
    other = rules.find_clash(person["busy"], {**row, **target})
    return {"overlaps": other["title"]} if other else {}
