"""Types of a check-in and a completed attendance, and the method of recording one afterwards."""

from datetime import datetime
from typing import TypedDict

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
