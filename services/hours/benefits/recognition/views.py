"""Read the star ratings of many volunteers at once."""

from collections.abc import Mapping
from typing import NamedTuple

from services.hours.context import Context
from services.hours.core.ledger.domain.journals import volunteer_account
from services.hours.core.rules.domain.stars import current_star, star_for_minutes


class HeldStar(NamedTuple):
    """A volunteer's rating today, her total, and the minutes that each of her stars needs."""

    star: int
    minutes: int
    thresholds: tuple[int, ...]


def read_stars(paths: Mapping[str, str], context: Context) -> dict[str, HeldStar]:
    """Return the ratings by volunteer. ``paths`` has the path of each one's organisation."""
    store = context.store
    book = store.rules.book()
    rules = {key: book.rules_for(path, context.today) for key, path in paths.items()}
    accounts = store.accounts.get_many([volunteer_account(key) for key in paths], None)
    applicant_ids = [key for key in paths if rules[key].stars_on_application]
    granted = store.star_applications.granted_stars(applicant_ids) if applicant_ids else {}
    ratings = {}
    for key, own in rules.items():
        account = accounts.get(volunteer_account(key), {"minutes": 0})
        reached = star_for_minutes(account["minutes"], own.stars)
        star = current_star(
            account, reached, granted.get(key, 0), on_application=own.stars_on_application
        )
        ratings[key] = HeldStar(star, account["minutes"], own.stars)
    return ratings
