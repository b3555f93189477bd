"""Work out how an edit to an activity affects each of its sign-ups."""

from collections.abc import Mapping, Sequence
from datetime import datetime
from difflib import SequenceMatcher
from typing import Any

from services.activities.domain import placing
from shared.contracts.activity_fields import ON_ROSTER
from shared.fields import said

Record = Mapping[str, Any]

FOLLOWS, CANCELLED, RESTORED, LATER = "follows", "cancelled", "restored", "later"
_MOSTLY = 0.75
PUT_OFF = "活动改期 · the shift was put off"

_TOLD = {
    "activity_title": "title",
    "address": "address",
    "start": "start",
    "end": "end",
    "role": "role",
}


def changes(row: Record, target: Record) -> list[str]:
    """Return the names of the changes that the volunteer should be notified of.

    A later cancellation deadline and a typo fix in the title are left out.
    """
    names = [name for field, name in _TOLD.items() if row[field] != target[field]]
    names += [name for name, value in said(ON_ROSTER, row).items() if value != target[name]]
    if "title" in names and _mended(row["activity_title"], target["activity_title"]):
        names.remove("title")
    before = row.get("withdrawal_minutes", target["withdrawal_minutes"])
    earlier = row["status"] == "accepted" and target["withdrawal_minutes"] > before
    return [*names, "withdrawal_minutes"] if earlier else names


def of_all(row: Record, target: Record) -> bool:
    """Return whether the changes apply equally to every lesson of a course."""
    names = changes(row, target)
    return bool(names) and not {"start", "end"} & {*names}


def _mended(old: str, new: str) -> bool:
    """Return whether two titles are similar enough for the edit to be a typo fix."""
    return SequenceMatcher(None, old, new).ratio() >= _MOSTLY


def put_off(row: Record, target: Record, now: datetime) -> bool:
    """Return whether the volunteer is checked in to a shift that has since been postponed."""
    return row["open"] is not None and now < target["opens_at"]


def presence(row: Record, target: Record) -> dict[str, Any]:
    """Return the update that records the shift's original end on an open check-in.

    ``open.until`` is set only the first time the end moves, so check-in need not write it.
    """
    opened = row["open"]
    if not opened or "until" in opened or row["end"] == target["end"]:
        return {}
    return {"open.until": row["end"]}


def moved(busy: Sequence[Record], activity: Record) -> list[Record]:
    """Return a volunteer's busy times, updated to the activity's current shift times."""
    times = {
        shift["shift_id"]: {"start": shift["start"], "end": shift["end"]}
        for shift in activity["shifts"]
    }
    return [{**entry, **times.get(entry["shift_id"], {})} for entry in busy]


def called_off(activity: Record, shift: Record) -> tuple[str, datetime | None] | None:
    """Return the reason and time of a shift's cancellation, or None if it is going ahead."""
    if shift["cancelled"] is not None:
        return shift["cancelled"], shift.get("cancelled_at")
    if activity["status"] == "cancelled":
        return activity["reason"], activity.get("cancelled_at")
    return None


def held_shifts(activity: Record) -> list[str]:
    """Return the ids of the shifts that are not cancelled."""
    return [
        shift["shift_id"] for shift in activity["shifts"] if called_off(activity, shift) is None
    ]


def fate(row: Record, activity: Record, target: Record, person: Record | None) -> str:
    """Decide whether to update, cancel, restore or retry a sign-up.

    ``person`` is the current volunteer record, given for accepted sign-ups. A shift that ended
    before the cancellation is unaffected. A retry means that the volunteer's busy times were
    written concurrently.
    """
    shift = next(
        candidate for candidate in activity["shifts"] if candidate["shift_id"] == row["shift_id"]
    )
    cancellation = called_off(activity, shift)
    if cancellation:
        since = cancellation[1]
        return FOLLOWS if since and shift["end"] <= since else CANCELLED
    if row["status"] == "cancelled":
        return RESTORED
    if row["status"] != "accepted" or person is None:
        return FOLLOWS
    own_entries = [entry for entry in person["busy"] if entry["sign_up_id"] == row["_id"]]
    if any(
        (entry["start"], entry["end"]) != (target["start"], target["end"]) for entry in own_entries
    ):
        return LATER
    return FOLLOWS


def overlapping(row: Record, target: Record, person: Record | None) -> dict[str, Any]:
    """Return ``{"overlaps": title}`` if the shift now clashes with another of the volunteer's.

    Both sign-ups are kept, and the volunteer is asked to choose.
    """
    if row["status"] != "accepted" or person is None:
        return {}
    other = placing.clash(person["busy"], {**row, **target})
    return {"overlaps": other["title"]} if other else {}
