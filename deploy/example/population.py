"""Create the example's organisations, volunteers, organisers and teams."""

import secrets
from collections.abc import Collection
from dataclasses import replace
from datetime import date, timedelta
from random import Random

from deploy.county import actions
from deploy.county.people import build_profile, identity_number
from deploy.county.users import User
from deploy.county.waiting import wait_for
from deploy.example import cadre, county
from deploy.example.county import Resident
from deploy.example.state import ExampleCounty
from deploy.local.keys import FIRST_ROLES
from services.volunteers.workspace.site.store import SiteSettings
from shared.security.auth import Identity
from shared.security.tokens import sign, verify

_WITH_PASSWORD = (*county.ORGANISERS.values(), *county.OTHER_CADRES.values(), "沈玉兰")


def found_county(example: ExampleCounty) -> None:
    """Create the organisations and their organisers."""
    users = example.users
    ids = example.organisations
    _set_contact(example)
    language = {"language": example.language}
    example.map(lambda role: users[role].patch("volunteers/me", language), FIRST_ROLES)
    for organisation in example.administrator.get("organisations?limit=100")["items"]:
        ids[organisation["name"]] = organisation["organisation_id"]
    for name, level, parent, code in county.UNITS:
        ids[name] = actions.add_organisation(example.administrator, name, level, ids[parent], code)
    register_residents(example, county.ORGANISERS.values())
    for unit, name in county.ORGANISERS.items():
        if name == county.CADRE:
            example.cadre.patch("volunteers/me", language)
            actions.grant_role(example.administrator, example.cadre, "coordinator", ids[unit])
        elif name not in FIRST_ROLES:
            actions.grant_role(example.coordinator, users[name], "organiser", ids[unit])
    for name in dict.fromkeys((*FIRST_ROLES, *county.ORGANISERS.values())):
        stay_signed_in(example, users[name])
    _wait_for_people(example, "registers")


def appoint_cadres(example: ExampleCounty) -> None:
    """Give every town a coordinator, whom the county can remind."""
    for town, name in county.OTHER_CADRES.items():
        town_id = example.organisations[town]
        actions.grant_role(example.administrator, example.users[name], "coordinator", town_id)


def read_all_messages(example: ExampleCounty) -> None:
    """Read the history's messages, so that the printed accounts start without a backlog."""
    names = (*FIRST_ROLES, county.CADRE)
    example.map(lambda name: example.users[name].post("messages/read-all"), names)


def stay_signed_in(example: ExampleCounty, user: User) -> None:
    """Keep the user's present roles in one token for the rest of the build."""
    identity = verify(user.token(), example.public_token_key, example.clock.now())
    _issue_token(example, user, replace(identity, session_id=""))


def _set_contact(example: ExampleCounty) -> None:
    """Give the office a phone number. The site settings have no API."""
    settings = SiteSettings(example.databases.volunteers)
    if not (site := settings.get())["contact"]:
        settings.change(site, {"contact": county.CONTACT}, example.clock.now())


def register_residents(example: ExampleCounty, names: Collection[str]) -> None:
    """Register those who have no account yet, and wait until they can earn hours."""
    newcomers = {
        resident: index
        for index, resident in enumerate(county.RESIDENTS)
        if resident.name in names and resident.name not in example.users
    }
    users = example.map(lambda person: _register(example, newcomers[person], person), newcomers)
    example.users |= {person.name: user for person, user in zip(newcomers, users, strict=True)}
    _wait_for_people(example, "activities", "hours")


def _wait_for_people(example: ExampleCounty, *services: str) -> None:
    """Wait until the services know every volunteer and organisation."""
    expected = {
        "people": [user.volunteer_id for user in example.users.values()],
        "organisations": list(example.organisations.values()),
    }
    wait_for(
        lambda: all(
            example.databases.of(service)[name].count_documents({"_id": {"$in": ids}}) == len(ids)
            for service in services
            for name, ids in expected.items()
        ),
        "the replicas of volunteers and organisations",
    )


def register_remaining_residents(example: ExampleCounty) -> None:
    """Register those who took no part in the early history."""
    register_residents(example, [resident.name for resident in county.RESIDENTS])
    _wait_for_people(example, "registers")


def form_teams(example: ExampleCounty) -> None:
    """Create the teams, whose members must have registered."""
    users = example.users
    ids = example.organisations

    def form(team: county.Team) -> None:
        leader = users[team.leader]
        members = [users[name] for name in team.members]
        team_id = actions.create_team(example.coordinator, team.name, ids[team.unit], leader)
        for member in members:  # concurrent changes to one team would conflict
            actions.add_member(leader, team_id, member)

    example.map(form, county.TEAMS)


def register_former_volunteer(example: ExampleCounty) -> User:
    """Register the former volunteer twice, which makes a duplicate, and return the first."""
    user = _register(example, len(county.RESIDENTS), county.FORMER)
    _register(example, len(county.RESIDENTS) + 1, county.FORMER)
    return user


def _register(example: ExampleCounty, index: int, resident: Resident) -> User:
    """Register a resident with a random password, or through the office with none to hash."""
    rng = Random(index)
    birth_date = date.fromisoformat(resident.born)
    number = identity_number(county.DISTRICT, birth_date, resident.sex, rng)
    profile = build_profile(resident.name, resident.sex, birth_date, number, county.DISTRICT)
    profile["skills"] = rng.sample(("理发", "摄影", "驾驶", "护理", "手语"), index % 3)
    user = User(example.api, f"138057501{index + 10:02}", secrets.token_urlsafe(12))
    if resident.name == county.CADRE:
        user = User(example.api, county.CADRE_PHONE, cadre.derive_password(example.stack.folder))
    home_id = example.organisations[resident.home]
    if resident.name in _WITH_PASSWORD or resident == county.FORMER:
        volunteer = actions.register(user, profile, home_id)
    else:
        profile |= {"phone": user.phone, "consent_version": example.api.consent_version}
        is_in_willow = resident.name in county.list_members(county.WILLOW)
        office = example.cadre if is_in_willow else example.coordinator
        volunteer = office.post("volunteers/enter", profile | {"organisation_id": home_id})
        user.volunteer_id = volunteer["volunteer_id"]
    identity = Identity(user.volunteer_id, volunteer["number"], name=volunteer["name"])
    _issue_token(example, user, identity)
    return user


def _issue_token(example: ExampleCounty, user: User, identity: Identity) -> None:
    """Issue one lasting token: sessions expire as the clock advances, and signing in is slow."""
    now = example.clock.now()
    until = example.at(2, 1)
    minutes = (until - now) // timedelta(minutes=1)
    user.use_token(sign(identity, example.token_key, at=now, minutes=minutes), until)
