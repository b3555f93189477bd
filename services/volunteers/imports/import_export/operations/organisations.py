"""Import organisations from a spreadsheet in any order, with or without their levels.

All rows are prepared before any is stored, so that a village can name a town from further down the
file. An ``Entry`` with an empty record stands for an organisation that exists already or was in an
earlier row.

A row's "parent_id" is the parent's name as typed. A record's ``places`` are missing ancestors that
the user chose to create.
"""

import re
from collections.abc import Sequence
from contextlib import suppress
from dataclasses import replace
from typing import cast

from pymongo.client_session import ClientSession

from services.volunteers.context import Context
from services.volunteers.core.organisations.domain.tree import (
    build_path,
    check_placement,
    parse_area_code,
)
from services.volunteers.core.organisations.operations import new_node
from services.volunteers.core.organisations.store.districts import is_district
from services.volunteers.core.records.domain.stated_dates import check_stated
from services.volunteers.core.records.domain.types import Organisation
from services.volunteers.core.registration.operations.columns import FOUNDED_ON
from services.volunteers.core.registration.operations.importer import OfficeImporter
from services.volunteers.imports.import_export.operations.places import Places, create_places
from services.volunteers.imports.import_undo.operations.recording import Recorder
from services.volunteers.imports.import_undo.operations.reversers import build_reversers
from shared.ids import new_id
from shared.imports.columns import Column, normalise_code, parse_code, text_up_to
from shared.imports.importer import Entry, ParsedRow
from shared.imports.jobs import record_outdated
from shared.imports.layout import Layout
from shared.imports.organisations import ORGANISATION
from shared.imports.place_names import level_of, place_in_title, place_of
from shared.imports.undo.reverser import Reverser
from shared.refusal import Conflict, Forbidden, Invalid, Refusal
from shared.storage.mongo import Document

COLUMNS = (
    Column(
        "name",
        "组织名称",
        "Name",
        required=True,
        parse=text_up_to(100),
        example="和平村妇联",
        also=("名称", "单位名称", "机构名称"),
    ),
    Column(
        "level",
        "层级",
        "Level",
        "名称或区划代码能看出层级的，可不填。",
        "Optional if the name or area code shows it.",
        also=("级别",),
        default=("按名称或区划代码判断", "as its name or area code shows"),
        same_for_all=True,
        choices={
            "county": ("区县", "County", "县", "区"),
            "town": ("镇街", "Town", "镇", "乡", "乡镇", "街道"),
            "village": ("村社区", "Village", "村", "社区"),
            "grid": ("网格", "Grid"),
            "unit": ("单位", "Unit"),
        },
    ),
    replace(
        ORGANISATION,
        name="parent_id",
        zh="上级组织",
        en="Parent",
        also=("上级", "所属镇街", "所属乡镇", "上级单位"),
    ),
    Column(
        "code",
        "区划代码",
        "Area code",
        "可不填。",
        "Optional.",
        parse=parse_code,
        also=("行政区划代码",),
    ),
    FOUNDED_ON,
)


_LEVELS = COLUMNS[1].choices
_LEVELS_BY_CODE_LENGTH = {6: "county", 9: "town", 12: "village"}
_WORKPLACE = re.compile(r"(?:院|学校|小学|中学|幼儿园|公司|厂|局|所|协会|合作社)$")
_MOVED = ("（现已划归其他上级）", ", which has since moved to another parent")
_MERGED = ("（现已合并）", ", which has since merged")


class AdministratorNeeded(Forbidden):
    zh = "只有系统管理员可以新增组织。"
    en = "Only an administrator can add organisations."


class AreaCodeTaken(Conflict):
    zh = "该区划代码已属于另一个组织。"
    en = "Another organisation has this area code."


class LevelUnknown(Invalid):
    zh = "从名称看不出层级，请选择。"
    en = "The name does not show the level. Select it."


class SimilarNameExists(Invalid):
    zh = "可能就是已有的“{name}”。"
    en = "This may be the existing organisation “{name}”."


