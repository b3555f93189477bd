"""Edit a reward's description, price, availability or stock.

An offer is a reward that volunteers can buy with time credits.
"""

from typing import Any

from pymongo.client_session import ClientSession

from services.hours.domain.rewards.shop import SoldOut, must_close_after_opening
from services.hours.store import Store
from shared.auth import Identity
from shared.storage.mongo import Document
from shared.storage.repeats import is_retry


def change_offer(
    offer_id: str, changes: dict[str, Any], more: int = 0, *, by: Identity, store: Store
) -> Document:
    """Update and return the offer; ``more`` adjusts the stock up or down.

    Existing reservations keep their price. Raises NoSuchOffer, OutOfScope, ClosesBeforeItOpens,
    SoldOut.
    """

    def write(session: ClientSession) -> Document:
        offer = store.offers.get(offer_id, session)
        by.must_reach("coordinator", store.copies.path_of(offer))
        if is_retry(offer):
            return offer
        updated = {**offer, **changes}
        must_close_after_opening(updated["opens_at"], updated["closes_at"])
        saved = store.offers.edit(offer_id, changes, more, session)
        if saved is None:
            raise SoldOut(field="more")
        return saved

    return store.transaction(write)
