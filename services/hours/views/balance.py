"""Read a volunteer's total hours and star rating."""

from datetime import date
from typing import Any

from services.hours.domain.accounts import imported_part
from services.hours.store import Store
from services.hours.views.stars import get_star_rating


def get_balance(volunteer_id: str, today: date, *, store: Store) -> dict[str, Any]:
    """Return the volunteer's totals, which are zero if they have no hours yet.

    ``back_minutes`` is the back-entered part. ``next_star`` is {star, minutes still needed}, or
    None at the top rating. ``may_apply_for`` is a rating reached but not yet granted, or None.
    Takes one round trip unless star rules are customised.
    """
    account = store.accounts.find_for_volunteer(volunteer_id) or {"minutes": 0, "attendances": 0}
    star = get_star_rating(volunteer_id, account, today, store=store)
    next_star = None
    if star.reached < len(star.thresholds):
        missing = star.thresholds[star.reached] - account["minutes"]
        next_star = {"star": star.reached + 1, "minutes": missing}
    return {
        "volunteer_id": volunteer_id,
        "minutes": account["minutes"],
        "back_minutes": account.get("back_minutes", 0),
        **imported_part(account),
        "attendances": account["attendances"],
        "star": star.held,
        "next_star": next_star,
        "may_apply_for": star.reached if star.reached > star.held else None,
    }