class OrganisationImporter(OfficeImporter):
    """Validates and saves the organisations of one uploaded spreadsheet."""

    name = "organisations"
    columns = COLUMNS
    write_order = "path"  # parents first

    def __init__(self, context: Context) -> None:
        super().__init__(context)
        self._clock = context.clock
        self._seen: set[str] = set()
        self._new_ids: set[str] = set()
        self._unplanned: list[ParsedRow] = []
        self._results: dict[str, Entry | Refusal] = {}

    def interpret(self, layouts: Sequence[Layout]) -> None:
        """Keep a row that holds only a name, such as 青禾村妇联.

        The shared reader may take such a line for a title or a signature.
        """
        for layout in layouts:
            names = layout.headings_of("name")
            if not (names and layout.data):
                continue
            kept = {line.number for line in layout.data}
            # The generator sees ``kept`` grow, so a whole run of such lines below a data row is
            # kept.
            for line in (line for line in layout.below if line.number - 1 in kept):
                name = names[0].text_in(line)
                is_left_out = line.hidden or layout.reference(line.number) in layout.choices.rows
                is_place = place_in_title(name) == normalise_code(name)
                if is_place and not (is_left_out or line.number in layout.sections):
                    kept.add(line.number)
                    layout.skipped.pop(line.number, None)
            layout.data = [line for line in layout.below if line.number in kept]
            # A *doubtful* row may be a title or a note. It is not, directly below the header or a
            # data row.
            follows = {layout.header[-1].number, *kept}
            layout.possible_titles = {
                number for number in layout.possible_titles if number - 1 not in follows
            }

    def group_of(self, row: ParsedRow) -> None:
        """Collect the rows, since a parent may follow its children. Each row stands alone."""
        if row.values["name"]:
            self._unplanned.append(row)

    def entry(self, rows: Sequence[ParsedRow], job: Document) -> Entry:
        """Return a row's organisation. The first call prepares them all."""
        if self._unplanned:
            self._places = Places(job, self._context)
            self._prepare_all()
        result = self._results[rows[0].reference]
        if isinstance(result, Refusal):
            raise result
        return result

    def describe(self, entry: Entry, rows: Sequence[ParsedRow]) -> tuple[str, str]:
        """Describe the organisation with its level and parent."""
        if not (node := entry.record):
            return rows[0].values["name"], rows[0].values["name"]
        parent = self._places.names.find(node["parent_id"])["name"]
        zh, en, *_ = _LEVELS[node["level"]]
        return f"{node['name']} · {zh} · 上级：{parent}", f"{node['name']} · {en} · in {parent}"

    def known(self, keys: Sequence[str]) -> set[str]:
        """Return the keys (parent id with name, or area code) that an organisation already has."""
        return self._store.import_lookups.organisation_keys(keys)

    def reversers(self) -> Sequence[Reverser]:
        return build_reversers(self._context)

    def write(self, records: Sequence[Document], job: Document, session: ClientSession) -> None:
        """Insert the organisations, except below a parent that has gone since the check."""
        organisations = self._store.organisations
        organisations.lock(session)
        recorder = Recorder(job, self._context, session)
        for record in records:
            node = cast(Organisation, {key: record[key] for key in record if key != "places"})
            parent_id = node["parent_id"] or ""
            try:
                created = create_places(record.get("places", ()), self._context, session, recorder)
                parent = created.get(parent_id) or organisations.get_active(
                    parent_id, session, field="parent_id"
                )
            except Refusal:
                record_outdated(self._store.database, job["_id"], node["name"], session)
                continue
            node["parent_id"] = parent["_id"]
            node["path"] = build_path(node["_id"], parent)
            organisations.insert(node, self._clock(), session)
            recorder.note_organisation(node)
        recorder.save()

    def _prepare_all(self) -> None:
        """Plan each row once its parent is known: by its exact name if possible, else by any."""
        names = self._places.names
        while waiting := self._unplanned:
            # The last finder accepts every row, so that unknown parents cannot stall the loop.
            for find in (names.exact_matches, names.matches, lambda text: [text]):
                self._unplanned = []
                for row in waiting:
                    if not row.values["parent_id"] or find(row.values["parent_id"]):
                        self._prepare(row)
                    else:
                        self._unplanned.append(row)
                if len(self._unplanned) < len(waiting):
                    break

    def _prepare(self, row: ParsedRow) -> None:
        try:
            self._results[row.reference] = self._build_entry(row)
        except Refusal as error:
            self._results[row.reference] = error

    def _build_entry(self, row: ParsedRow) -> Entry:
        """Build an organisation, and let other rows name it as their parent."""
        values = row.values
        parent = self._places.find(row, "parent_id")
        key = f"{parent['_id']}|{values['name']}"
        if key in self._seen or self.known([key]):
            return Entry([key], {})
        if stored := self._find_same_place(row, parent):
            # Use the stored organisation's key, so that the row counts as known. A ``merger`` holds
            # the parent from before it.
            last_place = stored.get("merger") or stored
            return Entry([f"{last_place['parent_id']}|{stored['name']}"], {})
        if not self._places.can_create_in(parent):
            raise AdministratorNeeded(field="name")
        level = values["level"] or _find_level(row, parent)
        check_placement(level, parent)
        code = parse_area_code(level, values["code"], is_district)
        if code and (code in self._seen or self.known([code])):
            raise AreaCodeTaken(field="code")
        node = new_node(new_id(), values["name"], level, code, parent, self._clock())
        node["founded_on"] = check_stated(values["founded_on"], self._context.today)
        keys = [key, code] if code else [key]
        self._places.names.add(node)
        self._seen.update(keys)
        self._new_ids.add(node["_id"])
        return Entry(keys, {**node, "places": self._places.list_unsaved_in(parent["path"])})

    def _find_same_place(self, row: ParsedRow, parent: Organisation) -> Organisation | None:
        """Return the stored 青禾村妇联 for a row 青禾村, also if it has since left ``parent``.

        Raises SimilarNameExists.
        """
        name = row.values["name"]
        for node in self._places.names.everyday_matches(name):
            is_stored = node["status"] == "active" and node["_id"] not in self._new_ids
            if is_stored and node["parent_id"] == parent["_id"] and _is_same(row, node):
                return node
        for node in self._places.list_departed(parent, name):
            if node.get("merger"):
                if node["name"] == name or _is_same(row, node, _MERGED):
                    return node
            elif _is_same(row, node, _MOVED):
                return node
        return None


