"""Combine a household's rows into a family, in which every detail stays with its person.

A row's own person is in ``row.values``. The cells about relatives are in ``row.parts``, each with a
heading that names its person. HEAD is 户主, the head of household. The first person becomes the
family's main person, and the rest its ``members``.

A person is a dict of PERSON_FIELDS. Its ``age`` is "adult", "child" or None, not a number. The
temporary key ``is_adult`` says that her role implies an adult.
"""

import re
from collections.abc import Iterator, Sequence
from datetime import date

from services.registers.casework.families.cases.families import FAMILIES
from services.registers.casework.families.cases.fields import BY_NAME, MEMBERS
from services.registers.casework.families.cases.sheets.categories import accepted_types
from services.registers.casework.families.cases.sheets.columns import (
    PERSON_FIELDS,
    Birth,
    parse_age_group,
)
from services.registers.casework.families.cases.sheets.relations import (
    HEAD,
    is_adult_role,
    is_head_word,
    shows_adult_head,
    split_people,
)
from services.registers.casework.families.cases.sheets.situation_columns import ticked_type
from services.registers.casework.families.domain import CHILD_TYPES, is_adult_by_birth, is_same_name
from shared.imports.columns import CellMissing, CellTooLong, CellUnreadable
from shared.imports.importer import ParsedRow
from shared.imports.questions import unknown_value
from shared.refusal import Invalid
from shared.storage.mongo import Document
from shared.time.births import can_be_same_birth

_NOTES = ("needs", "aid", "assessment", "guardian", "parents", "registered_address")
"""The family's texts that each person's row may fill in differently."""
_GUARDIAN = "监护人"
_PARENT = re.compile("[生养继]?[父母]+[亲子女]?(?:关系)?|[爸妈]+|(?i:mother|father)")
_ROLES_WITHOUT_RELATION = ("成员", "对象", "")


class HouseholdRowsDiffer(Invalid):
    zh = (
        "第{row}行与本行是同一户，但这一列的内容不同。请改为一致，或只填第一行；"
        "不同的户请用不同的户编号。"
    )
    en = (
        "Row {row} is in the same household but has another value here. Make them agree, or give "
        "each household its own number."
    )


class HouseholdTooLarge(Invalid):
    zh = "一户最多{most}人。"
    en = "A household can have at most {most} people."


class BirthDateUnclear(Invalid):
    """Raised for an ambiguous date that the person's ID number does not settle."""

    zh = "无法确定第{row}行的出生日期是哪一天，请写成 2018-05-02 或 2018年5月 的形式。"
    en = "The date of birth in row {row} is ambiguous. Write it as 2018-05-02 or 2018-05."


class DetailsOfSeveral(Invalid):
    zh = "第{row}行的一个单元格写了几个人，无法确定旁边的身份证号等信息是谁的。请每人一行。"
    en = (
        "A cell in row {row} names several people, so it is unclear whose details stand beside it. "
        "Give each person a row."
    )


def relatives_in(row: ParsedRow) -> dict[str, Document]:
    """Return the details in the columns of each other person, such as 父亲 or 成员2."""
    relatives: dict[str, Document] = {}
    for part in row.parts:
        if part.field.startswith("relative_"):
            details = relatives.setdefault(getattr(part.heading, "person", ""), {})
            detail = part.field.removeprefix("relative_")
            if details.setdefault(detail, part.value) != part.value:
                # Two columns disagree. ``_relatives`` raises the error when it builds the person.
                details["differs"] = part.field
    return relatives


def build_family(rows: Sequence[ParsedRow], today: date) -> Document:
    """Return the form's values, and ``organisation`` as the table names it. Raises Invalid."""
    types = _situations(rows)
    people = _list_people(rows, today, is_about_children=not CHILD_TYPES.isdisjoint(types))
    if len(people) > MEMBERS.maximum + 1:
        raise HouseholdTooLarge(field="household", most=MEMBERS.maximum + 1)
    main, *members = (
        {f.name: person.get(f.name) or f.blank for f in MEMBERS.members} for person in people
    )
    family = {field.name: field.blank for field in FAMILIES.input_fields} | main
    consent = next(_given(rows, "consent"), "") or _answer_for_missing(rows[0], "consent")
    family |= {"members": members, "types": types, "consent": consent}
    family["phone"] = main["phone"] or next(_given(rows, "phone"), None)
    # These belong to the whole household, so all rows that state one must agree.
    for name in ("organisation", "address", "every_days", "record_status"):
        for row in (row for row in rows if row.values[name]):
            if row.values[name] != next(_given(rows, name)):
                raise HouseholdRowsDiffer(field=name, row=row.number)
            family[name] = row.values[name]
    family |= {name: _combine_notes(rows, name) for name in _NOTES}
    if days := [*_given(rows, "seen_before"), *_given(rows, "last_seen")]:
        family["seen_before"] = str(max(days))
    if not family["guardian"]:
        guardians = (relatives_in(row).get(_GUARDIAN, {}).get("name") for row in rows)
        family["guardian"] = next(filter(None, guardians), "")
    return family


