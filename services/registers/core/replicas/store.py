"""Replicas of the volunteers service's people, organisations and teams.

people         _id = volunteer_id, number, name, organisation_id, organisation_path, status,
               roles, birth_date, closed, died_on, team_ids, revision, and the fields on merges and
               the past; followed_departures: the losses of roles that have suspended her powers
organisations  _id = organisation_id, name, level, code, parent_id, path, status, revision;
               states: the time, path and successor of each revision; successor_ids: all of these;
               hold: the former position, while a reorganisation waits for a second person
teams          _id = team_id, name, organisation_id, organisation_path, leader_ids, status, revision
"""

from collections.abc import Iterable, Sequence
from datetime import datetime
from typing import cast

from pymongo import IndexModel, UpdateOne
from pymongo.client_session import ClientSession

from services.registers.core.replicas.domain import NoOrganisation, as_held
from shared.contracts.envelope import Event
from shared.contracts.volunteer_fields import PAST_FIELDS
from shared.people.departures import Departure
from shared.people.team_periods import match_members
from shared.replicas import volunteers
from shared.replicas.merges import MERGED_INDEX
from shared.replicas.records import OrganisationReplica
from shared.replicas.replica import State
from shared.security.auth import Identity
from shared.storage.mongo import Db, Document
from shared.storage.read_cache import cacheable

_PERSON_FIELDS = (
    *("number", "name", "organisation_id", "organisation_path", "status", "roles"),
    *("birth_date", "closed", "died_on", "team_ids", "ended_roles", *PAST_FIELDS),
    *("adult", "stated_age", "listed"),  # whether a paper may name her
    "background",
    "team_periods",
)
_FOLLOWED = "followed_departures"
INDEXES = {
    "organisations": [
        *volunteers.INDEXES["organisations"],
        IndexModel("successor_ids", name="once_merged"),
        IndexModel("parent_id", name="closed", partialFilterExpression={"status": "closed"}),
    ],
    "people": [
        IndexModel("number", name="number"),
        IndexModel(["name", "organisation_path"], name="name"),
        IndexModel("organisation_id", name="members"),
        IndexModel("former_organisations.id", name="former_members", sparse=True),
        IndexModel("roles.organisation_id", name="role_holders"),
        IndexModel("former_account_ids", name="former_accounts"),
        IndexModel("team_ids", name="team_members"),
        IndexModel("team_periods.team_id", name="team_periods", sparse=True),
        MERGED_INDEX,
    ],
    "teams": [IndexModel("organisation_id", name="organisation")],
}


def _find_heir(organisation: OrganisationReplica) -> str | None:
    """Return the successor of a merged organisation, or the parent of a closed one."""
    if successor_id := organisation.get("successor_id"):
        return successor_id
    return organisation["parent_id"] if organisation["status"] == "closed" else None


