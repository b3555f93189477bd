"""Withdraw a volunteer from a shift or course, and build the write that ends a sign-up.

That write also checks the volunteer out and notifies them. The freed place goes to the waitlist in
the same transaction.

To *give up* is to make an ended one final: a learner who leaves a course must not get a cancelled
lesson back when it is reinstated.

A sign-up ended by SUSPENSION or with its shift can be restored, but one ended by VOLUNTEER or
FAMILY cannot. ``dates`` is the number of a series' dates that the message covers; 0 sends none.
"""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime, tzinfo
from operator import itemgetter

from pymongo.client_session import ClientSession

from services.activities.context import Context
from services.activities.core.programme.domain import records
from services.activities.core.programme.domain.not_found import NoSuchActivity, NoSuchSignUp
from services.activities.core.programme.domain.records import Activity
from services.activities.core.programme.domain.role_credits import TRAINING, get_credit_type
from services.activities.core.programme.operations import (
    can_manage_activity,
    organiser_attribution,
)
from services.activities.core.programme.store.shown_texts import load_contacts
from services.activities.core.sign_ups.domain import arrivals, enrolment, rules
from services.activities.core.sign_ups.domain.intervals import close_interval_early
from services.activities.core.sign_ups.domain.records import SignUp, SignUpChanges
from services.activities.core.sign_ups.domain.terminations import (
    FAMILY,
    SUSPENSION,
    VOLUNTEER,
    Termination,
    final_fields,
    is_restorable,
    termination_event_data,
    termination_fields,
)
from services.activities.core.sign_ups.operations.series_notices import combine_notices
from services.activities.core.sign_ups.operations.transaction import TransactionContext
from services.activities.core.sign_ups.operations.waitlist import promote_next
from services.activities.core.sign_ups.store.changes import Change, Notice
from services.activities.store import Store
from shared.contracts.activities_sign_ups import (
    SignUpCancelled,
    SignUpDeclined,
    SignUpFact,
    SignUpWithdrawn,
)
from shared.ids import id_from
from shared.refusal import Conflict
from shared.security.auth import Identity
from shared.storage.repeats import is_retry

END_EVENTS: dict[str, type[SignUpFact]] = {
    "declined": SignUpDeclined,
    "withdrawn": SignUpWithdrawn,
    "cancelled": SignUpCancelled,
}


class NotLearning(Conflict):
    zh = "您没有报名该课程的后续课次。"
    en = "You are not signed up for any upcoming lessons."


@dataclass(frozen=True, slots=True)
class Withdraw:
    """A request to cancel a sign-up. ``reason`` is used when an organiser does it."""

    sign_up_id: str
    by: Identity
    reason: str | None = None


def withdraw(message: Withdraw, *, context: Context) -> SignUp:
    """Cancel a sign-up, as its volunteer or as an organiser on their behalf.

    Only the volunteer is bound by the cancellation deadline (Regulations, article 22).

    Raises NoSuchSignUp, NotLive, HasAttendance, TooLateToWithdraw.
    """

    def work(session: ClientSession) -> SignUp:
        transaction = TransactionContext(context.store, context.settings, context.clock(), session)
        row = context.store.sign_ups.get(message.sign_up_id, session)
        if row is None:
            raise NoSuchSignUp()
        activity = context.store.activities.require(row["activity_id"], session)
        is_own = row["volunteer_id"] == message.by.volunteer_id
        if not is_own and not can_manage_activity(message.by, activity):
            raise NoSuchSignUp()
        if is_retry(row):
            return row
        if not is_own:
            rules.check_releasable(row)
            name = organiser_attribution(message.by.volunteer_id, context.store).get("done_by_name")
            [withdrawn] = release(
                [row], Termination("withdrawn", "organiser", message.reason, name), transaction
            )
            return withdrawn
        check_deadline(row, activity, transaction, context.zone)
        [withdrawn] = release([row], Termination("withdrawn", VOLUNTEER), transaction)
        return withdrawn

    return context.store.transaction(work)


def _find_course(activity_id: str, store: Store, session: ClientSession) -> Activity:
    activity = store.activities.get(activity_id, session)
    if activity is None:
        raise NoSuchActivity
    return activity


