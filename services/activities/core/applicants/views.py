"""The shifts and people on an activity's page, with the actions that each allows."""

from collections.abc import Sequence
from datetime import datetime, timedelta
from typing import NamedTuple

from services.activities.core.programme.domain.records import ActivityView, RoleView, ShiftView
from services.activities.core.programme.domain.staffing import (
    Staffing,
    count_missing,
    count_staffing,
)
from services.activities.core.sign_ups.domain.roster_rows import RosterAttendance, RosterRow
from services.activities.core.sign_ups.domain.rules import find_clash
from services.activities.store import Store

_DECIDABLE = ("applied", "accepted", "waitlisted", "declined")
# Until then, the shift's menu leads to the same page as "Add people".
_ATTENDANCE_LEAD = timedelta(days=1)


class PersonRow(NamedTuple):
    sign_up: RosterRow
    is_selectable: bool
    can_move: bool
    correctable: list[RosterAttendance]
    clash: str | None  # the title of an activity at the same time


class RoleRow(NamedTuple):
    role: RoleView
    staffing: Staffing
    missing: int  # people still needed, while it recruits
    can_invite: bool


class ShiftRow(NamedTuple):
    shift: ShiftView
    roles: list[RoleRow]
    can_take_attendance: bool
    can_add_people: bool
    can_cancel: bool


def sum_places(activity: ActivityView) -> Staffing:
    shifts = (shift for shift in activity["shifts"] if not shift["cancelled"])
    return count_staffing(role for shift in shifts for role in shift["roles"])


def build_shift_rows(activity: ActivityView, *, manages: bool, now: datetime) -> list[ShiftRow]:
    """Build the rows. ``manages`` is false for a person in charge who is not an organiser."""
    rows = []
    for shift in activity["shifts"]:
        is_held = not shift["cancelled"] and activity["status"] in ("published", "ended")
        is_open = is_held and activity["status"] == "published" and shift["end"] > now
        is_recruiting = is_open and shift["start"] > now
        roles = [
            RoleRow(
                role,
                count_staffing([role]),
                missing=count_missing(role) if is_recruiting else 0,
                can_invite=manages and is_recruiting and role["free"] > 0,
            )
            for role in shift["roles"]
        ]
        row = ShiftRow(
            shift,
            roles,
            can_take_attendance=is_held
            and (not is_open or shift["start"] <= now + _ATTENDANCE_LEAD),
            can_add_people=is_open,
            can_cancel=manages and is_open,
        )
        rows.append(row)
    return rows


def build_person_rows(rows: Sequence[RosterRow], *, store: Store, now: datetime) -> list[PersonRow]:
    """Decide what the organiser can do with each sign-up.

    ``present`` means checked in now. Only somebody without attendance can be selected for a
    decision. She can be moved until she has checked out.
    """
    clashes = find_double_bookings(rows, store=store, now=now)
    return [
        PersonRow(
            sign_up=row,
            is_selectable=row["status"] in _DECIDABLE
            and not (row["present"] or row["attendances"]),
            can_move=row["status"] == "accepted"
            and row["end"] > now
            and (row["present"] or not row["attendances"]),
            correctable=_list_correctable(row),
            clash=clashes.get(row["sign_up_id"]),
        )
        for row in rows
    ]


def _list_correctable(row: RosterRow) -> list[RosterAttendance]:
    """Return her current attendances or, if she has none, the last one, which can be restored."""
    finished = [attendance for attendance in row["attendances"] if attendance["check_out_at"]]
    current = [attendance for attendance in finished if not attendance["void"]]
    return current if current or row["present"] else finished[-1:]


def find_double_bookings(
    rows: Sequence[RosterRow], *, store: Store, now: datetime
) -> dict[str, str]:
    """Map the id of each double-booked sign-up to the title of the conflicting activity.

    A person's ``busy`` lists the times of her accepted sign-ups in all activities.
    """
    accepted = [row for row in rows if row["status"] == "accepted" and row["end"] > now]
    people = store.people.get_many({row["volunteer_id"] for row in accepted}) if accepted else {}
    conflicts = {
        row["sign_up_id"]: find_clash(
            people[row["volunteer_id"]]["busy"],
            {"_id": row["sign_up_id"], "start": row["start"], "end": row["end"]},
        )
        for row in accepted
        if row["volunteer_id"] in people
    }
    return {key: other["title"] for key, other in conflicts.items() if other}
