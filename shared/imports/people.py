"""The columns with which a row names a registered volunteer."""

from collections.abc import Mapping
from dataclasses import replace
from datetime import date
from typing import Any

from shared.contracts.volunteer_fields import ERASED_NAME
from shared.imports.chosen_people import ChosenPeople
from shared.imports.columns import CellMissing, CellUnreadable, Column, parse_code
from shared.imports.importer import ParsedRow
from shared.imports.namesakes import (
    MaskDisagrees,
    Namesakes,
    NameUnconfirmed,
    is_name_only,
    with_place_above,
)
from shared.imports.organisations import VILLAGE_HEADINGS
from shared.imports.parsing import is_masked
from shared.imports.place_names import place_in_title
from shared.parsing.identity_numbers import redact
from shared.people.details import PersonDetails, parse_person
from shared.people.directory import Directory
from shared.people.matching import PersonNotFound, PersonUnclear
from shared.refusal import Invalid
from shared.storage.mongo import Document
from shared.storage.names import normalise_name

LIST_HEADINGS = ("参加人员", "参与人员", "志愿者名单", "服务人员")
_NAMESAKES = (
    "有同名志愿者时，用这一列区分是哪一位。",
    "Used to tell apart volunteers with the same name.",
)
PLACE_COLUMNS = (
    Column(
        "organisation",
        "所在村（社区）",
        "Village",
        *_NAMESAKES,
        listed=False,
        also=(*VILLAGE_HEADINGS, "村/社区", "所在村社区", "所属组织", "所属妇联", "Organisation"),
        stated_in=place_in_title,
        is_hint=True,
    ),
    Column(
        "team",
        "队伍（仅区分同名，不入队）",
        "Team (nobody joins: only for namesakes)",
        *_NAMESAKES,
        listed=False,
        also=(
            *("队伍", "团队", "服务队", "所属团队", "所在队伍"),
            *("志愿服务队", "队伍名称", "所属队伍"),
        ),
        is_hint=True,
    ),
)
ID_NUMBER = Column(
    "identity_number",
    "身份证号",
    "ID number",
    "只用其中的出生日期和性别来区分志愿者，号码不会保存。",
    "Its birth date and sex help to identify the volunteer. The number is not stored.",
    parse=parse_code,
    secret=True,
    identifies=True,
    listed=False,
    also=("身份证号码", "证件号码", "公民身份号码"),
)
PERSON_COLUMNS = (
    Column(
        "name",
        "姓名",
        "Name",
        "填写已在系统中登记的志愿者的姓名。",
        "The name of a registered volunteer.",
        required=True,
        unless=("number",),
        identifies=True,
        names_person=True,
        keeps_distinctions=True,
        lists_people=True,
        example="王小芳",
        also=(
            *("志愿者", "志愿者姓名", "学员", "学员姓名", "获奖人", "获得者", "持证人"),
            *LIST_HEADINGS,
        ),
    ),
    Column(
        "number", "志愿者编号", "Volunteer number", *_NAMESAKES, parse=parse_code, identifies=True
    ),
    Column(
        "phone",
        "手机号",
        "Phone",
        *_NAMESAKES,
        parse=parse_code,
        identifies=True,
        also=("手机号码", "手机", "联系电话", "电话", "联系方式"),
    ),
    ID_NUMBER,
    *PLACE_COLUMNS,
)


def read_person(values: Mapping[str, Any], today: date) -> PersonDetails:
    """Read a row's PERSON_COLUMNS. Raises CellMissing, CellUnreadable."""
    if not (values["name"] or values["number"]):
        raise CellMissing(field="name")
    details = PersonDetails((values["name"],) if values["name"] else ())
    # The volunteer number, phone and ID number columns, each with the details that it gives.
    for column, parts in zip(
        PERSON_COLUMNS[1:4], (["number"], ["phone"], ["born", "sex"]), strict=True
    ):
        if (text := values[column.name]) and not is_masked(text):
            unreadable = CellUnreadable(
                field=column.name, zh=f"有效的{column.zh}", en=f"a valid “{column.en}”"
            )
            try:
                cell = parse_person(f"某,{text}", today)  # the parser needs a name: 某 is "someone"
            except Invalid:
                raise unreadable from None
            # Any word besides 某 is text that the parser could not read as a number.
            if len(cell.words) > 1 or not getattr(cell, parts[0]):
                raise unreadable
            details = replace(details, **{part: getattr(cell, part) for part in parts})
    return details


class PeopleOfImport:
    """Finds the volunteers that the rows of one job name by PERSON_COLUMNS.

    The uploader must confirm matches by name alone. Call ``find`` in file order, as a row may take
    its village from the one above.
    """

    def __init__(self, directory: Directory, job: Document) -> None:
        self.directory = directory
        self._namesakes = Namesakes(directory, job["organisation_id"])
        self._previous: ParsedRow | None = None
        self.chosen = ChosenPeople(directory.people.database, job)

    def find(self, row: ParsedRow, record: str) -> Document | None:
        """Return the only volunteer in scope who agrees with a row, or None to skip the row.

        ``record`` says what the row gives her, by which an earlier import of the row is found.

        Raises CellMissing, CellUnreadable, and with a question PersonNotFound, PersonUnclear or
        TakenForAnother.
        """
        row = self._previous = with_place_above(row, self._previous)
        subject = normalise_name(f"{row.values['name']}: {record}")
        chosen_ids = self.chosen.find_earlier(subject)
        self._namesakes.check_earlier_choice(row, chosen_ids, lambda: self._find_id(row))
        person = self._identify(row)
        self._namesakes.offer_change(row, person["_id"] if person else None)
        if person and self._namesakes.note_choice(row, person["_id"]):
            self.chosen.note(subject, person["_id"])
        return person

    def _find_id(self, row: ParsedRow) -> str | None:
        person = self._identify(row)
        return person["_id"] if person else None

    def _identify(self, row: ParsedRow) -> Document | None:
        directory = self.directory
        values = row.values
        match = directory.match_exact(read_person(values, directory.today))
        person = match.person
        text = redact(values["name"] or values["number"])
        error: Invalid = PersonNotFound(field="name", text=text)
        if person and directory.is_in_scope(person) and person["name"] != ERASED_NAME:
            # A name without a complete number needs confirming, unless it is unique and the row
            # gives her own village.
            is_doubtful = is_name_only(row) and not self._namesakes.find_by_village(row)
            disagrees = self._namesakes.contradicts(row, person["_id"])
            if not (is_doubtful or disagrees or self._namesakes.is_answered(row)):
                return person
            error = (MaskDisagrees if disagrees else NameUnconfirmed)(field="name")
        elif candidates := list(filter(directory.is_in_scope, match.candidates)):
            listed = ", ".join(f"{other['name']} {other['number']}" for other in candidates)
            error = PersonUnclear(field="name", text=text, candidates=listed)
        # The uploader's answer wins if there is one. Otherwise this raises ``error`` with a
        # question.
        return self._namesakes.choose(row, error)


def find_named(text: str, field: str, directory: Directory) -> Document:
    """Return the volunteer in scope whom one cell names, such as "王芳 13800138000"."""
    person = directory.require(text, field)
    if not directory.is_in_scope(person):
        raise PersonNotFound(field=field, text=redact(text))
    return person