def leave_course(activity_id: str, volunteer_id: str, *, context: Context) -> list[SignUp]:
    """Cancel a learner's upcoming lessons, except those past their cancellation deadline.

    Lessons that are reinstated or added later do not enrol the learner again.
    Raises NoSuchActivity, NotLearning, or TooLateToWithdraw if all are past it.
    """
    store = context.store

    def work(session: ClientSession) -> list[SignUp]:
        transaction = TransactionContext(store, context.settings, context.clock(), session)
        activity = _find_course(activity_id, store, session)
        sign_up_ids = [
            id_from(shift["shift_id"], volunteer_id)
            for shift in activity["shifts"]
            if shift["start"] > transaction.now
            and any(get_credit_type(role) == TRAINING for role in shift["roles"])
        ]
        rows = store.sign_ups.list_by_ids(sign_up_ids, session)
        # An earlier attempt of this same request has written these rows, so repeat its response.
        if done := [row for row in rows if is_retry(row)]:
            withdrawn = [row for row in done if row["status"] == "withdrawn"]
            return withdrawn or done
        cancellable = []
        kept = []
        deadline_error = None
        for row in rows:
            if row["status"] not in rules.ACTIVE_STATUSES:
                continue
            try:
                check_deadline(row, activity, transaction, context.zone)
                cancellable.append(row)
            except rules.TooLateToWithdraw as error:
                deadline_error = error
                kept.append(row)
            except rules.HasAttendance:
                kept.append(row)
        restorable = [row for row in rows if is_restorable(row)]
        if not cancellable and (deadline_error or not restorable):
            raise deadline_error or NotLearning()
        # These lessons stay booked. ``left_course`` keeps them from counting as an enrolment when
        # lessons are added to the course.
        for row in kept:
            store.sign_ups.apply(Change(row, {"left_course": True}, transaction.now), session)
        given_up = give_up(restorable, VOLUNTEER, transaction)
        return release(cancellable, Termination("withdrawn", VOLUNTEER), transaction) or given_up

    return store.transaction(work)


def check_deadline(
    row: SignUp, activity: Activity, transaction: TransactionContext, zone: tzinfo
) -> None:
    """Check the cancellation deadline. Raises NotLive, HasAttendance, TooLateToWithdraw."""
    store = transaction.store
    session = transaction.session
    today = transaction.now.astimezone(zone).date()
    in_charge = load_contacts([activity], database=store.database, today=today)[activity["_id"]]
    if not in_charge["name"]:
        organisation = store.replicas.organisation(activity["organisation_id"]) or {"name": ""}
        in_charge["name"] = organisation["name"]
    busy = store.people.require(row["volunteer_id"], session)["busy"]
    until = rules.withdraw_until(activity, row, transaction.settings.withdrawal_grace, busy)
    rules.check_withdrawal(row, until, in_charge, transaction.now, zone)


def release(
    rows: Sequence[SignUp], termination: Termination, transaction: TransactionContext
) -> list[SignUp]:
    """End a volunteer's active sign-ups in one series and promote from the waitlists.

    Their family's and children's sign-ups end too, except for those who have already checked in.
    A course or series causes one notification per person. Raises Changed on a concurrent write.
    """
    store = transaction.store
    session = transaction.session
    for_family = Termination("withdrawn", FAMILY, dates=termination.dates)
    # The reason for a suspension is private; an organiser's decision applies to the whole family.
    for_relatives = termination if termination.by == "organiser" else for_family
    endings: dict[str, tuple[SignUp, Termination]] = {}
    for row in rows:
        # Undoing a suspension or a death must not bring back one member of a family alone.
        can_be_undone = termination.by == SUSPENSION or termination.cause == "death"
        # Every sign-up of a family has ``guardian_id``, including the guardian's own.
        is_final = row.get("guardian_id") and can_be_undone
        endings[row["_id"]] = row, for_family if is_final else termination
    for row in rows:
        for member in filter(rules.may_be_released, list_party(row, store, session)[1:]):
            # A relative with another status, such as a child who is still waitlisted, ends with the
            # cause FAMILY even if an organiser decided.
            cause = for_relatives if member["status"] == row["status"] else for_family
            endings.setdefault(member["_id"], (member, cause))
    ending_rows = [row for row, _ in endings.values()]
    # A learner's earliest lesson maps to the number of her lessons, and the others to 0.
    lessons = enrolment.lessons_per_notification(sorted(ending_rows, key=itemgetter("start")))
    changes = [
        end_sign_up(row, cause, transaction.now, lessons=lessons[key])
        for key, (row, cause) in endings.items()
    ]
    ended_rows = [_free_place(change, transaction) for change in combine_notices(changes)]
    for row in ending_rows:
        if row["status"] == "accepted":
            promote_next(records.counter_id(row["shift_id"], row["role_id"]), transaction)
    # ``rows`` were entered in ``endings`` first, so this leaves out the relatives.
    return ended_rows[: len(rows)]


