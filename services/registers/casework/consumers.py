"""Event handlers of the ``casework`` group."""

from collections.abc import Iterable
from functools import partial

from pymongo.client_session import ClientSession

from services.registers.casework.families.cases.pairing_upkeep import suspend_pairings
from services.registers.casework.rights_desk.cases.account_changes import suspend_invitations
from services.registers.casework.rights_desk.cases.upkeep import (
    record_alert_deliveries,
    report_account_changes,
)
from services.registers.context import Context
from shared.messaging.batch import Handler
from shared.storage.mongo import Document


def handlers(context: Context) -> dict[str, Handler]:
    """Return the group's handlers, keyed by their names in the event catalogue."""
    return {
        "registers.watch_desk_accounts": Handler(
            lambda batch: report_account_changes(batch.events, context=context)
        ),
        "registers.record_alert_delivery": Handler(
            lambda batch: record_alert_deliveries(batch.events, context=context)
        ),
    }


def follow_departures(states: Iterable[Document], context: Context) -> None:
    """Suspend the pairings and invitations of those who have lost a role, once for each loss."""
    replicas = context.store.replicas

    def suspend(person_id: str, session: ClientSession) -> None:
        person = replicas.people([person_id], session).get(person_id, {})
        if departures := replicas.list_new_departures(person):
            replicas.mark_followed(person_id, departures, session)
            suspend_pairings(person_id, [*departures.values()], context, session)
            suspend_invitations(person_id, [*departures.values()], context, session)

    for state in states:
        if state.get("ended_roles") or state.get("role_losses"):
            context.store.transaction(partial(suspend, state["volunteer_id"]))
