"""Find the children whom a volunteer may sign up."""

from collections.abc import Collection
from datetime import date
from typing import TypedDict

from services.activities.context import Context
from services.activities.domain.families import NotYourChild
from shared.auth import Identity
from shared.dates import ADULT_AGE, age_on


class Child(TypedDict):
    volunteer_id: str
    name: str


def list_children(caller: Identity, context: Context) -> list[Child]:
    """Return the minors that an adult caller's access token names as their children."""
    if not caller.child_ids:
        return []
    today = context.clock().astimezone(context.zone).date()
    people = context.store.people.get_many([caller.volunteer_id, *caller.child_ids])
    minors = {
        key: person["name"]
        for key, person in people.items()
        if age_on(date.fromisoformat(person["birth_date"]), today) < ADULT_AGE
    }
    if caller.volunteer_id in minors:
        return []
    return [{"volunteer_id": key, "name": minors[key]} for key in caller.child_ids if key in minors]


def choose_children(
    child_ids: Collection[str], caller: Identity, context: Context
) -> dict[str, str]:
    """Return the chosen children's names by id. Raises NotYourChild."""
    names = {child["volunteer_id"]: child["name"] for child in list_children(caller, context)}
    if not names.keys() >= set(child_ids):
        raise NotYourChild(field="child_ids")
    return {key: names[key] for key in child_ids}
