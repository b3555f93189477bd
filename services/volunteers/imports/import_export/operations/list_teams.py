"""Find the teams that a list of people names, and prepare those that do not exist yet.

If people from two villages name the same new team, the user chooses between one team in the nearest
organisation above both, and one in each.

``home`` is a member's organisation.
"""

import re
from collections import defaultdict
from contextlib import suppress
from functools import cache
from posixpath import basename, commonpath
from typing import NamedTuple

from services.volunteers.context import Context
from services.volunteers.core.records.domain.types import Organisation, Team
from services.volunteers.core.registration.operations.columns import COLUMNS
from services.volunteers.imports.import_export.operations.places import Places
from services.volunteers.imports.import_export.operations.saving import new_team
from shared.imports.choices import digest
from shared.imports.columns import CellTooLong, normalise_code
from shared.imports.importer import ParsedRow
from shared.imports.layout import Layout
from shared.imports.masking import mask_numbers
from shared.imports.questions import Question, ask_to_choose
from shared.refusal import Invalid, Refusal
from shared.storage.mongo import Document

NEW_TEAMS = "new teams"
CREATE_TEAMS = ask_to_choose(
    NEW_TEAMS,
    "是否新建还不存在的服务队？",
    "Create the teams that do not exist yet?",
    {
        "create": ("新建这些服务队", "Create these teams"),
        "create in each": (
            "新建，不同村的同名服务队各建一支",
            "Create a separate team in each organisation",
        ),
        "skip": ("不新建，只导入人员", "Import only the people"),
    },
)
# Splits "助老队、巡河队" and "助老队 巡河队", but not at punctuation inside brackets.
_SEPARATORS = re.compile(r"[、,，;；/／\n]+(?![^（(]*[)）])|(?<=[队团])\s+(?=\w+[队团]\b)")
_TEAM_WORD = "服务队"  # service team
_MAX_NAME_LENGTH = 100
_MAX_NAMES_SHOWN = 30


class NoSuchTeam(Invalid):
    zh = "找不到这支服务队，或有多支同名。请核对队名和所选组织。"
    en = "No team has this name, or several do. Check the name and the selected organisation."


class Membership(NamedTuple):
    team: Team
    is_new: bool


def report_team_in_title(layout: Layout) -> None:
    """Say on the review that a title which mentions a team puts nobody in it."""
    provided = {*layout.fields.values(), *layout.stated, *layout.section_fields}
    if "team" in provided or "team" in layout.choices.constants:
        return
    column = next(column for column in COLUMNS if column.name == "team")
    for title in layout.titles:
        if _TEAM_WORD in title:
            quoted = mask_numbers(title)
            zh = (
                f"这些人不会按标题“{quoted}”加入服务队。如需加入，请上传带“{column.zh}”一列的表格。"
            )
            en = (
                f"The title “{quoted}” puts nobody in a team. "
                f"To do that, upload a table with a “{column.en}” column."
            )
            layout.settled.append(Question(f"team of {digest(title)}", zh, en, []))
            return


class ListTeams:
    """The teams of one import. ``rows`` are all of its rows that name a team."""

    def __init__(self, rows: list[ParsedRow], places: Places, job: Document, context: Context):
        self._places = places
        self._context = context
        self._scope = job["organisation_path"]
        self._stored = cache(self._load)
        self._unsaved: dict[tuple[str, str], Team] = {}
        self._member_paths: dict[str, set[str]] = defaultdict(set)  # of the new teams, by name
        for row in rows:
            for name in self.split(row.values["team"]):
                if not self._stored(name):
                    # This also registers the name for the question, even if the row's place is
                    # unknown.
                    paths = self._member_paths[name]
                    with suppress(Refusal):  # reported with its row
                        paths.add(places.find(row)["path"])
        self._question = self._ask_to_create()

    def exists(self, name: str) -> bool:
        return bool(self._stored(name))

    def split(self, text: str | None) -> list[str]:
        """Return a cell's team names. A stored team's name is never cut."""
        if text and self._stored(text):
            return [text]
        return [*dict.fromkeys(filter(None, map(str.strip, _SEPARATORS.split(text or ""))))]

    def find(self, name: str, home: Organisation, row: ParsedRow) -> Membership | None:
        """Return a member's team, or None if new ones are left out. Raises NoSuchTeam."""
        if stored := self._stored(name):
            return Membership(self._choose(stored, home, row), is_new=False)
        choice = row.answers.get(NEW_TEAMS)
        if choice == "skip":
            return None
        if len(name) > _MAX_NAME_LENGTH:
            raise CellTooLong(field="team", most=_MAX_NAME_LENGTH)
        if choice not in ("create", "create in each"):
            raise NoSuchTeam(field="team").asking(self._question)
        if choice == "create":
            # Paths are "/id/id/", so the last part of the common path is the nearest shared
            # ancestor.
            common = commonpath([home["path"], *self._member_paths[name]])
            home = self._places.names.find(basename(common))
        team = new_team(name, home, self._context)
        # Later rows get the team that the first one prepared, with the same id.
        return Membership(self._unsaved.setdefault((home["_id"], name), team), is_new=True)

    def _load(self, name: str) -> list[Team]:
        find = self._context.store.teams.find_by_name
        return find(name, self._scope) or find(normalise_code(name), self._scope)

    def _choose(self, teams: list[Team], home: Organisation, row: ParsedRow) -> Team:
        """Among teams of one name, take that of the member's own organisation, or ask."""
        for team in teams:
            if len(teams) == 1 or team["organisation_id"] == home["_id"]:
                return team
        name = teams[0]["name"]
        label = self._places.names.label
        key = f"team {name} for {label(home['path'])}"
        zh = f"{home['name']}的人参加的是哪一支“{name}”？"
        en = f"Which “{name}” do the people of {home['name']} belong to?"
        places = {team["_id"]: label(team["organisation_path"]) for team in teams}
        chosen = row.choose(NoSuchTeam(field="team"), key, (zh, en), places)
        return next(team for team in teams if team["_id"] == chosen)

    def _ask_to_create(self) -> Question:
        count = len(self._member_paths)
        names = "、".join([*self._member_paths][:_MAX_NAMES_SHOWN])
        names += "…" * (count > _MAX_NAMES_SHOWN)
        create, create_in_each, skip = CREATE_TEAMS.options
        is_spread = any(len(paths) > 1 for paths in self._member_paths.values())
        options = [create, create_in_each, skip] if is_spread else [create, skip]
        zh = f"{count}支服务队还不存在：{names}。"
        en = f"Teams that do not exist yet: {names}."
        return Question(NEW_TEAMS, f"{zh}是否新建？", f"{en} Create them?", options)
