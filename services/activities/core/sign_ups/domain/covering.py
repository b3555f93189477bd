"""Store and read for whom a volunteer holds a place on one shift only.

Lan takes Mei's shift in a swap, a replacement or as her stand-in. Lan's sign-up then has
``covering: {"for_id": Mei}``. If Lan passes the shift on to Ju, Ju also covers for Mei. If it comes
back to Mei, she covers for nobody. Copying a duty's month reads this to give Mei her shift again.
"""

from collections.abc import Iterable

from services.activities.core.sign_ups.domain.originals import best_origin
from services.activities.core.sign_ups.domain.records import Covering, SignUp
from services.activities.core.sign_ups.domain.stand_ins import get_offer_id


def get_covering(row: SignUp, others: Iterable[SignUp] = ()) -> Covering | None:
    """Return for whom the sign-up covers, or None if the place is the volunteer's own.

    Before release 0.7 a stand-in stored only the id of the offer that she took. Its giver is looked
    up in ``others``.
    """
    if "covering" in row:
        return row["covering"]
    if (offer_id := get_offer_id(row)) is None:
        return None
    for other in others:
        if (offer := other.get("stand_in_offer")) and offer["offer_id"] == offer_id:
            return {"for_id": offer["offered_by"]}
    return {"for_id": None}


def pass_on(giver: SignUp, others: Iterable[SignUp] = ()) -> Covering:
    """Return the ``covering`` of whoever takes the place over from this sign-up."""
    # The profile that brought the place keeps it if a merge is undone.
    return get_covering(giver, others) or {"for_id": best_origin(giver)}
