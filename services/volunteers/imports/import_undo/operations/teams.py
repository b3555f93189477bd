"""Delete the teams that an import created, and take back its members, leaders and dates.

``judge`` gives each change a reason to stay, such as "edited", or GONE if nothing is left to undo,
or None to undo it. A record is *going* if the same undo removes it, so a team whose members are all
going can go too. A change's ``use`` is another service's reason for keeping the team, and its
``copy`` lets ``bring_back`` restore a deleted team that turns out to be in use.

A team's change has in ``after`` its ``leader_ids`` and a hash of the rest (``digest``). A date's
``before`` has [the old value], or [] if the field was absent. A membership's ``record_id`` is the
volunteer. Its ``after`` has ``team_id``, her number of ``merges``, and ``leads`` if the import made
her a leader.
"""

from typing import cast

from services.volunteers.context import Context
from services.volunteers.core.records.domain.types import (
    Team,
    TeamChanges,
    Volunteer,
    VolunteerChanges,
)
from services.volunteers.core.teams.domain import event_payload
from services.volunteers.imports.import_undo import domain
from services.volunteers.imports.import_undo.operations.labels import (
    add_detail,
    label_people,
    label_units,
)
from services.volunteers.imports.import_undo.operations.organisations import find_home
from services.volunteers.imports.import_undo.operations.recording import digest_content
from shared.contracts.volunteers import TeamChanged
from shared.imports.store.changes import RecordChange
from shared.imports.undo.reasons import GONE
from shared.imports.undo.reverser import Changes, Label, Reverser, Undoing, list_record_ids
from shared.imports.undo.steps import record_brought_back
from shared.security.auth import Identity
from shared.storage.outbox import outbox_entry


class _TeamReverser(Reverser):
    def __init__(self, context: Context) -> None:
        self._context = context
        self._store = context.store
        self._lookups = context.store.undo_lookups

    def label(self, changes: Changes, by: Identity) -> list[Label | None]:
        teams = self._lookups.teams(list_record_ids(changes), None)
        return label_units(changes, teams, "/office/teams")


class AddedTeams(_TeamReverser):
    kind = domain.TEAM
    title = ("新建的服务队", "Teams created")
    effect = (
        "这些服务队将被删除，不再计入统计。",
        "These teams are deleted and leave all figures.",
    )
    # Other services are asked whether they use these records.
    is_shared = True

    def judge(self, changes: Changes, undoing: Undoing) -> list[str | None]:
        teams = self._lookups.teams(list_record_ids(changes), undoing.session)
        return [
            _find_obstacle(teams.get(change["record_id"]), change, undoing.by) or members
            for change, members in zip(changes, self.judge_again(changes, undoing), strict=True)
        ]

    def judge_again(self, changes: Changes, undoing: Undoing) -> list[str | None]:
        """Look for members who stay."""
        removed_ids = set(list_record_ids(undoing.list_going(domain.PERSON)))
        leaving = {
            (change["record_id"], change["after"]["team_id"])
            for change in undoing.list_going(domain.MEMBERSHIP)
        }
        members = self._lookups.list_members(list_record_ids(changes), undoing.session)
        staffed = {
            team_id
            for volunteer_id, team_id in members
            if volunteer_id not in removed_ids and (volunteer_id, team_id) not in leaving
        }
        return [
            change.get("use") or ("team_members" if change["record_id"] in staffed else None)
            for change in changes
        ]

    def revert(self, changes: Changes, undoing: Undoing) -> None:
        ids = list_record_ids(changes)
        teams = self._lookups.teams(ids, undoing.session)
        # ``delete`` returns the events still in the documents' outboxes, which must not be lost.
        undoing.events.extend(self._lookups.delete("teams", ids, undoing.session))
        for change in changes:
            team = teams[change["record_id"]]
            change["copy"] = dict(team)
            change["revision"] = team["revision"] + 1
            # Other services learn of the deletion as a dissolution that is marked ``undone``.
            state = event_payload({**team, "status": "dissolved", "revision": change["revision"]})
            state["undone"] = True
            undoing.events.append(outbox_entry(TeamChanged, team["_id"], state, at=undoing.at))

    def bring_back(self, change: RecordChange, undoing: Undoing) -> None:
        team = cast(Team, change["copy"])
        home = find_home(team["organisation_path"], undoing, self._context)
        restored: Team = {**team, "revision": change["revision"] + 1}
        restored["organisation_id"] = home["_id"]
        restored["organisation_path"] = home["path"]
        namesake = {"organisation_id": home["_id"], "name": team["name"], "status": "active"}
        if self._lookups.is_taken("teams", namesake, undoing.session):
            restored["status"] = "dissolved"  # it was imported again meanwhile
        self._store.teams.insert(restored, undoing.at, undoing.session)


def _find_obstacle(team: Team | None, change: RecordChange, by: Identity) -> str | None:
    if team is None:
        return GONE
    # The erasure of a person has emptied this change, so there is nothing to compare with.
    if change.get("is_erased"):
        return "erased"
    has_new_leader = set(team["leader_ids"]) - set(change["after"]["leader_ids"])
    if has_new_leader or digest_content(team) != change["after"]["digest"]:
        return "edited"
    return None if by.reaches("coordinator", team["organisation_path"]) else "out_of_scope"


