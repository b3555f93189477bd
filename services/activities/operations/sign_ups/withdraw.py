"""Withdraw a volunteer from a shift or course.

The freed place goes to the waitlist in the same transaction.
"""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import tzinfo
from operator import itemgetter

from pymongo.client_session import ClientSession

from services.activities.context import Context
from services.activities.domain import courses, placing
from services.activities.domain.ending import Ending
from services.activities.domain.missing import NoSuchSignUp
from services.activities.operations import Means
from services.activities.operations.oversee_activity import by_organiser, oversees
from services.activities.operations.sign_ups.end_sign_up import end_sign_up
from services.activities.operations.sign_ups.move_up import fill
from shared.auth import Identity
from shared.ids import id_from
from shared.refusal import Changed, Conflict
from shared.storage.mongo import Document
from shared.storage.repeats import is_repeat


class NotLearning(Conflict):
    """Raised when leaving a course without being signed up for any upcoming lesson."""

    zh = "您没有报名该课程的后续课次。"
    en = "You are not signed up for any upcoming lessons."


@dataclass(frozen=True, slots=True)
class Withdraw:
    """A request to cancel a sign-up. ``reason`` is used when an organiser does it."""

    sign_up_id: str
    by: Identity
    reason: str | None = None


def withdraw(message: Withdraw, *, context: Context) -> Document:
    """Cancel a sign-up, as its volunteer or as an organiser on their behalf.

    Only the volunteer is bound by the cancellation deadline (Regulations, article 22).

    Raises NoSuchSignUp, NotLive, HasAttendance, TooLateToWithdraw.
    """

    def work(session: ClientSession) -> Document:
        transaction = Means(context.store, context.settings, context.clock(), session)
        row = context.store.sign_ups.get(message.sign_up_id, session)
        if row is None:
            raise NoSuchSignUp()
        activity = context.store.activities.require(row["activity_id"], session)
        is_own = row["volunteer_id"] == message.by.volunteer_id
        if not is_own and not oversees(message.by, activity):
            raise NoSuchSignUp()
        if is_repeat(row):
            return row
        if not is_own:
            placing.check_live(row)
            name = by_organiser(message.by.volunteer_id, context.store).get("done_by_name")
            [withdrawn] = release(
                [row], Ending("withdrawn", "organiser", message.reason, name), transaction
            )
            return withdrawn
        _check_time(row, activity, transaction, context.zone)
        [withdrawn] = release([row], Ending("withdrawn", "volunteer"), transaction)
        return withdrawn

    return context.store.transaction(work)


def leave_course(activity_id: str, volunteer_id: str, *, context: Context) -> list[Document]:
    """Cancel a learner's upcoming lessons, except those past their cancellation deadline.

    Raises NotLearning, or TooLateToWithdraw if all are past it.
    """

    def work(session: ClientSession) -> list[Document]:
        transaction = Means(context.store, context.settings, context.clock(), session)
        activity = context.store.activities.require(activity_id, session)
        sign_up_ids = [
            id_from(shift_id, volunteer_id) for shift_id in courses.ahead(activity, transaction.now)
        ]
        rows = context.store.sign_ups.those(sign_up_ids, session)
        if already_withdrawn := [row for row in rows if is_repeat(row)]:
            return already_withdrawn
        cancellable, deadline_error = [], None
        for row in rows:
            if not placing.may_be_released(row):
                continue
            try:
                _check_time(row, activity, transaction, context.zone)
                cancellable.append(row)
            except placing.TooLateToWithdraw as error:
                deadline_error = error
        if not cancellable:
            raise deadline_error or NotLearning()
        return release(cancellable, Ending("withdrawn", "volunteer"), transaction)

    return context.store.transaction(work)


def _check_time(row: Document, activity: Document, transaction: Means, zone: tzinfo) -> None:
    """Check the cancellation deadline. Raises NotLive, HasAttendance, TooLateToWithdraw."""
    store, session = transaction.store, transaction.session
    in_charge = store.people.to_call([activity])[activity["_id"]]
    if not in_charge["name"]:
        organisation = store.copies.organisation(activity["organisation_id"]) or {"name": ""}
        in_charge["name"] = organisation["name"]
    busy = store.people.require(row["volunteer_id"], session)["busy"]
    until = placing.withdraw_until(activity, row, transaction.settings.withdrawal_grace, busy)
    placing.check_withdrawal(row, until, in_charge, transaction.now, zone)


def release(rows: Sequence[Document], termination: Ending, transaction: Means) -> list[Document]:
    """End a volunteer's active sign-ups in one activity and promote from the waitlists.

    A course causes one notification per person. Raises Changed on a concurrent write.
    """
    lessons = courses.told_of(sorted(rows, key=itemgetter("start")))
    ended_rows = [_end(row, termination, lessons[row["_id"]], transaction) for row in rows]
    for row in rows:
        if row["status"] == "accepted":
            fill(placing.counter_id(row["shift_id"], row["role_id"]), transaction)
    return ended_rows


def _end(row: Document, termination: Ending, lessons: int, transaction: Means) -> Document:
    store, session = transaction.store, transaction.session
    place_id = placing.counter_id(row["shift_id"], row["role_id"])
    change = end_sign_up(row, termination, transaction.now, lessons=lessons)
    if not store.sign_ups.save(change, session):
        raise Changed()
    person = store.people.get(row["volunteer_id"], session)
    if person is not None:
        store.people.set_busy(person["_id"], placing.vacate(person["busy"], row), session)
    store.places.count(place_id, session, **{placing.counted(row): -1})
    return {**row, **change.fields, "revision": row["revision"] + bool(change.events)}
