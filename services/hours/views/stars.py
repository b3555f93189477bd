"""Determine a volunteer's star rating under their organisation's rules."""

from datetime import date
from typing import NamedTuple

from services.hours.domain.stars import held, may_differ, star_of
from services.hours.store import Store
from shared.storage.mongo import Document


class Star(NamedTuple):
    """The rating ``reached`` by hours and the rating ``held``, lower if it must be applied for."""

    held: int
    reached: int
    thresholds: tuple[int, ...]


def star_by_rules(volunteer_id: str, account: Document, today: date, *, store: Store) -> Star:
    """Return the rating, querying the database only if star rules are customised."""
    book = store.rules.book()
    if not may_differ(book):
        reached = star_of(account["minutes"], book.defaults.stars)
        return Star(reached, reached, book.defaults.stars)
    person = store.copies.person(volunteer_id) or {"organisation_path": "/"}
    rules = book.rules_for(person["organisation_path"], today)
    reached = star_of(account["minutes"], rules.stars)
    on_application = rules.stars_on_application
    granted = store.cases.star(volunteer_id) if on_application else 0
    return Star(
        held(account, reached, granted, on_application=on_application), reached, rules.stars
    )
