"""Apply an ending, its undo and the closing to the volunteers who still wait at the door."""

from collections.abc import Callable, Sequence
from functools import partial

from pymongo.client_session import ClientSession

from services.activities.closing.domain.attendance import Outcome
from services.activities.context import Context
from services.activities.programme.domain.lifecycle import undoable_ending
from services.activities.programme.domain.records import Activity
from services.activities.sign_ups.domain import arrivals
from services.activities.sign_ups.domain.records import SignUp
from services.activities.sign_ups.domain.terminations import Termination
from services.activities.sign_ups.operations.transaction import TransactionContext
from services.activities.sign_ups.operations.withdrawal import release
from services.activities.sign_ups.store.changes import Change
from shared.language import stored_texts


def change_uncounted(
    shift_ids: Sequence[str],
    step: Callable[[SignUp], Outcome],
    context: Context,
    session: ClientSession,
) -> None:
    """Apply the step of an ending, or of its undo, to the shifts' uncounted attendance."""
    changes = []
    for row in context.store.arrivals.list_uncounted(shift_ids, session):
        outcome = step(arrivals.as_admitted(row))
        if outcome.written:
            changes.append(Change(row, arrivals.uncounted_fields(outcome.after), context.clock()))
    context.store.sign_ups.save_many(changes, session)


def decline_undecided(activity_id: str | None = None, *, context: Context) -> None:
    """Decline and notify those who still wait at a closed activity, or at this one.

    An ending that closed the activity decides nothing while it can be undone, because the
    organiser goes through those who wait on the page that follows it.
    """
    store = context.store
    rows = store.arrivals.list_undecided(context.clock(), activity_id)
    if not rows:
        return
    activities = store.activities.get_many({row["activity_id"] for row in rows})
    for row in rows:
        if _is_closed(activities.get(row["activity_id"]), context):
            store.transaction(partial(_decline, row["_id"], context))


def _is_closed(activity: Activity | None, context: Context) -> bool:
    if activity is None or activity["status"] != "closed":
        return False
    return undoable_ending(activity, context.clock()) is None


def _decline(sign_up_id: str, context: Context, session: ClientSession) -> None:
    row = context.store.sign_ups.get(sign_up_id, session)
    if row and row["status"] in ("applied", "waitlisted"):
        transaction = TransactionContext(context.store, context.settings, context.clock(), session)
        termination = Termination("declined", "organiser", stored_texts.NEVER_ACCEPTED, again=False)
        release([row], termination, transaction)
