"""Create and edit offers. The price of one is its ``minutes`` of time credits."""

from typing import Any

from pymongo.client_session import ClientSession

from services.hours.benefits.rewards.domain import (
    SoldOut,
    must_close_after_opening,
)
from services.hours.context import Context
from services.hours.store import Store
from shared.ids import command_id
from shared.security.auth import Identity
from shared.storage.mongo import Document
from shared.storage.repeats import is_retry


def create_offer(
    organisation_id: str, terms: dict[str, Any], *, by: Identity, context: Context
) -> Document:
    """Create and return the offer.

    ``terms`` has title, description, place, minutes, stock, keep_days, opens_at (None for now) and
    closes_at. Raises NoSuchOrganisation, OutOfScope, ClosesBeforeItOpens.
    """
    organisation = context.store.replicas.known_organisation(organisation_id)
    by.must_reach("coordinator", organisation["path"])
    at = context.clock()
    opens = terms["opens_at"] or at
    must_close_after_opening(opens, terms["closes_at"])
    return context.store.offers.add(
        {
            "_id": command_id(),
            "organisation_id": organisation_id,
            "organisation_path": organisation["path"],
            **terms,
            "opens_at": opens,
            "by": by.volunteer_id,
            "at": at,
        }
    )


def change_offer(
    offer_id: str, changes: dict[str, Any], more: int = 0, *, by: Identity, store: Store
) -> Document:
    """Update and return the offer; ``more`` adjusts the stock up or down.

    Existing reservations keep their price. Raises NoSuchOffer, OutOfScope, ClosesBeforeItOpens,
    SoldOut.
    """

    def write(session: ClientSession) -> Document:
        offer = store.offers.get(offer_id, session)
        by.must_reach("coordinator", store.replicas.path_of(offer))
        if is_retry(offer):
            return offer
        updated = {**offer, **changes}
        must_close_after_opening(updated["opens_at"], updated["closes_at"])
        saved = store.offers.edit(offer_id, changes, more, session)
        if saved is None:
            raise SoldOut(field="more")
        return saved

    return store.transaction(write)
