"""Store and read for whom a volunteer holds a place on one shift only.

Lan takes Mei's shift in a swap, a replacement or as her stand-in. Lan's sign-up then has
``covering: {"for_id": Mei}``. If Lan passes the shift on to Ju, Ju also covers for Mei. If it comes
back to Mei, she covers for nobody. Copying a duty's month reads this to give Mei her shift again.
"""

from services.activities.core.sign_ups.domain.originals import best_origin
from services.activities.core.sign_ups.domain.records import Covering, SignUp


def pass_on(giver: SignUp) -> Covering:
    """Return the ``covering`` of whoever takes the place over from this sign-up."""
    # The profile that brought the place keeps it if a merge is undone.
    return giver.get("covering") or {"for_id": best_origin(giver)}
