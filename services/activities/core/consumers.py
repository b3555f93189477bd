"""Event handlers of the ``core`` group."""

from functools import partial

from services.activities.context import Context
from services.activities.core.agreements.operations.requests import (
    follow_sign_ups,
    follow_undone_claims,
)
from services.activities.core.attendance.operations.corrections import accept_correction
from services.activities.core.courses.operations.lessons import join_added_lessons
from services.activities.core.courses.operations.results import replicate_revocations
from services.activities.core.profile_changes.operations.merges import follow_merges
from services.activities.core.profile_changes.operations.replication import (
    replicate_merges,
    replicate_volunteers,
)
from services.activities.core.sign_ups.operations.eligibility import recheck_activity, recheck_teams
from services.activities.core.sign_ups.operations.rescheduling import reschedule_sign_ups
from services.activities.core.voiding.operations import apply_voiding
from services.activities.store.references import REFERENCES
from shared.imports.undo.uses import use_check_handler
from shared.messaging.batch import Batch, Handler
from shared.messaging.outcomes import Outcome
from shared.replicas import site
from shared.replicas.api_keys import replicate_keys
from shared.replicas.usage import usage_handler
from shared.replicas.volunteers import replication_handler
from shared.storage import revocations
from shared.storage.clock_guard import save_confirmations


def handlers(context: Context) -> dict[str, Handler]:
    """Return the group's handlers, keyed by their names in the event catalogue."""

    def on_volunteers(batch: Batch) -> None:
        replicate_volunteers([event["data"] for event in batch.events], context=context)

    def on_generations(batch: Batch) -> None:
        context.store.generations.replicate(batch.events)
        follow_undone_claims(batch.events, context=context)

    def on_teams(batch: Batch) -> None:
        teams = [event["data"] for event in batch.events]
        context.store.replicas.kept["teams"].keep(teams)
        recheck_teams({team["team_id"] for team in teams}, context=context)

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

    def on_revocations(batch: Batch) -> None:
        replicate_revocations(batch.events, context=context)
        # A merge left the lessons of a revoked pass behind. They move once it is reinstated.
        ids = {event["data"]["volunteer_id"] for event in batch.events}
        duplicates = context.store.merges.of_duplicates(ids)
        follow_merges([merge.origin for merge in duplicates], context=context)

    def on_correction_accepted(batch: Batch) -> list[Outcome]:
        return accept_correction(batch.events, context=context)

    return {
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
        "activities.request_acceptances": Handler(
            lambda batch: follow_sign_ups(batch.events, context=context), gathers=True
        ),
        "activities.keep_volunteer": Handler(on_volunteers),
        "activities.follow_merge": replication_handler(partial(replicate_merges, context=context)),
        "activities.keep_usage": usage_handler(context.store.database),
        "activities.keep_site": replication_handler(
            site.create_replica(context.store.database).keep
        ),
        "activities.keep_team": Handler(on_teams),
        "activities.reschedule_sign_ups": Handler(on_activity_changed),
        "activities.cancel_sign_ups": Handler(on_activity_cancelled),
        "activities.accept_correction": Handler(on_correction_accepted),
        "activities.keep_revocation": Handler(on_revocations),
        "activities.keep_counting_rules": replication_handler(context.store.counting_rules.keep),
        "activities.keep_identity_rule": replication_handler(context.store.identity_rule.keep),
        "activities.check_uses": use_check_handler(
            "activities", context.store.database, REFERENCES, context.clock
        ),
    }
