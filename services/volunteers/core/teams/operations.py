"""Create, edit, dissolve and restore teams, and add and remove their members.

Whatever adds a member saves ``build_added_events`` in the same write or transaction.

Membership is stored in the person's ``team_ids``, and leadership in the team's ``leader_ids``. The
survivor of a merge inherits the duplicate's teams, and loses them again if the merge is undone.
"""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from datetime import date, datetime

from pymongo.client_session import ClientSession

from services.volunteers.context import Context
from services.volunteers.core.organisations.store.queries import changed_fields, retry_on_conflict
from services.volunteers.core.people.domain import team_periods
from services.volunteers.core.people.domain.erasure import UseSurvivingRecord
from services.volunteers.core.people.domain.inheritance import adopt
from services.volunteers.core.people.operations import get_holder, give_to_duplicate
from services.volunteers.core.people.store.people import UnknownVolunteer
from services.volunteers.core.records.domain.stated_dates import check_stated
from services.volunteers.core.records.domain.types import (
    Team,
    TeamChanges,
    Volunteer,
    VolunteerChanges,
)
from services.volunteers.core.teams import domain as teams_domain
from services.volunteers.core.teams.domain import MAX_LEADERS, MAX_TEAMS
from services.volunteers.store import Store
from shared.contracts.volunteers import TeamMemberAdded
from shared.ids import command_id
from shared.people.shared_names import name_for_volunteers
from shared.people.team_periods import TeamPeriod, find_first_day, list_periods
from shared.refusal import Invalid
from shared.security.auth import Identity, OutOfScope
from shared.storage.outbox import OutboxEntry, outbox_entry
from shared.storage.repeats import is_retry


class NoSuchLeader(Invalid):
    zh = "所选队长不是已注册的志愿者。"
    en = "The selected leader is not a registered volunteer."


@dataclass(frozen=True, slots=True, kw_only=True)
class NewTeam:
    """Input for a new team. Leaders become members."""

    name: str
    organisation_id: str
    leader_ids: Sequence[str] = ()
    founded_on: date | None = None


def create_team(details: NewTeam, *, actor: Identity, context: Context) -> Team:
    """Create a team. Raises OutOfScope, TeamExists, NoSuchLeader, NotActive, Outsider."""
    team_id = command_id()
    leaders = teams_domain.check_leaders(details.leader_ids)

    def work(session: ClientSession) -> Team:
        if existing := context.store.teams.find(team_id, session):
            return existing
        at = context.clock()
        organisation = context.store.organisations.get_active(
            details.organisation_id, session, field="organisation_id"
        )
        actor.must_reach("coordinator", organisation["path"])
        team: Team = {
            "_id": team_id,
            "name": details.name,
            "organisation_id": organisation["_id"],
            "organisation_path": organisation["path"],
            "leader_ids": leaders,
            "status": "active",
            "revision": 1,
            "created_at": at,
            "founded_on": check_stated(details.founded_on, context.today),
        }
        context.store.teams.insert(team, at, session)
        _add_leaders_as_members(team, leaders, actor, context, session, at)
        return team

    return context.store.transaction(work)


def change_team(team_id: str, patch: TeamChanges, *, actor: Identity, context: Context) -> Team:
    """Apply a partial update of name, leader_ids, founded_on or status and return the team.

    New leaders become members. A dissolved team stays in its members' records. Raises OutOfScope,
    TeamDissolved, TeamExists, NoSuchLeader, NotActive, Outsider, MemberInTooManyTeams,
    MemberBeforeFounding.
    """

    def work(session: ClientSession) -> Team:
        at = context.clock()
        team = context.store.teams.get(team_id, session)
        actor.must_reach("coordinator", team["organisation_path"])
        if is_retry(team):
            return team
        if team["status"] != "active":
            if patch.get("status") != "active":
                raise teams_domain.TeamDissolved()
            # A team can only be restored in an active organisation.
            context.store.organisations.get_active(team["organisation_id"], session, field="status")
            _check_members_have_room(team_id, context.store)
            _leave_out_dissolved_days(team, context, session)
        updates = patch.copy()
        if "founded_on" in patch:
            updates["founded_on"] = check_stated(patch["founded_on"], context.today)
            if updates["founded_on"] != team.get("founded_on"):
                _check_founding_year(team_id, updates["founded_on"], context.store)
        if "leader_ids" in patch:
            updates["leader_ids"] = teams_domain.check_leaders(patch["leader_ids"])
            _add_leaders_as_members(team, updates["leader_ids"], actor, context, session, at)
        if patch.get("status", team["status"]) != team["status"]:
            is_dissolving = patch["status"] == "dissolved"
            updates["dissolved_on"] = context.today.isoformat() if is_dissolving else None
        changes = changed_fields(team, updates)
        if not changes:
            return team
        return context.store.teams.change(team, changes, at=at, session=session)

    return context.store.transaction(work)


