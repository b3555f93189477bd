"""Describe the people, teams and organisations that match a search."""

from collections.abc import Mapping, Sequence
from datetime import date
from typing import NamedTuple

from services.volunteers.context import Context
from services.volunteers.core.directory.views import parse_search_term
from services.volunteers.core.organisations.views import get_by_ids
from services.volunteers.core.people.domain.search import Search
from services.volunteers.core.people.domain.volunteers import STATUS_LABELS
from services.volunteers.core.records.domain.types import Volunteer
from services.volunteers.workspace.search.store import find_organisations, find_people, find_teams
from shared.office.search import Group, Hit, Query, hit
from shared.pages import t
from shared.parsing.identity_numbers import redact
from shared.parsing.keywords import Keywords
from shared.people.namesakes import Namesakes
from shared.people.shared_names import is_left_off
from shared.security.auth import Identity

_MAX_OPTIONS = 6
_MAX_MATCHES = 30  # more than are offered, because some are then left out


class PersonOption(NamedTuple):
    """A row of the person picker."""

    name: str
    number: str
    organisation: str
    has_namesake: bool


def list_person_options(query: Query, user: Identity, context: Context) -> list[PersonOption]:
    """Offer present volunteers of the user's organisations, by name, pinyin or whole number.

    An organiser sees the same when she adds people to a shift. A name that is left off shared
    lists is offered only to that person's coordinators. Nothing is logged: no phone is searched or
    shown, and an entry would tell a person that a confidential form had named her.
    """
    store = context.store
    term = parse_search_term(redact(query.word))
    if not query.is_searchable or "phone_tail" in term:
        return []
    filters = Search(
        paths=user.paths("organiser"),
        q=term.get("q"),
        number=term.get("number"),
        limit=_MAX_MATCHES,
    )
    matches = [row for row in find_people(store.database, filters) if row["status"] != "left"]
    left_off_ids = store.left_off_names.ids()
    profiles = store.people.find_many([row["_id"] for row in matches], "merged_ids")
    hidden_ids = {row["_id"] for row in profiles if is_left_off(row, left_off_ids)}
    people = [
        row
        for row in matches
        if row["_id"] not in hidden_ids or user.reaches("coordinator", row["organisation_path"])
    ]
    namesakes = Namesakes(people)
    del people[_MAX_OPTIONS:]
    homes = get_by_ids(store, [row["organisation_id"] for row in people])
    return [
        PersonOption(
            name=row["name"],
            number=row["number"],
            organisation=homes[row["organisation_id"]]["name"],
            has_namesake=bool(namesakes.number(row)),
        )
        for row in people
    ]


def find(query: Query, user: Identity, *, context: Context) -> list[Group]:
    """Search within the organisations that the user coordinates, and log the people shown.

    Each query loads one row more than the limit. ``query.group`` drops that row and reports that
    there are more, so it is not logged. ``redact`` removes ID numbers from the search text.
    """
    store = context.store
    paths = user.paths("coordinator")
    if not paths:
        return []
    # The search text comes first. The rest are names in the example data whose translation matches.
    words = [redact(word) for word in query.spellings()]
    term = parse_search_term(words[0])
    people = list[Volunteer]()
    teams = []
    units = []
    if query.includes("people"):
        filters = Search(
            paths=paths,
            q=term.get("q"),
            number=term.get("number"),
            phone_tail=term.get("phone_tail"),
            abilities_on=context.today,
            ability_names=words[1:],
            limit=query.limit + 1,
        )
        people = find_people(store.database, filters)
    if shown := [person["_id"] for person in people[: query.limit]]:
        store.accesses.record(user.volunteer_id, shown, "list", context.clock())
    if query.includes("teams"):
        teams = find_teams(store.database, words, paths, query.limit + 1)
    if query.includes("organisations"):
        units = find_organisations(store.database, words, paths, query.limit + 1)

    home_ids = [person["organisation_id"] for person in people]
    home_ids += [team["organisation_id"] for team in teams]
    home_ids += [unit["parent_id"] for unit in units if unit["parent_id"]]
    names = {key: unit["name"] for key, unit in get_by_ids(store, home_ids).items()}
    namesakes = Namesakes(people)
    person_hits = [_person_hit(person, namesakes, words, names, context.today) for person in people]
    team_hits = [
        hit(team["name"], f"/office/teams/{team['_id']}", names.get(team["organisation_id"], ""))
        for team in teams
    ]
    unit_hits = [
        hit(
            unit["name"],
            f"/office/organisations/{unit['_id']}",
            names.get(unit["parent_id"], ""),
            is_exact=unit["code"] == query.word.replace(" ", ""),
        )
        for unit in units
    ]
    return [
        *query.group("people", person_hits),
        *query.group("teams", team_hits),
        *query.group("organisations", unit_hits),
    ]


def _person_hit(
    person: Volunteer,
    namesakes: Namesakes,
    words: Sequence[str],
    names: Mapping[str, str],
    today: date,
) -> Hit:
    """Describe a person by organisation, and by the abilities that matched.

    ``names`` maps organisation ids to names. The volunteer number is shown only for namesakes.
    Abilities need a specific text: two Chinese characters or three Latin letters. An exact hit,
    which is one by number, moves its group to the top of the page.
    """
    keywords = Keywords(words[0])
    abilities = _abilities(person, today.isoformat()) if keywords.is_specific else []
    return hit(
        person["name"],
        f"/office/people/{person['_id']}",
        namesakes.number(person),
        names.get(person["organisation_id"], ""),
        *(name for name in abilities if name in words or keywords.is_phrase_in(name)),
        status="" if person["status"] == "active" else t(*STATUS_LABELS[person["status"]]),
        is_exact="number" in parse_search_term(words[0]),
    )


def _abilities(person: Volunteer, today: str) -> list[str]:
    """Return a person's skills and valid qualifications."""
    expiry = {entry["name"]: entry["until"] for entry in person.get("qualification_expiry", ())}
    held = [(name, expiry.get(name)) for name in person.get("qualifications", ())]
    held += [(entry["name"], entry["until"]) for entry in person.get("earned", ())]
    return [*person.get("skills", ()), *(name for name, until in held if (until or today) >= today)]
