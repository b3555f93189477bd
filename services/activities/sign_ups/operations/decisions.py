"""Let an organiser accept, decline or withdraw sign-ups, one or several at a time.

A course has one sign-up per lesson, and a family one per member. Deciding one application decides
the others too, so a later request for one of those succeeds without a change. A *giver* is a
volunteer who has offered her place: accepting her stand-in ends her own sign-up.

The status "declined" also covers a volunteer whom an organiser took off the shift or its waitlist
(``was_removed``). ``is_retry`` means that this same request has already written the row.
"""

from collections.abc import Callable, Collection, Iterator, Sequence
from contextlib import contextmanager
from dataclasses import dataclass
from functools import partial
from typing import Any

from pymongo.client_session import ClientSession

from services.activities.context import Context
from services.activities.programme.domain import courses, records
from services.activities.programme.domain.lifecycle import find_shift
from services.activities.programme.domain.not_found import NoSuchSignUp
from services.activities.programme.domain.records import Activity
from services.activities.programme.domain.role_credits import TRAINING, get_credit_type
from services.activities.programme.operations.permissions import (
    organiser_attribution,
    require_managed_activity,
)
from services.activities.replicas.domain import BusyTime
from services.activities.sign_ups.domain import eligibility, enrolment, families, rules, stand_ins
from services.activities.sign_ups.domain.arrivals import arrival_state
from services.activities.sign_ups.domain.intervals import key_used
from services.activities.sign_ups.domain.payloads import fields_from_activity
from services.activities.sign_ups.domain.records import Decision, SignUp, SignUpChanges
from services.activities.sign_ups.domain.rules import has_attendance
from services.activities.sign_ups.domain.terminations import Termination, is_restorable, was_removed
from services.activities.sign_ups.operations.arrivals import admit_arrival
from services.activities.sign_ups.operations.guardians import require_guardian
from services.activities.sign_ups.operations.handovers import find_giver, hand_over
from services.activities.sign_ups.operations.requirements import load_requirements
from services.activities.sign_ups.operations.transaction import TransactionContext
from services.activities.sign_ups.operations.waitlist import placement_notice
from services.activities.sign_ups.operations.whereabouts import get_managed_sign_up, reserve_time
from services.activities.sign_ups.operations.withdrawal import Withdraw, release, withdraw
from services.activities.sign_ups.store.bookings import Bookings
from services.activities.sign_ups.store.changes import Change
from services.activities.store import Store
from shared.contracts.activities_sign_ups import SignUpAccepted
from shared.decisions import with_decision
from shared.ids import id_from
from shared.refusal import Changed, Refusal
from shared.security.auth import Identity, name_with_key
from shared.storage.repeats import is_retry

VERDICTS = ("accept", "decline", "withdraw")
_OUTCOMES = {"accepted": ("已通过", "Accepted"), "declined": ("未通过", "Declined")}
_ReserveTime = Callable[[Sequence[BusyTime], SignUp], list[BusyTime]]


@dataclass(frozen=True, slots=True)
class Accept:
    """An organiser's request to accept a sign-up.

    ``is_pending`` means that the organiser saw an open application, so the request is refused if
    a colleague has decided it since.
    """

    sign_up_id: str
    by: Identity
    is_pending: bool = False


@dataclass(frozen=True, slots=True)
class Decline:
    """A request to decline a sign-up. The optional ``reason`` is shown to the volunteer.

    ``again`` is whether they may sign up again. It defaults to False for a pending application and
    True otherwise. ``is_pending`` is as for ``Accept``.
    """

    sign_up_id: str
    by: Identity
    reason: str | None = None
    again: bool | None = None
    is_pending: bool = False


