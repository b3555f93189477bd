"""What the hour bank says counts, beside the presence it counts for.

Of an attendance it tells the minutes. A back-entry, which two persons vouched for in the hour bank,
is a presence that nobody here has recorded: the roster learns of it this way.
"""

from dataclasses import dataclass
from datetime import datetime
from typing import Any

from services.activities.domain.check_in_rules import Row

BACK_ENTRY = "back_entry"
"""How somebody checked in and out whose presence was entered afterwards."""


@dataclass(frozen=True, slots=True)
class Credit:
    """What counts now for an attendance. ``journal_id`` grows with each word about the same one.

    ``stands``: False when it was taken back.
    """

    attendance_id: str
    journal_id: str
    shift_id: str
    activity_id: str
    volunteer_id: str
    check_in_at: datetime
    check_out_at: datetime
    minutes: int
    stands: bool


def entered_afterwards(credit: Credit) -> dict[str, Any]:
    """The interval of a back-entry."""
    return {
        "attendance_id": credit.attendance_id,
        "check_in_at": credit.check_in_at,
        "check_out_at": credit.check_out_at,
        "checked_in_by": BACK_ENTRY,
        "checked_out_by": BACK_ENTRY,
        "recorded_by": None,
        "reason": None,
        "revision": 1,
        "void": not credit.stands,
        "credited": credit.minutes,
        "journal_id": credit.journal_id,
    }


def with_back_entry(row: Row, credit: Credit) -> dict[str, Any] | None:
    """The fields of a row that change with what is heard of a back-entry; None: it is old news."""
    known = {one["attendance_id"]: one for one in row["intervals"]}
    before = known.get(credit.attendance_id)
    if before and before["journal_id"] >= credit.journal_id:
        return None
    known[credit.attendance_id] = entered_afterwards(credit)
    marks = [mark for mark in row["marks"] if mark != BACK_ENTRY]
    changes = {"intervals": list(known.values()), "marks": [*marks, BACK_ENTRY]}
    return changes | ({"status": "accepted"} if credit.stands and not row.get("voided") else {})
