"""Decide whom each column of a family table describes, and which columns mark its households.

One row can describe several people:

    儿童姓名 | 性别 | 父亲姓名 | 父亲电话

The child is the row's *own person*. A heading's *owner* is the person whom it names (父亲), and its
*detail* is what it holds (a phone number). A heading without an owner, such as 性别, is judged by
the name column to its left. Where that leaves doubt, the user is asked.
"""

import re
from collections.abc import Iterator, Sequence
from contextlib import suppress
from datetime import date
from itertools import pairwise
from typing import NamedTuple

from services.registers.families.cases.sheets.adults import is_about_children, offer_adults
from services.registers.families.cases.sheets.categories import (
    propose_from_needs,
    propose_inexact,
    type_named,
)
from services.registers.families.cases.sheets.columns import COLUMNS, PERSON_FIELDS
from services.registers.families.cases.sheets.relations import (
    DESCENDANT,
    ELDER,
    GUARDIAN,
    HEAD,
    SPOUSE,
    is_likely_adult,
    lists_names,
    split_people,
)
from services.registers.families.domain import FAMILY_TYPES
from shared.imports.births import parse_birth
from shared.imports.choices import Choices
from shared.imports.columns import has_text, parse_yes_no
from shared.imports.headings import is_serial_heading, normalise_heading
from shared.imports.layout import Heading, Layout
from shared.imports.questions import Option, Question, ask_to_choose
from shared.imports.reading.lines import sort_again
from shared.imports.reading.other_people import ask_who, quote_column
from shared.parsing.date_words import numeral_to_digits
from shared.refusal import Invalid

# The owner of headings about the person cared for, such as 儿童姓名. HEAD is 户主.
_CARED_FOR = "对象"
_MEMBER = "成员"
_RELATIVE_PREFIX = "relative_"
# The words for each owner. Under the key "", the matching word itself is the owner, such as 奶奶.
_OWNERS = {
    _CARED_FOR: "(?:结对|受助|被?帮扶|关爱|慰问|走访|服务|[资补]助)?"
    "(?:(?:农村)?(?:留守|困境|残疾|流动)?儿童|孤儿|孩子|受[助益]人|被(?:慰问|帮扶|走访)人"
    "|学生|未成年人|(?:救助)?对象|本人|申请人|患者"
    "|(?:困难|困境|贫困|留守|单亲|残疾|两癌|空巢|独居)?(?:妇女|老人))|child(?:'s)?",
    HEAD: "户主|head(?:ofhousehold)?(?:'s)?",
    _MEMBER: "(?:其他|共同生活|主要)?(?:家庭)?(?:主要)?成员|家属|家人|member(?:'s)?",
    "监护人": f"{GUARDIAN}|guardian(?:'s)?",
    "父亲": "父亲|爸爸|father(?:'s)?",
    "母亲": "母亲|妈妈|mother(?:'s)?",
    "": f"{ELDER}|{SPOUSE}|{DESCENDANT}",
}
_DETAILS = {
    "name": "姓名|名字|name",
    "identity_number": "(?:公民|居民)?身份(?:证|证?号码?)|证件号码?|idnumber",
    "relation": "(?:与.{1,4}?的?|家庭)?关系|称谓|relation(?:ship)?",
    "sex": "性别|gender|sex",
    "birth_date": "出生(?:日期|年月日?|年份?|时间)|生日|dateofbirth",
    "age": "(?:周?岁)?年龄|周岁|岁数|age",
    "ethnicity": "民族",
    "health": "(?:健康|身体)(?:状况|情况)",
    "schooling": "就读学校|就[读学]情况",
    "phone": "(?:联系)?(?:电话|手机)(?:号码?)?|联系方式|phone",
}
_NUMBER = r"\(?([\d一二三四五六七八九十]{1,2})\)?"
# The heading of a household's size: 家庭人口 or 全家人数, but not 人数.
_SIZE = re.compile("(?:家庭|户籍?|全家)总?(?:人口数?|人数|成员数)|人口数?|householdsize")
_HAMLET = re.compile("组别?|村民小组|村组|自然村|小组")
# The question that begins a tick column's heading: 是否享受低保, but not 低保.
_TICK = re.compile("^是否(?:为|是|属于|享受|纳入|患有?)?")
_HELPER = re.compile(
    "(?:干部|领导|执委|网格员|志愿者|责任人|(?:爱心|代理|结对|临时)(?:妈妈|家长|人士?)|帮扶[人者]|社工)"
    "(?!.*(?:儿童|对象|学生|家庭|户))"
)
"""An upper heading about whoever helps the family, unlike 爱心妈妈结对儿童 or 干部联系户."""
# A heading about the person who looks after a child: 照料人 or 跟谁生活, but not 监护情况.
_CARER = re.compile("(?:照[看顾料护管]|看[护管]|[抚代寄]养|监护)[人者]|谁(?:[照看抚监带]|生活|住)")
_KIN = re.compile("家|成员|人口|亲属")
# After a relative's name, these are judged by the cells or asked about. Other details, such as
# health, are taken to be the own person's.
_PRIVATE_DETAILS = ("identity_number", "birth_date", "sex", "age")
_YOUNGEST_CARER = 20