def drop_parent_as_carer(family: Document, rows: Sequence[ParsedRow]) -> None:
    """Clear ``guardian`` if it names only parents. It is for someone entrusted with the child."""
    parents = {m["name"] for m in family["members"] if _PARENT.fullmatch(m["relation"] or "")}
    carers = {name for name, _ in split_people(family["guardian"])}
    has_relation = any(relatives_in(row).get("监护人", {}).get("relation") for row in rows)
    # A column of guardians without a stated relation is kept as it was written.
    if carers <= parents and (has_relation or not any(_given(rows, "guardian"))):
        family["guardian"] = ""


def _given(rows: Sequence[ParsedRow], name: str) -> Iterator[str]:
    return (row.values[name] for row in rows if row.values[name])


def _combine_notes(rows: Sequence[ParsedRow], name: str) -> str:
    """Keep differing texts, each after the name of its person."""
    authors: dict[str, str] = {}
    for row in (row for row in rows if row.values[name]):
        authors.setdefault(row.values[name], row.values["name"] or row.values["member"] or HEAD)
    text = "；".join(
        f"{who}：{note}" if len(authors) > 1 else note for note, who in authors.items()
    )
    if len(text) > BY_NAME[name].maximum:
        raise CellTooLong(field=name, most=BY_NAME[name].maximum)
    return text


def _situations(rows: Sequence[ParsedRow]) -> list[str]:
    types: list[str] = []
    for row in rows:
        types += row.values["types"] or accepted_types(row.values["needs"] or "", row.answers)
        types += (key for part in row.parts if part.field == "more_types" for key in part.value)
        for part in (part for part in row.parts if part.field == "type_tick" and part.value):
            if not (ticked := ticked_type(part.heading)):
                raise CellUnreadable(
                    field="type_tick",
                    zh="以困难类型为表头的列",
                    en="a situation as this column's heading",
                )
            types.append(ticked)
    return [*dict.fromkeys(types)] or [_answer_for_missing(rows[0], "types")]


def _answer_for_missing(row: ParsedRow, name: str) -> str:
    """Ask, once per sheet, for the value of a field in the families that state none.

    A constant for the whole column would also fill the blank rows of other families' members.
    """
    key = f"families without {name} {row.sheet}".strip()
    (zh, en) = BY_NAME[name].words
    zh_sheet, en_sheet = (f"“{row.sheet}”中", f" in “{row.sheet}”") if row.sheet else ("", "")
    zh = f"{zh_sheet}没有填写“{zh}”的家庭应填什么？"
    en = f"What is “{en}” for the families{en_sheet} that have none?"
    return row.choose(CellMissing(field=name), key, (zh, en), BY_NAME[name].choices)


def _list_people(
    rows: Sequence[ParsedRow], today: date, *, is_about_children: bool
) -> list[Document]:
    """List each person once, the main person first."""
    people = [_own_person(row, today) for row in rows if _has_own_person(row, rows)]
    # Our own export already has one complete row for each person, the main person first.
    if rows[0].values["record"]:
        return people
    people = _without_repeats(people, rows)
    head_name = next(_given(rows, "head"), "")
    has_adult_head = _has_adult_head(people, today, is_about_children=is_about_children)
    for row in rows:
        for person in _relatives(row, head_name, today):
            is_new = not any(is_same_name(person["name"], other["name"]) for other in people)
            person["is_adult"] |= is_new and person["relation"] == HEAD and has_adult_head
            _add(people, person, row)
    for person in people:
        is_age_unknown = not (person.get("birth_date") or person.get("identity_number"))
        groups = [person.get("age_group"), person.get("age")]
        # Any sign of a child wins, because children get the stricter safeguards.
        if is_age_unknown and (person.get("is_adult") or any(groups)):
            person["age_group"] = "child" if "child" in groups else "adult"
    # In a list of heads and members, the head is the main person, unless the need is a child's.
    if not any(_given(rows, "name")) and not is_about_children:
        people.sort(key=lambda person: not is_same_name(person["name"], head_name))
    return people


def _without_repeats(people: list[Document], rows: Sequence[ParsedRow]) -> list[Document]:
    """Count a merged name once. A phone that several rows repeat stays with the first."""
    phones = [person["phone"] for person in people]
    for index, person in enumerate(people):
        if person["phone"] in phones[:index]:
            person["phone"] = None
    if not any({"name", "member"}.intersection(row.inherited) for row in rows):
        return people
    distinct: list[Document] = []
    for person in people:
        _add(distinct, person, rows[0])
    return distinct


