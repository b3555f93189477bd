"""Let the ticket of a visitor who returned in time admit one person.

Hu scans, registers and joins. If her sister then signs in on that phone and opens the same link,
it is an ordinary visitor's ticket again: she waits for the organiser, or scans for herself.
"""

from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import replace

from services.activities.context import Context
from services.activities.core.attendance.domain.tickets import LIFETIME, DoorTicket
from shared.ids import id_from
from shared.refusal import Refusal


def downgrade_if_spent(ticket: DoorTicket, volunteer_id: str, context: Context) -> DoorTicket:
    """Return the ticket as it would count for this volunteer, without spending it."""
    if ticket.evidence != "returned":
        return ticket
    key = _build_key(ticket)
    if context.store.attempts.is_held_by_other(key, id_from(key, volunteer_id)):
        return replace(ticket, evidence="visitor")
    return ticket


@contextmanager
def spend_ticket(ticket: DoorTicket, volunteer_id: str, context: Context) -> Iterator[DoorTicket]:
    """Yield the ticket as it counts for this volunteer.

    It is spent beforehand, so that two people cannot use it at once. A refusal gives it back.
    """
    if ticket.evidence != "returned":
        yield ticket
        return
    store = context.store
    key = _build_key(ticket)
    holder = id_from(key, volunteer_id)
    if not store.attempts.reserve(key, holder, LIFETIME):
        yield replace(ticket, evidence="visitor")
        return
    try:
        yield ticket
    except Refusal:
        row = store.sign_ups.get_for_shift(ticket.shift_id, volunteer_id)
        # Somebody who joined and was then turned away must not free the ticket by trying again.
        if not (row and row.get("arrival")):
            store.attempts.release(key, holder)
        raise


def _build_key(ticket: DoorTicket) -> str:
    return id_from("ticket", ticket.serial)
