"""Event handlers of the activities service.

They update replicas (local copies of other services' records) and apply activity changes,
cancellations, approved corrections and credited hours. Each compares revisions or stored ids, so
duplicate and out-of-order events change nothing.

Each group lists its own handlers. Those listed here call several groups in turn.
"""

from collections.abc import Sequence
from functools import partial

from services.activities.context import Context
from services.activities.core import consumers as core
from services.activities.core.courses.operations.results import update_course_results
from services.activities.core.credited_minutes.operations import replicate_credits
from services.activities.core.publishing.operations.organisation_closure import follow_closures
from services.activities.core.voiding.operations import apply_voiding
from services.activities.past import consumers as past
from services.activities.staffing import consumers as staffing
from services.activities.staffing.duties.operations.days import note_staffing
from services.activities.store import OUTBOXES
from services.activities.store.inventory import INVENTORY
from services.activities.workspace import consumers as workspace
from services.activities.workspace.erasure.operations import erase_names
from services.activities.workspace.import_export.operations.importer import ImportActivities
from services.activities.workspace.shelters.operations import erase_shelter_locations
from services.activities.workspace.turnout.operations import move_turnout
from shared.contracts.activity_fields import is_withheld
from shared.messaging.batch import Batch, Handler
from shared.messaging.turns import take_turns
from shared.privacy.erasure import ServiceData
from shared.privacy.handler import data_request_handler
from shared.replicas.moves import may_have_moved, replicate_organisations
from shared.replicas.replica import State
from shared.replicas.volunteers import replication_handler

# One decision sets several of these to rewrite the same sign-ups, as when a shift is corrected.
_ROSTER_HANDLERS = (
    "activities.keep_credit",
    "activities.follow_batch",
    "activities.reschedule_sign_ups",
    "activities.cancel_sign_ups",
)


def _on_attendance(context: Context, batch: Batch) -> None:
    """Apply attendance to voided activities, duty days and course results.

    A batch of ordinary check-outs concerns none of them, and costs one query.
    """
    named_ids = {event["data"]["activity_id"] for event in batch.events}
    if activity_ids := context.store.activities.ids_following_attendance(named_ids):
        apply_voiding(batch.events, context=context)  # attendance that raced with a voiding
        note_staffing(activity_ids, context=context)
    update_course_results(batch.events, context=context)


def _on_credits(context: Context, batch: Batch) -> None:
    """Replicate the credits, then publish which shifts of their duty days were attended.

    A duty's day that was only back-entered counts as held too.
    """
    if activity_ids := replicate_credits(batch.events, context=context):
        note_staffing(activity_ids, context=context)


def _on_cases(context: Context, states: Sequence[State]) -> None:
    """Replicate the cases, and erase a new shelter's location. An outdated event erases nothing."""
    context.store.replicas.replicate_cases(states)
    if any(map(is_withheld, states)):
        erase_shelter_locations(context=context)


def _on_organisations(context: Context, batch: Batch) -> None:
    replicate_organisations(batch.events, context.store.database, INVENTORY)
    follow_closures({event["data"]["organisation_id"] for event in batch.events}, context=context)
    if may_have_moved(batch.events):
        move_turnout(context=context)


def handlers(context: Context, amqp_uri: str = "") -> dict[str, Handler]:
    """Return the handlers, keyed by their names in the event catalogue."""
    data = ServiceData(
        "activities",
        context.store.database,
        INVENTORY,
        OUTBOXES,
        amqp_uri,
        erase_names=partial(erase_names, context=context),
        open_importer=lambda _: ImportActivities(context),
    )
    by_name = {
        **core.handlers(context),
        **past.handlers(context),
        **staffing.handlers(context),
        **workspace.handlers(context),
        "activities.handle_data_request": data_request_handler(data, context.clock),
        "activities.keep_organisation": Handler(partial(_on_organisations, context)),
        "activities.keep_case": replication_handler(partial(_on_cases, context)),
        "activities.settle_course": Handler(partial(_on_attendance, context), gathers=True),
        "activities.keep_credit": Handler(partial(_on_credits, context), gathers=True),
    }
    return by_name | take_turns({name: by_name[name] for name in _ROSTER_HANDLERS})
