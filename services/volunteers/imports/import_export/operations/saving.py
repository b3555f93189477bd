"""Store the people of a list, after the places and teams that their rows need.

An unsaved record may exist under another id by now. completing.py writes what a row adds to a
known profile.

The ``Recorder`` notes each write for the import's undo, and needs changed records as they were
before.
"""

from collections.abc import Collection, Sequence

from pymongo.client_session import ClientSession

from services.volunteers.context import Context
from services.volunteers.core.people.domain.inheritance import get_holdings
from services.volunteers.core.people.domain.team_periods import suggest_start
from services.volunteers.core.people.operations import get_holder, give_to_duplicate
from services.volunteers.core.records.domain.stated_dates import began_on
from services.volunteers.core.records.domain.types import (
    Organisation,
    Team,
    TeamChanges,
    TeamPeriodRow,
    Volunteer,
    VolunteerChanges,
)
from services.volunteers.core.registration.operations.newcomers import add_newcomer, insert_people
from services.volunteers.core.teams import domain as teams_domain
from services.volunteers.core.teams.operations import build_added_events, build_joining
from services.volunteers.imports.import_export.operations.completing import KnownRow, ProfileWriter
from services.volunteers.imports.import_export.operations.listed_records import (
    ListedRecord,
    Listing,
)
from services.volunteers.imports.import_export.operations.places import create_places
from services.volunteers.imports.import_undo.operations.recording import Recorder
from shared.ids import new_id
from shared.imports.jobs import record_outdated
from shared.refusal import Refusal
from shared.storage.mongo import Document


def new_team(name: str, organisation: Organisation, context: Context) -> Team:
    return {
        "_id": new_id(),
        "name": name,
        "organisation_id": organisation["_id"],
        "organisation_path": organisation["path"],
        "leader_ids": [],
        "status": "active",
        "revision": 1,
        "created_at": context.clock(),
        "founded_on": "",
    }


def lacks_date(team: Team, founded_on: str, context: Context) -> bool:
    """Check whether a row gives a founding date to a team for which none was stated."""
    known = ("", began_on(team, "founded_on", context.zone))
    return not team.get("founded_on") and founded_on not in known


def is_member(named: Volunteer, holder: Volunteer, team: Team) -> bool:
    """Check that both profiles have the team. A merged one keeps its teams for an undo."""
    return team["_id"] in holder["team_ids"] and ("team_ids", team["_id"]) in get_holdings(named)


