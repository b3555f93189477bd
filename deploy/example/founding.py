"""The example's beginning: places, people, who is in charge, teams."""

import secrets
from datetime import date
from random import Random

from deploy.demo.people import identity_number
from deploy.demo.waiting import wait_for
from deploy.example import county
from deploy.example.cast import Cast, Person
from deploy.example.county import Resident, Team
from deploy.local.keys import FIRST_ROLES
from deploy.verify.rest import copies_arrived


def found(cast: Cast) -> None:
    """All of them, known to every service."""
    cast.all(cast.token, cast.people)
    for role in FIRST_ROLES:
        cast.do("volunteers/me", {"language": cast.language}, role, method="PATCH")
    for one in cast.ask("organisations?limit=100", "administrator")["items"]:
        cast.units[one["name"]] = one["organisation_id"]
    for unit in county.UNITS:
        body = {
            "name": unit.name,
            "level": unit.level,
            "parent_id": cast.units[unit.parent],
            "code": unit.code,
        }
        made = cast.do("organisations", body, "administrator")
        cast.units[unit.name] = made["organisation_id"]
    consent = str(cast.client.get("/api/v1/volunteers/terms")["consent_version"])
    numbered = enumerate(county.RESIDENTS)
    people = cast.all(lambda one: _register(cast, *one, consent), numbered)
    cast.people |= dict(zip((one.name for one in county.RESIDENTS), people, strict=True))
    for where, name in county.IN_CHARGE.items():
        if name not in FIRST_ROLES:
            _put_in_charge(cast, where, name)
    for team in county.TEAMS:
        _gather(cast, team)
    settle(cast)


def settle(cast: Cast) -> None:
    """Wait until every service knows the people and places as they are now."""
    wait_for(lambda: copies_arrived(cast.databases), "the copies of people and places")


def _register(cast: Cast, number: int, one: Resident, consent: str) -> Person:
    """The same each time, but her password: nobody is to sign in as her."""
    dice = Random(number)
    document = identity_number(county.DISTRICT, date.fromisoformat(one.born), one.sex, dice)
    person = Person(f"138057501{number + 10:02}", secrets.token_urlsafe(12))
    body = {
        "name": one.name,
        "sex": one.sex,
        "birth_date": one.born,
        "identity": {"kind": "resident_card", "number": document},
        "residence_code": county.DISTRICT,
        "phone": person.phone,
        "password": person.password,
        "organisation_id": cast.units[one.home],
        "consent_version": consent,
    }
    person.volunteer_id = cast.do("volunteers", body, None)["volunteer_id"]
    return person


def _put_in_charge(cast: Cast, unit: str, name: str) -> None:
    who, where = cast.people[name], cast.units[unit]
    body = {"volunteer_id": who.volunteer_id, "role": "organiser", "organisation_id": where}
    cast.do("grants", body, "coordinator")
    who.has_new_role()


def _gather(cast: Cast, team: Team) -> None:
    body = {
        "name": team.name,
        "organisation_id": cast.units[team.unit],
        "leader_ids": [cast.people[team.leader].volunteer_id],
    }
    made = cast.do("teams", body, "coordinator")
    path = f"teams/{made['team_id']}/members/"

    def join(name: str) -> None:
        cast.do(path + cast.people[name].volunteer_id, None, team.leader, method="PUT")

    cast.all(join, team.members)
