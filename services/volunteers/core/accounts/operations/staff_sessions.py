"""Decide who counts as staff under the security baseline, and what their tokens open."""

from collections.abc import Sequence
from dataclasses import replace
from datetime import datetime
from functools import partial

from services.volunteers.context import Context
from services.volunteers.core.records.domain.types import Volunteer
from services.volunteers.store import Store
from shared.contracts.envelope import Event
from shared.security.auth import Identity, Rank

_DESK_POWERS = ("desk_seat", "adviser")


def get_rank(person: Volunteer, store: Store) -> Rank:
    """Return the person's rank. Staff have a role, or read a rights desk's cases."""
    if any(grant["role"] == "administrator" for grant in person["grants"]):
        return "administrator"
    is_staff = person["grants"] or store.powers.holds_elsewhere(person["_id"], _DESK_POWERS)
    return "staff" if is_staff else "volunteer"


def is_under_baseline(person: Volunteer, context: Context) -> bool:
    """Return whether the person needs a second factor and has an idle limit."""
    return bool(context.settings.baseline) and get_rank(person, context.store) != "volunteer"


def apply_baseline(
    identity: Identity, person: Volunteer, active_at: datetime, store: Store
) -> Identity:
    """Add the baseline's claims. A session without a password has no powers to limit.

    Turning on a second factor ends the other sessions, so every remaining one has shown it.
    """
    rank = "volunteer" if identity.limited else get_rank(person, store)
    if rank == "volunteer":
        return replace(identity, rank=rank)
    identity = replace(identity, rank=rank, active_at=int(active_at.timestamp()))
    needs_factor = identity.opens_powers and not person.get("second_factor")
    return identity.restrict("second_factor") if needs_factor else identity


def replicate_powers(events: Sequence[Event], context: Context) -> None:
    """Store other services' powers. Under the baseline, make desk members renew their tokens."""
    store = context.store
    # Guard first: after a crash in between, the redelivered events still bring a new power.
    if gainer_ids := store.powers.find_gainers(events):
        store.transaction(partial(store.new_powers.guard, gainer_ids, context.clock()))
    store.powers.keep(events)
    if not context.settings.baseline:
        return
    for event in events:
        if any(power["kind"] in _DESK_POWERS for power in event["data"]["powers"]):
            holder_id = event["data"]["volunteer_id"]
            store.transaction(partial(store.token_revocations.revoke, holder_id, context.clock()))