def accept(message: Accept, *, context: Context) -> SignUp:
    """Accept a pending or previously declined sign-up.

    For a course, accept every lesson applied for that has room, provided they are enough to pass.
    A family is accepted as a whole or not at all. Somebody who waits at the door is also checked
    in; see ``admit_arrival``.

    Raises NoSuchSignUp, OutOfScope, NotAnApplication, NotOpen, ShiftBegun, ShiftFull, TimesOverlap,
    GuardianNotSignedUp and the eligibility errors.
    """

    def work(session: ClientSession) -> SignUp:
        transaction = TransactionContext(context.store, context.settings, context.clock(), session)
        row, activity = get_managed_sign_up(message.sign_up_id, message.by, context, session)
        at_door = arrival_state(row)
        if is_retry(row) or at_door == "joined":
            return row
        if at_door == "waiting" or (at_door and not message.is_pending):
            admitted = admit_arrival(row, activity, message.by, transaction, context)
            _record_decision([row], "accepted", message.by, transaction)
            return admitted
        with _naming_earlier_decision(row, context):
            _check_still_pending(row, message, "accepted")
            if _is_decided(row, "accepted"):
                return row
            rules.check_application(row)
        family = context.store.sign_ups.list_family(row, session)
        # ``family`` starts with ``row``. ``together`` lets a child be accepted before her guardian.
        together = {member["volunteer_id"] for member in family}
        # ``reserve`` returns a person's booked times with this shift added, or raises on a clash.
        reserve = partial(reserve_time, organiser=message.by, context=context)
        _accept_relatives(family[1:], together, activity, transaction, reserve)
        others = _other_lessons(row, activity, transaction)
        lessons = 1 + _accept_other_lessons(row, others, activity, transaction, reserve)
        accepted = _accept(row, activity, lessons, transaction, reserve, together)
        _record_decision([*family, *others], "accepted", message.by, transaction)
        return accepted

    return context.store.transaction(work)


def _accept_relatives(
    relatives: Sequence[SignUp],
    together: Collection[str],
    activity: Activity,
    transaction: TransactionContext,
    reserve: _ReserveTime,
) -> None:
    """Accept the rest of the family. Raises ShiftFull, MemberRefused."""
    for member in relatives:
        try:
            rules.check_application(member)
            _accept(member, activity, 1, transaction, reserve, together)
        except (Changed, rules.ShiftFull):
            raise
        except Refusal as refusal:
            raise families.MemberRefused.because(member["name"], refusal) from refusal


def _accept_other_lessons(
    row: SignUp,
    others: Sequence[SignUp],
    activity: Activity,
    transaction: TransactionContext,
    reserve: _ReserveTime,
) -> int:
    """Return how many were accepted. Raise a lesson's refusal if too few are left to pass."""
    refusals = []
    for other in others:
        try:
            _accept(other, activity, 0, transaction, reserve)
        except Changed:
            raise
        except Refusal as refusal:  # this lesson stays an application
            refusals.append(refusal)
    if refusals and (terms := courses.get_course_terms(activity)):
        rows = transaction.store.sign_ups.list_for_course(
            activity["_id"], [row["volunteer_id"]], transaction.session
        )
        # The 1 is ``row`` itself, which the caller accepts afterwards.
        if 1 + enrolment.count_accepted_lessons(rows) < enrolment.required_lesson_count(
            terms, len(courses.lessons(activity))
        ):
            raise refusals[0]
    return len(others) - len(refusals)


def _accept(
    row: SignUp,
    activity: Activity,
    lessons: int,
    transaction: TransactionContext,
    reserve: _ReserveTime,
    together: Collection[str] = (),
) -> SignUp:
    """Accept one sign-up. Its notification covers ``lessons`` lessons; 0 sends none.

    ``lessons`` is 1 for a shift that is no part of a course. A lesson's refusal is caught without
    ending the transaction, so its checks must come before its writes.
    """
    store = transaction.store
    session = transaction.session
    now = transaction.now
    shift = find_shift(activity, row["shift_id"])
    eligibility.check_shift_active(activity, shift)
    eligibility.check_not_started(shift, now)
    person = store.people.require(row["volunteer_id"], session)
    missed = _missed_edits(row, activity, transaction)
    load_requirements(activity, transaction).check(person, row | missed)
    stand_in = _relieve_giver(row, activity, transaction)
    guardian = require_guardian(row, "accepted", Bookings(store, session), together)
    busy = reserve(person["busy"], row | missed)
    place_id = records.counter_id(row["shift_id"], row["role_id"])
    decrement = {"applied": -1} if row["status"] == "applied" else {}
    if not store.places.take(place_id, session, **decrement):
        raise rules.ShiftFull(role=row["role"])
    store.people.set_busy(person["_id"], busy, session)
    fields: SignUpChanges = {
        **missed,
        **guardian,
        **stand_in,
        "status": "accepted",
        # From now she has a grace period to cancel, even if the deadline has passed.
        "bound_at": now,
        "reason": None,
        "ended": None,
        # The requirements were checked above, so none is unmet.
        "unmet": [],
    }
    extra: dict[str, Any] = {"restored": True} if row["status"] == "declined" else {}
    extra |= {"lessons": lessons} if lessons > 1 else {}
    notice = placement_notice(SignUpAccepted, row | fields, activity, transaction.settings, **extra)
    return store.sign_ups.apply(Change(row, fields, now, notice if lessons else None), session)