class TeamDates(_TeamReverser):
    kind = domain.TEAM_DATE
    title = ("补填的服务队成立日期", "Founding dates of existing teams")
    effect = (
        "这次导入补填的成立日期将被清空。",
        "The founding dates that this import added are cleared.",
    )

    def judge(self, changes: Changes, undoing: Undoing) -> list[str | None]:
        teams = self._lookups.teams(list_record_ids(changes), undoing.session)
        return [self._judge(teams.get(item["record_id"]), item, undoing.by) for item in changes]

    def _judge(self, team: Team | None, change: RecordChange, by: Identity) -> str | None:
        if team is None:
            return GONE
        if team.get("founded_on") != change["after"]["founded_on"]:
            return "edited"
        return None if by.reaches("coordinator", team["organisation_path"]) else "out_of_scope"

    def revert(self, changes: Changes, undoing: Undoing) -> None:
        for change in changes:
            team = self._store.teams.get(change["record_id"], undoing.session)
            updates: TeamChanges = {}
            if earlier := change["before"]["founded_on"]:
                updates["founded_on"] = earlier[0]
            else:
                self._lookups.unset("teams", {team["_id"]: ["founded_on"]}, undoing.session)
                del team["founded_on"]
            self._store.teams.change(team, updates, at=undoing.at, session=undoing.session)


class Memberships(_TeamReverser):
    kind = domain.MEMBERSHIP
    title = ("已有志愿者加入服务队或任队长", "Existing volunteers added to teams or made leaders")
    effect = (
        "这些人将退出服务队或不再担任队长。她们已报名的仅限本队的活动，会标为“不符合条件”。",
        (
            "These people leave the team or stop leading it. Their sign-ups for the team's own "
            "activities are marked ineligible."
        ),
    )

    def judge(self, changes: Changes, undoing: Undoing) -> list[str | None]:
        team_ids = [*{change["after"]["team_id"] for change in changes}]
        teams = self._lookups.teams(team_ids, undoing.session)
        people = self._lookups.people(list_record_ids(changes), undoing.session)
        # A team that the import created but that must stay keeps its members, for the reason
        # "team".
        staying_ids = {
            added["record_id"]
            for added in undoing.find(domain.TEAM, {"record_id": {"$in": team_ids}})
            if added.get("use") or _find_obstacle(teams.get(added["record_id"]), added, undoing.by)
        }
        verdicts = []
        for change in changes:
            team_id = change["after"]["team_id"]
            reason = self._judge(
                people[change["record_id"]], teams.get(team_id), change, undoing.by
            )
            verdicts.append(reason or ("team" if team_id in staying_ids else None))
        return verdicts

    def _judge(
        self, person: Volunteer, team: Team | None, change: RecordChange, by: Identity
    ) -> str | None:
        if person.get("closed") == "deceased":
            return "deceased"
        if person.get("merged_into") or domain.count_merges(person) != change["after"]["merges"]:
            return "merged"
        if team is None or team["_id"] not in person["team_ids"]:
            return GONE
        leads = person["_id"] in team["leader_ids"]
        # The import only made her a leader, and she no longer is one.
        if change["before"]["was_member"] and not leads:
            return GONE
        # Someone has made her a leader since the import.
        if leads and not change["after"].get("leads"):
            return "power"
        return None if by.reaches("coordinator", team["organisation_path"]) else "out_of_scope"

    def revert(self, changes: Changes, undoing: Undoing) -> None:
        session = undoing.session
        for change in changes:
            team_id = change["after"]["team_id"]
            if change["after"].get("leads"):
                step_down(team_id, [change["record_id"]], undoing, self._context)
            if not change["before"]["was_member"]:
                person = self._store.people.get(change["record_id"], session)
                others = [key for key in person["team_ids"] if key != team_id]
                updates: VolunteerChanges = {"team_ids": others}
                updates["team_periods"] = [
                    row
                    for row in person.get("team_periods", ())
                    if row["until"] or row["team_id"] != team_id
                ]
                self._store.people.change(
                    person, updates, told="teams", at=undoing.at, session=session
                )

    def label(self, changes: Changes, by: Identity) -> list[Label | None]:
        team_ids = [change["after"].get("team_id", "") for change in changes]
        names = self._store.teams.names(team_ids)
        labels = zip(label_people(changes, by, self._context), team_ids, strict=True)
        return [add_detail(label, names.get(team_id, "")) for label, team_id in labels]


def find_teams(team_ids: list[str], undoing: Undoing, context: Context) -> list[str]:
    """Return those of the teams that exist, after bringing back any that this undo removed."""
    for change in undoing.find(
        domain.TEAM, {"record_id": {"$in": team_ids}, "copy": {"$ne": None}}
    ):
        AddedTeams(context).bring_back(change, undoing)
        record_brought_back(change, "team_members", undoing)
    teams = context.store.undo_lookups.teams(team_ids, undoing.session)
    return [key for key in team_ids if key in teams]


def step_down(team_id: str, volunteer_ids: list[str], undoing: Undoing, context: Context) -> None:
    """End a leadership that the import gave, without leaving the ``has_lost_leader`` flag set."""
    teams = context.store.teams
    team = teams.get(team_id, undoing.session)
    others = [key for key in team["leader_ids"] if key not in volunteer_ids]
    if others != team["leader_ids"]:
        teams.change(team, {"leader_ids": others}, at=undoing.at, session=undoing.session)
        context.store.undo_lookups.unset("teams", {team_id: ["has_lost_leader"]}, undoing.session)
