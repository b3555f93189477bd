"""Event handlers of the ``core`` group."""

from functools import partial

from services.hours.context import Context
from services.hours.core.crediting.operations.attendances import credit_attendance
from services.hours.core.crediting.operations.holding import (
    credit_held,
    credit_or_hold,
    volunteer_ids_in,
)
from services.hours.core.earlier_hours.operations import post_earlier_hours
from services.hours.core.profile_merges.operations.moves import follow_imports, follow_merges
from services.hours.core.replicas.operations import replicate_training, replicate_volunteers
from services.hours.core.time_credits.cases import freeze_moved_in
from services.hours.store.inventory import INVENTORY
from services.hours.store.references import REFERENCES
from shared.imports.undo.uses import use_check_handler
from shared.messaging.batch import Batch, Handler
from shared.messaging.outcomes import Outcome
from shared.replicas import site
from shared.replicas.api_keys import replicate_keys
from shared.replicas.moves import replicate_organisations
from shared.replicas.usage import usage_handler
from shared.replicas.volunteers import replication_handler
from shared.storage import revocations
from shared.storage.clock_guard import save_confirmations
from shared.storage.pacing import Pace


def handlers(context: Context, import_pace: Pace) -> dict[str, Handler]:
    """Return the group's handlers, keyed by their names in the event catalogue."""
    replicas = context.store.replicas.kept
    credit_now = partial(credit_attendance, context=context)

    def credit(batch: Batch) -> list[Outcome]:
        """Credit check-outs and home visits. A running import slows down to let them through."""
        import_pace.note_live_work()
        return credit_or_hold(batch.events, credit_now, context=context)

    def people(batch: Batch) -> None:
        """Update the replicas. A new ID number can release held hours, and a merge moves hours."""
        replicate_volunteers(batch.events, store=context.store, zone=context.zone)
        ids = volunteer_ids_in(batch.events)
        merged = {merge.origin for merge in context.store.merges.involving(ids)}
        credit_held(ids | merged, credit_now, context=context)
        with context.store.merges.following(ids) as changed_ids:
            follow_merges(changed_ids, context=context)

    def earlier_hours(batch: Batch) -> None:
        # First, so that a frozen wallet is never open with its balance in it.
        freeze_moved_in((event["data"] for event in batch.events), context)
        post_earlier_hours(batch.events, import_pace, context=context)
        follow_imports(volunteer_ids_in(batch.events), context=context)

    return {
        "hours.confirm_clock": replication_handler(
            partial(save_confirmations, context.store.database)
        ),
        "hours.keep_api_key": replication_handler(partial(replicate_keys, context.store.database)),
        "hours.end_access": replication_handler(
            partial(revocations.save_revocations, context.store.database)
        ),
        "hours.keep_volunteer": Handler(people),
        "hours.keep_organisation": Handler(
            lambda batch: replicate_organisations(batch.events, context.store.database, INVENTORY)
        ),
        "hours.keep_usage": usage_handler(context.store.database),
        "hours.keep_site": replication_handler(site.create_replica(context.store.database).keep),
        "hours.keep_team": replication_handler(replicas["teams"].keep),
        "hours.credit_attendance": Handler(credit),
        "hours.post_earlier_hours": Handler(earlier_hours),
        "hours.keep_left_off_names": replication_handler(context.store.left_off_names.keep),
        "hours.keep_training": Handler(
            lambda batch: replicate_training(batch.events, store=context.store)
        ),
        "hours.check_uses": use_check_handler(
            "hours", context.store.database, REFERENCES, context.clock
        ),
    }