class Replicas(volunteers.Replicas):
    """The shared replicas, with the volunteer fields that this service needs."""

    missing = NoOrganisation

    def __init__(self, database: Db) -> None:
        organisation_fields = (*volunteers.ORGANISATION_FIELDS, "hold")
        super().__init__(database, people=_PERSON_FIELDS, organisations=organisation_fields)

    def read_backgrounds(
        self, volunteer_ids: Iterable[str | None], by: Identity
    ) -> dict[str, dict[str, str]]:
        """Return the background of those whose coordinator the reader is, by the id asked for.

        Papers read it when they are printed, so that no record holds a copy for others to see.
        """
        people = self.people(filter(None, volunteer_ids))
        kept = self.people(filter(None, (row.get("merged_into") for row in people.values())))
        holders = {key: kept.get(row.get("merged_into") or "", row) for key, row in people.items()}
        return {
            key: holder.get("background", {})
            for key, holder in holders.items()
            if by.reaches("coordinator", holder["organisation_path"])
        }

    def record_organisation_states(self, events: Iterable[Event]) -> None:
        """Add each event's position in the tree to its replica, which must exist. Idempotent."""
        writes = []
        for event in events:
            data = event["data"]
            state = {"at": datetime.fromisoformat(event["time"]), "path": data["path"]}
            change: Document = {"$set": {f"states.{data['revision']}": state}}
            if successor_id := data.get("successor_id"):
                state["successor_id"] = successor_id
                change["$addToSet"] = {"successor_ids": successor_id}
            writes.append(UpdateOne({"_id": data["organisation_id"]}, change))
        if writes:
            self.kept["organisations"].rows.bulk_write(writes)

    @cacheable
    def moved_by_mergers(self) -> dict[str, Document]:
        """Return the organisations ever merged, and those that have left such a parent, by id."""
        query = {"$or": [{name: {"$type": "string"}} for name in ("successor_id", "successor_ids")]}
        merged = {row["_id"]: row for row in self.kept["organisations"].rows.find(query)}
        offices = self.organisations(
            {row.get("successor_id") or key for key, row in merged.items()}
        )
        # This service's rows also have ``states``, an organisation's earlier positions in the tree.
        rows = cast("list[Document]", self.within(office["path"] for office in offices.values()))
        moved = {}
        for row in rows:
            # Every parent that it has had: in "/county/town/village/", index -3 is the town.
            parents = {state["path"].split("/")[-3] for state in row.get("states", {}).values()}
            if len(parents) > 1 and parents & merged.keys():
                moved[row["_id"]] = row
        return merged | moved

    def with_successors(self, organisation_id: str) -> list[str]:
        """Add the organisations that this one was merged into, directly or not."""
        ids = [organisation_id]
        while (key := (self.organisation(ids[-1]) or {}).get("successor_id")) and key not in ids:
            ids.append(key)
        return ids

    @cacheable
    def list_held(self) -> list[OrganisationReplica]:
        """Return the organisations whose reorganisation waits for a second person."""
        rows = self.kept["organisations"].rows.find({"hold.path": {"$type": "string"}})
        return cast("list[OrganisationReplica]", rows.to_list())

    def held_organisations(self, organisation_ids: Iterable[str]) -> dict[str, OrganisationReplica]:
        """Return organisations by id, in the positions that decide confidential access."""
        return {key: as_held(row) for key, row in self.organisations(organisation_ids).items()}

    def handed_over_to(self, organisation_ids: Sequence[str]) -> list[OrganisationReplica]:
        """Return the organisations that were merged into these or closed below them, as held."""
        wanted = {"$in": organisation_ids}
        query = {"$or": [{"successor_id": wanted}, {"parent_id": wanted, "status": "closed"}]}
        found = cast(
            "list[OrganisationReplica]", self.kept["organisations"].rows.find(query).to_list()
        )
        rows = {row["_id"]: as_held(row) for row in (*self.list_held(), *found)}
        return [row for row in rows.values() if _find_heir(row) in organisation_ids]

    def with_released_predecessors(self, organisation_ids: Sequence[str]) -> list[str]:
        """Add the organisations that were merged into these, unless the merger is on hold."""
        ids = added = [*organisation_ids]
        while added:
            merged = (row for row in self.handed_over_to(added) if row.get("successor_id"))
            added = [row["_id"] for row in merged if row["_id"] not in ids]
            ids = [*ids, *added]
        return ids

    def list_staff_ids(self) -> list[str]:
        """List everyone who holds or once held a role."""
        any_id = {"$gt": ""}
        former = {"former_organisations.id": any_id, "ended_roles.0": {"$exists": True}}
        query = {"$or": [{"roles.organisation_id": any_id}, former]}
        return self.kept["people"].rows.distinct("_id", query)

    def list_new_departures(self, person: Document) -> dict[str, Departure]:
        """Return a person's losses of roles that ``mark_followed`` has not recorded, by key.

        ``role_losses`` leaves out organisers, whose remaining roles are taken to be the present.
        """
        present_ids = [role["organisation_id"] for role in person.get("roles") or ()]
        losses = [(row["id"], row["until"], present_ids) for row in person.get("ended_roles", ())]
        losses += [
            (row["organisation_id"], row["at"], row["remaining_ids"])
            for row in person.get("role_losses", ())
        ]
        starts = {
            row["id"]: datetime.fromisoformat(row["since"])
            for row in person.get("ended_roles", ())
            if "since" in row
        }
        return {
            key: Departure(
                datetime.fromisoformat(at),
                self._get_final_path(office_id),
                tuple(filter(None, map(self._get_final_path, remaining_ids))),
                starts.get(office_id),
            )
            for office_id, at, remaining_ids in losses
            if (key := f"{office_id} {at}") not in person.get(_FOLLOWED, ())
        }

    def _get_final_path(self, organisation_id: str) -> str:
        organisation = self.final_successor(organisation_id)
        return organisation["path"] if organisation else ""

    def is_suspended_by(
        self,
        departures: Iterable[Departure],
        record: State,
        since: datetime,
        changed_at: datetime | None = None,
    ) -> bool:
        """Return whether a departure suspends a power over the record, granted ``since``.

        ``changed_at`` is the latest time at which the power may have passed to its holder.
        """
        path = self.successor_path(record)
        return any(
            row.follows(since, changed_at or since) and row.suspends(path) for row in departures
        )

    def mark_followed(
        self, person_id: str, keys: Iterable[str], session: ClientSession | None = None
    ) -> None:
        """Record these departures, so that a repeated event does not undo a confirmation."""
        change = {"$addToSet": {_FOLLOWED: {"$each": sorted(keys)}}}
        self.kept["people"].rows.update_one({"_id": person_id}, change, session=session)

    def active_coordinators(self, organisation_ids: Sequence[str]) -> list[str]:
        role = {"role": "coordinator", "organisation_id": {"$in": organisation_ids}}
        query = {"roles": {"$elemMatch": role}, "status": "active"}
        return self.kept["people"].rows.distinct("_id", query)

    @cacheable
    def without_coordinator(self, organisation_ids: Sequence[str]) -> list[str]:
        """Return those of the organisations that have no active coordinator of their own."""
        role = {"role": "coordinator", "organisation_id": {"$in": organisation_ids}}
        query = {"roles": {"$elemMatch": role}, "status": "active"}
        people = self.kept["people"].rows.find(query, ["roles"]).to_list()
        roles = (row for person in people for row in person["roles"])
        staffed = {row["organisation_id"] for row in roles if row["role"] == "coordinator"}
        return [key for key in organisation_ids if key not in staffed]

    def county_paths(self, limit: int) -> list[str]:
        query = {"level": "county", "status": "active"}
        return [row["path"] for row in self.kept["organisations"].rows.find(query, limit=limit)]

    def team_members(self, team_ids: Sequence[str]) -> list[Document]:
        """Return the members of these teams, by volunteer number."""
        query = {"team_ids": {"$in": team_ids}}
        fields = ["number", "name", "status", "team_ids", "organisation_path"]
        rows = self.kept["people"].rows.find(query, fields, hint="team_members")
        return list(rows.sort("number")) if team_ids else []

    def list_ever_in_team(self, team_id: str) -> list[Document]:
        """Return the teams of a team's present and former members."""
        fields = ["team_ids", "team_periods"]
        return list(self.kept["people"].rows.find(match_members([team_id]), fields))

    def homes(self, volunteer_ids: Iterable[str]) -> dict[str, Document]:
        """Return where these people belong and once belonged, by id."""
        return self._find_homes({"_id": {"$in": [*volunteer_ids]}})

    def present_and_former_members(self, organisation_ids: Sequence[str]) -> dict[str, Document]:
        """Return ``homes`` of everyone who belongs or once belonged to these organisations."""
        fields = ("organisation_id", "former_organisations.id")
        return self._find_homes({"$or": [{name: {"$in": organisation_ids}} for name in fields]})

    def _find_homes(self, query: Document) -> dict[str, Document]:
        fields = [
            "organisation_id",
            "former_organisations",
            "role_losses",
            "merged_ids",
            "merge_chain",
        ]
        return {row["_id"]: row for row in self.kept["people"].rows.find(query, fields)}

    def active_teams(self, paths: Sequence[str]) -> list[Document]:
        """Return the active teams of these subtrees, by name."""
        ids = [row["_id"] for row in self.within(paths)]
        query = {"organisation_id": {"$in": ids}, "status": "active"}
        return list(self.kept["teams"].rows.find(query).sort("name"))
