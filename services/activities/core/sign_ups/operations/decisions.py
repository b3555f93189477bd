"""Let an organiser accept or decline a sign-up.

A course has one sign-up per lesson, and a family one per member. Deciding one application decides
the others too, so a later request for one of those succeeds without a change.

The status "declined" also covers a volunteer whom an organiser took off the shift or its waitlist
(``was_removed``).
"""

from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from dataclasses import dataclass

from pymongo.client_session import ClientSession

from services.activities.context import Context
from services.activities.core.programme.domain import courses
from services.activities.core.programme.domain.records import Activity
from services.activities.core.programme.domain.role_credits import TRAINING, get_credit_type
from services.activities.core.programme.operations import (
    organiser_attribution,
)
from services.activities.core.sign_ups.domain import rules
from services.activities.core.sign_ups.domain.arrivals import decision_state
from services.activities.core.sign_ups.domain.intervals import key_used
from services.activities.core.sign_ups.domain.records import Decision, SignUp
from services.activities.core.sign_ups.domain.terminations import (
    Termination,
    is_restorable,
    was_removed,
)
from services.activities.core.sign_ups.operations.applications import Applications
from services.activities.core.sign_ups.operations.arrivals import (
    admit_arrival,
    lags_behind_cancellation,
)
from services.activities.core.sign_ups.operations.rescheduling import reschedule_sign_ups
from services.activities.core.sign_ups.operations.transaction import TransactionContext
from services.activities.core.sign_ups.operations.whereabouts import get_managed_sign_up
from services.activities.core.sign_ups.operations.withdrawal import release
from shared.decisions import with_decision
from shared.ids import id_from
from shared.messaging.outcomes import Hold
from shared.refusal import Changed
from shared.security.auth import Identity, name_with_key
from shared.storage.repeats import is_retry

_OUTCOMES = {"accepted": ("已通过", "Accepted"), "declined": ("未通过", "Declined")}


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
        at_door = decision_state(row)
        if is_retry(row) or at_door == "joined":
            return row
        if at_door == "waiting" or (at_door and not message.is_pending):
            admitted = admit_arrival(row, activity, message.by, transaction, context)
            record_decision([row], "accepted", message.by, transaction)
            return admitted
        with _naming_earlier_decision(row, context):
            _check_still_pending(row, message, "accepted")
            if _is_decided(row, "accepted"):
                return row
            rules.check_application(row)
        family = context.store.sign_ups.list_family(row, session)
        applications = Applications(activity, message.by, transaction, context)
        # A child may be accepted before her guardian, because both are accepted together.
        family_ids = {member["volunteer_id"] for member in family}
        applications.accept_relatives(family[1:], family_ids)  # the first member is ``row``
        others = _other_lessons(row, activity, transaction)
        lessons = 1 + applications.accept_other_lessons(row, others)
        accepted = applications.accept(row, lessons=lessons, together=family_ids)
        record_decision([*family, *others], "accepted", message.by, transaction)
        return accepted

    try:
        return context.store.transaction(work)
    except Changed:
        row, activity = get_managed_sign_up(message.sign_up_id, message.by, context)
        if not lags_behind_cancellation(row, activity):
            raise
    # Do now what the activity's event would do in a moment, instead of asking her to try again.
    try:
        reschedule_sign_ups(activity["_id"], context=context)
    except Hold as error:
        raise Changed() from error
    return context.store.transaction(work)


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
        record_decision([*family, *others], "declined", message.by, transaction)
        return declined

    return context.store.transaction(work)


def record_decision(
    rows: Sequence[SignUp], status: str, by: Identity, transaction: TransactionContext
) -> None:
    """Store who gave the sign-ups this status, for a colleague who tries to decide them again."""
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
