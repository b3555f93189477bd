"""Apply an ending, its undo and the closing to the volunteers who still wait at the door."""

from collections.abc import Callable, Sequence
from datetime import timedelta
from functools import partial

from pymongo.client_session import ClientSession

from services.activities.context import Context
from services.activities.core.closing.domain.attendance import Outcome
from services.activities.core.programme.domain.lifecycle import undoable_ending
from services.activities.core.programme.domain.records import Activity
from services.activities.core.sign_ups.domain import arrivals
from services.activities.core.sign_ups.domain.records import SignUp
from services.activities.core.sign_ups.domain.terminations import Termination
from services.activities.core.sign_ups.operations.transaction import TransactionContext
from services.activities.core.sign_ups.operations.withdrawal import release
from services.activities.core.sign_ups.store.changes import Change, Notice
from shared.contracts.activities_sign_ups import SignUpDeclined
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
    organiser goes through those who wait on the page that follows it. A cancelled activity is never
    closed, so its waits end when it would have closed by itself.
    """
    store = context.store
    rows = store.arrivals.list_undecided(context.clock(), activity_id)
    if not rows:
        return
    activities = store.activities.get_many({row["activity_id"] for row in rows})
    for row in rows:
        if _is_due(row, activities.get(row["activity_id"]), context):
            store.transaction(partial(_decline, row["_id"], context))


def _is_due(row: SignUp, activity: Activity | None, context: Context) -> bool:
    if activity is None:
        return False
    now = context.clock()
    if activity["status"] == "cancelled":
        return row["end"] + timedelta(days=context.settings.close_after_days) <= now
    return activity["status"] == "closed" and undoable_ending(activity, now) is None


def _decline(sign_up_id: str, context: Context, session: ClientSession) -> None:
    row = context.store.sign_ups.get(sign_up_id, session)
    if row is None:
        return
    if row["status"] in ("applied", "waitlisted"):
        transaction = TransactionContext(context.store, context.settings, context.clock(), session)
        termination = Termination("declined", "organiser", stored_texts.NEVER_ACCEPTED, again=False)
        release([row], termination, transaction)
    elif arrivals.decision_state(row) == "waiting":  # her sign-up stays cancelled with its shift
        notice = Notice(SignUpDeclined, {"reason": stored_texts.CANCELLED_WHILE_WAITING})
        change = Change(row, arrivals.turned_away_fields(row), context.clock(), notice)
        context.store.sign_ups.apply(change, session)
