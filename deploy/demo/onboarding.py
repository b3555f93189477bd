"""Demo steps that create the organisations, volunteers, organisers and teams."""

from typing import Any

from deploy.demo.county import COUNTY, COUNTY_CODE, DISTRICTS, UNIT, Town, towns
from deploy.demo.people import FakePerson, PopulationOptions, make_people
from deploy.demo.programme import QUALIFICATION
from deploy.demo.state import Actor, DemoState
from deploy.local.banner import SignIn
from shared.json_types import JsonDict

_ORGANISATIONS = "/api/v1/organisations"
_TEAM_MEMBER_EVERY, _QUALIFIED_EVERY = 4, 25  # every fourth volunteer, every twenty-fifth
_DUPLICATE_EVERY = 40  # every fortieth registration is resent with the same key


def create_county(stage: DemoState, administrator: SignIn) -> None:
    """Create the county, its towns and villages, and one workplace organisation."""
    stage.administrator = sign_in(stage, administrator.phone, administrator.password)
    tree = stage.client.get(f"{_ORGANISATIONS}?level=city", stage.administrator)["items"]
    with stage.phases.phase("组织 organisations", 14) as advance:
        county = _add_organisation(stage, COUNTY, "county", tree[0]["organisation_id"], COUNTY_CODE)
        stage.county_id = county["organisation_id"]
        advance(1)
        for town in towns():
            stage.towns.append(_add_town(stage, town))
            advance(1)
        stage.unit = _add_organisation(stage, UNIT, "unit", stage.county_id, None)
        stage.unit["villages"] = [stage.unit["organisation_id"]]
        advance(1)


def _add_town(stage: DemoState, town: Town) -> JsonDict:
    organisation = _add_organisation(stage, f"{town.name}妇联", "town", stage.county_id, town.code)
    organisation["short"] = town.name
    organisation["villages"] = [
        _add_organisation(stage, name, "village", organisation["organisation_id"], code)[
            "organisation_id"
        ]
        for name, code in town.villages
    ]
    return organisation


def _add_organisation(
    stage: DemoState, name: str, level: str, parent_id: str, code: str | None
) -> JsonDict:
    body = {"name": name, "level": level, "parent_id": parent_id, "code": code}
    return stage.client.send_ok(
        "POST", _ORGANISATIONS, body, token=stage.administrator, key=f"found {name}"
    )


def register_all(stage: DemoState) -> None:
    """Register and sign in all volunteers, plus one who becomes the coordinator."""
    consent = stage.client.get("/api/v1/volunteers/terms")["consent_version"]
    options = PopulationOptions(DISTRICTS, consent, stage.clock.now().date())
    people = make_people(stage.volunteers + 1, options)
    stage.actors = stage.phases.all(
        "注册 register", people, lambda person: _register(stage, person)
    )
    stage.phases.all("登录 sign in", stage.actors, lambda actor: sign_in_actor(stage, actor))
    coordinator = stage.actors.pop()
    _grant(stage, coordinator, "coordinator", stage.county_id, stage.administrator)
    sign_in_actor(stage, coordinator)
    stage.coordinator = coordinator.token
    stage.by_id = {actor.volunteer_id: actor for actor in stage.actors}


def _register(stage: DemoState, person: FakePerson) -> Actor:
    places = [*stage.towns, stage.unit]
    town = person.index % len(places)
    homes = places[town]["villages"]
    home = homes[person.index // len(places) % len(homes)]
    body = {**person.registration, "organisation_id": home}
    key = f"register {person.index}"
    volunteer = stage.client.send_ok("POST", "/api/v1/volunteers", body, key=key)
    if person.index % _DUPLICATE_EVERY == 0:
        again = stage.client.send_ok("POST", "/api/v1/volunteers", body, key=key)
        stage.log.compare(key, volunteer["number"], again["number"])
    return Actor(person, volunteer["volunteer_id"], volunteer["number"], home, town)


def sign_in(stage: DemoState, phone: str, password: str) -> str:
    """Create a session and return its access token."""
    body = {"phone": phone, "password": password}
    return str(stage.client.send_ok("POST", "/api/v1/sessions", body)["access_token"])


def sign_in_actor(stage: DemoState, actor: Actor) -> None:
    """Sign the volunteer in, which also picks up newly granted roles."""
    actor.token = sign_in(stage, actor.person.phone, actor.person.password)


def appoint_organisers(stage: DemoState) -> None:
    """Appoint an organiser for each town, the workplace and the county."""
    places: list[tuple[int, str]] = [
        (number, town["organisation_id"]) for number, town in enumerate(stage.towns)
    ]
    places += [(len(stage.towns), stage.unit["organisation_id"]), (0, stage.county_id)]
    chosen: list[Actor] = []
    for town, _ in places:
        chosen.append(
            next(
                actor
                for actor in stage.actors
                if actor.town == town
                and actor not in chosen
                and "guardian" not in actor.person.registration
            )
        )
    stage.organisers = chosen

    def appoint(place: tuple[Actor, tuple[int, str]]) -> None:
        actor, (_, organisation_id) = place
        _grant(stage, actor, "organiser", organisation_id, stage.coordinator)
        sign_in_actor(stage, actor)

    stage.phases.all("负责人 organisers", list(zip(chosen, places, strict=True)), appoint)


def _grant(stage: DemoState, actor: Actor, role: str, organisation_id: str, by: str) -> None:
    body = {"volunteer_id": actor.volunteer_id, "role": role, "organisation_id": organisation_id}
    stage.client.send_ok("POST", "/api/v1/grants", body, token=by)


def create_teams(stage: DemoState) -> None:
    """Create a team in each town, add members and give some volunteers a qualification."""
    for number, town in enumerate(stage.towns):
        body = {
            "name": f"{town['short']}巾帼志愿服务队",
            "organisation_id": town["organisation_id"],
            "leader_ids": [stage.organisers[number].volunteer_id],
        }
        key = f"team {number}"
        stage.teams.append(
            stage.client.send_ok("POST", "/api/v1/teams", body, token=stage.coordinator, key=key)
        )
    members = [
        actor for actor in stage.actors[::_TEAM_MEMBER_EVERY] if actor.town < len(stage.teams)
    ]
    stage.phases.all("服务队 teams", members, lambda actor: _join(stage, actor))
    skilled = stage.actors[::_QUALIFIED_EVERY]
    stage.phases.all("资格 qualifications", skilled, lambda actor: _qualify(stage, actor))


def _join(stage: DemoState, actor: Actor) -> None:
    team = stage.teams[actor.town]["team_id"]
    path = f"/api/v1/teams/{team}/members/{actor.volunteer_id}"
    stage.client.send_ok("PUT", path, token=stage.organisers[actor.town].token)


def _qualify(stage: DemoState, actor: Actor) -> None:
    body: dict[str, Any] = {"qualifications": [QUALIFICATION]}
    path = f"/api/v1/volunteers/{actor.volunteer_id}"
    stage.client.send_ok("PATCH", path, body, token=stage.coordinator)