def replace_leader(
    team: Team, old_id: str, new_id: str, actor: Identity, context: Context, session: ClientSession
) -> None:
    """Put one leader in another's place. The old one stays a member, and other leaders stay.

    If the actor could not add the new one, such as somebody from another town, nothing changes.
    """
    at = context.clock()
    try:
        _add_leaders_as_members(team, [new_id], actor, context, session, at)
    except (teams_domain.Outsider, teams_domain.TooManyTeams):
        return
    leader_ids = [*dict.fromkeys(new_id if key == old_id else key for key in team["leader_ids"])]
    context.store.teams.change(team, {"leader_ids": leader_ids}, at=at, session=session)


def _check_founding_year(team_id: str, founded_on: str, store: Store) -> None:
    """Raise MemberBeforeFounding if the team would leave the register of a year with members.

    Only years are compared, because a member's start is by default 1 January.
    """
    since = find_first_day(store.people.list_ever_in_teams([team_id], ["/"]), team_id)
    if since and since[:4] < founded_on[:4]:
        raise teams_domain.MemberBeforeFounding(since=since, field="founded_on")


def _check_members_have_room(team_id: str, store: Store) -> None:
    """Raise MemberInTooManyTeams if restoring the team would put a member over the limit."""

    def find_still_dissolved(team_ids: Iterable[str]) -> set[str]:
        return {*store.teams.find_dissolved_ids(team_ids)} - {team_id}

    for member in store.people.list_members_of_many(team_id, MAX_TEAMS):
        if teams_domain.exceeds_limit(member["team_ids"], find_still_dissolved):
            raise teams_domain.MemberInTooManyTeams(number=member["number"], most=MAX_TEAMS)


def _leave_out_dissolved_days(team: Team, context: Context, session: ClientSession) -> None:
    """Interrupt the members' periods of a team that is restored. The office can join them again."""
    dissolved_on = team.get("dissolved_on")
    if not dissolved_on or (context.today - date.fromisoformat(dissolved_on)).days < 2:
        return
    people = context.store.people
    for member in people.list_ever_in_teams([team["_id"]], ["/"]):
        person = people.get(member["_id"], session)
        if person.get("merged_into") or person.get("closed") == "erased":
            continue
        changes = team_periods.interrupt_periods(
            person, team["_id"], dissolved_on, context.today.isoformat()
        )
        if list_periods({**person, **changes}) != list_periods(person):
            people.change(person, changes, told="teams", at=context.clock(), session=session)


def _add_leaders_as_members(
    team: Team,
    leaders: Sequence[str],
    actor: Identity,
    context: Context,
    session: ClientSession,
    at: datetime,
) -> None:
    store = context.store
    for leader_id in leaders:
        try:
            person = store.people.get(leader_id, session)
        except UnknownVolunteer:
            raise NoSuchLeader(field="leader_ids") from None
        team_ids = _check_joining(team, person, actor, store)
        if team_ids != person["team_ids"]:
            changes = build_joining(person, team, _choose_start(person, team, None, context))
            events = build_added_events(team, [person], actor.volunteer_id, store, at)
            store.people.change(
                person, changes, told="teams", at=at, session=session, events=events
            )


def _choose_start(person: Volunteer, team: Team, since: date | None, context: Context) -> str:
    """Return a new member's first day. Raises DateOutOfRange."""
    if stated := check_stated(since, context.today, "since"):
        return stated
    own_teams = context.store.teams.find_many({*person["team_ids"]} - {team["_id"]})
    return team_periods.suggest_start(person, team, context.today, own_teams)


def build_joining(person: Volunteer, team: Team, start: str) -> VolunteerChanges:
    """Return the changes that make her a member from the day ``start``."""
    changes = team_periods.begin_period(person, team["_id"], start)
    return changes | {"team_ids": [*person["team_ids"], team["_id"]]}


def build_added_events(
    team: Team, people: Iterable[Volunteer], actor_id: str, store: Store, at: datetime
) -> list[OutboxEntry]:
    """Build the events that notify new members, except one who adds herself.

    The message about a merged duplicate goes to the kept profile, and follows an undo.
    """
    actor = store.people.find(actor_id)
    actor_name = name_for_volunteers(actor, store.left_off_names.ids()) if actor else ""
    data = {"team_id": team["_id"], "team_name": team["name"], "added_by_name": actor_name}
    events = []
    for person in people:
        holder_id = person.get("merged_into") or person["_id"]
        origin = {} if holder_id == person["_id"] else {"merged_from": person["_id"]}
        if holder_id != actor_id:
            addressed = {**data, "volunteer_id": holder_id, **origin}
            events.append(outbox_entry(TeamMemberAdded, holder_id, addressed, at=at))
    return events


