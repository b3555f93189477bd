"""Event handlers of the activities service.

They update replicas (local copies of other services' records) and apply activity changes,
cancellations, approved corrections and credited hours. Each compares revisions or stored ids, so
duplicate and out-of-order events change nothing.
"""

from functools import partial

from services.activities.context import Context
from services.activities.core.agreements.operations.requests import (
    follow_sign_ups,
    follow_undone_claims,
)
from services.activities.core.attendance.operations.corrections import accept_correction
from services.activities.core.courses.operations.lessons import join_added_lessons
from services.activities.core.courses.operations.results import (
    replicate_revocations,
    update_course_results,
)
from services.activities.core.credited_minutes.operations import replicate_credits
from services.activities.core.profile_changes.operations.replication import replicate_volunteers
from services.activities.core.publishing.operations.organisation_closure import follow_closures
from services.activities.core.sign_ups.operations.eligibility import recheck_activity, recheck_teams
from services.activities.core.sign_ups.operations.rescheduling import reschedule_sign_ups
from services.activities.core.voiding.operations import apply_voiding
from services.activities.past.back_entries.operations.following import follow_batches
from services.activities.staffing.duties.operations.days import note_staffing
from services.activities.staffing.duties.operations.following import follow_calendar
from services.activities.store import OUTBOXES
from services.activities.store.inventory import INVENTORY
from services.activities.store.references import REFERENCES
from services.activities.workspace.erasure.operations import erase_names
from services.activities.workspace.shelters.operations import replicate_cases
from services.activities.workspace.turnout.operations import count_turnout, move_turnout
from services.activities.workspace.work_handovers.operations.successor import take_over_work
from shared.imports.undo.uses import use_check_handler
from shared.messaging.batch import Batch, Handler
from shared.messaging.outcomes import Outcome
from shared.privacy.erasure import ServiceData
from shared.privacy.handler import data_request_handler
from shared.replicas import site
from shared.replicas.api_keys import replicate_keys
from shared.replicas.moves import may_have_moved, replicate_organisations
from shared.replicas.usage import usage_handler
from shared.replicas.volunteers import replication_handler
from shared.replicas.work_handovers import handover_handler
from shared.storage import revocations
from shared.storage.clock_guard import save_confirmations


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


def _on_organisations(context: Context, batch: Batch) -> None:
    replicate_organisations(batch.events, context.store.database, INVENTORY)
    follow_closures({event["data"]["organisation_id"] for event in batch.events}, context=context)
    if may_have_moved(batch.events):
        move_turnout(context=context)


def _on_turnout(context: Context, batch: Batch) -> None:
    count_turnout((event["data"]["activity_id"] for event in batch.events), context=context)


def handlers(context: Context, amqp_uri: str = "") -> dict[str, Handler]:
    """Return the handlers, keyed by their names in the event catalogue."""

    def on_volunteers(batch: Batch) -> None:
        replicate_volunteers([event["data"] for event in batch.events], context=context)

    def on_generations(batch: Batch) -> None:
        context.store.generations.replicate(batch.events)
        follow_undone_claims(batch.events, context=context)

    def on_teams(batch: Batch) -> None:
        teams = [event["data"] for event in batch.events]
        context.store.copies.kept["teams"].keep(teams)
        recheck_teams({team["team_id"] for team in teams}, context=context)

    def on_calendar(batch: Batch) -> None:
        context.store.calendar.replica.keep([event["data"] for event in batch.events])
        follow_calendar(context=context)

    def on_activity_changed(batch: Batch) -> None:
        for activity_id in dict.fromkeys(e["data"]["activity_id"] for e in batch.events):
            reschedule_sign_ups(activity_id, context=context)
            join_added_lessons(activity_id, context=context)
            recheck_activity(activity_id, context=context)
        apply_voiding(batch.events, context=context)

    def on_activity_cancelled(batch: Batch) -> None:
        for activity_id in dict.fromkeys(e["data"]["activity_id"] for e in batch.events):
            reschedule_sign_ups(activity_id, context=context)
        apply_voiding(batch.events, context=context)

    def on_correction_accepted(batch: Batch) -> list[Outcome]:
        return accept_correction(batch.events, context=context)

    data = ServiceData(
        "activities",
        context.store.database,
        INVENTORY,
        OUTBOXES,
        amqp_uri,
        erase_names=partial(erase_names, context=context),
    )
    return {
        "activities.handle_data_request": data_request_handler(data, context.clock),
        "activities.confirm_clock": replication_handler(
            partial(save_confirmations, context.store.database)
        ),
        "activities.keep_api_key": replication_handler(
            partial(replicate_keys, context.store.database)
        ),
        "activities.end_access": replication_handler(
            partial(revocations.save_revocations, context.store.database)
        ),
        "activities.end_links": Handler(on_generations),
        "activities.take_over_work": handover_handler(
            context.store.database, partial(take_over_work, context=context)
        ),
        "activities.request_acceptances": Handler(
            lambda batch: follow_sign_ups(batch.events, context=context), gathers=True
        ),
        "activities.count_turnout": Handler(partial(_on_turnout, context), gathers=True),
        "activities.keep_volunteer": Handler(on_volunteers),
        "activities.keep_organisation": Handler(partial(_on_organisations, context)),
        "activities.keep_calendar": Handler(on_calendar),
        "activities.keep_usage": usage_handler(context.store.database),
        "activities.keep_site": replication_handler(
            site.create_replica(context.store.database).keep
        ),
        "activities.keep_team": Handler(on_teams),
        "activities.keep_case": replication_handler(partial(replicate_cases, context=context)),
        "activities.reschedule_sign_ups": Handler(on_activity_changed),
        "activities.cancel_sign_ups": Handler(on_activity_cancelled),
        "activities.accept_correction": Handler(on_correction_accepted),
        "activities.settle_course": Handler(partial(_on_attendance, context), gathers=True),
        "activities.keep_revocation": Handler(
            lambda batch: replicate_revocations(batch.events, context=context)
        ),
        "activities.keep_counting_rules": replication_handler(context.store.counting_rules.keep),
        "activities.keep_identity_rule": replication_handler(context.store.identity_rule.keep),
        "activities.keep_credit": Handler(partial(_on_credits, context), gathers=True),
        "activities.follow_batch": Handler(
            lambda batch: follow_batches(batch.events, context=context)
        ),
        "activities.check_uses": use_check_handler(
            "activities", context.store.database, REFERENCES, context.clock
        ),
    }