def _missed_edits(
    row: SignUp, activity: Activity, transaction: TransactionContext
) -> SignUpChanges:
    """Return the activity's present details for a declined sign-up, which edits have skipped."""
    shift = find_shift(activity, row["shift_id"])
    settings = transaction.settings
    role = next((role for role in shift["roles"] if role["role_id"] == row["role_id"]), None)
    if row["status"] != "declined" or role is None:
        return {}
    reminder = settings.remind_at(shift["start"], activity["withdrawal_minutes"])
    return fields_from_activity(activity, shift, role, settings.window) | {"remind_at": reminder}


def _relieve_giver(
    row: SignUp, activity: Activity, transaction: TransactionContext
) -> SignUpChanges:
    """Free the place that a stand-in applied for, and return the changes to her sign-up.

    If the offer has closed, the application is an ordinary one.
    """
    offer_id = stand_ins.get_offer_id(row)
    if offer_id is None or was_removed(row):
        return {}
    if giver := find_giver(activity["_id"], offer_id, transaction):
        hand_over(giver, activity, transaction)
        return {}
    marks = [mark for mark in row["marks"] if mark != stand_ins.STAND_IN]
    return {"marks": marks, "covering": None}


def decline(message: Decline, *, context: Context) -> SignUp:
    """Decline an application (for a course, all its lessons), or remove a volunteer from a shift.

    Raises NoSuchSignUp, OutOfScope, NotLive, HasAttendance.
    """

    def work(session: ClientSession) -> SignUp:
        transaction = TransactionContext(context.store, context.settings, context.clock(), session)
        row, activity = get_managed_sign_up(message.sign_up_id, message.by, context, session)
        if is_retry(row):
            return row
        with _naming_earlier_decision(row, context):
            _check_still_pending(row, message, "declined")
            if _is_decided(row, "declined"):
                return row
            rules.check_releasable(row)
        may_reapply = row["status"] != "applied" if message.again is None else message.again
        actor = organiser_attribution(message.by.volunteer_id, context.store, message.by.key_name)
        name = actor.get("done_by_name")
        termination = Termination("declined", "organiser", message.reason, name, may_reapply)
        family = context.store.sign_ups.list_family(row, session)
        others = _other_lessons(row, activity, transaction)
        # ``release`` also ends the family's sign-ups, and fills freed places from the waitlist.
        declined = release([row, *others], termination, transaction)[0]
        _record_decision([*family, *others], "declined", message.by, transaction)
        return declined

    return context.store.transaction(work)


def _record_decision(
    rows: Sequence[SignUp], status: str, by: Identity, transaction: TransactionContext
) -> None:
    decision: Decision = {
        "by": by.volunteer_id,
        "at": transaction.now,
        "status": status,
        **key_used(by.key_name),
    }
    transaction.store.sign_ups.record_decision(rows, decision, transaction.session)


def _current_decision(row: SignUp) -> Decision | None:
    """Return the decision that gave the sign-up its status, unless something else did."""
    decision = row.get("decision")
    # Signing up again reuses the document, which may still have the earlier decision.
    if decision and decision["status"] == row["status"] and decision["at"] >= row["signed_up_at"]:
        return decision
    return None


def _check_still_pending(row: SignUp, message: Accept | Decline, status: str) -> None:
    """Raise NotAnApplication if the application that the caller saw is no longer pending.

    The exception is her own identical decision, made through another lesson or family member.
    """
    if message.is_pending and row["status"] != "applied":
        decision = _current_decision(row)
        is_own = decision and decision["by"] == message.by.volunteer_id
        if not (is_own and _is_decided(row, status)):
            raise rules.NotAnApplication()


