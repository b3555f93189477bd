"""Create the example's organisations, volunteers, organisers and teams.

The example is the fictional sample data that a trial installation starts with.
"""

import secrets
from datetime import date
from random import Random

from deploy.demo.people import identity_number
from deploy.demo.waiting import wait_for
from deploy.example import county
from deploy.example.api_client import ExampleClient, Person
from deploy.example.county import Resident, Team
from deploy.example.language import translate
from deploy.local.keys import FIRST_ROLES
from deploy.verify.idle import are_replicas_current
from shared.security.auth import Identity
from shared.time.dates import year_in_review


def populate_county(cast: ExampleClient) -> None:
    """Create them all and wait until every service has its replicas."""
    cast.all(cast.token, cast.people)
    for role in FIRST_ROLES:
        cast.send("volunteers/me", {"language": cast.language}, role, method="PATCH")
    for organisation in cast.get("organisations?limit=100", "administrator")["items"]:
        cast.units[organisation["name"]] = organisation["organisation_id"]
    for unit in county.UNITS:
        body = {
            "name": unit.name,
            "level": unit.level,
            "parent_id": cast.units[unit.parent],
            "code": unit.code,
        }
        created = cast.send("organisations", body, "administrator")
        cast.units[unit.name] = created["organisation_id"]
    consent = str(cast.client.get("/api/v1/volunteers/terms")["consent_version"])
    numbered = enumerate(county.RESIDENTS)
    people = cast.all(lambda pair: _register(cast, *pair, consent), numbered)
    cast.people |= dict(zip((resident.name for resident in county.RESIDENTS), people, strict=True))
    for unit_name, name in county.IN_CHARGE.items():
        if name not in FIRST_ROLES:
            _appoint_organiser(cast, unit_name, name)
    for team in county.TEAMS:
        _create_team(cast, team)
    _wait_for_replicas(cast)


def add_former_volunteer(cast: ExampleClient) -> None:
    """Add an inactive volunteer with imported hours, and a duplicate of that profile."""
    consent = str(cast.client.get("/api/v1/volunteers/terms")["consent_version"])
    person = _register(cast, len(county.RESIDENTS), county.FORMER, consent)
    _register(cast, len(county.RESIDENTS) + 1, county.FORMER, consent)
    year = year_in_review(cast.today.date()) - 2  # not the year with which the report compares
    rows = f"Name,Phone,Date,Hours\n{county.FORMER.name},{person.phone},{year},36\n"
    job = cast.client.upload(
        "/api/v1/imports/hours",
        ("hours.csv", rows.encode(), "text/csv"),
        token=cast.token("coordinator"),
        key="earlier hours",
        organisation_id=cast.units[county.TOWN],
        source=translate("纸质台账", cast.language),
    )
    path = f"imports/hours/{job['id']}"
    wait_for(lambda: cast.get(path, "coordinator")["state"] == "done", "the import of hours")
    cast.send(f"{path}/approve", {}, "administrator")
    wait_for(
        lambda: cast.get(f"{path}/approval", "coordinator")["status"] == "approved", "its approval"
    )


def _wait_for_replicas(cast: ExampleClient) -> None:
    """Wait until all replicas of volunteers and organisations are up to date."""
    wait_for(
        lambda: are_replicas_current(cast.databases), "the replicas of volunteers and organisations"
    )


def _register(cast: ExampleClient, number: int, resident: Resident, consent: str) -> Person:
    """Register a resident with fixed data but a random password, so the account is not usable."""
    rng = Random(number)
    document = identity_number(
        county.DISTRICT, date.fromisoformat(resident.born), resident.sex, rng
    )
    person = Person(f"138057501{number + 10:02}", secrets.token_urlsafe(12))
    body = {
        "name": resident.name,
        "sex": resident.sex,
        "birth_date": resident.born,
        "identity": {"kind": "resident_card", "number": document},
        "residence_code": county.DISTRICT,
        "phone": person.phone,
        "password": person.password,
        "organisation_id": cast.units[resident.home],
        "consent_version": consent,
        "skills": rng.sample(("理发", "摄影", "驾驶", "护理", "手语"), number % 3),
    }
    registered = cast.send("volunteers", body, None)
    person.volunteer_id = registered["volunteer_id"]
    cast.issue_token(
        person, Identity(person.volunteer_id, registered["number"], name=registered["name"])
    )
    return person


def _appoint_organiser(cast: ExampleClient, unit: str, name: str) -> None:
    person, organisation_id = cast.people[name], cast.units[unit]
    body = {
        "volunteer_id": person.volunteer_id,
        "role": "organiser",
        "organisation_id": organisation_id,
    }
    cast.send("grants", body, "coordinator")
    person.expire_token()


def _create_team(cast: ExampleClient, team: Team) -> None:
    body = {
        "name": team.name,
        "organisation_id": cast.units[team.unit],
        "leader_ids": [cast.people[team.leader].volunteer_id],
    }
    created = cast.send("teams", body, "coordinator")
    path = f"teams/{created['team_id']}/members/"

    def join(name: str) -> None:
        cast.send(path + cast.people[name].volunteer_id, None, team.leader, method="PUT")

    cast.all(join, team.members)