def _is_same(row: ParsedRow, node: Organisation, remark: tuple[str, str] = ("", "")) -> bool:
    """Return whether the user took the row for this organisation. Raises SimilarNameExists."""
    name = row.values["name"]
    other = node["name"]
    key = f"same as {node['_id']}: {name}"
    zh = f"“{name}”就是已有的“{other}”{remark[0]}吗？"
    en = f"Is “{name}” the existing “{other}”"
    labels = {"same": ("是", "Yes"), "new": ("不是，新建", "No: create it")}
    group = "都是已有的组织", "All are the existing ones"
    error = SimilarNameExists(field="name", name=other)
    return row.choose(error, key, (zh, f"{en}{remark[1]}?"), labels, group) == "same"


def _find_level(row: ParsedRow, parent: Organisation) -> str:
    """Return the chosen level, or the one that the code or name shows. Raises LevelUnknown."""
    allowed = []
    for level in _LEVELS:
        with suppress(Refusal):
            check_placement(level, parent)
            allowed.append(level)
    name = row.values["name"]
    code = row.values["code"] or ""
    key = f"level of {name}"
    workplace = "unit" if _WORKPLACE.search(place_of(name)) else None
    # The user's answer wins, then the code's length, then the name, then a word for a workplace.
    for evident in (_LEVELS_BY_CODE_LENGTH.get(len(code)), level_of(name), workplace):
        if evident in allowed and row.answers.get(key) not in allowed:
            return evident
    if len(allowed) < 2 and row.answers.get(key) not in allowed:
        return "unit"  # the only level below a unit; check_placement refuses it below a grid
    zh, en, *_ = _LEVELS[allowed[0]]
    wording = f"“{name}”是哪一级？", f"What is the level of “{name}”?"
    labels = {level: _LEVELS[level] for level in allowed}
    group = (f"都是{zh}", f"All are: {en}")
    return row.choose(LevelUnknown(field="level"), key, wording, labels, group)
