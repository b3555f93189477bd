"""Check a volunteer out of the shift that she has left, so that she can join another at its door.

Hu checked in at the library at 9:00, for a shift until 12:00, and left without scanning. At 10:30
she scans at the park. If she agrees, her library attendance ends at 10:30, where that at the park
begins. Nobody saw her leave, so it is flagged for its organiser like any forgotten check-out.
"""

from collections.abc import Sequence
from datetime import datetime

from pymongo.client_session import ClientSession

from services.activities.context import Context
from services.activities.core.attendance.operations.check_out import build_check_out
from services.activities.core.programme.domain.records import Shift, required
from services.activities.core.programme.operations import retry_on_conflict
from services.activities.core.replicas.domain import BusyTime, VolunteerReplica
from services.activities.core.sign_ups.domain.arrivals import gone_on_fields
from services.activities.core.sign_ups.domain.intervals import FORGOTTEN, close_interval_early
from services.activities.core.sign_ups.domain.records import SignUp
from services.activities.core.sign_ups.operations.sign_up import sign_up_in_transaction
from services.activities.core.sign_ups.operations.sign_up_request import PersonNotYet, SignUpRequest
from services.activities.core.sign_ups.store.changes import Change


def list_open_elsewhere(
    person: VolunteerReplica,
    shift: Shift,
    arrived_at: datetime,
    context: Context,
    session: ClientSession | None = None,
) -> list[SignUp]:
    """Return her sign-ups that clash with this shift, and to which she is still checked in.

    A check-in after ``arrived_at`` is left out: she went there from here, and not the other way.
    """
    rows = [
        context.store.sign_ups.get(entry["sign_up_id"], session)
        for entry in person["busy"]
        if entry["shift_id"] != shift["shift_id"]
        and entry["start"] < shift["end"]
        and shift["start"] < entry["end"]
    ]
    # A ticket's time has whole seconds.
    return [
        row
        for row in rows
        if row and row["open"] and row["open"]["at"].replace(microsecond=0) <= arrived_at
    ]


def list_busy_without(person: VolunteerReplica, rows: Sequence[SignUp]) -> list[BusyTime]:
    """Return her busy times once she has left these sign-ups."""
    left_ids = {row["_id"] for row in rows}
    return [entry for entry in person["busy"] if entry["sign_up_id"] not in left_ids]


@retry_on_conflict
def end_waits_elsewhere(row: SignUp, arrived_at: datetime, *, context: Context) -> None:
    """End her uncounted stays at clashing shifts, now that she is at the door of this one."""
    for other in context.store.arrivals.list_clashing_waits(row, arrived_at):
        if fields := gone_on_fields(other, arrived_at):
            context.store.sign_ups.apply(Change(other, fields, context.clock()))


def sign_up_after_leaving(message: SignUpRequest, shift: Shift, context: Context) -> SignUp:
    """Check her out elsewhere and store her arrival. If that is refused, she stays checked in.

    Raises the errors of ``sign_up``.
    """
    store = context.store
    arrived_at = required(message.arrival)["at"]

    def work(session: ClientSession) -> SignUp:
        person = store.people.get(message.volunteer_id, session)
        if person is None:
            raise PersonNotYet()
        rows = list_open_elsewhere(person, shift, arrived_at, context, session)
        for row in rows:
            interval = required(close_interval_early(row, arrived_at, None))
            check_out = build_check_out(row, interval, context.clock(), FORGOTTEN)
            store.attendance.write([check_out], session)
        # The sign-up looks for clashes outside this transaction, where she is still checked in.
        store.people.set_busy(person["_id"], list_busy_without(person, rows), session)
        return sign_up_in_transaction(message, context, session)

    return store.transaction(work, lock_key=message.shift_id)