class PersonHeading(Heading):
    """A column about someone other than the row's own person, such as 父亲 or 成员2."""

    person = ""


class _HeadingMeaning(NamedTuple):
    """The person whom a heading names, if any, and the detail that it holds."""

    owner: str
    detail: str


def interpret(layouts: Sequence[Layout], today: date) -> None:
    """Correct the proposed meanings of all tables. See ``Importer``."""
    for layout in layouts:
        if layout.headings_of("record"):  # our own export, whose columns need no guessing
            continue
        proposed = dict(layout.fields)
        # The rows carry this text, so that later checks can look for words such as 户主 in it.
        layout.findings = " ".join([*layout.titles, *(item.name for item in layout.headings)])
        _PersonColumns(layout, today).assign()
        _assign_situation_columns(layout)
        if layout.fields != proposed:  # a line with only a newly known column is a record
            sort_again(layout, COLUMNS)
        _assign_household_marks(layout)
        layout.offers += offer_adults(layout) if layout.is_on_page else ()
        layout.offers += (*propose_inexact(layout, "types"), *propose_inexact(layout, "more_types"))
    if any("types" in layout.stated for layout in layouts):
        for layout in layouts:  # ask about the rows of a sheet whose name states no situation
            if not layout.headings_of("types"):
                layout.section_fields.add("types")


def ticked_type(heading: Heading) -> str | None:
    """Return the situation in a heading such as 是否低保."""
    return type_named(_TICK.sub("", normalise_heading("".join(heading.parts[-1:]))))


def _is_yes_or_no(text: str) -> bool:
    with suppress(Invalid):
        return parse_yes_no(text) in (True, False)
    return False


def _assign_situation_columns(layout: Layout) -> None:
    """Find tick columns. One with other texts too counts only if nothing else gives situations."""
    has_types = "types" in {*layout.fields.values(), *layout.stated, *layout.choices.constants}
    for heading in filter(ticked_type, layout.headings_of("")):
        ticks = [*map(_is_yes_or_no, filter(has_text, set(layout.texts(heading))))]
        if any(ticks) and (all(ticks) or not has_types):
            layout.assign(heading, "type_tick")
            layout.readings[heading.name] = FAMILY_TYPES[ticked_type(heading) or "other"]
    # ``label`` is set if the file has several sheets, or tables side by side.
    is_stated = has_types or layout.label or "types" in layout.section_fields
    if is_stated:
        return
    for heading in layout.headings_of("") + layout.headings_of("needs"):
        rows_naming_type = sum(bool(type_named(text)) for text in layout.texts(heading))
        is_likely = 2 * rows_naming_type > len(layout.data)
        if is_likely and not layout.headings_of("types", "type_tick", "household"):
            layout.assign(heading, "types")
    if layout.is_on_page and not layout.headings_of("types", "type_tick"):
        propose_from_needs(layout, of_children=is_about_children(layout))


