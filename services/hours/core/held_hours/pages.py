"""The notices that explain a volunteer's held hours on her statement and in her record."""

from datetime import datetime
from operator import attrgetter
from typing import NamedTuple

from services.hours.context import Context
from services.hours.core.held_hours.operations import (
    explain_held_rows,
    list_profile_ids,
    sum_held_minutes,
)
from services.hours.core.ledger.views import clean_records
from shared.office.listed_people import CONFIRM_URL, HOLD_LABELS, ID_NUMBERS_URL
from shared.pages import Bilingual
from shared.replicas.identity_rule import HoldReason

RELEASE_URLS = {
    "unconfirmed": CONFIRM_URL,
    "identity_required": ID_NUMBERS_URL,
    "own_witness": "/office/hours?kind=own_witness",
    "own_approval": "/office/findings?kind=own_approval",
}
_OWN_LABELS = HOLD_LABELS | {
    "own_witness": Bilingual(
        "这些时间由您本人登记、审核或出示签到码，须经另一位负责人核实后才计入时长。",
        "You recorded or approved this time yourself, or showed the code for it. "
        "Another organiser must confirm it before the hours are credited.",
    ),
    "own_approval": Bilingual(
        "这些时长由您本人审核通过，须经另一位妇联干部核实后才计入。",
        "You approved these hours yourself. "
        "A colleague must confirm them before they are credited.",
    ),
}


class HeldAttendance(NamedTuple):
    title: str
    check_in_at: datetime
    minutes: int


class HoldNotice(NamedTuple):
    minutes: int
    reason: str
    href: str  # where a coordinator releases the hours
    attendances: list[HeldAttendance]


def list_hold_notices(
    volunteer_id: str, context: Context, *, is_own: bool = False
) -> list[HoldNotice]:
    """Return a notice for each reason. With ``is_own``, they address the volunteer."""
    labels = _OWN_LABELS if is_own else HOLD_LABELS
    totals = sum_held_minutes(volunteer_id, context)
    attendances = _list_attendances(volunteer_id, context, is_own=is_own) if totals else {}
    return [
        HoldNotice(
            minutes,
            str(labels[reason]),
            RELEASE_URLS[reason],
            attendances.get(reason, []),
        )
        for reason, minutes in totals.items()
    ]


def _list_attendances(
    volunteer_id: str, context: Context, *, is_own: bool
) -> dict[HoldReason | None, list[HeldAttendance]]:
    """Return the held attendances by their reason, oldest first."""
    held = context.store.held_attendances.list_for_volunteers(
        list_profile_ids(volunteer_id, context)
    )
    rows = [row for row in held if row["minutes"]]
    records = [row["event"]["data"] for row in rows]
    if is_own:
        records = clean_records(records, context)
    groups: dict[HoldReason | None, list[HeldAttendance]] = {}
    for row, record, reason in zip(rows, records, explain_held_rows(rows, context), strict=True):
        arrival = datetime.fromisoformat(record["check_in_at"])
        attendance = HeldAttendance(record["activity_title"], arrival, row["minutes"])
        groups.setdefault(reason, []).append(attendance)
    return {
        reason: sorted(group, key=attrgetter("check_in_at")) for reason, group in groups.items()
    }
