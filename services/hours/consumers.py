"""Event consumers of the hours service.

Events from the volunteers service update the replicas of people and organisations; attendance
events from the activities service credit minutes. There is no compensation event: a corrected or
voided attendance arrives as a later revision, which reverses the old credit and writes any new one.

A handler named ``keep_…`` maintains a replica.

Each group lists its own handlers. Those listed here call several groups in turn.
"""

from itertools import product

from services.hours.benefits import consumers as benefits
from services.hours.benefits.certificates.operations.succession import erase_signatory
from services.hours.benefits.recognition.operations import void_evaluations
from services.hours.context import Context
from services.hours.core import consumers as core
from services.hours.core.earlier_hours.operations import POSTING_SHARE
from services.hours.core.replicas.operations import replicate_activities
from services.hours.oversight import consumers as oversight
from services.hours.oversight.corrections.operations.voiding import void_back_entries
from services.hours.reporting.handovers.operations.signatories import erase_from_templates
from services.hours.store import OUTBOXES
from services.hours.store.inventory import INVENTORY
from services.hours.workspace import consumers as workspace
from services.hours.workspace.import_export.cases import open_own_importer
from shared.messaging.batch import Batch, Handler
from shared.privacy.erasure import LocalNames, ServiceData
from shared.privacy.handler import data_request_handler
from shared.privacy.redaction import Redactor
from shared.storage.pacing import Pace


def handlers(context: Context, amqp_uri: str = "") -> dict[str, Handler]:
    """Return the event handlers, keyed by their names in the event catalogue.

    All are idempotent: replicas are deduplicated by revision, and credits by attendance and
    revision for as long as the journals exist.
    """
    import_pace = Pace(POSTING_SHARE)

    def activities(batch: Batch) -> None:
        replicate_activities(batch.events, store=context.store)
        void_back_entries(batch.events, context=context)
        void_evaluations(batch.events, context=context)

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

    return {
        **core.handlers(context, import_pace),
        **oversight.handlers(context, import_pace),
        **benefits.handlers(context),
        **workspace.handlers(context),
        "hours.handle_data_request": data_request_handler(
            ServiceData(
                "hours",
                context.store.database,
                INVENTORY,
                OUTBOXES,
                amqp_uri,
                erase_names,
                lambda name: open_own_importer(name, context),
            ),
            context.clock,
        ),
        "hours.keep_activity": Handler(activities),
    }