def _assign_household_marks(layout: Layout) -> None:
    unused = layout.headings_of("")
    serials = [heading for heading in unused if is_serial_heading(heading.name)]
    if serials and not layout.headings_of("household") and not layout.is_chosen(serials[0]):
        _assign_serial(layout, serials[0])
    marks = {"household", "head", "member", "relation", "relative_name"}
    lists_people = not marks.isdisjoint(layout.fields.values())
    for heading in unused:
        title = normalise_heading(heading.name)
        texts = layout.texts(heading)
        if _SIZE.fullmatch(title) and (lists_people or (any(texts) and not all(texts))):
            layout.assign(heading, "size")
        elif _HAMLET.fullmatch(title) and lists_people and not layout.headings_of("hamlet"):
            layout.assign(heading, "hamlet")


def _assign_serial(layout: Layout, heading: Heading) -> None:
    """Recognise a 序号 that counts households: it is merged, left blank or repeated."""
    texts = layout.texts(heading)
    numbered = [(at, int(text)) for at, text in enumerate(texts) if text.isdecimal()]
    steps = pairwise([*numbered, (len(texts), 0)])
    # In "1, blank, 2" the first number spans two rows. In "1, blank, 3" a number was left out.
    spans = [
        next_row > row + 1 and next_number <= number + 1
        for (row, number), (next_row, next_number) in steps
    ]
    repeats = any(first == second for (_, first), (_, second) in pairwise(numbered))
    has_marks = layout.headings_of("relation") or layout.headings_of("head")
    # At least a quarter of the cells are blank or, for ``is_shared``, repeat another cell.
    is_sparse = numbered and 4 * texts.count("") >= len(texts)
    is_shared = repeats and 4 * len(set(texts)) <= 3 * len(texts)
    if layout.merges_in(heading) or is_sparse or (is_shared if has_marks else any(spans)):
        layout.assign(heading, "household")
    elif repeats and not has_marks and all(b <= a + 1 for (_, a), (_, b) in pairwise(numbered)):
        name = heading.name
        labels = {"household": ("是，同号为一户", "Yes, one household")}
        labels[""] = "不是，每行一户", "No, each row is a family"
        zh = f"“{name}”相同的行是同一户吗？"
        en = f"Are rows with the same “{name}” one household?"
        layout.ask(ask_to_choose(f"households by {name}", zh, en, labels, ("headings", name)))


def _list_helper_columns(layout: Layout) -> list[Heading]:
    """List the columns under an upper heading about helpers, which are left unused.

    An upload by API or command keeps them if the table has no other column of names.
    """
    helpers = [item for item in layout.headings if any(map(_is_about_helper, item.parts[:-1]))]
    others = (_read_heading(item, "") for item in layout.headings if item not in helpers)
    names_another = any(meaning and meaning.detail == "name" for meaning in others)
    return helpers if layout.is_on_page or names_another else []


def _is_about_helper(group: str) -> bool:
    return bool(_HELPER.search(group)) and not group.startswith(("被", "受"))


def _split_owner(text: str) -> tuple[str, str]:
    """Split 家庭成员二姓名 into 成员2 and 姓名."""
    for owner, words in _OWNERS.items():
        if match := re.match(f"({words})(?:{_NUMBER})?(?:(?:基本)?(?:信息|情况)$|的)?", text):
            return (owner or match[1]) + numeral_to_digits(match[2] or ""), text[match.end() :]
    return "", text


def _read_heading(heading: Heading, field: str) -> _HeadingMeaning | None:
    """Read a heading's owner and detail, falling back on the ``field`` proposed for it."""
    *groups, title = [*map(normalise_heading, heading.parts)] or [""]
    owner_first = re.sub(r"^(.+)\((\D+)\)$", r"\2\1", title)  # 电话(父亲) becomes 父亲电话
    owner, rest = _split_owner(owner_first)
    if owner and title.endswith(("情况", "信息")) and not rest:  # 父亲情况 names no one detail
        return None
    # Without an owner of its own, a heading takes that of the nearest heading above it.
    for group_owner, remainder in map(_split_owner, reversed(groups)):
        if not owner and not remainder:
            owner = group_owner
    if owner and not rest:  # 父亲 alone stands for his name
        rest = "姓名"
    for detail, words in _DETAILS.items():
        if match := re.fullmatch(f"(?:{words})(?:{_NUMBER})?", rest):
            if detail == "relation" and HEAD in rest and owner == HEAD:
                return _HeadingMeaning("", detail)  # 与户主关系 cannot describe the head
            return _numbered_meaning(owner, detail, numeral_to_digits(match[1] or ""))
    if field == "guardian":
        return _HeadingMeaning("监护人", "name")
    return _HeadingMeaning("", field) if field in PERSON_FIELDS else None


