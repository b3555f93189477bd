"""Import teams with their leaders and members. An existing team only gains people."""

import json
import re
from collections import defaultdict
from collections.abc import Sequence
from typing import NamedTuple, cast

from pymongo.client_session import ClientSession

from services.volunteers.context import Context
from services.volunteers.people.domain.inheritance import get_holdings
from services.volunteers.people.operations import get_holder, give_to_duplicate
from services.volunteers.records.domain.types import Organisation, Team, Volunteer, VolunteerChanges
from services.volunteers.store import Store
from services.volunteers.teams import domain as teams_domain
from shared.ids import new_id
from shared.imports.base import BaseImporter
from shared.imports.columns import CellUnreadable, Column, text_up_to
from shared.imports.importer import Entry, ParsedRow
from shared.imports.jobs import record_outdated
from shared.imports.organisations import ORGANISATION, SELECTED, OrganisationNames
from shared.imports.people import find_named
from shared.refusal import Invalid, Refusal
from shared.security.keyring import KeyRing
from shared.storage.mongo import Document

MAX_PEOPLE_IN_CELL = 200


def _parse_people(text: str, _formats: Sequence[str] = ()) -> list[str]:
    people = [part.strip() for part in re.split(r"[、,，;；/\n]", text) if part.strip()]
    if len(people) > MAX_PEOPLE_IN_CELL:
        raise CellUnreadable(
            zh=f"不超过{MAX_PEOPLE_IN_CELL}人的名单，其余请另起一行",
            en=f"up to {MAX_PEOPLE_IN_CELL} people and continue in another row",
        )
    return people


_PEOPLE_HELP = (
    "已在系统中的志愿者，用顿号隔开；同名的请加上手机号或志愿者编号。",
    "Registered volunteers, comma-separated. Add a phone or volunteer number to a shared name.",
)
COLUMNS = (
    Column(
        "name",
        "服务队名称",
        "Team",
        "一支服务队可以占多行。",
        "A team may have several rows.",
        required=True,
        parse=text_up_to(100),
        example="巾帼助老服务队",
        same_for_all=True,
        also=("服务队", "志愿服务队", "队伍名称", "队伍", "团队名称", "队名", "名称", "所属队伍"),
    ),
    ORGANISATION,
    Column(
        "leaders",
        "队长",
        "Leaders",
        *_PEOPLE_HELP,
        parse=_parse_people,
        example="王小芳",
        also=("队长姓名", "负责人", "Leader"),
    ),
    Column(
        "members",
        "队员",
        "Members",
        *_PEOPLE_HELP,
        parse=_parse_people,
        example="李梅、张兰 13800138000",
        also=("队员姓名", "队员名单", "成员", "姓名", "Member"),
    ),
)


class TeamUnclear(Invalid):
    zh = "有多支同名服务队，请填写所属组织：{names}。"
    en = "Several teams have this name. Enter the organisation: {names}."


class TeamRenamed(Invalid):
    """Raised for a name that may mean the successor's team or the merged organisation's."""

    zh = "并入的同名服务队已更名为{names}。如指该队，请改填现名；如指另一支，请填写所属组织的名称。"
    en = (
        "After a merger, a team of this name became {names}. Enter that name for it, or the "
        "organisation's name for the other team."
    )


def find_renamed_teams(
    name: str, organisation: str | None, job: Document, store: Store
) -> list[Team]:
    """Return the teams that a row may mean by the name that they had before a merger."""
    if organisation and organisation != SELECTED:
        return []
    teams = store.teams.find_renamed(name, job["organisation_path"])
    return [
        team
        for team in teams
        if not organisation or team["organisation_id"] == job["organisation_id"]
    ]


class _TeamRow(NamedTuple):
    """A validated row. Its JSON form is the key by which repeated rows are recognised.

    The ids are of the profiles that the row names, even if they are merged.
    """

    organisation_id: str
    name: str
    leader_ids: list[str]
    member_ids: list[str]  # including the leaders


