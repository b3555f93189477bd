"""The one rule for names on anything that is shared: sheets, pictures and public lists.

Such a list tells whoever sees it where a person is, and when. It therefore names no minor, and
nobody whose name is left off. Someone of unknown age counts as a minor.
"""

from collections.abc import Callable, Iterable, Mapping, Set
from datetime import date
from typing import Any

from shared.people.profiles import merged_profile_ids
from shared.time.births import age_of
from shared.time.dates import ADULT_AGE

ANONYMOUS_NAME = "志愿者"
"""The name in an API response, which must not be empty, of someone who may not be named."""


def may_be_named(person: Mapping[str, Any] | None, left_off_ids: Set[str], today: date) -> bool:
    """Return whether a person's name may be shown. ``person`` is her replica, if it has arrived."""
    if person is None or is_left_off(person, left_off_ids):
        return False
    return not age_of(person, today).may_be_under(ADULT_AGE)


def is_left_off(person: Mapping[str, Any], left_off_ids: Set[str]) -> bool:
    """Return whether the choice was made for her, under any of her merged profiles."""
    return bool(left_off_ids) and not left_off_ids.isdisjoint(merged_profile_ids(person))


def name_for_volunteers(
    person: Mapping[str, Any], left_off_ids: Set[str], instead: str = ANONYMOUS_NAME
) -> str:
    """Return what a visitor or a volunteer reads for someone who acted for the office.

    That is a person in charge, a message's sender, a team's leader or whoever recorded something.
    Anybody can register and sign up, so a place in her activity does not uncover her name. Staff
    need not state their age, so an unknown one hides nobody here.
    """
    if is_left_off(person, left_off_ids):
        return instead
    return str(person.get("name", ""))  # an erased profile has none


def load_left_off_people(
    left_off_ids: Set[str], get_many: Callable[[Iterable[str]], Mapping[str, dict[str, Any]]]
) -> Mapping[str, dict[str, Any]]:
    """Return by id their profiles and those merged with them, from a replica of people."""
    if not left_off_ids:
        return {}
    chosen = get_many(left_off_ids).values()
    return get_many({key for person in chosen for key in merged_profile_ids(person)})