def _numbered_meaning(owner: str, detail: str, number: str) -> _HeadingMeaning | None:
    """Apply the number that ends a heading: 姓名2 is a second member, but 电话2 only a phone.

    >>> _numbered_meaning("", "name", "2")
    _HeadingMeaning(owner='成员2', detail='name')
    >>> _numbered_meaning("", "phone", "2") is None
    True
    """
    if owner or not number:
        return _HeadingMeaning(owner + number, detail)
    if detail == "phone":
        return None
    return _HeadingMeaning(_MEMBER + number, detail)


def _chosen_meaning(field: str, from_heading: _HeadingMeaning | None) -> _HeadingMeaning | None:
    """Return the meaning of a field that the user chose. The heading only says which relative."""
    if field == "head":
        return _HeadingMeaning(HEAD, "name")
    if field in ("name", "member"):
        return _HeadingMeaning(_CARED_FOR, "name")
    if field in PERSON_FIELDS:
        return _HeadingMeaning(_CARED_FOR, field)
    relative = ""
    if from_heading and from_heading.owner != _CARED_FOR:
        relative = from_heading.owner
    if field == "guardian" and from_heading:
        return _HeadingMeaning(relative, "name")
    detail = field.removeprefix(_RELATIVE_PREFIX)
    return _HeadingMeaning(relative, detail) if detail in PERSON_FIELDS else None


