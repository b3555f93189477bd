"""End the holds on confidential records: by a second person's confirmation, or with time."""

from functools import partial

from pymongo.client_session import ClientSession

from services.volunteers.context import Context
from services.volunteers.core.organisations.domain.holds import hold_changes
from services.volunteers.core.organisations.operations import publish_cascaded_changes
from services.volunteers.core.records.domain.types import HoldConfirmation, OrganisationChanges
from services.volunteers.membership.records_holds.domain import (
    SecondPersonNeeded,
    UnknownHold,
    can_confirm,
)
from shared.security.auth import Identity


def confirm_hold(hold_id: str, *, actor: Identity, context: Context) -> None:
    """End a reorganisation's holds wherever the actor is a second person.

    A town's coordinator confirms for the town and its villages, and a village's for hers only.
    Raises UnknownHold, SecondPersonNeeded.
    """
    organisations = context.store.organisations

    def work(session: ClientSession) -> None:
        organisations.lock(session)
        if organisations.has_confirmation(hold_id, actor.volunteer_id, session):  # a retry
            return
        person = context.store.people.get_actor(actor.volunteer_id, session)
        confirmation = HoldConfirmation(hold_id=hold_id, by=person["_id"], at=context.clock())
        nodes = organisations.list_held({"id": hold_id}, session)
        if not nodes:
            raise UnknownHold
        changes: dict[str, OrganisationChanges] = {}
        for node in nodes:
            holds = node["holds"]
            remaining = [
                hold for hold in holds if not (hold["id"] == hold_id and can_confirm(person, hold))
            ]
            if remaining != holds:
                confirmations = [*node.get("hold_confirmations", ()), confirmation]
                changes[node["_id"]] = {
                    **hold_changes(remaining),
                    "hold_confirmations": confirmations,
                }
        if actor.key or not changes:
            raise SecondPersonNeeded
        organisations.change_many(changes, session)

    context.store.transaction(work)
    publish_cascaded_changes(context=context, rounds=1)


def end_expired_holds(*, context: Context) -> None:
    """End the holds whose waiting period is over. Safe to rerun."""
    if context.store.organisations.list_held({"until": {"$lte": context.clock()}}):
        context.store.transaction(partial(_end_expired, context))
        publish_cascaded_changes(context=context)


def _end_expired(context: Context, session: ClientSession) -> None:
    organisations = context.store.organisations
    organisations.lock(session)
    now = context.clock()
    changes: dict[str, OrganisationChanges] = {
        node["_id"]: hold_changes([hold for hold in node["holds"] if hold["until"] > now])
        for node in organisations.list_held({"until": {"$lte": now}}, session)
    }
    organisations.change_many(changes, session)
