"""Teams, their leaders and members. No orphan: a coordinator finds every team in her area."""

from services.volunteers.core.teams.views import total_teams
from tests.simulation.feature import Feature
from tests.simulation.features.picking import pick_office
from tests.simulation.violations import Violation

feature = Feature()


def _record(county, team):
    return county.db.volunteers["teams"].find_one({"_id": team.id})


def _pick_team(county, turn, status="active"):
    """Choose a team and a coordinator who is responsible for it."""
    ids = county.db.volunteers["teams"].distinct("_id", {"status": status})
    team = turn.pick("team", [row for row in county.things("team") if row.id in ids])
    staff = county.staff("coordinator", _record(county, team)["organisation_id"])
    return team, turn.pick("coordinator", staff)


@feature.setup
def found_first_teams(county):
    for name, village, member in (
        ("山村巾帼服务队", "Hill Village", "Mei's duplicate"),
        ("河村巾帼服务队", "River Village", "Mei's namesake"),
    ):
        body = {"name": name, "organisation_id": county.organisation(village).id}
        team_id = county.call(county.administrator, "POST teams", **body)["team_id"]
        county.add("team", team_id)
        county.call(county.administrator, f"PUT teams/{team_id}/members/{county.person(member).id}")


@feature.action(weight=2)
def found(county, turn):
    coordinator, organisation = pick_office(county, turn)
    leaders = [turn.pick("leader", county.volunteers)] if turn.chance("with a leader") else []
    name = turn.pick("name", ("爱心服务队", "夕阳红服务队"))
    led = f", led by {leaders[0]}" if leaders else ""
    turn.say(f"{coordinator} founds team {county.step_number} ({name}) in {organisation}{led}")
    body = {"organisation_id": organisation.id, "leader_ids": [row.id for row in leaders]}
    county.add("team", county.call(coordinator, "POST teams", name=name, **body)["team_id"])


@feature.action(weight=6)
def add_member(county, turn):
    team, actor = _pick_team(county, turn)
    person, leader_ids = turn.pick("person", county.volunteers), _record(county, team)["leader_ids"]
    if leader_ids and turn.chance("by its leader", 0.3):
        actor = county.person(leader_ids[0])
    turn.say(f"{actor} adds {person} to {team}")
    county.call(actor, f"PUT teams/{team.id}/members/{person.id}")


@feature.action(weight=2)
def remove_member(county, turn):
    team, coordinator = _pick_team(county, turn)
    ids = county.db.volunteers["people"].distinct("_id", {"team_ids": team.id})
    person = turn.pick("person", [row for row in county.people if row.id in ids])
    actor = person if turn.chance("herself") else coordinator
    turn.say(f"{actor} removes {person} from {team}")
    before = _read_minutes(county, team)
    county.call(actor, f"DELETE teams/{team.id}/members/{person.id}")
    if _read_minutes(county, team) != before:
        county.report(Violation("The past stays", "a team loses the hours of a member who leaves"))


def _read_minutes(county, team):
    county.bus.settle()
    return total_teams([team.id], ["/"], county.system.contexts["volunteers"].store)[
        team.id
    ].minutes


@feature.action()
def backdate_member(county, turn):
    team, coordinator = _pick_team(county, turn)
    person = turn.pick("person", county.volunteers)
    since = turn.pick("since", ("2024-01-01", "2026-03-01"))
    turn.say(f"{coordinator} says that {person} has belonged to {team} since {since}")
    county.call(coordinator, f"PUT teams/{team.id}/periods/{person.id}", periods=[{"since": since}])


@feature.action(weight=2)
def change_leader(county, turn):
    team, coordinator = _pick_team(county, turn)
    leaders = [turn.pick("leader", county.volunteers)] if turn.chance("with a leader", 0.7) else []
    turn.say(f"{coordinator} makes {leaders[0] if leaders else 'nobody'} the leader of {team}")
    county.call(coordinator, f"PATCH teams/{team.id}", leader_ids=[row.id for row in leaders])


@feature.action()
def rename(county, turn):
    team, coordinator = _pick_team(county, turn)
    turn.say(f"{coordinator} renames {team}")
    county.call(coordinator, f"PATCH teams/{team.id}", name=f"第{county.step_number}服务队")


@feature.action()
def dissolve(county, turn):
    team, coordinator = _pick_team(county, turn)
    turn.say(f"{coordinator} dissolves {team}")
    county.call(coordinator, f"PATCH teams/{team.id}", status="dissolved")


@feature.action()
def restore(county, turn):
    team, coordinator = _pick_team(county, turn, "dissolved")
    turn.say(f"{coordinator} restores {team}")
    county.call(coordinator, f"PATCH teams/{team.id}", status="active")


@feature.action(weight=2)
def look_for_team(county, turn):
    team, coordinator = _pick_team(county, turn)
    turn.say(f"{coordinator} looks for {team}")
    county.bus.settle()
    county.expire_tokens()
    home = county.current_organisation(_record(county, team)["organisation_id"])
    listed = county.call(coordinator, f"GET teams?organisation_id={home['_id']}")["items"]
    if team.id not in [row["team_id"] for row in listed]:
        county.report(Violation("No orphan", "a team is not listed under its organisation"))