class _PersonColumns:
    """The people in each row of one table: the row's own person, the head, and relatives."""

    def __init__(self, layout: Layout, today: date) -> None:
        self._layout = layout
        self._today = today
        self._meanings = dict(self._read_meanings())
        self._names: dict[Heading, str] = {}
        """The name columns, each with its person. The row's own person is ""."""
        self._own_owners = {_CARED_FOR}
        self._doubtful_ages: set[Heading] = set()
        """Columns that stay unused, so that no child becomes an adult by another's age."""

    def assign(self) -> None:
        if not self._find_names():
            return
        self._ask_for_carer()
        details = dict(self._list_details())
        # A relative without a name column is kept only if a phone or ID number is given.
        reachable = {p for p, detail in details.values() if detail in ("phone", "identity_number")}
        for heading, (person, detail) in details.items():
            if person == "":
                self._layout.assign(heading, detail)
            elif person and (person in self._names.values() or person in reachable):
                self._assign_to_relative(heading, person, detail)
            else:
                self._layout.assign(heading, "")
        described = {person for person, _ in details.values()}
        for heading, person in self._names.items():
            if person == HEAD and not self._layout.is_chosen(heading):
                self._layout.assign(heading, "head")
            # With only a name, the carer is a text on the family and not one of its members.
            elif person == "监护人" and person not in described:
                self._layout.assign(heading, "guardian")
                self._tag_with_person(heading, person)
            elif person:
                self._assign_to_relative(heading, person, "name")

    def _ask_for_carer(self) -> None:
        layout = self._layout
        if not layout.is_on_page or "监护人" in self._names.values():
            return
        for heading in layout.headings_of(""):
            is_likely = _CARER.search(heading.label) and not re.search("关系|称谓", heading.label)
            texts = [*filter(has_text, layout.texts(heading))] if is_likely else []
            if self._holds_names(texts) and not layout.is_chosen(heading):
                label = quote_column(layout, heading)
                target = ("headings", heading.name)
                zh = f"{label}都是已成年的监护人吗？"
                en = f"Are all in {label} adult guardians?"
                labels = {
                    "guardian": ("是", "Yes"),
                    "": ("不是，不导入此列", "No, leave it unused"),
                }
                layout.ask(ask_to_choose(f"carer in {heading.name}", zh, en, labels, target))
                return

    def _list_details(self) -> Iterator[tuple[Heading, tuple[str | None, str]]]:
        """Yield each column's person and detail. An age alone makes no carer a member."""
        for heading, meaning in self._meanings.items():
            if meaning.detail != "name":
                person = self._person_of(heading, meaning)
                is_carers_age = (person, meaning.detail) == ("监护人", "age")
                is_unused = is_carers_age or heading in self._doubtful_ages
                yield heading, (None if is_unused else person, meaning.detail)

    def _read_meanings(self) -> Iterator[tuple[Heading, _HeadingMeaning]]:
        """Yield the columns about the family's people, and mark those about helpers as unused."""
        layout = self._layout
        of_helpers = _list_helper_columns(layout)
        for heading in layout.headings:
            field = layout.fields.get(heading.name, "")
            meaning = _read_heading(heading, field)
            if layout.is_chosen(heading):
                if chosen := _chosen_meaning(field, meaning):
                    yield heading, chosen
            elif meaning and heading in of_helpers:
                layout.assign(heading, "")
                layout.covered.add(heading.name)
            elif meaning and self._accept_meaning(heading, field, meaning):
                yield heading, meaning

    def _accept_meaning(self, heading: Heading, field: str, meaning: _HeadingMeaning) -> bool:
        """Return whether a heading's meaning holds, and mark a fully explicit one as covered."""
        layout = self._layout
        if field not in ("", "head", "member", "guardian", *PERSON_FIELDS):
            return False
        says_name = re.search("名|name", heading.name, re.I)
        if meaning.detail == "name" and not field and not says_name:
            # The heading is only a role, such as 母亲, so the cells must show that they are names.
            texts = [text for text in layout.texts(heading) if has_text(text) and text != "无"]
            return self._holds_names(texts)
        if meaning.owner and len(heading.parts) == 1:
            layout.covered.add(heading.name)  # 父亲电话 leaves nothing to infer
        return True

    @staticmethod
    def _holds_names(texts: Sequence[str]) -> bool:
        """Check a column headed only 母亲 or 家庭成员, which may as well describe or count them."""
        names = (
            text for text in texts if lists_names(text) and not re.search("务工|在家|外出", text)
        )
        return 2 * sum(1 for _ in names) > len(texts)

    def _find_names(self) -> bool:
        """Give each name column its person. Return False if none names the row's own person."""
        owners = {
            heading: meaning.owner
            for heading, meaning in self._meanings.items()
            if meaning.detail == "name"
        }
        own, field = self._choose_own_names(owners)
        for heading, owner in owners.items():
            if heading in own:
                self._names[heading] = ""
                continue
            person = _MEMBER if owner in ("", _CARED_FOR) else owner
            if person in self._names.values():  # tell two of one role apart by the column's letter
                person = f"{person} {heading.letter}"
            self._names[heading] = person
        for heading in own:
            self._layout.assign(heading, field)
        return bool(own)

    def _choose_own_names(self, owners: dict[Heading, str]) -> tuple[list[Heading], str]:
        """Return the name columns of the row's own person, and the field to assign to them.

        The order of preference is 儿童姓名 or a plain 姓名, a column with one member in each row,
        the head, and the first of several numbered people.
        """
        layout = self._layout
        chosen_as_relatives = [
            heading
            for heading in owners
            if layout.is_chosen(heading) and _RELATIVE_PREFIX in layout.fields[heading.name]
        ]

        def columns_of(*people: str) -> list[Heading]:
            return [
                heading
                for heading, owner in owners.items()
                if owner in people and heading not in chosen_as_relatives
            ]

        own = columns_of(_CARED_FOR, "")
        if chosen := [heading for heading in own if layout.is_chosen(heading)]:
            return chosen, "name"
        # Several plain 姓名 beside 户主 are the head's relatives, if their upper headings allow it.
        heads = columns_of(HEAD)
        may_be_kin = all(_KIN.search(heading.label) for heading in own if len(heading.parts) > 1)
        are_relatives = heads and len(own) > 1 and may_be_kin and not columns_of(_CARED_FOR)
        if own and not are_relatives:
            distinct_contents = {tuple(texts) for texts in map(layout.texts, own) if any(texts)}
            if len(distinct_contents) > 1:
                self._ask_for_own_person(own)
                own = own[:1]
            return own, "name"
        members = columns_of(_MEMBER)
        if len(members) == 1 and self._has_a_row_per_member(members[0], owners):
            self._own_owners.add(_MEMBER)
            return members, "member"
        own = heads or columns_of(f"{_CARED_FOR}1") or columns_of(f"{_MEMBER}1")
        self._own_owners = {owners[heading] for heading in own}
        return own, "name"

    def _has_a_row_per_member(self, heading: Heading, owners: dict[Heading, str]) -> bool:
        is_alone = not any(re.search(r"\d", owner) or not owner for owner in owners.values())
        texts = self._layout.texts(heading)
        return is_alone and all(split_people(text) == [(text, "")] for text in texts if text)

    def _person_of(self, heading: Heading, meaning: _HeadingMeaning) -> str | None:
        """Return whom a detail describes: by its heading, or else by the name to its left."""
        left = [name for name in self._names if name.position < heading.position]
        nearest = self._names[left[-1]] if left else ""
        if meaning.owner in self._own_owners:
            return ""
        if meaning.owner == _CARED_FOR:
            return nearest or None
        if meaning.owner:
            return nearest if nearest.startswith(f"{meaning.owner} ") else meaning.owner
        if self._layout.is_chosen(heading):
            return nearest or next(filter(None, self._names.values()), _MEMBER)
        return self._person_by_position(heading, meaning, left)

    def _person_by_position(
        self, heading: Heading, meaning: _HeadingMeaning, left: Sequence[Heading]
    ) -> str | None:
        """Decide whom a detail without an owner describes, from the name columns to its ``left``.

        Return "" for the row's own person, a relative's role, or None to leave the column unused.
        """
        detail = meaning.detail
        nearest = self._names[left[-1]] if left else ""
        if not nearest:
            # If the table also has 儿童性别, a plain 性别 may be somebody else's.
            relatives = [name for name, person in self._names.items() if person]
            if relatives and self._count_columns(detail, self._own_owners):
                self._ask_whose(heading, detail, relatives[0])
            return ""

        # From here on, the nearest name is a relative's.
        name_column = left[-1]
        if detail == "relation":
            is_own = nearest == HEAD or (HEAD in heading.name and _MEMBER not in nearest)
            return "" if is_own else self._judge_relation(heading, name_column)
        is_repeated = self._count_columns(detail, {"", *self._own_owners}) > 1
        is_before_own_name = all(self._names[name] for name in left)
        if is_repeated or (detail != "phone" and is_before_own_name):
            return nearest
        if detail in _PRIVATE_DETAILS:
            return self._judge_by_ages(heading, detail, name_column)
        if heading.position == name_column.position + 1 or detail == "phone":
            self._layout.uncertain.add(heading.name)
        return ""

    def _count_columns(self, detail: str, owners: set[str]) -> int:
        """Count the columns that hold this detail for any of these owners."""
        return sum(
            meaning.detail == detail and meaning.owner in owners
            for meaning in self._meanings.values()
        )

    def _judge_relation(self, heading: Heading, name: Heading) -> str | None:
        """Return whom a relation column describes, or None if it contradicts the name before it.

        For example, 奶奶 (grandmother) cannot describe a column of fathers. The review page then
        asks, unless the table already has a question.
        """
        layout = self._layout
        person = self._names[name]
        roles = filter(is_likely_adult, set(layout.texts(heading)))
        # Compare by the first character, so that both 父 and 爸爸 (父亲) agree with 父亲.
        differs = any(person[0] not in (_split_owner(role)[0] or role) for role in roles)
        if not (differs and re.match(ELDER, person)):
            return person
        if layout.is_on_page and not layout.questions:
            self._ask_whose(heading, "relation", name)
        return None

    def _judge_by_ages(self, heading: Heading, detail: str, name: Heading) -> str:
        """Decide by the ages whether a detail after a relative's name is hers, or ask.

        In 儿童姓名 | 监护人 | 出生日期, the dates are the guardian's if all give an age of 20 or
        more. They are the child's, subject to confirmation, if any is younger or one guardian has
        two dates. Return the relative's role, or "" for the own person, also while a question is
        open.
        """
        layout = self._layout
        person = self._names[name]
        if not any(layout.texts(heading)) or not any(layout.texts(name)):
            return ""
        is_carer = not re.match(f"{_MEMBER}|{_CARED_FOR}|{DESCENDANT}", person)
        names_child = re.search("儿|孩|学生|child", "".join(self._own_name.parts), re.I)
        ages = self._ages_beside(heading, name)
        is_young = any(age < _YOUNGEST_CARER for age in ages)
        if is_carer and ages and names_child and not is_young:
            return person
        varies = detail != "age" and self._differs_for_one_name(heading, name)
        if is_carer and (is_young or varies):
            layout.uncertain.add(heading.name)
        else:
            self._ask_whose(heading, detail, name)
        return ""

    @property
    def _own_name(self) -> Heading:
        return next(column for column, person in self._names.items() if not person)

    def _ask_whose(self, heading: Heading, detail: str, name: Heading) -> None:
        if detail == "age":
            self._doubtful_ages.add(heading)
            return
        options = [
            Option(f"{label}的", f"That of {label}", Choices({heading.name: field}))
            for who, field in ((self._own_name, detail), (name, _RELATIVE_PREFIX + detail))
            for label in [quote_column(self._layout, who)]
        ]
        options.append(Option("别人的，不导入", "Someone else's", Choices({heading.name: ""})))
        label = f"“{heading.label}” ({heading.letter})"
        zh = f"{label}是谁的？"
        en = f"Whose is {label}?"
        self._layout.ask(Question(f"person in {heading.name}", zh, en, options))

    def _ages_beside(self, heading: Heading, name: Heading) -> set[int]:
        """Return the rough ages in a column; for a gender, in the unlabelled ones near it."""
        columns = [heading]
        if self._meanings[heading].detail == "sex":
            end = min((h.position for h in self._names if h.position > name.position), default=999)
            dated = (("", "identity_number"), ("", "birth_date"))
            columns = [
                h
                for h, m in self._meanings.items()
                if m in dated and name.position < h.position < end
            ]
        ages = set()
        for text in {text for column in columns for text in self._layout.texts(column)[:200]}:
            with suppress(Invalid):
                # An 18-character ID number contains the date of birth.
                cell = parse_birth(text[6:14] if len(text) == 18 else text)
                ages |= {self._today.year - int(day[:4]) for day in cell.plausible(self._today)[:1]}
                ages |= {cell.age} if cell.age is not None else set()
        return ages

    def _differs_for_one_name(self, heading: Heading, name: Heading) -> bool:
        """Check for adjacent rows with the same relative but different values of the detail."""
        cells = zip(self._layout.texts(name), self._layout.texts(heading), strict=True)
        return any(a[0] == b[0] and a[1] != b[1] and all(a + b) for a, b in pairwise(cells))

    def _ask_for_own_person(self, rivals: Sequence[Heading]) -> None:
        """Propose the most specific heading. The others may be helpers, or else relatives."""
        rivals = sorted(rivals, key=lambda heading: not self._meanings[heading].owner)
        question = ask_who(self._layout, "name", rivals)
        options = [
            Option(
                f"{zh}，其余是家人", f"{en}, with the others as family", Choices({h.name: "name"})
            )
            for h, (zh, en, _) in zip(rivals, question.options, strict=True)
        ]
        self._layout.ask(question._replace(options=[*question.options, *options]))

    def _assign_to_relative(self, heading: Heading, person: str, detail: str) -> None:
        self._layout.assign(heading, _RELATIVE_PREFIX + detail)
        self._layout.readings[heading.name] = f"属于{person}", f"belongs to {person}"
        self._tag_with_person(heading, person)

    def _tag_with_person(self, heading: Heading, person: str) -> None:
        """Replace a heading with one that names its person, by which rows group their cells."""
        tagged = PersonHeading(*heading)
        tagged.person = person
        self._layout.headings[self._layout.headings.index(heading)] = tagged
