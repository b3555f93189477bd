"""Types of a check-in and a completed attendance, and the methods of recording one afterwards."""

from datetime import datetime
from typing import TypedDict

BACK_ENTRY = "back_entry"
"""The check-in and check-out method of a back-entry."""

OFFLINE = "offline"


class CheckInView(TypedDict):
    """A check-in as pages and API responses receive it."""

    sign_up_id: str
    shift_id: str
    attendance_id: str
    check_in_at: datetime
    checked_in_by: str  # the method


class CheckOutView(CheckInView):
    """A completed attendance as pages and API responses receive it."""

    check_out_at: datetime
    checked_out_by: str
    void: bool
    revision: int
