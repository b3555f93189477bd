"""Create a reward (offer) that volunteers can redeem with time credits."""

from typing import Any

from services.hours.context import Context
from services.hours.domain.rewards.shop import must_close_after_opening
from shared.auth import Identity
from shared.ids import command_id
from shared.storage.mongo import Document


def create_offer(
    organisation_id: str, terms: dict[str, Any], *, by: Identity, context: Context
) -> Document:
    """Create and return the offer.

    ``terms`` has title, description, place, minutes, stock, keep_days, opens_at (None for now) and
    closes_at. Raises NoSuchOrganisation, OutOfScope, ClosesBeforeItOpens.
    """
    organisation = context.store.copies.known_organisation(organisation_id)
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
