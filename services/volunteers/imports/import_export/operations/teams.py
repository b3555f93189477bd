"""Import teams with their leaders and members, who may be new. A stored team only gains details.

A team may take several rows.

A record has the fields of ``_TeamRow``, and the organisations (``places``) and ``people`` to create
first.
"""

import json
import re
from collections import defaultdict
from collections.abc import Sequence
from dataclasses import replace
from typing import NamedTuple

from pymongo.client_session import ClientSession

from services.volunteers.context import Context
from services.volunteers.core.people.operations import get_holder
from services.volunteers.core.records.domain.stated_dates import check_stated
from services.volunteers.core.records.domain.types import Team, Volunteer
from services.volunteers.core.registration.operations.columns import FOUNDED_ON
from services.volunteers.core.registration.operations.importer import OfficeImporter
from services.volunteers.core.teams import domain as teams_domain
from services.volunteers.imports.import_export.operations import team_history
from services.volunteers.imports.import_export.operations.members import ADD_MEMBERS, Members
from services.volunteers.imports.import_export.operations.places import Places
from services.volunteers.imports.import_export.operations.rows import Doubts
from services.volunteers.imports.import_export.operations.saving import (
    ListWriter,
    is_member,
    lacks_date,
    new_team,
)
from services.volunteers.imports.import_undo.operations.recording import Recorder
from services.volunteers.imports.import_undo.operations.reversers import build_reversers
from services.volunteers.store import Store
from shared.imports.columns import CellUnreadable, Column, text_up_to
from shared.imports.importer import Entry, ParsedRow
from shared.imports.organisations import ORGANISATION, SELECTED, VILLAGE_HEADINGS
from shared.imports.undo.reverser import Reverser
from shared.refusal import Invalid, Refusal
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
    "姓名用顿号隔开；同名的请加上手机号或志愿者编号。",
    "Names, comma-separated. Add a phone or volunteer number to a shared name.",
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
    replace(ORGANISATION, also=(*ORGANISATION.also, *VILLAGE_HEADINGS)),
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
    FOUNDED_ON,
    team_history.COLUMN,
)


class TeamUnclear(Invalid):
    zh = "有多支同名服务队，请填写所属组织：{names}。"
    en = "Several teams have this name. Enter the organisation: {names}."


