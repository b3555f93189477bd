"""Event consumers of the volunteers service.

They create profiles for people whom an organiser entered by name, log who viewed or looked up a
volunteer, and replicate credits, stars, course passes, powers, busy days, the email and SMS
settings, and the list of names that are left off shared lists.
"""

from functools import partial

from services.volunteers.context import Context
from services.volunteers.core.accounts.operations.staff_sessions import replicate_powers
from services.volunteers.core.directory.operations.replicate import replicate_service
from services.volunteers.core.people.operations import log_reads
from services.volunteers.core.registration.operations.walk_ins import register_entered
from services.volunteers.core.star_ratings.operations.replicate import replicate_stars
from services.volunteers.membership.claims.operations.pairs import open_checks
from services.volunteers.membership.privacy.consumers import collect_replies
from services.volunteers.membership.reorganisation.operations import merge_organisation
from services.volunteers.staff.api_keys.operations import log_key_uses
from services.volunteers.store.references import REFERENCES
from shared.imports.undo.uses import use_check_handler
from shared.messaging.batch import Batch, Handler
from shared.replicas.usage import usage_handler
from shared.replicas.volunteers import replication_handler
from shared.storage import restore_hold
from shared.storage.clock_guard import save_confirmations


def handlers(context: Context, amqp_uri: str = "") -> dict[str, Handler]:
    """Return the event handlers by catalogue name.

    They are idempotent by volunteer ID or revision, so no inbox is needed.
    """

    def register_batch(batch: Batch) -> None:
        for event in batch.events:
            register_entered(event["data"], context=context)

    return {
        "volunteers.register_entered": Handler(register_batch),
        "volunteers.open_pair_check": replication_handler(partial(open_checks, context=context)),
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
        "volunteers.log_key_use": Handler(
            lambda batch: log_key_uses(batch.events, context=context)
        ),
        "volunteers.replicate_service": Handler(
            lambda batch: replicate_service(batch.events, context=context), gathers=True
        ),
        "volunteers.collect_data_replies": Handler(
            lambda batch: collect_replies(batch.events, context=context, amqp_uri=amqp_uri)
        ),
        "volunteers.merge_organisation": Handler(
            lambda batch: [
                merge_organisation(event["data"], context=context) for event in batch.events
            ]
        ),
        "volunteers.keep_usage": usage_handler(context.store.database),
        "volunteers.keep_powers": Handler(lambda batch: replicate_powers(batch.events, context)),
        "volunteers.keep_busy_days": replication_handler(context.store.busy_days.keep),
        "volunteers.keep_stars": Handler(
            lambda batch: replicate_stars(batch.events, context=context)
        ),
        "volunteers.keep_sending": replication_handler(context.store.channels.keep),
        "volunteers.keep_left_off_names": replication_handler(context.store.left_off_names.keep),
        "volunteers.check_uses": use_check_handler(
            "volunteers", context.store.database, REFERENCES, context.clock
        ),
    }