def join_team(
    team_id: str, volunteer_id: str, since: date | None = None, *, actor: Identity, context: Context
) -> Volunteer:
    """Add a member idempotently and return their record.

    The actor must lead the team or manage its organisation. Only a coordinator says ``since`` when
    a new member belongs. Raises OutOfScope, Outsider, TeamDissolved, NotActive, TooManyTeams,
    DateOutOfRange, AlreadyMember.
    """

    def work() -> Volunteer:
        team = context.store.teams.get(team_id)
        _check_actor(team, actor)
        person = context.store.people.get(volunteer_id)
        _check_joining(team, person, actor, context.store)
        if since:
            actor.must_reach("coordinator", team["organisation_path"])
        if team_id in person["team_ids"]:
            return _confirm_member(person, team_id, since, context)
        at = context.clock()
        events = build_added_events(team, [person], actor.volunteer_id, context.store, at)
        changes = build_joining(person, team, _choose_start(person, team, since, context))
        return context.store.people.change(person, changes, told="teams", at=at, events=events)

    return retry_on_conflict(work)


def _confirm_member(
    person: Volunteer, team_id: str, since: date | None, context: Context
) -> Volunteer:
    """Accept a member who is added again, unless that would drop the date that was typed."""
    if since and TeamPeriod(team_id, since.isoformat()) not in list_periods(person):
        if not is_retry(person):
            raise teams_domain.AlreadyMember(field="since", name=person["name"])
        return person
    # An inherited membership becomes the person's own, so that it outlasts an undo.
    if adopted := adopt(person, [("team_ids", team_id)]):
        return context.store.people.change_silently(person, adopted)
    return person


def correct_periods(
    team_id: str,
    volunteer_id: str,
    periods: Sequence[TeamPeriod],
    *,
    actor: Identity,
    context: Context,
) -> Volunteer:
    """Replace the periods in which her hours count for the team. She neither joins nor leaves.

    Raises OutOfScope, UseSurvivingRecord, AccountDeleted and what ``check_periods`` raises.
    """

    def work(session: ClientSession) -> Volunteer:
        team = context.store.teams.get(team_id, session)
        actor.must_reach("coordinator", team["organisation_path"])
        person = context.store.people.get(volunteer_id, session)
        actor.must_reach("coordinator", person["organisation_path"])
        if person.get("merged_into"):
            raise UseSurvivingRecord()
        team_periods.check_periods(periods, context.today, is_member=team_id in person["team_ids"])
        return _save_periods(person, team_id, periods, context, session)

    return context.store.transaction(work)


def correct_start_of_all(team_id: str, since: date, *, actor: Identity, context: Context) -> None:
    """Let the hours of the present members whom the actor manages count from one day.

    Someone who already counts from an earlier day keeps it. Raises OutOfScope, DateOutOfRange.
    """
    store = context.store
    actor.must_reach("coordinator", store.teams.get(team_id)["organisation_path"])
    start = check_stated(since, context.today, "all_since")
    members = store.people.list_ever_in_teams([team_id], actor.paths("coordinator"))
    member_ids = [member["_id"] for member in members if team_id in member["team_ids"]]

    def work(session: ClientSession) -> None:
        for key in member_ids:
            person = store.people.get(key, session)
            own = [period for period in list_periods(person) if period.team_id == team_id]
            periods = [
                period if period.until else period._replace(since=min(period.since, start))
                for period in own
            ]
            _save_periods(person, team_id, periods, context, session)

    store.transaction(work)


def _save_periods(
    person: Volunteer,
    team_id: str,
    periods: Sequence[TeamPeriod],
    context: Context,
    session: ClientSession,
) -> Volunteer:
    changes = team_periods.replace_periods(person, team_id, periods)
    if list_periods({**person, **changes}) == list_periods(person):
        return person
    at = context.clock()
    return context.store.people.change(person, changes, told="teams", at=at, session=session)


def join_team_as_duplicate(
    team_id: str, duplicate_id: str, since: date | None = None, *, actor: Identity, context: Context
) -> Volunteer:
    """Add a merged profile to a team, and return the kept one. Raises what ``join_team`` raises."""

    def work(session: ClientSession) -> Volunteer:
        team = context.store.teams.get(team_id, session)
        _check_actor(team, actor)
        duplicate = context.store.people.get(duplicate_id, session)
        holder = get_holder(duplicate, context.store, session)
        _check_joining(team, holder, actor, context.store)
        if team_id not in holder["team_ids"]:
            at = context.clock()
            events = build_added_events(team, [duplicate], actor.volunteer_id, context.store, at)
            context.store.teams.append_events(team_id, events, session)
        start = _choose_start(holder, team, since, context)
        entry = ("team_ids", team_id)
        return give_to_duplicate(duplicate, entry, None, context, session, since=start)

    return context.store.transaction(work)