class TeamRenamed(Invalid):
    zh = (
        "组织合并后，同名的服务队已改名为{names}。如果指这支队，请改填新名称；如果指另一支，"
        "请填写它的所属组织。"
    )
    en = (
        "After a merger, a team of this name was renamed {names}. If you mean that team, enter "
        "its new name. If you mean the other one, enter its organisation."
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
    founded_on: str = ""
    history: team_history.History | None = None


class TeamImporter(OfficeImporter):
    """Validates and saves the teams of one uploaded spreadsheet."""

    name = "teams"
    columns = COLUMNS
    fixed_questions = (ADD_MEMBERS,)

    def __init__(self, context: Context) -> None:
        super().__init__(context)
        self._members = Members(context)
        self._places: Places | None = None
        self._unsaved: dict[str, dict[str, Team]] = defaultdict(dict)  # by name and organisation
        # Each holder's team ids, including those that earlier rows add.
        self._memberships: dict[str, list[str]] = {}
        self._names_in_row: dict[str, str] = {}

    def group_of(self, row: ParsedRow) -> None:
        """Note the file's people for the question about new ones. Each row stands alone."""
        self._members.texts += (*(row.values["leaders"] or ()), *(row.values["members"] or ()))

    def entry(self, rows: Sequence[ParsedRow], job: Document) -> Entry:
        """Resolve a row's people and check the limits, counting the earlier rows."""
        values = rows[0].values
        doubts = Doubts()
        places = self._places = self._places or Places(job, self._context)
        team = self._find_team(rows[0], places, job)
        home = places.names.find(team["organisation_id"])
        holders: dict[str, Volunteer] = {}
        named_ids: dict[str, list[str]] = {"leaders": [], "members": []}
        for field, ids in named_ids.items():
            for place in range(len(values[field] or ())):
                with doubts.collecting():
                    if member := self._members.find(place, field, team, home, rows[0], job):
                        ids.append(member.named_id)
                        holders[member.named_id] = member.holder
        if doubts.errors:
            raise doubts.attached_to(doubts.errors[0])
        founded_on = check_stated(values["founded_on"], self._context.today)
        row = _TeamRow(
            team["organisation_id"],
            team["name"],
            named_ids["leaders"],
            list(holders),
            founded_on,
            team_history.read_history(values["history"]),
        )
        self._names_in_row = {key: person["name"] for key, person in holders.items()}
        if renamed := find_renamed_teams(values["name"], values["organisation"], job, self._store):
            return self._earlier_entry(row, renamed)
        # ``join`` and ``check_leaders`` may refuse the row, so it is remembered only after both
        # pass.
        joined = {}
        for person in holders.values():
            team_ids = self._memberships.get(person["_id"], person["team_ids"])
            joined[person["_id"]] = teams_domain.join(
                team, {**person, "team_ids": team_ids}, self._store.teams.find_dissolved_ids
            )
        leader_ids = [holders[key]["_id"] for key in row.leader_ids]
        team["leader_ids"] = teams_domain.check_leaders([*team["leader_ids"], *leader_ids])
        self._memberships |= joined
        self._unsaved[team["name"]][team["organisation_id"]] = team
        new = {"places": places.list_unsaved_in(home["path"]), "people": self._members.new(holders)}
        return Entry([json.dumps(row)], row._asdict() | new)

    def describe(self, entry: Entry, rows: Sequence[ParsedRow]) -> tuple[str, str]:
        """Describe the team with the row's leaders and its number of members.

        Call it right after ``entry`` for the same row, which collects the names.
        """
        record = entry.record
        new = len(entry.record.get("people", ()))
        place = self._places.names.find(record["organisation_id"])["name"] if self._places else ""
        leaders = "、".join(self._names_in_row[key] for key in record["leader_ids"])
        count = len(record["member_ids"])
        team = f"{record['name']} · {place}"
        return (
            f"{team} · {count}人"
            + f"（新增{new}人）" * bool(new)
            + f" · 队长{leaders}" * bool(leaders),
            f"{team} · members: {count}"
            + f" ({new} new)" * bool(new)
            + f" · led by {leaders}" * bool(leaders),
        )

    def list_chosen(self) -> Sequence[tuple[str, str]]:
        return self._members.chosen.list_noted() if self._members.chosen else ()

    def known(self, keys: Sequence[str]) -> set[str]:
        """Return the keys of the rows whose team, leaders and members are all stored already."""
        return {key for key in keys if self._is_stored(_TeamRow(*json.loads(key)))}

    def reversers(self) -> Sequence[Reverser]:
        return build_reversers(self._context)

    def write(self, records: Sequence[Document], job: Document, session: ClientSession) -> None:
        recorder = Recorder(job, self._context, session)
        writer = ListWriter(job, self._context, session, recorder)
        for record in records:
            try:
                writer.create_places(record.get("places", ()))
                team = writer.find_team(record["organisation_id"], record["name"])
                # Maps provisional ids to stored ones, which differ if the person was added since
                # the check.
                ids = writer.add_listed(record.get("people", ()))
                members, leaders = (
                    [ids.get(key, key) for key in record[field]]
                    for field in ("member_ids", "leader_ids")
                )
                history = record.get("history")
                moved = team_history.find_without_history(
                    history, team["_id"], self._context, session
                )
                writer.add_members(team, members, leaders, record.get("founded_on", ""))
                if (
                    history
                    and moved
                    and moved["organisation_path"].startswith(job["organisation_path"])
                ):
                    team_history.restore_history(
                        history, moved["_id"], team["_id"], self._context, session
                    )
            except Refusal:
                writer.report_outdated(record["name"])
        recorder.save()

    def _earlier_entry(self, row: _TeamRow, renamed: Sequence[Team]) -> Entry:
        """Accept an ambiguous row only if one of its possible teams has all its people already."""
        others = (
            row._replace(organisation_id=team["organisation_id"], name=team["name"])
            for team in renamed
        )
        for stored in filter(self._is_stored, (row, *others)):
            return Entry([json.dumps(stored)], stored._asdict())
        raise TeamRenamed(field="name", names=", ".join(team["name"] for team in renamed))

    def _find_team(self, row: ParsedRow, places: Places, job: Document) -> Team:
        """Return the stored, unsaved or new team. Without an organisation, the name decides."""
        name = row.values["name"]
        organisation = row.values["organisation"]
        stored = self._store.teams.find_by_name(name, job["organisation_path"])
        namesakes = {team["organisation_id"]: team for team in stored} | self._unsaved[name]
        if row.home and not organisation:
            path = places.find(row)["path"]
            namesakes = {
                key: team
                for key, team in namesakes.items()
                if team["organisation_path"].startswith(path)
            }
        if organisation or not namesakes:
            node = places.find(row)
            return namesakes.get(node["_id"]) or new_team(name, node, self._context)
        if len(namesakes) == 1:
            return next(iter(namesakes.values()))
        labels = {
            id_: places.names.label(team["organisation_path"]) for id_, team in namesakes.items()
        }
        error = TeamUnclear(field="organisation", names=", ".join(labels.values()))
        wording = f"是哪里的“{name}”？", f"Which “{name}” is meant?"
        return namesakes[row.choose(error, f"organisation of team {name}", wording, labels)]

    def _is_stored(self, row: _TeamRow) -> bool:
        lookups = self._store.import_lookups
        team = lookups.team(row.organisation_id, row.name)
        if team is None or lacks_date(team, row.founded_on, self._context):
            return False
        if team_history.find_without_history(row.history, team["_id"], self._context):
            return False
        people = lookups.people(row.member_ids)
        for named in people:
            holder = get_holder(named, self._store)
            if not is_member(named, holder, team):
                return False
            if named["_id"] in row.leader_ids and holder["_id"] not in team["leader_ids"]:
                return False
        # An unsaved person is not found, so her row is not stored yet.
        return len(people) == len(row.member_ids)
