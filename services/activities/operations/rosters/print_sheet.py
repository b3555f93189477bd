"""Build a shift's printable sign-in sheet and log the access.

Attendance can be entered from the sheet only after a printing has been logged.
"""

from datetime import datetime
from itertools import groupby
from typing import TypedDict

from services.activities.context import Context
from services.activities.domain.lifecycle import check_status, find_shift
from services.activities.domain.records import SignUp
from services.activities.domain.roster_rows import VISIBLE_PHONE_DIGITS
from services.activities.operations.permissions import get_managed_activity_by_shift
from services.activities.operations.rosters.authorise_roster import Criteria, authorise_roster
from services.activities.operations.rosters.read_roster import log_roster_access
from shared.auth import Identity

PAPER = "paper"
MAX_SHEET_ROWS = 2000
_STATUSES = ("accepted", "no_show")


class SheetRow(TypedDict):
    sign_up_id: str
    at: int  # row number
    name: str
    tail: str  # last digits of the phone number
    open: bool  # currently checked in
    came: datetime | None  # latest check-in
    left: datetime | None  # its check-out


class SheetRole(TypedDict):
    name: str
    people: list[SheetRow]


class SignInSheet(TypedDict):
    title: str
    address: str
    organisation: str
    shift_id: str
    start: datetime
    end: datetime
    roles: list[SheetRole]


def print_sheet(
    shift_id: str, identity: Identity, *, context: Context, printed: bool = True
) -> SignInSheet:
    """Return the shift's details and its volunteers, grouped by role.

    ``printed`` logs the access as a printing rather than a page view.

    Raises NoSuchShift, OutOfScope, WrongStatus.
    """
    activity = get_managed_activity_by_shift(shift_id, identity, context.store)
    check_status(activity, "published", "ended", "closed")
    shift = find_shift(activity, shift_id)
    criteria = Criteria(shift_id=shift_id, statuses=_STATUSES)
    access = authorise_roster(criteria, identity, store=context.store)
    rows = context.store.on_site.list_for_print(shift_id, _STATUSES, MAX_SHEET_ROWS)
    form = PAPER if printed else "page"
    log_roster_access(criteria, access, identity, form, len(rows), 0, context)
    people = [_sheet_row(row, row_number) for row_number, row in enumerate(rows, 1)]
    organisation = context.store.copies.organisation(activity["organisation_id"]) or {"name": ""}
    return {
        "title": activity["title"],
        "address": activity["address"],
        "organisation": organisation["name"],
        "shift_id": shift["shift_id"],
        "start": shift["start"],
        "end": shift["end"],
        "roles": [
            {"name": name, "people": [person for person, _ in group]}
            for name, group in groupby(
                zip(people, rows, strict=True), key=lambda pair: str(pair[1]["role"])
            )
        ],
    }


def _sheet_row(row: SignUp, row_number: int) -> SheetRow:
    intervals = [interval for interval in row["intervals"] if not interval["void"]]
    return {
        "sign_up_id": row["_id"],
        "at": row_number,
        "name": row["name"],
        "tail": (row["phone"] or "")[-VISIBLE_PHONE_DIGITS:],
        "open": bool(row["open"]),
        "came": row["open"]["at"]
        if row["open"]
        else intervals[-1]["check_in_at"]
        if intervals
        else None,
        "left": None if row["open"] or not intervals else intervals[-1]["check_out_at"],
    }
