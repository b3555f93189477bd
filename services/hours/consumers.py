"""Event consumers of the hours service.

Events from the volunteers service update the replicas of people and organisations; attendance
events from the activities service credit minutes. There is no compensation event: a corrected or
voided attendance arrives as a later revision, which reverses the old credit and writes any new one.

A handler named ``keep_…`` maintains a replica.
"""

from collections.abc import Callable
from functools import partial
from itertools import product

from services.hours.benefits.certificates.operations.revocation import supersede_certificates
from services.hours.benefits.certificates.operations.succession import erase_signatory
from services.hours.benefits.recognition.cases.awards import handle_award_events
from services.hours.benefits.recognition.operations import void_evaluations
from services.hours.context import Context
from services.hours.core.crediting.operations.attendances import credit_attendance
from services.hours.core.crediting.operations.holding import (
    credit_held,
    credit_or_hold,
    volunteer_ids_in,
)
from services.hours.core.earlier_hours.operations import POSTING_SHARE, post_earlier_hours
from services.hours.core.profile_merges.operations.moves import follow_merges
from services.hours.core.replicas.operations import (
    replicate_activities,
    replicate_training,
    replicate_volunteers,
)
from services.hours.oversight.corrections.operations.batch_intake import receive_batches
from services.hours.oversight.corrections.operations.voiding import void_back_entries
from services.hours.reporting.handovers.operations.signatories import erase_from_templates
from services.hours.store import OUTBOXES
from services.hours.store.inventory import INVENTORY
from services.hours.store.references import REFERENCES
from services.hours.workspace.work_handovers.operations import take_over_work
from shared.imports.undo.uses import use_check_handler
from shared.messaging.batch import Batch, Handler
from shared.messaging.outcomes import Outcome
from shared.privacy.erasure import LocalNames, ServiceData
from shared.privacy.handler import data_request_handler
from shared.privacy.redaction import Redactor
from shared.replicas import site
from shared.replicas.api_keys import replicate_keys
from shared.replicas.moves import replicate_organisations
from shared.replicas.usage import usage_handler
from shared.replicas.volunteers import replication_handler
from shared.replicas.work_handovers import handover_handler
from shared.storage import revocations
from shared.storage.clock_guard import save_confirmations
from shared.storage.pacing import Pace


def handlers(context: Context, amqp_uri: str = "") -> dict[str, Handler]:
    """Return the event handlers, keyed by their names in the event catalogue.

    All are idempotent: replicas are deduplicated by revision, and credits by attendance and
    revision for as long as the journals exist.
    """
    replicas = context.store.copies.kept
    credit_now = partial(credit_attendance, context=context)
    import_pace = Pace(POSTING_SHARE)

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
        follow_merges(merged, context=context)

    def activities(batch: Batch) -> None:
        replicate_activities(batch.events, store=context.store)
        void_back_entries(batch.events, context=context)
        void_evaluations(batch.events, context=context)

    def earlier_hours(batch: Batch) -> None:
        post_earlier_hours(batch.events, import_pace, context=context)
        follow_merges(volunteer_ids_in(batch.events), context=context)

    def back_entries(batch: Batch) -> None:
        import_pace.note_live_work()
        receive_batches(batch.events, context=context)
        ids = {line["volunteer_id"] for event in batch.events for line in event["data"]["lines"]}
        follow_merges(ids, context=context)

    def erase_names(redactor: Redactor) -> LocalNames:
        """Remove former staff from the signatories of certificates and forms."""
        phones = [contact for contact in redactor.contacts if "@" not in contact] or [""]
        aliases = [
            {"_id": key, "name": name, "phone": phone}
            for key, name, phone in product(redactor.record_ids, redactor.names, phones)
        ]
        if not redactor.own_records_only:  # that is set only for someone who never held a role
            erase_signatory(aliases, store=context.store)
            erase_from_templates(aliases, store=context.store)
        return LocalNames()

    def store_handler(operation: Callable[..., None]) -> Handler:
        return Handler(lambda batch: operation(batch.events, store=context.store))

    return {
        "hours.handle_data_request": data_request_handler(
            ServiceData(
                "hours", context.store.database, INVENTORY, OUTBOXES, amqp_uri, erase_names
            ),
            context.clock,
        ),
        "hours.confirm_clock": replication_handler(
            partial(save_confirmations, context.store.database)
        ),
        "hours.keep_api_key": replication_handler(partial(replicate_keys, context.store.database)),
        "hours.end_access": replication_handler(
            partial(revocations.save_revocations, context.store.database)
        ),
        "hours.take_over_work": handover_handler(
            context.store.database, partial(take_over_work, store=context.store)
        ),
        "hours.keep_volunteer": Handler(people),
        "hours.keep_organisation": Handler(
            lambda batch: replicate_organisations(batch.events, context.store.database, INVENTORY)
        ),
        "hours.keep_usage": usage_handler(context.store.database),
        "hours.keep_site": replication_handler(site.create_replica(context.store.database).keep),
        "hours.keep_team": replication_handler(replicas["teams"].keep),
        "hours.keep_activity": Handler(activities),
        "hours.credit_attendance": Handler(credit),
        "hours.receive_batch": Handler(back_entries),
        "hours.post_earlier_hours": Handler(earlier_hours),
        "hours.serve_awards": Handler(
            lambda batch: handle_award_events(batch.events, context=context)
        ),
        "hours.keep_left_off_names": replication_handler(context.store.left_off_names.keep),
        "hours.keep_training": store_handler(replicate_training),
        "hours.supersede_certificates": store_handler(supersede_certificates),
        "hours.check_uses": use_check_handler(
            "hours", context.store.database, REFERENCES, context.clock
        ),
    }
