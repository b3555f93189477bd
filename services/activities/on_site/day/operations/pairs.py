"""Let a shift's staff check in person whether two profiles belong to one volunteer.

A "pair" is a record on the office's list and the profile of somebody who claims to be that person.
If either is on a shift, its staff can ask the volunteer. The volunteers service stores the answer;
``open_check`` tells it to accept one from this member of staff for the next 15 minutes.
"""

from datetime import datetime, timedelta

from services.activities.context import Context
from services.activities.core.programme.domain.payloads import format_timestamp
from services.activities.core.programme.operations import get_managed_activity_by_shift
from services.activities.core.sign_ups.domain import rules
from services.activities.core.sign_ups.domain.records import SignUp
from shared.contracts.activities import PairCheckOpened
from shared.ids import id_from
from shared.refusal import Conflict
from shared.security.auth import Identity
from shared.storage.outbox import outbox_entry
from shared.storage.repeats import is_retry

_TIME_TO_ANSWER = timedelta(minutes=15)
_TIME_AFTER_SHIFT = timedelta(days=7)


class NothingToCheck(Conflict):
    zh = "不能核对此人的身份：她无须核对、不在本场名单上，或场次结束已超过7天。"
    en = (
        "You cannot check this person's identity: she needs no check, is not on this shift, or "
        "the shift ended over 7 days ago."
    )


def can_be_checked(row: SignUp, checker: Identity, now: datetime) -> bool:
    """Return whether the sign-up lets the shift's staff meet the person."""
    is_there = row["status"] == "accepted" or rules.has_attendance(row)
    is_own = row["volunteer_id"] == checker.volunteer_id
    return is_there and not is_own and now < row["end"] + _TIME_AFTER_SHIFT


def open_check(shift_id: str, volunteer_id: str, by: Identity, *, context: Context) -> None:
    """Publish ``PairCheckOpened`` for a volunteer on the shift, unless this is a retry.

    Raises NoSuchShift, OutOfScope, NothingToCheck.
    """
    store = context.store
    now = context.clock()
    get_managed_activity_by_shift(shift_id, by, store)
    row = store.sign_ups.get_for_shift(shift_id, volunteer_id)
    if row and is_retry(row):
        return
    if not (row and can_be_checked(row, by, now) and store.people.find_paired([volunteer_id])):
        raise NothingToCheck()
    data = {
        "volunteer_id": volunteer_id,
        "checker_id": by.volunteer_id,
        "until": format_timestamp(now + _TIME_TO_ANSWER),
    }
    store.sign_ups.add_event(row["_id"], outbox_entry(PairCheckOpened, row["_id"], data, at=now))


def list_paired(shift_id: str, by: Identity, *, context: Context) -> list[str]:
    """Return the people on the shift whom the caller can check. Raises NoSuchShift, OutOfScope."""
    store = context.store
    now = context.clock()
    get_managed_activity_by_shift(shift_id, by, store)
    paired = store.people.find_paired(store.sign_ups.volunteer_ids_for_shift(shift_id))
    rows = store.sign_ups.get_many(id_from(shift_id, key) for key in paired).values()
    return sorted(row["volunteer_id"] for row in rows if can_be_checked(row, by, now))
