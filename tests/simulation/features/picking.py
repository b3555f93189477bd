"""Choices of people and organisations that several features make."""

from tests.simulation.cast import Organisation, Person
from tests.simulation.county import County
from tests.simulation.feature import Turn


def pick_subject(county: County, turn: Turn) -> Person:
    """Choose a volunteer or, now and then, a member of staff other than the administrator."""
    if turn.chance("staff", 0.15):
        return turn.pick("person", [person for person in county.people[1:] if person.role])
    active = [person for person in people_where(county, {"status": "active"}) if not person.role]
    return turn.pick("person", county.volunteers if turn.chance("any status", 0.4) else active)


def pick_coordinator(county: County, turn: Turn, *people: Person) -> Person:
    """Choose a coordinator who is responsible for all these people and is none of them.

    Only an administrator is responsible for a coordinator.
    """
    profiles = [county.profile(person) for person in people]
    roles = {grant["role"] for profile in profiles for grant in profile["grants"]}
    role = "administrator" if roles - {"organiser"} else "coordinator"
    first, *others = (county.staff(role, profile["organisation_id"]) for profile in profiles)
    common = [row for row in first if row not in people and all(row in rows for rows in others)]
    return turn.pick("coordinator", common)


def pick_office(county: County, turn: Turn) -> tuple[Person, Organisation]:
    """Choose an organisation, and a coordinator who is responsible for it."""
    organisation = turn.pick("organisation", county.organisations)
    return turn.pick("coordinator", county.staff("coordinator", organisation.id)), organisation


def people_where(county: County, query: dict) -> list[Person]:
    """Return the people whose records in the volunteers service match the query."""
    ids = set(county.db.volunteers["people"].distinct("_id", query))
    return [person for person in county.people if person.id in ids]


def organisations_where(county: County, query: dict) -> list[Organisation]:
    """Return the organisations whose records in the volunteers service match the query."""
    ids = set(county.db.volunteers["organisations"].distinct("_id", query))
    return [row for row in county.organisations if row.id in ids]