class ListWriter:
    """The writes of one transaction. Whatever exists by now is used, and not created again."""

    def __init__(
        self, job: Document, context: Context, session: ClientSession, recorder: Recorder
    ) -> None:
        self._recorder = recorder
        self._job = job
        self._context = context
        self._session = session
        self._store = context.store
        self._at = context.clock()
        self._places: dict[str, Organisation] = {}
        self._teams: dict[tuple[str, str], Team] = {}

    def save_people(self, records: Sequence[ListedRecord]) -> None:
        """Insert the new people, then complete the known ones, who may be among them."""
        new: list[Volunteer] = []
        known: list[KnownRow] = []
        for record in records:
            person = record.copy()  # the transaction may run again
            # A record with only a remark is handled last.
            if person.pop("remark", None) and "listing" not in person:
                continue
            listing = person.pop("listing", None)
            try:
                if listing:
                    self._place(person, listing)
            except Refusal:
                self.report_outdated(person["name"])
                continue
            if listing and listing["completes"]:
                known.append(KnownRow(listing["completes"], person, listing))
            else:
                self._date_memberships(person)
                new.append(self._store.office_notes.sealed(person))
        insert_people(new, self._context, self._session)
        chosen = (
            {**person, "volunteer_id": person["_id"]} for person in new if "name_choice" in person
        )
        self._store.left_off_names.keep_choices(chosen, self._session)
        self._recorder.note_people(new)
        for team_id in {team_id for person in new for team_id in person["team_ids"]}:
            members = [person for person in new if team_id in person["team_ids"]]
            self._notify_added(self._store.teams.get(team_id, self._session), members)
        writer = ProfileWriter(self._job, self._context, self._session, self._recorder)
        for row in writer.complete(known):
            self._join_teams(row.volunteer_id, row.listing, row.listed["name"])
        writer.add_remarks([record for record in records if "remark" in record])

    def add_listed(self, people: Sequence[Volunteer]) -> dict[str, str]:
        """Insert those whose list key nobody has yet, and map the provisional ids to the stored."""
        ids = {}
        for person in people:
            home_id = self.organisation(person["organisation_id"])["_id"]
            newcomer: Volunteer = {**person, "organisation_id": home_id}
            ids[person["_id"]] = add_newcomer(newcomer, self._context, self._session)
            self._recorder.note_newcomer(person["_id"], ids[person["_id"]])
        return ids

    def create_places(self, unsaved: Sequence[Organisation]) -> None:
        """Create the unsaved organisations, unless all of them are already known.

        Raises NoSuchOrganisation, OrganisationClosed.
        """
        if any(node["_id"] not in self._places for node in unsaved):
            self._places |= create_places(unsaved, self._context, self._session, self._recorder)

    def organisation(self, unsaved_id: str) -> Organisation:
        """Return an organisation as it is now. Raises NoSuchOrganisation, OrganisationClosed."""
        if unsaved_id not in self._places:
            self._places[unsaved_id] = self._store.organisations.get_active(
                unsaved_id, self._session, field="organisation"
            )
        return self._places[unsaved_id]

    def find_team(self, organisation_id: str, name: str) -> Team:
        """Return the stored team, or else a new one with revision 0 for ``save_team``."""
        node = self.organisation(organisation_id)
        stored = self._teams.get((node["_id"], name)) or self._store.import_lookups.team(
            node["_id"], name, self._session
        )
        return stored or {**new_team(name, node, self._context), "revision": 0}

    def save_team(self, team: Team, leader_ids: list[str], founded_on: str = "") -> None:
        """Store the team with these leaders. A stated founding date is never overwritten."""
        teams = self._store.teams
        changes: TeamChanges = (
            {} if leader_ids == team["leader_ids"] else {"leader_ids": leader_ids}
        )
        if lacks_date(team, founded_on, self._context):
            changes["founded_on"] = founded_on
        if not team["revision"]:
            team = {**team, **changes, "revision": 1}
            teams.insert(team, self._at, self._session)
            self._recorder.note_team(None, team)
        elif changes:
            self._recorder.note_team(team, {**team, **changes})
            team = teams.change(team, changes, at=self._at, session=self._session)
        self._teams[team["organisation_id"], team["name"]] = team

    def add_members(
        self,
        team: Team,
        member_ids: Sequence[str],
        leader_ids: Sequence[str] = (),
        founded_on: str = "",
        *,
        listed_with: Collection[str] = (),
    ) -> None:
        """Save the team with these profiles in it. Raises, before writing, as ``join`` does.

        ``listed_with`` has the ids of the other teams that their row names.
        """
        store = self._store
        session = self._session
        people = store.import_lookups.people(member_ids, session)
        holders = {named["_id"]: get_holder(named, store, session) for named in people}
        leaders = (holders[key]["_id"] for key in leader_ids)
        all_leader_ids = teams_domain.check_leaders([*team["leader_ids"], *leaders])
        find_dissolved = store.teams.find_dissolved_ids
        for holder in holders.values():
            teams_domain.join(team, holder, find_dissolved)
        for named in people:
            leads = named["_id"] in leader_ids
            self._recorder.note_member(named, team, leads=leads)
        self.save_team(team, all_leader_ids, founded_on)
        added = {
            holder["_id"]: named
            for named in people
            if team["_id"] not in (holder := holders[named["_id"]])["team_ids"]
        }
        self._notify_added(team, list(added.values()))
        # Kept profiles come first, since giving a team to a duplicate rewrites them too.
        for named in sorted(people, key=lambda person: bool(person.get("merged_into"))):
            if is_member(named, holders[named["_id"]], team):
                continue
            start = self._suggest_start(holders[named["_id"]], team, listed_with)
            if named.get("merged_into"):
                entry = ("team_ids", team["_id"])
                give_to_duplicate(named, entry, None, self._context, session, since=start)
            else:
                changes: VolunteerChanges = {}
                if team["_id"] not in named["team_ids"]:
                    changes = build_joining(named, team, start)
                store.people.change(named, changes, told="teams", at=self._at, session=session)

    def report_outdated(self, subject: str) -> None:
        record_outdated(self._store.database, self._job["_id"], subject, self._session)

    def _suggest_start(self, person: Volunteer, team: Team, listed_with: Collection[str]) -> str:
        """Leave her earlier days to a team that she may be leaving.

        She is not leaving one that this import gives her too, or that her row names.
        """
        earlier_ids = {*self._recorder.list_earlier_teams(person)} - {team["_id"], *listed_with}
        own_teams = self._store.teams.find_many(earlier_ids) if earlier_ids else {}
        return suggest_start(person, team, self._context.today, own_teams)

    def _date_memberships(self, person: Volunteer) -> None:
        """Give a new person the start that anyone else gets who is listed without a date."""
        teams = [self._store.teams.get(key, self._session) for key in person["team_ids"]]
        today = self._context.today
        if teams:
            person["team_periods"] = [
                TeamPeriodRow(
                    team_id=team["_id"],
                    since=suggest_start(person, team, today, own_teams={}),
                    until="",
                )
                for team in teams
            ]

    def _notify_added(self, team: Team, people: Sequence[Volunteer]) -> None:
        events = build_added_events(team, people, self._job["by"], self._store, self._at)
        self._store.teams.append_events(team["_id"], events, self._session)

    def _place(self, person: Volunteer, listing: Listing) -> None:
        """Create the row's places and, for a new person, her teams."""
        self.create_places(listing["places"])
        node = self.organisation(person["organisation_id"])
        person["organisation_id"] = node["_id"]
        person["organisation_path"] = node["path"]
        if listing["completes"]:
            return
        teams = [self.find_team(row["organisation_id"], row["name"]) for row in listing["teams"]]
        # Check every team's limit before saving any. Multiplying by ``leads`` adds her only as a
        # leader.
        leader_ids = [
            teams_domain.check_leaders([*team["leader_ids"], *[person["_id"]] * row["leads"]])
            for team, row in zip(teams, listing["teams"], strict=True)
        ]
        for team, ids in zip(teams, leader_ids, strict=True):
            self.save_team(team, ids)
        person["team_ids"] = [*person["team_ids"], *(team["_id"] for team in teams)]

    def _join_teams(self, volunteer_id: str, listing: Listing, name: str) -> None:
        """Add a known person to her row's teams."""
        ids = [volunteer_id]
        listed_with = listing.get("team_ids", ())
        try:
            for row in listing["teams"]:
                team = self.find_team(row["organisation_id"], row["name"])
                self.add_members(team, ids, ids * row["leads"], listed_with=listed_with)
        except Refusal:
            self.report_outdated(name)
