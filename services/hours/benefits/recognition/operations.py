"""Revoke the evaluations of a voided activity, and reinstate them on a restore."""

from collections.abc import Sequence
from functools import partial

from pymongo.client_session import ClientSession

from services.hours.context import Context
from shared.contracts.envelope import Event


def void_evaluations(events: Sequence[Event], *, context: Context) -> None:
    """Match the stored state of each voided or restored activity. Safe to rerun in any order."""
    for key in {event["data"]["activity_id"] for event in events if "voided" in event["data"]}:
        context.store.transaction(partial(_update_evaluations, key, context))


def _update_evaluations(activity_id: str, context: Context, session: ClientSession) -> None:
    reason = context.store.replicas.lock_void_reason(activity_id, session)
    context.store.evaluations.apply_voiding(activity_id, reason, context.clock(), session)
