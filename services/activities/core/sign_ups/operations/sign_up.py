"""Sign a volunteer up for a shift, alone or with their children, or for a whole course.

The result is accepted, waitlisted or pending. One transaction writes the volunteer, the role's
capacity counter and the sign-up with its event. The first two writes act as locks against double
booking and overbooking. Concurrent requests for a shift share a transaction, in order of arrival.

``Bookings`` buffers a transaction's writes. The order is ``prepare_sign_ups`` (check and allocate),
``save_prepared`` for each result, and then ``Bookings.flush``.

A person has at most one sign-up for a shift. A new one replaces the earlier one, ``old``.
"""

from collections.abc import Sequence
from dataclasses import replace
from functools import partial
from operator import itemgetter

from bson.errors import BSONError
from pymongo.client_session import ClientSession
from pymongo.errors import PyMongoError

from services.activities.context import Context
from services.activities.core.programme.domain import records
from services.activities.core.programme.domain.records import Activity
from services.activities.core.sign_ups.domain import (
    enrolment,
    families,
)
from services.activities.core.sign_ups.domain.records import (
    SignUp,
)
from services.activities.core.sign_ups.operations.new_children import find_or_create_children
from services.activities.core.sign_ups.operations.preparation import (
    prepare_sign_ups,
    require_published,
)
from services.activities.core.sign_ups.operations.sign_up_request import (
    PersonNotYet,
    SignUpRequest,
    UnsavedSignUp,
)
from services.activities.core.sign_ups.operations.waitlist import (
    placement_notice,
    promote_waitlisted,
)
from services.activities.core.sign_ups.store.bookings import Bookings
from services.activities.store import Store
from shared.contracts.activities_sign_ups import (
    SignUpAccepted,
    SignUpFact,
    SignUpReceived,
    SignUpWaitlisted,
)
from shared.ids import id_from
from shared.storage.batching import Call
from shared.storage.faults import is_data_error
from shared.storage.mongo import Busy
from shared.storage.repeats import is_retry

SIGN_UPS_PER_TRANSACTION = 100
"""The bound for an organiser's list. Others can sign up between its transactions."""
EVENTS: dict[str, type[SignUpFact]] = {
    "accepted": SignUpAccepted,
    "waitlisted": SignUpWaitlisted,
    "applied": SignUpReceived,
}


class _AllRefused(Exception):
    """Aborts a batch's transaction, which has written nothing but its locks."""


def sign_up(message: SignUpRequest, *, context: Context) -> SignUp:
    """Create and return the sign-up.

    Raises NoSuchShift, PersonNotYet, Busy and the eligibility, capacity and overlap errors.
    """
    if message.new_children:  # a batch could not take back their profiles after a refusal
        work = partial(_sign_up_with_new_children, message, context)
        row = context.store.transaction(work, lock_key=message.shift_id)
    else:
        process = partial(_sign_up_batch, context=context)
        row = context.store.batches.submit(f"sign-up {message.shift_id}", message, process)
    return promote_and_reload(row, context)


def sign_up_walk_ins(
    messages: Sequence[SignUpRequest], *, context: Context
) -> list[SignUp | Exception]:
    """Sign an organiser's walk-ins up for one shift, and return each one's sign-up or error."""
    outcomes: list[SignUp | Exception] = []
    for start in range(0, len(messages), SIGN_UPS_PER_TRANSACTION):
        calls = [Call(message) for message in messages[start : start + SIGN_UPS_PER_TRANSACTION]]
        outcomes += _sign_up_batch(calls, context=context)
    return outcomes


def _sign_up_with_new_children(
    message: SignUpRequest, context: Context, session: ClientSession
) -> SignUp:
    old = context.store.sign_ups.get(id_from(message.shift_id, message.volunteer_id), session)
    if old and is_retry(old):
        return old
    return sign_up_in_transaction(add_new_children(message, context, session), context, session)


def add_new_children(
    message: SignUpRequest, context: Context, session: ClientSession
) -> SignUpRequest:
    """Return the request with its new children among ``children``. The caller must book or abort.

    Raises NoSuchShift, PersonNotYet, TooManyChildrenOnShift and the errors of new_children.py.
    """
    if not message.new_children:
        return message
    activity = require_published(context.store.activities.get_by_shift(message.shift_id, session))
    guardian = context.store.people.get(message.volunteer_id, session)
    if guardian is None:
        raise PersonNotYet()
    children = message.children | find_or_create_children(
        message.new_children, guardian, activity["_id"], context, session
    )
    if len(children) > families.MAX_CHILDREN:
        raise families.TooManyChildrenOnShift(limit=families.MAX_CHILDREN)
    return replace(message, children=children, new_children=())


