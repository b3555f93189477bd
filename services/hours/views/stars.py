"""Determine a volunteer's star rating under their organisation's rules."""

from datetime import date
from typing import NamedTuple

from services.hours.domain.stars import current_star, has_custom_star_rules, star_for_minutes
from services.hours.store import Store
from shared.storage.mongo import Document


class StarRating(NamedTuple):
    """The rating ``reached`` by hours and the rating ``held``, lower if it must be applied for."""

    held: int
    reached: int
    thresholds: tuple[int, ...]


def get_star_rating(
    volunteer_id: str, account: Document, today: date, *, store: Store
) -> StarRating:
    """Return the rating, querying the database only if star rules are customised."""
    book = store.rules.book()
    if not has_custom_star_rules(book):
        reached = star_for_minutes(account["minutes"], book.defaults.stars)
        return StarRating(reached, reached, book.defaults.stars)
    person = store.copies.person(volunteer_id) or {"organisation_path": "/"}
    rules = book.rules_for(person["organisation_path"], today)
    reached = star_for_minutes(account["minutes"], rules.stars)
    on_application = rules.stars_on_application
    granted = store.star_applications.granted_star(volunteer_id) if on_application else 0
    return StarRating(
        current_star(account, reached, granted, on_application=on_application), reached, rules.stars
    )
