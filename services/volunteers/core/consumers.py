"""Event handlers of the ``core`` group."""

from functools import partial

from services.volunteers.context import Context
from services.volunteers.core.accounts.operations.staff_sessions import replicate_powers
from services.volunteers.core.directory.operations.replicate import replicate_service
from services.volunteers.core.people.operations import log_reads
from services.volunteers.core.registration.operations.walk_ins import register_entered
from services.volunteers.core.star_ratings.operations.replicate import replicate_stars
from services.volunteers.store.references import REFERENCES
from shared.imports.undo.uses import use_check_handler
from shared.messaging.batch import Batch, Handler
from shared.replicas.usage import usage_handler
from shared.replicas.volunteers import replication_handler
from shared.storage import restore_hold
from shared.storage.clock_guard import save_confirmations


def handlers(context: Context) -> dict[str, Handler]:
    """Return the group's handlers, keyed by their names in the event catalogue."""

    def register_batch(batch: Batch) -> None:
        register_entered([event["data"] for event in batch.events], context=context)

    return {
        "volunteers.register_entered": Handler(register_batch),
        "volunteers.confirm_clock": replication_handler(
            partial(save_confirmations, context.store.database)
        ),
        "volunteers.confirm_live": replication_handler(
            partial(restore_hold.apply_confirmations, context.store.database)
        ),
        "volunteers.log_hours_read": Handler(
            lambda batch: log_reads(batch.events, "hours", context=context)
        ),
        "volunteers.log_look_up": Handler(
            lambda batch: log_reads(batch.events, "look_up", context=context)
        ),
        "volunteers.replicate_service": Handler(
            lambda batch: replicate_service(batch.events, context=context), gathers=True
        ),
        "volunteers.keep_usage": usage_handler(context.store.database),
        "volunteers.keep_powers": Handler(lambda batch: replicate_powers(batch.events, context)),
        "volunteers.keep_busy_days": replication_handler(context.store.busy_days.keep),
        "volunteers.keep_stars": Handler(
            lambda batch: replicate_stars(batch.events, context=context)
        ),
        "volunteers.keep_preferences": replication_handler(context.store.preferences.keep),
        "volunteers.keep_sending": replication_handler(context.store.channels.keep),
        "volunteers.keep_left_off_names": replication_handler(context.store.left_off_names.keep),
        "volunteers.check_uses": use_check_handler(
            "volunteers", context.store.database, REFERENCES, context.clock
        ),
    }
