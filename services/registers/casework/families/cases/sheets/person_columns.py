"""Decide whom each column of a family table describes.

One row can describe several people:

    儿童姓名 | 性别 | 父亲姓名 | 父亲电话

The child is the row's own person. A heading that names nobody, such as 性别, is judged by the name
column to its left. Where that leaves doubt, the user is asked.
"""

import re
from collections.abc import Iterator, Sequence
from contextlib import suppress
from datetime import date
from itertools import pairwise

from services.registers.casework.families.cases.sheets.columns import PERSON_FIELDS
from services.registers.casework.families.cases.sheets.headings import (
    CARED_FOR,
    MEMBER,
    RELATIVE_PREFIX,
    HeadingMeaning,
    chosen_meaning,
    list_helper_columns,
    read_heading,
    split_owner,
)
from services.registers.casework.families.cases.sheets.relations import (
    DESCENDANT,
    ELDER,
    HEAD,
    is_likely_adult,
    lists_names,
    split_people,
)
from shared.imports.births import parse_birth
from shared.imports.choices import Choices
from shared.imports.columns import has_text
from shared.imports.layout import Heading, Layout
from shared.imports.questions import Option, Question, ask_to_choose
from shared.imports.reading.other_people import ask_who
from shared.imports.reading.person_headings import quote_column
from shared.refusal import Invalid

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


class PersonColumns:
    """The people in each row of one table: the row's own person, the head, and relatives."""

    def __init__(self, layout: Layout, today: date) -> None:
        self._layout = layout
        self._today = today
        self._meanings = dict(self._read_meanings())
        self._names: dict[Heading, str] = {}
        """The name columns, each with its person. The row's own person is ""."""
        self._own_owners = {CARED_FOR}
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
        if "监护人" in self._names.values():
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

    def _read_meanings(self) -> Iterator[tuple[Heading, HeadingMeaning]]:
        """Yield the columns about the family's people, and mark those about helpers as unused."""
        layout = self._layout
        of_helpers = list_helper_columns(layout)
        for heading in layout.headings:
            field = layout.fields.get(heading.name, "")
            meaning = read_heading(heading, field)
            if layout.is_chosen(heading):
                if chosen := chosen_meaning(field, meaning):
                    yield heading, chosen
            elif meaning and heading in of_helpers:
                layout.assign(heading, "")
                layout.needs_no_proposal.add(heading.name)
            elif meaning and self._accept_meaning(heading, field, meaning):
                yield heading, meaning

    def _accept_meaning(self, heading: Heading, field: str, meaning: HeadingMeaning) -> bool:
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
            layout.needs_no_proposal.add(heading.name)  # 父亲电话 leaves nothing to infer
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
            person = MEMBER if owner in ("", CARED_FOR) else owner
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
            if layout.is_chosen(heading) and RELATIVE_PREFIX in layout.fields[heading.name]
        ]

        def columns_of(*people: str) -> list[Heading]:
            return [
                heading
                for heading, owner in owners.items()
                if owner in people and heading not in chosen_as_relatives
            ]

        own = columns_of(CARED_FOR, "")
        if chosen := [heading for heading in own if layout.is_chosen(heading)]:
            return chosen, "name"
        # Several plain 姓名 beside 户主 are the head's relatives, if their upper headings allow it.
        heads = columns_of(HEAD)
        may_be_kin = all(_KIN.search(heading.label) for heading in own if len(heading.parts) > 1)
        are_relatives = heads and len(own) > 1 and may_be_kin and not columns_of(CARED_FOR)
        if own and not are_relatives:
            distinct_contents = {tuple(texts) for texts in map(layout.texts, own) if any(texts)}
            if len(distinct_contents) > 1:
                self._ask_for_own_person(own)
                own = own[:1]
            return own, "name"
        members = columns_of(MEMBER)
        if len(members) == 1 and self._has_a_row_per_member(members[0], owners):
            self._own_owners.add(MEMBER)
            return members, "member"
        own = heads or columns_of(f"{CARED_FOR}1") or columns_of(f"{MEMBER}1")
        self._own_owners = {owners[heading] for heading in own}
        return own, "name"

    def _has_a_row_per_member(self, heading: Heading, owners: dict[Heading, str]) -> bool:
        is_alone = not any(re.search(r"\d", owner) or not owner for owner in owners.values())
        texts = self._layout.texts(heading)
        return is_alone and all(split_people(text) == [(text, "")] for text in texts if text)

    def _person_of(self, heading: Heading, meaning: HeadingMeaning) -> str | None:
        """Return whom a detail describes: by its heading, or else by the name to its left."""
        left = [name for name in self._names if name.position < heading.position]
        nearest = self._names[left[-1]] if left else ""
        if meaning.owner in self._own_owners:
            return ""
        if meaning.owner == CARED_FOR:
            return nearest or None
        if meaning.owner:
            return nearest if nearest.startswith(f"{meaning.owner} ") else meaning.owner
        if self._layout.is_chosen(heading):
            return nearest or next(filter(None, self._names.values()), MEMBER)
        return self._person_by_position(heading, meaning, left)

    def _person_by_position(
        self, heading: Heading, meaning: HeadingMeaning, left: Sequence[Heading]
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
            is_own = nearest == HEAD or (HEAD in heading.name and MEMBER not in nearest)
            return "" if is_own else self._judge_relation(heading, name_column)
        is_repeated = self._count_columns(detail, {"", *self._own_owners}) > 1
        is_before_own_name = all(self._names[name] for name in left)
        if is_repeated or (detail != "phone" and is_before_own_name):
            return nearest
        if detail in _PRIVATE_DETAILS:
            return self._judge_by_ages(heading, detail, name_column)
        if heading.position == name_column.position + 1 or detail == "phone":
            self._layout.needs_proposal.add(heading.name)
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
        differs = any(person[0] not in (split_owner(role)[0] or role) for role in roles)
        if not (differs and re.match(ELDER, person)):
            return person
        if not layout.questions:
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
        is_carer = not re.match(f"{MEMBER}|{CARED_FOR}|{DESCENDANT}", person)
        names_child = re.search("儿|孩|学生|child", "".join(self._own_name.parts), re.I)
        ages = self._ages_beside(heading, name)
        is_young = any(age < _YOUNGEST_CARER for age in ages)
        if is_carer and ages and names_child and not is_young:
            return person
        varies = detail != "age" and self._differs_for_one_name(heading, name)
        if is_carer and (is_young or varies):
            layout.needs_proposal.add(heading.name)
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
            for who, field in ((self._own_name, detail), (name, RELATIVE_PREFIX + detail))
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
        self._layout.assign(heading, RELATIVE_PREFIX + detail)
        self._layout.column_wordings[heading.name] = f"属于{person}", f"belongs to {person}"
        self._tag_with_person(heading, person)

    def _tag_with_person(self, heading: Heading, person: str) -> None:
        """Replace a heading with one that names its person, by which rows group their cells."""
        tagged = PersonHeading(*heading)
        tagged.person = person
        self._layout.headings[self._layout.headings.index(heading)] = tagged
