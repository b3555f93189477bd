"""Combine the sign-ups of two merged volunteer profiles, and separate them after an undo.

A person has one sign-up (row) per shift. Where both profiles have one, the better status counts,
the other is stored in ``displaced`` for an undo, and the attendance of both is kept.
"""

from collections.abc import Mapping
from operator import itemgetter
from typing import cast

from services.activities.sign_ups.domain.intervals import first_check_in_time
from services.activities.sign_ups.domain.questions import FORM_FIELDS
from services.activities.sign_ups.domain.records import SignUp

Parts = dict[str, SignUp]
"""The sign-ups that make up one row, by the id of the record that each was made for."""

_STATUS_ORDER = ("accepted", "no_show", "waitlisted", "applied", "declined")
_PLACE_FIELDS = (
    "status",
    "queue",
    "reason",
    "ended",
    "marks",
    "role_id",
    "role",
    "gives",
    "guardian_id",
    "signed_up_by",
    *FORM_FIELDS,
)
_PRIVATE_FIELDS = (*FORM_FIELDS, "guardian_id")
_DERIVED_FIELDS = ("merged_from", "attendance_origins", "displaced", "first_in_at")


def split(row: SignUp) -> Parts:
    """Separate a combined sign-up into the original ones, by the profile each was made for."""
    holder, origins = row["volunteer_id"], row.get("attendance_origins", {})
    common = {name: value for name, value in row.items() if name not in _DERIVED_FIELDS}
    opened, displaced = row["open"], row.get("displaced", {})
    owners = {key: origins.get(key, holder) for key in _attendance_ids(row)}
    parts = {}
    best = row.get("merged_from", holder)
    for origin in {best, *displaced, *owners.values()}:
        hidden = () if origin == best else _PRIVATE_FIELDS
        part = cast(SignUp, {name: value for name, value in common.items() if name not in hidden})
        if origin in displaced and row["status"] != "cancelled" and not row.get("voided"):
            part.pop("gives", None)
            part |= displaced[origin]
        elif "answers" in displaced.get(origin, ()):
            part["answers"] = displaced[origin]["answers"]
        part["intervals"] = [
            interval for interval in row["intervals"] if owners[interval["attendance_id"]] == origin
        ]
        part["open"] = opened if opened and owners[opened["attendance_id"]] == origin else None
        if voided := row.get("voided"):
            own_ids = [key for key in voided["attendance_ids"] if owners.get(key) == origin]
            part["voided"] = {**voided, "attendance_ids": own_ids}
        parts[origin] = part
    return parts


def join(first: SignUp, second: SignUp) -> SignUp:
    """Join two sign-ups that were made for the same profile and shift."""
    intervals = [*first["intervals"], *second["intervals"]]
    unique = {interval["attendance_id"]: interval for interval in intervals}
    opened = first["open"] or second["open"]
    return {**min(first, second, key=_rank), "intervals": list(unique.values()), "open": opened}


def can_combine(parts: Mapping[str, SignUp]) -> bool:
    """Check that all attendance is of one type, such as service or training."""
    attended = filter(_attendance_ids, parts.values())
    return len({part.get("gives", "service") for part in attended}) <= 1


def combine(parts: Mapping[str, SignUp], holder: str) -> SignUp:
    """Build one sign-up for the kept profile (``holder``). At most one part may be checked in."""
    best = min(parts, key=lambda origin: (*_rank(parts[origin]), origin != holder, origin))
    row = parts[best].copy()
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
    if any(part.get("shows_code") for part in parts.values()):
        row["shows_code"] = True
    if best != holder:
        row["merged_from"] = best
    others = {origin: part for origin, part in parts.items() if origin != holder}
    if origins := {key: origin for origin, part in others.items() for key in _attendance_ids(part)}:
        row["attendance_origins"] = origins
    if displaced := {origin: _place(part) for origin, part in parts.items() if origin != best}:
        row["displaced"] = displaced
    return row


def _attendance_ids(row: SignUp) -> list[str]:
    ids = [interval["attendance_id"] for interval in row["intervals"]]
    return [*ids, row["open"]["attendance_id"]] if row["open"] else ids


def _rank(row: SignUp) -> tuple[bool, int, bool, int]:
    """Return a sort key that puts first the sign-up to keep: attended, then by status."""
    order = (*_STATUS_ORDER, row["status"]).index(row["status"])
    return not _attendance_ids(row), order, not row.get("guardian_id"), row["queue"] or 0


def _place(row: SignUp) -> SignUp:
    """Return the status, role and answers that an undo needs to restore a sign-up."""
    return cast(SignUp, {name: value for name, value in row.items() if name in _PLACE_FIELDS})