def list_party(row: SignUp, store: Store, session: ClientSession | None = None) -> list[SignUp]:
    """Return the sign-up, then those that end with it: its family's and its children's."""
    members = [
        *store.sign_ups.list_family(row, session),
        *store.families.list_children(row, session),
    ]
    return list({member["_id"]: member for member in members}.values())


def give_up(rows: Sequence[SignUp], by: str, transaction: TransactionContext) -> list[SignUp]:
    """Make sure that nothing restores these ended sign-ups or their families'. Raises Changed.

    Nobody is notified: the statuses stay as they were last announced.
    """
    store = transaction.store
    session = transaction.session
    endings = {row["_id"]: (row, by) for row in rows}
    for row in rows:
        children = store.families.list_children(row, session, live=False)
        for member in filter(is_restorable, [*store.sign_ups.list_family(row, session), *children]):
            endings.setdefault(member["_id"], (member, FAMILY))
    given_up: list[SignUp] = []
    for row, cause in endings.values():
        store.sign_ups.apply(Change(row, final_fields(row, cause), transaction.now), session)
        store.people.lock(row["volunteer_id"], session)
        given_up.append({**row, **final_fields(row, cause)})
    return given_up[: len(rows)]


def release_one(
    row: SignUp, termination: Termination, lessons: int, transaction: TransactionContext
) -> SignUp:
    """End one sign-up and free its place, without promoting anyone. Raises Changed."""
    return _free_place(end_sign_up(row, termination, transaction.now, lessons=lessons), transaction)


def _free_place(change: Change, transaction: TransactionContext) -> SignUp:
    store = transaction.store
    session = transaction.session
    row = change.row
    place_id = records.counter_id(row["shift_id"], row["role_id"])
    store.sign_ups.apply(change, session)
    person = store.people.get(row["volunteer_id"], session)
    if person is not None:
        store.people.set_busy(person["_id"], rules.remove_busy_time(person["busy"], row), session)
    store.places.adjust_counts(place_id, session, **{rules.counter_field(row): -1})
    return change.after


def end_sign_up(
    row: SignUp,
    termination: Termination,
    now: datetime,
    *,
    at: datetime | None = None,
    lessons: int = 1,
    extra_fields: SignUpChanges | None = None,
) -> Change:
    """Return the change that ends a sign-up.

    ``at`` is the check-out time, if before ``now``. The notification covers ``lessons`` lessons; 0
    sends none.
    """
    interval = close_interval_early(row, at or now, termination.reason)
    fields: SignUpChanges = {**(extra_fields or {}), **termination_fields(row, termination)}
    if termination.status == "declined":  # accepting her after all brings her check-in back
        fields |= arrivals.turned_away_fields(row)
    else:
        fields |= arrivals.close_uncounted_early(row, at or now, termination.reason)
    extra = termination_event_data(row, termination, interval)
    if termination.status != "withdrawn" or termination.reason:
        extra["reason"] = termination.reason
    if lessons > 1:
        extra["lessons"] = lessons
    notice = Notice(END_EVENTS[termination.status], extra)
    return Change(row, fields, now, notice if lessons and termination.dates else None, interval)