def leave_team(team_id: str, volunteer_id: str, *, actor: Identity, context: Context) -> Volunteer:
    """Remove a member; anyone may remove themselves.

    Raises OutOfScope, and LeaderStays if the member still leads the team.
    """

    def work() -> Volunteer:
        team = context.store.teams.get(team_id)
        if actor.volunteer_id != volunteer_id:
            _check_actor(team, actor)
        person = context.store.people.get(volunteer_id)
        return _remove_member(team, person, context)

    return retry_on_conflict(work)


def step_down_and_leave(
    team_id: str, volunteer_id: str, *, actor: Identity, context: Context
) -> Volunteer:
    """Leave a team that the actor may lead; nobody has to stay because she was made its leader.

    Raises OutOfScope for anybody but the member herself, and for a leader what
    ``require_powers`` raises.
    """
    if actor.volunteer_id != volunteer_id:
        raise OutOfScope

    def work(session: ClientSession) -> Volunteer:
        teams = context.store.teams
        team = teams.get(team_id, session)
        if volunteer_id in team["leader_ids"]:
            actor.require_powers()
            others = [key for key in team["leader_ids"] if key != volunteer_id]
            team = teams.change(team, {"leader_ids": others}, at=context.clock(), session=session)
        person = context.store.people.get(volunteer_id, session)
        return _remove_member(team, person, context, session)

    return context.store.transaction(work)


def _check_joining(team: Team, person: Volunteer, actor: Identity, store: Store) -> list[str]:
    """Return the person's team ids after joining. Raises Outsider and the errors of ``join``."""
    in_charge = actor.reaches("organiser", person["organisation_path"])
    teams_domain.check_belongs(team, person, in_charge)
    return teams_domain.join(team, person, store.teams.find_dissolved_ids)


def _check_actor(team: Team, actor: Identity) -> None:
    if not actor.holds(*team["leader_ids"]):
        actor.must_reach("organiser", team["organisation_path"])


def _remove_member(
    team: Team, person: Volunteer, context: Context, session: ClientSession | None = None
) -> Volunteer:
    """End her time in the team. Her hours up to today stay with it. Raises LeaderStays."""
    team_ids = teams_domain.leave(team, person)
    if team_ids == person["team_ids"]:
        return person
    changes = team_periods.end_periods(person, [team["_id"]], context.today)
    changes["team_ids"] = team_ids
    at = context.clock()
    return context.store.people.change(person, changes, told="teams", at=at, session=session)


def restore_leadership(
    team_ids: list[str], volunteer_id: str, context: Context, session: ClientSession
) -> None:
    """Make a profile whose claim was undone a leader again, where the team has room for one."""
    teams = context.store.teams
    for team in (teams.get(team_id, session) for team_id in team_ids):
        ids = team["leader_ids"]
        if volunteer_id not in ids and len(ids) < MAX_LEADERS:
            changes: TeamChanges = {"leader_ids": [*ids, volunteer_id]}
            teams.change(team, changes, at=context.clock(), session=session)


def hand_back_leadership(
    led: dict[str, bool],
    account_id: str,
    record_id: str | None,
    context: Context,
    session: ClientSession,
) -> None:
    """Return to a duplicate the teams whose leadership its merge passed on.

    ``account_id`` is the kept profile. ``led`` says, by team id, whether it was a leader before the
    merge too, and so stays one. ``record_id`` is the duplicate, or None if its status stays "left".
    Teams that the account no longer leads are not changed.
    """
    teams = context.store.teams
    for team in teams.led_by(account_id, session):
        if team["_id"] in led:
            ids = [key for key in team["leader_ids"] if key != account_id or led[team["_id"]]]
            if record_id and len(ids) < MAX_LEADERS:
                ids.append(record_id)
            teams.change(team, {"leader_ids": ids}, at=context.clock(), session=session)


def remove_as_team_leader(person: Volunteer, context: Context, session: ClientSession) -> list[str]:
    """End the person's leadership of all teams, and return their ids."""
    teams = context.store.teams.led_by(person["_id"], session)
    for team in teams:
        others = [leader_id for leader_id in team["leader_ids"] if leader_id != person["_id"]]
        context.store.teams.change(
            team, {"leader_ids": others}, at=context.clock(), session=session
        )
    return [team["_id"] for team in teams]