def _has_adult_head(people: Sequence[Document], today: date, *, is_about_children: bool) -> bool:
    """Check for the head of a spouse, a descendant or a child. A sibling may be a child too."""
    if relations := [person["relation"] for person in people if person["relation"]]:
        return any(map(shows_adult_head, relations))
    births = (person["birth_date"] or "" for person in people)
    return is_about_children or any(is_adult_by_birth(born, today) is False for born in births)


def _has_own_person(row: ParsedRow, rows: Sequence[ParsedRow]) -> bool:
    """Return whether a row describes a person of its own, and not only further relatives.

    Raises CellMissing if it must describe one but has no name.
    """
    values = row.values
    if values["name"] or values["member"]:
        return True
    # In a table without a name column, a row without a relation describes the head.
    default_relation = "" if "name" in row.present else HEAD
    is_heads_row = is_head_word(values["relation"] or default_relation)
    if values["head"] and "head" not in row.inherited and is_heads_row:
        return True
    if row is not rows[0] and relatives_in(row) and not any(map(values.get, PERSON_FIELDS)):
        return False
    raise CellMissing(field="name")


def _own_person(row: ParsedRow, today: date) -> Document:
    values = row.values
    person = {name: values[name] for name in (*PERSON_FIELDS, "age_group")}
    person["name"] = values["name"] or values["member"] or values["head"]
    person["phone"] = values["own_phone"] or values["phone"]
    return _with_birth_date(person, "birth_date", row, today)


def _names_of_relative(
    row: ParsedRow, key: str, role: str, details: Document
) -> Sequence[tuple[str, str]]:
    """Return the names in one relative's cell, which may list several, with any stated relation."""
    text = details.get("name")
    if not text and key == _GUARDIAN:
        text = row.values["guardian"]
    identifying_details = details.keys() & {"phone", "identity_number", "birth_date"}
    if not (text or identifying_details):
        return []
    if key == HEAD and text:
        return [(text, "")]
    names = split_people(text or role)
    if not names:
        raise CellMissing(field="relative_name")
    # A phone or a date of birth beside several names could belong to any of them.
    if len(names) > 1 and details.keys() - {"name", "relation"}:
        raise DetailsOfSeveral(field="relative_name", row=row.number)
    return names


def _relatives(row: ParsedRow, head_name: str, today: date) -> Iterator[Document]:
    """Yield the head and the people in further columns. One without a name is called by role."""
    relatives = relatives_in(row)
    head = relatives.pop(HEAD, {})
    if head_name or head:
        relatives = {HEAD: {"name": head_name, **head}} | relatives
    for key, details in relatives.items():
        role = re.sub(r"[\d ].*", "", key)  # 成员2 and "成员 F" both have the role 成员
        role = "" if role in _ROLES_WITHOUT_RELATION else role
        if "differs" in details:  # two columns give this person different values for one detail
            raise HouseholdRowsDiffer(field=details["differs"], row=row.number)
        for name, stated in _names_of_relative(row, key, role, details):
            if len(name) > BY_NAME["name"].maximum:
                raise CellTooLong(field="relative_name", most=BY_NAME["name"].maximum)
            relation = stated or details.get("relation") or role
            is_adult = is_adult_role(role) or is_adult_role(relation)
            person = details | {"name": name, "relation": relation, "is_adult": is_adult}
            yield _with_birth_date(person, "relative_birth_date", row, today)


def _add(people: list[Document], person: Document, row: ParsedRow) -> None:
    """Add a person, or complete the one whom another row or column has already named."""
    known = next((other for other in people if is_same_name(other["name"], person["name"])), None)
    if known is None:
        people.append(person)
        return
    births = [known.get("birth_date") or "", person.get("birth_date") or ""]
    for name in ("identity_number", "sex", "phone", "birth_date"):
        texts = {known.get(name), person.get(name)} - {None, ""}
        if len(texts) > 1 and not (name == "birth_date" and can_be_same_birth(*births)):
            raise HouseholdRowsDiffer(field=name, row=row.number)
    known |= {name: value for name, value in person.items() if not known.get(name)}
    known["birth_date"] = max(births, key=len)  # the more precise: 2018-05-02 over 2018-05


def _with_birth_date(person: Document, field: str, row: ParsedRow, today: date) -> Document:
    """Choose among the dates that the cell can mean, by the ID number if there is one."""
    birth: Birth | None = person.get("birth_date")
    if birth is None:
        return person
    if birth.cell.age is not None:
        return person | {"birth_date": None, "age": parse_age_group(birth.text)}
    digits = (person.get("identity_number") or "")[6:14]  # the date of birth, as YYYYMMDD
    agreeing = [text for text in birth.cell.readings if digits.startswith(text.replace("-", ""))]
    first, *others = agreeing[:1] or birth.cell.plausible(today)
    if others:
        options = [(text, text, text) for text in (first, *others)]
        question = unknown_value(field, birth.text, options)
        raise BirthDateUnclear(field=field, row=row.number).asking(question)
    return person | {"birth_date": first}