@contextmanager
def _naming_earlier_decision(row: SignUp, context: Context) -> Iterator[None]:
    """Add to an "already decided" error who decided the sign-up, how and when."""
    try:
        yield
    except (rules.NotAnApplication, rules.NotLive) as error:
        if decision := _current_decision(row):
            person = context.store.people.get(decision["by"])
            named = person and {"name": name_with_key(person["name"], decision.get("api_key"))}
            with_decision(error, named, _OUTCOMES[row["status"]], decision["at"], context.zone)
        raise


def _is_decided(row: SignUp, status: str) -> bool:
    """Return whether a decision on another lesson or family member already covered this one."""
    # Every sign-up of a family has ``guardian_id``, including the guardian's own.
    return row["status"] == status and (
        get_credit_type(row) == TRAINING or bool(row.get("guardian_id"))
    )


def _other_lessons(
    row: SignUp, activity: Activity, transaction: TransactionContext
) -> list[SignUp]:
    """Return the learner's other applications for this course."""
    if not _is_application(row) or get_credit_type(row) != TRAINING:
        return []
    sign_up_ids = [
        id_from(shift_id, row["volunteer_id"])
        for shift_id in courses.upcoming_lesson_ids(activity, transaction.now)
    ]
    rows = transaction.store.sign_ups.list_by_ids(sign_up_ids, transaction.session)
    same_status = (other for other in rows if other["status"] == row["status"])
    return [other for other in same_status if _is_application(other) and other["_id"] != row["_id"]]


def _is_application(row: SignUp) -> bool:
    """Return whether the row is an open or a declined application."""
    is_declined = row["status"] == "declined" and is_restorable(row) and not was_removed(row)
    return row["status"] == "applied" or is_declined


@dataclass(frozen=True, slots=True)
class DecideSeveral:
    """A bulk decision; ``verdict`` is one of VERDICTS.

    "withdraw" cancels on the volunteers' behalf. ``reason`` is shown to those declined or
    withdrawn. ``pending_ids`` are the sign-ups that the organiser saw as open applications.
    """

    activity_id: str
    sign_up_ids: Sequence[str]
    verdict: str
    by: Identity
    reason: str | None = None
    pending_ids: Collection[str] = ()


def decide_several(
    message: DecideSeveral, *, context: Context
) -> tuple[int, list[tuple[str, Refusal]]]:
    """Decide the sign-ups, oldest first; return the success count and (name, error) per failure.

    One failure does not stop the rest. Raises NoSuchActivity, OutOfScope and, before deciding any,
    NoSuchSignUp if a sign-up is not in this activity.
    """
    require_managed_activity(message.activity_id, message.by, store=context.store)
    rows = [
        _get_sign_up(key, message.activity_id, context.store)
        for key in dict.fromkeys(message.sign_up_ids)
    ]
    failures = []
    withdrawn_families = set()
    for row in sorted(rows, key=lambda row: (row["signed_up_at"], row["name"])):
        is_pending = row["_id"] in message.pending_ids
        try:
            if message.verdict == "accept":
                accept(Accept(row["_id"], message.by, is_pending), context=context)
            elif message.verdict == "withdraw":
                # Withdrawing one member also withdraws the others who have not checked in.
                # A family's sign-ups share ``guardian_id``, shift and status (see ``list_family``).
                # A sign-up without a family gets a key of its own.
                family = (row["shift_id"], row["status"], row.get("guardian_id") or row["_id"])
                if family not in withdrawn_families or has_attendance(row):
                    withdraw(Withdraw(row["_id"], message.by, message.reason), context=context)
                withdrawn_families.add(family)
            else:
                request = Decline(row["_id"], message.by, message.reason, is_pending=is_pending)
                decline(request, context=context)
        except Refusal as error:
            failures.append((str(row["name"]), error))
    return len(rows) - len(failures), failures


def _get_sign_up(sign_up_id: str, activity_id: str, store: Store) -> SignUp:
    row = store.sign_ups.get(sign_up_id)
    if row is None or row["activity_id"] != activity_id:
        raise NoSuchSignUp()
    return row