class TeamImporter(BaseImporter):
    """Validates and saves the teams of one uploaded spreadsheet."""

    name = "teams"
    columns = COLUMNS

    def __init__(self, context: Context) -> None:
        super().__init__(KeyRing("IDENTITY_KEYS", context.settings.identity_keys))
        self._context, self._store = context, context.store
        self._names: OrganisationNames[Organisation] | None = None
        self._planned: dict[str, dict[str, Team]] = defaultdict(dict)  # by name and organisation
        self._memberships: dict[str, list[str]] = {}

    def entry(self, rows: Sequence[ParsedRow], job: Document) -> Entry:
        """Resolve a row's people and check the limits, counting the earlier rows."""
        values = rows[0].values
        directory = self._store.import_lookups.directory(
            job["organisation_path"], self._context.today
        )
        holders: dict[str, Volunteer] = {}
        named_ids: dict[str, list[str]] = {"leaders": [], "members": []}
        for field, ids in named_ids.items():
            for text in values[field] or ():
                holder = find_named(text, field, directory)
                ids.append(directory.profile_in_text(holder, text)["_id"])
                holders[ids[-1]] = cast(Volunteer, holder)
        team = self._find_team(values["name"], values["organisation"], job)
        row = _TeamRow(team["organisation_id"], team["name"], named_ids["leaders"], list(holders))
        if renamed := find_renamed_teams(values["name"], values["organisation"], job, self._store):
            return self._earlier_entry(row, renamed)
        joined = {}
        for person in holders.values():
            team_ids = self._memberships.get(person["_id"], person["team_ids"])
            joined[person["_id"]] = teams_domain.join(team, {**person, "team_ids": team_ids})
        leader_ids = [holders[key]["_id"] for key in row.leader_ids]
        team["leader_ids"] = teams_domain.check_leaders([*team["leader_ids"], *leader_ids])
        self._memberships |= joined
        self._planned[team["name"]][team["organisation_id"]] = team
        return Entry([json.dumps(row)], row._asdict())

    def known(self, keys: Sequence[str]) -> set[str]:
        """Return the keys of the rows whose team, leaders and members are all stored already."""
        return {key for key in keys if self._is_stored(_TeamRow(*json.loads(key)))}

    def write(self, records: Sequence[Document], job: Document, session: ClientSession) -> None:
        for record in records:
            self._write_row(_TeamRow(**record), job, session)

    def _earlier_entry(self, row: _TeamRow, renamed: Sequence[Team]) -> Entry:
        """Accept an ambiguous row only if one of its possible teams has all its people already."""
        others = (
            row._replace(organisation_id=team["organisation_id"], name=team["name"])
            for team in renamed
        )
        for stored in filter(self._is_stored, (row, *others)):
            return Entry([json.dumps(stored)], stored._asdict())
        raise TeamRenamed(field="name", names=", ".join(team["name"] for team in renamed))

    def _find_team(self, name: str, organisation: str | None, job: Document) -> Team:
        """Return the stored, planned or new team. Without an organisation, the name decides."""
        self._names = self._names or self._store.import_lookups.organisation_names(
            job["organisation_id"]
        )
        stored = self._store.teams.find_by_name(name, job["organisation_path"])
        namesakes = {team["organisation_id"]: team for team in stored} | self._planned[name]
        if not organisation and len(namesakes) > 1:
            labels = (self._names.label(team["organisation_path"]) for team in namesakes.values())
            raise TeamUnclear(field="organisation", names=", ".join(labels))
        node = self._names.find(organisation or next(iter(namesakes), None))
        return namesakes.get(node["_id"]) or self._new_team(name, node)

    def _new_team(self, name: str, organisation: Organisation) -> Team:
        return {
            "_id": new_id(),
            "name": name,
            "organisation_id": organisation["_id"],
            "organisation_path": organisation["path"],
            "leader_ids": [],
            "status": "active",
            "revision": 1,
            "created_at": self._context.clock(),
        }

    def _is_stored(self, row: _TeamRow) -> bool:
        lookups = self._store.import_lookups
        team = lookups.team(row.organisation_id, row.name)
        if team is None:
            return False
        for named in lookups.people(row.member_ids):
            holder = get_holder(named, self._store)
            if not _is_member(named, holder, team):
                return False
            if named["_id"] in row.leader_ids and holder["_id"] not in team["leader_ids"]:
                return False
        return True

    def _write_row(self, row: _TeamRow, job: Document, session: ClientSession) -> None:
        store, at = self._store, self._context.clock()
        stored = store.import_lookups.team(row.organisation_id, row.name, session)
        people = store.import_lookups.people(row.member_ids, session)
        holders = {named["_id"]: get_holder(named, store, session) for named in people}
        try:
            node = store.organisations.get_active(
                row.organisation_id, session, field="organisation"
            )
            team = stored or self._new_team(row.name, node)
            leaders = (holders[key]["_id"] for key in row.leader_ids)
            leader_ids = teams_domain.check_leaders([*team["leader_ids"], *leaders])
            joined = {key: teams_domain.join(team, holder) for key, holder in holders.items()}
        except Refusal:
            record_outdated(store.database, job["_id"], row.name, session)
            return
        if stored is None:
            store.teams.insert({**team, "leader_ids": leader_ids}, at, session)
        elif leader_ids != team["leader_ids"]:
            store.teams.change(team, {"leader_ids": leader_ids}, at=at, session=session)
        # Kept profiles come first, since giving a team to a duplicate rewrites them too.
        for named in sorted(people, key=lambda person: bool(person.get("merged_into"))):
            if _is_member(named, holders[named["_id"]], team):
                continue
            if named.get("merged_into"):
                give_to_duplicate(named, ("team_ids", team["_id"]), None, self._context, session)
            else:
                changes: VolunteerChanges = {"team_ids": joined[named["_id"]]}
                store.people.change(named, changes, told="teams", at=at, session=session)


def _is_member(named: Volunteer, holder: Volunteer, team: Team) -> bool:
    return team["_id"] in holder["team_ids"] and ("team_ids", team["_id"]) in get_holdings(named)
