"""Event handlers of the ``membership`` group."""

from functools import partial

from services.volunteers.context import Context
from services.volunteers.membership.claims.operations.pairs import open_checks
from services.volunteers.membership.name_choices.operations import accept_sheet_choices
from services.volunteers.membership.privacy.consumers import collect_replies
from services.volunteers.membership.profiles.operations.listed_details import update_from_lists
from services.volunteers.membership.reorganisation.operations import merge_organisation
from shared.messaging.batch import Handler
from shared.privacy.erasure import ServiceData
from shared.replicas.volunteers import replication_handler


def handlers(context: Context, data: ServiceData) -> dict[str, Handler]:
    """Return the group's handlers, keyed by their names in the event catalogue."""
    return {
        "volunteers.open_pair_check": replication_handler(partial(open_checks, context=context)),
        "volunteers.accept_name_choice": replication_handler(
            partial(accept_sheet_choices, context=context)
        ),
        "volunteers.update_listed": Handler(
            lambda batch: update_from_lists(batch.events, context=context)
        ),
        "volunteers.collect_data_replies": Handler(
            lambda batch: collect_replies(batch.events, context=context, data=data)
        ),
        "volunteers.merge_organisation": Handler(
            lambda batch: [
                merge_organisation(event["data"], context=context) for event in batch.events
            ]
        ),
    }
