"""Decide whom each column of a family table describes, and which columns mark its households."""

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
from shared.imports.dates import numeral_to_digits
from shared.imports.headings import is_serial_heading, normalise_heading
from shared.imports.layout import Heading, Layout
from shared.imports.questions import Option, Question, ask_to_choose
from shared.imports.reading.lines import sort_again
from shared.imports.reading.other_people import ask_who, quote_column
from shared.refusal import Invalid

_SUBJECT = "对象"
_MEMBER = "成员"
_RELATIVE = "relative_"
_OWNERS = {
    _SUBJECT: "(?:结对|受助|被?帮扶|关爱|慰问|走访|服务|[资补]助)?"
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
_SIZE = re.compile("(?:家庭|户籍?|全家)总?(?:人口数?|人数|成员数)|人口数?|householdsize")
_HAMLET = re.compile("组别?|村民小组|村组|自然村|小组")
_TICK = re.compile("^是否(?:为|是|属于|享受|纳入|患有?)?")
_HELPER = re.compile(
    "(?:干部|领导|执委|网格员|志愿者|责任人|(?:爱心|代理|结对|临时)(?:妈妈|家长|人士?)|帮扶[人者]|社工)"
    "(?!.*(?:儿童|对象|学生|家庭|户))"
)
"""An upper heading about whoever helps the family, unlike 爱心妈妈结对儿童 or 干部联系户."""
_CARER = re.compile("(?:照[看顾料护管]|看[护管]|[抚代寄]养|监护)[人者]|谁(?:[照看抚监带]|生活|住)")
_KIN = re.compile("家|成员|人口|亲属")
_PRIVATE_DETAILS = ("identity_number", "birth_date", "sex", "age")
_YOUNGEST_CARER = 20


class PersonHeading(Heading):
    """A column about someone other than the row's own person, such as 父亲 or 成员2."""

    person = ""


class _Meaning(NamedTuple):
    """The person whom a heading names, if any, and the detail that it holds."""

    owner: str
    detail: str


def interpret(layouts: Sequence[Layout], today: date) -> None:
    """Correct the proposed meanings of all tables. See ``Importer``."""
    for layout in layouts:
        if layout.headings_of("record"):
            continue
        proposed = dict(layout.fields)
        layout.findings = " ".join([*layout.titles, *(item.name for item in layout.headings)])
        _People(layout, today).assign()
        _assign_ticks(layout)
        if layout.fields != proposed:  # a line with only a newly known column is a record
            sort_again(layout, COLUMNS)
        _assign_household_marks(layout)
        layout.offers += offer_adults(layout) if layout.is_on_page else ()
        layout.offers += (*propose_inexact(layout, "types"), *propose_inexact(layout, "more_types"))
    if any("types" in layout.stated for layout in layouts):
        for layout in layouts:  # ask about the rows of a sheet whose name states no situation
            layout.section_fields.update(["types"] * (not layout.headings_of("types")))


def ticked_type(heading: Heading) -> str | None:
    """Return the situation in a heading such as 是否低保."""
    return type_named(_TICK.sub("", normalise_heading("".join(heading.parts[-1:]))))


def _is_yes_or_no(text: str) -> bool:
    with suppress(Invalid):
        return parse_yes_no(text) in (True, False)
    return False


def _assign_ticks(layout: Layout) -> None:
    """Find tick columns. One with other texts too counts only if nothing else gives situations."""
    has_types = "types" in {*layout.fields.values(), *layout.stated, *layout.choices.constants}
    for heading in filter(ticked_type, layout.headings_of("")):
        ticks = [*map(_is_yes_or_no, filter(has_text, set(layout.texts(heading))))]
        if any(ticks) and (all(ticks) or not has_types):
            layout.assign(heading, "type_tick")
            layout.readings[heading.name] = FAMILY_TYPES[ticked_type(heading) or "other"]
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
    spans = [b > a + 1 and second <= first + 1 for (a, first), (b, second) in steps]
    repeats = any(first == second for (_, first), (_, second) in pairwise(numbered))
    has_marks = layout.headings_of("relation") or layout.headings_of("head")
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


def _list_of_helpers(layout: Layout) -> list[Heading]:
    """List the columns about helpers. A program's table that names nobody else is about them."""
    helpers = [item for item in layout.headings if any(map(_is_about_helper, item.parts[:-1]))]
    others = (_read_heading(item, "") for item in layout.headings if item not in helpers)
    names_another = any(meaning and meaning.detail == "name" for meaning in others)
    return helpers if layout.is_on_page or names_another else []


def _is_about_helper(group: str) -> bool:
    return bool(_HELPER.search(group)) and not group.startswith(("被", "受"))


def _owner_in(text: str) -> tuple[str, str]:
    """Split 家庭成员二姓名 into 成员2 and 姓名."""
    for owner, words in _OWNERS.items():
        if match := re.match(f"({words})(?:{_NUMBER})?(?:(?:基本)?(?:信息|情况)$|的)?", text):
            return (owner or match[1]) + numeral_to_digits(match[2] or ""), text[match.end() :]
    return "", text


def _read_heading(heading: Heading, field: str) -> _Meaning | None:
    *groups, title = [*map(normalise_heading, heading.parts)] or [""]
    owner, rest = _owner_in(re.sub(r"^(.+)\((\D+)\)$", r"\2\1", title))
    if owner and title.endswith(("情况", "信息")) and not rest:
        return None
    for group_owner, remainder in map(_owner_in, reversed(groups)):
        owner = owner or ("" if remainder else group_owner)
    for detail, words in _DETAILS.items():
        if match := re.fullmatch(f"(?:{words})(?:{_NUMBER})?", rest or ("姓名" if owner else "")):
            is_to_head = detail == "relation" and HEAD in rest and owner == HEAD
            if match[1] and detail == "phone" and not owner:
                return None
            suffix = match[1] or ""
            return _Meaning(
                "" if is_to_head else (owner or _MEMBER * bool(suffix)) + suffix, detail
            )
    if field == "guardian":
        return _Meaning("监护人", "name")
    return _Meaning("", field) if field in PERSON_FIELDS else None


class _People:
    """The people in each row of one table: the row's own person, the head, and relatives."""

    def __init__(self, layout: Layout, today: date) -> None:
        self._layout = layout
        self._today = today
        self._meanings = dict(self._read_meanings())
        self._names: dict[Heading, str] = {}
        """The name columns, each with its person. The row's own person is ""."""
        self._own_owners = {_SUBJECT}
        self._doubtful_ages: set[Heading] = set()
        """Columns that stay unused, so that no child becomes an adult by another's age."""

    def assign(self) -> None:
        if not self._find_names():
            return
        self._ask_for_carer()
        details = dict(self._list_details())
        reachable = {p for p, detail in details.values() if detail in ("phone", "identity_number")}
        for heading, (person, detail) in details.items():
            if person == "":
                self._layout.assign(heading, detail)
            elif person and (person in self._names.values() or person in reachable):
                self._give(heading, person, detail)
            else:
                self._layout.assign(heading, "")
        described = {person for person, _ in details.values()}
        for heading, person in self._names.items():
            if person == HEAD and not self._layout.is_chosen(heading):
                self._layout.assign(heading, "head")
            elif person == "监护人" and person not in described:
                self._layout.assign(heading, "guardian")
                self._tag(heading, person)
            elif person:
                self._give(heading, person, "name")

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

    def _read_meanings(self) -> Iterator[tuple[Heading, _Meaning]]:
        layout = self._layout
        of_helpers = _list_of_helpers(layout)
        for heading in layout.headings:
            field = layout.fields.get(heading.name, "")
            meaning = _read_heading(heading, field)
            if layout.is_chosen(heading):
                owner = meaning.owner if meaning else ""
                detail = field.removeprefix(_RELATIVE)
                if field in ("name", "member", "head"):
                    yield heading, _Meaning(HEAD if field == "head" else _SUBJECT, "name")
                elif field in PERSON_FIELDS:
                    yield heading, _Meaning(_SUBJECT, field)
                elif detail in PERSON_FIELDS or (field == "guardian" and meaning):
                    owner = "" if owner == _SUBJECT else owner
                    yield heading, _Meaning(owner, "name" if field == "guardian" else detail)
            elif meaning and heading in of_helpers:
                layout.assign(heading, "")
                layout.covered.add(heading.name)
            elif meaning and (field in ("", "head", "member", "guardian", *PERSON_FIELDS)):
                texts = [text for text in layout.texts(heading) if has_text(text) and text != "无"]
                is_bare = not field and not re.search("名|name", heading.name, re.I)
                is_guessed = is_bare and meaning.detail == "name"
                if meaning.owner and len(heading.parts) == 1 and not is_guessed:
                    layout.covered.add(heading.name)  # 父亲电话 leaves nothing to infer
                if not is_guessed or self._holds_names(texts):
                    yield heading, meaning

    @staticmethod
    def _holds_names(texts: Sequence[str]) -> bool:
        """Check a column headed only 母亲 or 家庭成员, which may as well describe or count them."""
        names = (
            text for text in texts if lists_names(text) and not re.search("务工|在家|外出", text)
        )
        return 2 * sum(1 for _ in names) > len(texts)

    def _find_names(self) -> bool:
        """Choose the name column of the row's own person. Returns False if there is none."""
        layout = self._layout
        owners = {
            h: meaning.owner for h, meaning in self._meanings.items() if meaning.detail == "name"
        }
        is_relative = [
            h for h in owners if layout.is_chosen(h) and _RELATIVE in layout.fields[h.name]
        ]

        def named(*wanted: str) -> list[Heading]:
            return [h for h, owner in owners.items() if owner in wanted and h not in is_relative]

        own = named(_SUBJECT, "")
        members = named(_MEMBER)
        heads = named(HEAD)
        may_be_kin = all(_KIN.search(h.label) for h in own if h.parts[1:])
        if chosen := [heading for heading in own if layout.is_chosen(heading)]:
            own = chosen
        elif heads and len(own) > 1 and may_be_kin and not named(_SUBJECT):
            own = []
        elif len({tuple(texts) for texts in map(layout.texts, own) if any(texts)}) > 1:
            self._ask_for_own_person(own)
            own = own[:1]
        field = "name"
        if not own and len(members) == 1 and self._has_a_row_per_member(members[0], owners):
            own = members
            field = "member"
            self._own_owners.add(_MEMBER)
        elif not own:
            own = heads or named(f"{_SUBJECT}1") or named(f"{_MEMBER}1")
            self._own_owners = {owners[heading] for heading in own}
        for heading, owner in owners.items():
            person = owner if owner not in ("", _SUBJECT) else _MEMBER
            is_taken = person in self._names.values()
            self._names[heading] = (
                "" if heading in own else person + f" {heading.letter}" * is_taken
            )
        for heading in own:
            layout.assign(heading, field)
        return bool(own)

    def _has_a_row_per_member(self, heading: Heading, owners: dict[Heading, str]) -> bool:
        is_alone = not any(re.search(r"\d", owner) or not owner for owner in owners.values())
        texts = self._layout.texts(heading)
        return is_alone and all(split_people(text) == [(text, "")] for text in texts if text)

    def _person_of(self, heading: Heading, meaning: _Meaning) -> str | None:
        """Return whom a detail describes: by its heading, or else by the name to its left."""
        left = [name for name in self._names if name.position < heading.position]
        nearest = self._names[left[-1]] if left else ""
        if meaning.owner in self._own_owners:
            return ""
        if meaning.owner == _SUBJECT:
            return nearest or None
        if meaning.owner:
            return nearest if nearest.startswith(f"{meaning.owner} ") else meaning.owner
        if self._layout.is_chosen(heading):
            return nearest or next(filter(None, self._names.values()), _MEMBER)
        return self._person_by_position(heading, meaning, left)

    def _person_by_position(
        self, heading: Heading, meaning: _Meaning, left: Sequence[Heading]
    ) -> str | None:
        nearest = self._names[left[-1]] if left else ""
        if not nearest:
            rivals = (_Meaning(owner, meaning.detail) for owner in self._own_owners)
            others = [name for name, person in self._names.items() if person]
            if others and any(map([*self._meanings.values()].count, rivals)):
                self._ask_whose(heading, meaning.detail, others[0])
            return ""
        hers = {_Meaning(owner, meaning.detail) for owner in ("", *self._own_owners)}
        is_repeated = sum(other in hers for other in self._meanings.values()) > 1
        if meaning.detail == "relation":
            is_own = nearest == HEAD or (HEAD in heading.name and _MEMBER not in nearest)
            return "" if is_own else self._judge_relation(heading, left[-1])
        if is_repeated or (meaning.detail != "phone" and "" not in map(self._names.get, left)):
            return nearest
        if meaning.detail in _PRIVATE_DETAILS:
            return self._judge(heading, meaning.detail, left[-1])
        if heading.position == left[-1].position + 1 or meaning.detail == "phone":
            self._layout.uncertain.add(heading.name)
        return ""

    def _judge_relation(self, heading: Heading, name: Heading) -> str | None:
        """Leave out 奶奶 after a column of fathers. A page asks, if nothing else settles it."""
        layout = self._layout
        person = self._names[name]
        roles = filter(is_likely_adult, set(layout.texts(heading)))
        differs = any(person[0] not in (_owner_in(role)[0] or role) for role in roles)
        if not (differs and re.match(ELDER, person)):
            return person
        if layout.is_on_page and not layout.questions:
            self._ask_whose(heading, "relation", name)
        return None

    def _judge(self, heading: Heading, detail: str, name: Heading) -> str:
        """Decide by the ages whether a detail after a relative's name is hers, or ask."""
        layout = self._layout
        person = self._names[name]
        if not any(layout.texts(heading)) or not any(layout.texts(name)):
            return ""
        is_carer = not re.match(f"{_MEMBER}|{_SUBJECT}|{DESCENDANT}", person)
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
            for who, field in ((self._own_name, detail), (name, _RELATIVE + detail))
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
                cell = parse_birth(text[6:14] if len(text) == 18 else text)
                ages |= {self._today.year - int(day[:4]) for day in cell.plausible(self._today)[:1]}
                ages |= {cell.age} if cell.age is not None else set()
        return ages

    def _differs_for_one_name(self, heading: Heading, name: Heading) -> bool:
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

    def _give(self, heading: Heading, person: str, detail: str) -> None:
        self._layout.assign(heading, _RELATIVE + detail)
        self._layout.readings[heading.name] = f"属于{person}", f"belongs to {person}"
        self._tag(heading, person)

    def _tag(self, heading: Heading, person: str) -> None:
        tagged = PersonHeading(*heading)
        tagged.person = person
        self._layout.headings[self._layout.headings.index(heading)] = tagged
