"""List the accounts that are linked to a child as guardians."""

from services.volunteers.core.records.domain.types import GuardianLink, Volunteer
from services.volunteers.store import Store


class LinkedGuardian(GuardianLink):
    name: str
    number: str


def list_guardians(child: Volunteer, store: Store) -> list[LinkedGuardian]:
    links = {link["guardian_id"]: link for link in child.get("guardian_links", ())}
    return [
        {**links[person["_id"]], "name": person["name"], "number": person["number"]}
        for person in store.people.find_many(links, "name", "number")
    ]