def _sign_up_batch(
    calls: Sequence[Call[SignUpRequest]], *, context: Context
) -> list[SignUp | Exception]:
    """Sign several people up for one shift. A request that fails does not affect the others."""
    shift_id = calls[0].item.shift_id
    outcomes: list[SignUp | Exception] = []

    def work(session: ClientSession) -> None:
        outcomes.clear()  # the transaction may be retried
        bookings = Bookings(context.store, session)
        volunteer_ids = [call.item.volunteer_id for call in calls]
        bookings.preload([shift_id], volunteer_ids)
        activity = bookings.get_activity(shift_id)
        shifts = activity["shifts"] if activity else []
        bookings.preload_clashes(
            [row for row in shifts if row["shift_id"] == shift_id], volunteer_ids
        )
        for call in calls:
            try:
                with bookings.savepoint():
                    outcomes.append(call.run(book, call.item, context, bookings))
            except PyMongoError:
                raise
            except Exception as error:
                outcomes.append(error)
        if all(isinstance(outcome, Exception) for outcome in outcomes):
            raise _AllRefused
        bookings.flush()

    try:
        context.store.transaction(work, lock_key=shift_id)
    except _AllRefused:
        pass
    except Exception as error:
        is_unstorable = isinstance(error, BSONError | UnicodeError) or is_data_error(error)
        if len(calls) == 1 or not is_unstorable:
            return [error] * len(calls)
        # One request has data that cannot be stored. Run each alone, so that only that one fails.
        return [outcome for call in calls for outcome in _sign_up_batch([call], context=context)]
    return outcomes


def sign_up_in_transaction(
    message: SignUpRequest, context: Context, session: ClientSession
) -> SignUp:
    """Write the sign-up within the caller's transaction."""
    bookings = Bookings(context.store, session)
    row = book(message, context, bookings)
    bookings.flush()
    return row


def book(message: SignUpRequest, context: Context, bookings: Bookings) -> SignUp:
    """Add the sign-up to ``bookings``, whose changes the caller must discard after a refusal."""
    old = bookings.get_sign_up(id_from(message.shift_id, message.volunteer_id))
    if old and is_retry(old):
        return old
    unsaved = prepare_sign_ups(message, context, bookings)
    rows = sorted((pending.row for pending in unsaved), key=itemgetter("start"))
    # A course sends one message for each status, with its earliest lesson.
    lessons = enrolment.lessons_per_notification(rows, by_status=True)
    saved = [
        save_prepared(pending, lessons[pending.row["_id"]], context, bookings)
        for pending in unsaved
    ]
    return saved[0]


def promote_and_reload(row: SignUp, context: Context) -> SignUp:
    """Fill any free places from the waitlist and return the refreshed sign-up."""
    if row["status"] != "waitlisted":
        return row
    try:
        place_id = records.counter_id(row["shift_id"], row["role_id"])
        promoted = promote_waitlisted(place_id, context=context)
    except Busy:  # the periodic job will retry
        promoted = 0
    return (context.store.sign_ups.get(row["_id"]) or row) if promoted else row


def save_prepared(
    pending: UnsavedSignUp,
    lessons: int,
    context: Context,
    bookings: Bookings,
) -> SignUp:
    """Save one sign-up. Its notification covers ``lessons`` lessons; 0 sends none."""
    row = pending.row
    old = pending.old
    if old and row.get("arrival") and old["status"] == row["status"] == "waitlisted":
        return bookings.save(row, old, None)  # she has come to the door, and keeps her turn
    state: SignUp = {**(pending.old or {}), **pending.row}
    extra = pending.extra | ({"lessons": lessons} if lessons > 1 else {})
    notice = placement_notice(
        EVENTS[row["status"]], state, pending.activity, context.settings, **extra
    )
    return bookings.save(row, pending.old, notice if lessons else None)


def get_shift_activity(shift_id: str, store: Store) -> Activity:
    """Return the shift's activity. Raises NoSuchShift if it is unknown or a draft."""
    return require_published(store.activities.get_by_shift(shift_id))
