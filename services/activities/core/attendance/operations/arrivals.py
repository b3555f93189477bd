"""The organiser's side of joining at the door: "Not here", and turning it off.

She accepts somebody who waits like any applicant; see sign_ups/operations/decisions.py.
"""

from dataclasses import replace
from datetime import datetime

from pymongo.client_session import ClientSession

from services.activities.context import Context
from services.activities.core.attendance.domain.corrections import EnteredAfterwards
from services.activities.core.attendance.operations.listed_place_undo import take_back_answer
from services.activities.core.programme.domain.records import counter_id, required
from services.activities.core.programme.operations import (
    organiser_attribution,
    require_managed_activity,
)
from services.activities.core.sign_ups.domain import arrivals, rules
from services.activities.core.sign_ups.domain.arrivals import decision_state
from services.activities.core.sign_ups.domain.intervals import (
    check_not_own_attendance,
    list_valid_intervals,
    revise_interval,
)
from services.activities.core.sign_ups.domain.records import (
    BACK_ENTRY,
    SignUp,
    SignUpChanges,
    SignUpWithoutScan,
)
from services.activities.core.sign_ups.domain.rules import ACTIVE_STATUSES
from services.activities.core.sign_ups.domain.terminations import Termination
from services.activities.core.sign_ups.operations.transaction import TransactionContext
from services.activities.core.sign_ups.operations.waitlist import promote_next
from services.activities.core.sign_ups.operations.whereabouts import get_managed_sign_up
from services.activities.core.sign_ups.operations.withdrawal import list_party, release
from services.activities.core.sign_ups.store.absences import absence_notice
from services.activities.core.sign_ups.store.changes import Change
from shared.ids import new_id
from shared.language import stored_texts
from shared.refusal import Conflict
from shared.security.auth import Identity


class NotFromDoor(Conflict):
    zh = "此人不是现场加入的。请在名单中撤销她的签到，或更正她的考勤。"
    en = "This volunteer did not join at the door. Undo her check-in or correct her attendance."


def record_not_here(sign_up_id: str, by: Identity, *, context: Context) -> SignUp:
    """Leave the shift as if somebody who joined at the door had never scanned.

    A volunteer who had applied, or was on the waitlist, is so again. A stranger is declined.
    Neither can join again, but the organiser can still accept her. Raises NoSuchSignUp,
    OutOfScope, OwnAttendance, NotFromDoor, EnteredAfterwards, Changed.
    """

    def work(session: ClientSession) -> SignUp:
        transaction = TransactionContext(context.store, context.settings, context.clock(), session)
        row, _ = get_managed_sign_up(sign_up_id, by, context, session)
        check_not_own_attendance(by.volunteer_id, row["volunteer_id"])
        state = decision_state(row)
        if state == "turned_away":
            return row
        if state == "waiting" and row["status"] == "cancelled":
            change = Change(row, arrivals.turned_away_fields(row), transaction.now)
            return context.store.sign_ups.apply(change, session)
        if state is None or row["status"] not in ACTIVE_STATUSES:
            raise NotFromDoor()
        if state == "joined":
            if "takeover" in required(row["arrival"]):  # the listed woman may well be here
                row = take_back_answer(row, by.volunteer_id, transaction) or row
            row = _uncount(row, by, transaction)
            _withdraw_inferred_absences(row["shift_id"], transaction)
        without_scan = required(row["arrival"]).get("without_scan")
        if without_scan and _can_restore(row, without_scan, transaction):
            return _restore_sign_up(row, without_scan, transaction)
        actor = organiser_attribution(by.volunteer_id, context.store, by.key_name)
        termination = Termination(
            "declined",
            "organiser",
            stored_texts.NOT_ON_SITE,
            actor.get("done_by_name"),
            again=False,
        )
        return release([row], termination, transaction)[0]

    return context.store.transaction(work)


def _uncount(row: SignUp, by: Identity, transaction: TransactionContext) -> SignUp:
    """Void her attendance, and keep an uncounted copy."""
    change = void_attendance(row, by, transaction.now, stored_texts.NOT_ON_SITE)
    copy = arrivals.uncount_arrival(row, [new_id() for _ in row["intervals"]])
    change = replace(change, fields=change.fields | copy)
    return transaction.store.sign_ups.apply(change, transaction.session)


def void_attendance(row: SignUp, by: Identity, now: datetime, reason: str) -> Change:
    """Drop the open check-in, which has published nothing, and void the finished ones.

    Raises EnteredAfterwards.
    """
    if any(interval["checked_in_by"] == BACK_ENTRY for interval in list_valid_intervals(row)):
        raise EnteredAfterwards()
    intervals = []
    for interval in row["intervals"]:
        if interval["void"]:
            intervals.append(interval)
        else:
            voided = interval | {"void": True}
            intervals.append(revise_interval(interval, voided, by.volunteer_id, reason, now))
    fields: SignUpChanges = {"open": None, "intervals": intervals, "pairs": {}}
    return Change(row, fields, now).with_first_check_in(None)


def _withdraw_inferred_absences(shift_id: str, transaction: TransactionContext) -> None:
    """Take back the no-shows of a shift at which nobody is recorded any more.

    ``mark_no_shows`` then lets them wait for the office, as at any unrecorded shift.
    """
    store = transaction.store
    session = transaction.session
    if store.attendance.find_recorded_shifts([shift_id], session):
        return
    unset = ("is_absence_inferred", "absence_notice_at", "is_absence_published")
    for row in store.attendance.list_inferred_absences(shift_id, session):
        notice = absence_notice(row, "accepted", None)
        change = Change(row, {"status": "accepted"}, transaction.now, notice, unset=unset)
        store.sign_ups.apply(change, session)


def _can_restore(
    row: SignUp, without_scan: SignUpWithoutScan, transaction: TransactionContext
) -> bool:
    """Return whether she can go back. A guardian cannot give up only her own place."""
    if without_scan["status"] == row["status"]:
        return True
    if without_scan["status"] == "accepted":  # she has lost that place since
        return False
    is_alone = len(list_party(row, transaction.store, transaction.session)) == 1
    return is_alone and without_scan["role_id"] == row["role_id"]


def _restore_sign_up(
    row: SignUp, without_scan: SignUpWithoutScan, transaction: TransactionContext
) -> SignUp:
    """Give the volunteer the status and the turn that she would have without her scan."""
    store = transaction.store
    session = transaction.session
    fields = arrivals.turned_away_fields(row)
    if without_scan["status"] == row["status"]:
        return store.sign_ups.apply(Change(row, fields, transaction.now), session)
    fields["status"] = without_scan["status"]
    fields["queue"] = without_scan["queue"]
    fields["marks"] = [flag for flag in row["marks"] if flag not in ("walk_in", "over_places")]
    restored = store.sign_ups.apply(Change(row, fields, transaction.now), session)
    place_id = counter_id(row["shift_id"], row["role_id"])
    counts = {rules.counter_field(row): -1, rules.counter_field(restored): 1}
    store.places.adjust_counts(place_id, session, **counts)
    busy = store.people.require(row["volunteer_id"], session)["busy"]
    store.people.set_busy(row["volunteer_id"], rules.remove_busy_time(busy, row), session)
    promote_next(place_id, transaction)
    return restored


def set_joining(activity_id: str, by: Identity, *, is_allowed: bool, context: Context) -> None:
    """Turn joining at the door on or off for an activity. Raises NoSuchActivity, OutOfScope."""
    require_managed_activity(activity_id, by, store=context.store)
    context.store.activities.set_joining(activity_id, is_allowed=is_allowed)
