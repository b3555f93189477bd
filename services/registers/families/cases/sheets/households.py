"""Sort the rows of a family table into households, and ask where the table leaves that open.

A row finds its household by its household number, or else by the name of the head (户主), or else
by its position below another row. These signs are the row's *marks*. A value is *inherited* if it
comes from the row above, through a merged cell or 同上.

In the ``_find…`` methods, ``previous`` is the household of the row above, and ``own`` is the new
household that the row starts if it joins no other. A *doubt* becomes a question to the user,
unless later rows resolve it.

A ``_find…`` method returns the household to join, or None to start ``own``.
"""

import re
from collections import defaultdict
from collections.abc import Callable, Mapping
from dataclasses import dataclass, field
from typing import Any, NamedTuple

from services.registers.families.cases.sheets.people import relatives_in
from services.registers.families.cases.sheets.relations import HEAD, is_head_word
from shared.imports.importer import ParsedRow
from shared.imports.organisations import name_key
from shared.imports.place_names import place_of
from shared.imports.questions import Question, ask_to_choose
from shared.refusal import Invalid

_SAME = "same"
_SEPARATE = "separate"
# The address of one dwelling: 中山路12号 or 3栋201, but not 东村三组.
_DOOR = re.compile(r"\d[号室栋幢]?$|[号室]$")
# An address that many households share: 东村三组 or 阳光小区, but not 中山路12号.
_AREA = re.compile("(?:[村组镇乡屯庄队]|社区|小区|街道)$")
_MAX_CANDIDATES = 5
_KINDS = {
    "blank": (
        "有些行没有写户号、户主或与户主关系。这些行与上一行是同一户吗？",
        "Some rows have no household number, head or relation. Are they in the household above?",
    ),
    "relative": (
        "有些行写了与户主关系，但看不出属于哪一户。这些行与上一行是同一户吗？",
        "Some rows give a relation, but not to which head. Do they belong to the household above?",
    ),
    "merged": (
        "有些行与上一行共用住址或电话（合并单元格或“同上”）。它们是同一户吗？",
        "Some rows share the address or phone cell of the row above. Are they one household?",
    ),
    "carer": (
        "有些行的监护人和电话都相同。它们是同一户吗？",
        "Some rows have the same guardian and phone. Are they one household?",
    ),
    "number": (
        "有的户号在相隔较远的行中再次出现。户号相同的行是同一户吗？",
        "Some household numbers return further down. Are rows with one number one household?",
    ),
}
"""The doubts that concern a whole layout, and are answered once."""


class HouseholdUnclear(Invalid):
    zh = "无法确定{row:zh}与{other:zh}是否同一户。请确认，或为每户填写不同的户编号。"
    en = (
        "It is unclear whether rows {row} and {other} are one household. Confirm that, or give "
        "each household its own number."
    )


class _Marks(NamedTuple):
    """The signs of its household in one row. Texts are normalised, and empty if absent."""

    row: ParsedRow
    number: str
    head: str
    """The head's name, or else the names of a child's parents."""
    head_id: str
    address: str
    is_head: bool
    is_relative: bool


@dataclass
class _Sheet:
    """The habits of one table, which are known once all its rows have been seen."""

    # Members' rows write the number or head again, instead of leaving it blank or merged.
    repeats_marks: bool = False
    has_heads: bool = False
    has_relatives: bool = False
    # A scope begins with a relative, so heads may stand below their relatives.
    starts_with_relative: bool = False
    lists_members: bool = False


@dataclass(eq=False)
class _Household:
    key: int
    scope: tuple[object, ...]
    last: _Marks
    number: str = ""
    head: str = ""
    head_id: str = ""
    address: str = ""
    has_head_row: bool = False
    returning: tuple[ParsedRow, ParsedRow] | None = None
    """A relative who joined by number from afar, and the row that she joined."""
    doubts: list["_Doubt"] = field(default_factory=list)
    same_carer: "_Household | None" = None
    """An earlier household with this carer and phone, until the user has said if they are one."""
    # Set by ``check_new`` once the importer has found that this family is not stored yet.
    is_new: bool = False

    def add(self, marks: _Marks) -> None:
        self.last = marks
        self.number = self.number or marks.number
        self.head = self.head or marks.head
        self.head_id = self.head_id or marks.head_id
        self.address = self.address or marks.address
        self.has_head_row |= marks.is_head

    @property
    def is_marked(self) -> bool:
        """Whether it has a number or a head column. Parents' names do not count as such a mark."""
        return bool(self.number or (self.head and "head" in self.last.row.present))

    def has_other_head(self, marks: _Marks) -> bool:
        return (
            _differ(self.head, marks.head)
            or _differ(self.head_id, marks.head_id)
            or (self.has_head_row and marks.is_head)
        )

    def is_proven(self, marks: _Marks) -> bool:
        """Check for more than a shared name or number."""
        has_both_parents = "/" in marks.head and marks.head == self.head
        is_same_door = self.address == marks.address != "" and not _AREA.search(self.address)
        return has_both_parents or is_same_door or self.head_id == marks.head_id != ""


class _Doubt(NamedTuple):
    kind: str
    row: ParsedRow
    other: ParsedRow
    applies: Callable[[], object]
    """Evaluated when all rows have been seen, as later ones may settle the doubt."""


def _differ(first: str, second: str) -> bool:
    return bool(first and second and first != second)


def _read_marks(row: ParsedRow) -> _Marks:
    values = row.values
    relatives = relatives_in(row)
    head = name_key(values["head"] or "")
    is_head = _describes_head(row, head)
    head_id = relatives.get(HEAD, {}).get("identity_number")
    if not head_id and is_head:
        head_id = values["identity_number"]
    if "head" not in row.present and not (is_head or values["household"]):
        head, head_id = _identify_by_carers(relatives)
    # A name that is merged over several rows makes only the first of them the head's row.
    is_name_inherited = "name" in row.inherited or "member" in row.inherited
    states_relation = bool(values["relation"]) or values["is_head"] is False
    return _Marks(
        row=row,
        number=name_key(values["household"] or ""),
        head=head,
        head_id=head_id or "",
        address=name_key(values["address"] or ""),
        is_head=is_head and not is_name_inherited,
        is_relative=states_relation and not is_head,
    )


def _describes_head(row: ParsedRow, head: str) -> bool:
    """Check whether the row's person is the head. A stated relation overrides the other signs."""
    values = row.values
    if values["relation"]:
        return is_head_word(values["relation"])
    if values["is_head"]:
        return True
    name = name_key(values["name"] or values["member"] or "")
    if name:
        return name == head
    return bool(head) and "head" not in row.inherited  # the row names nobody but the head


def _identify_by_carers(relatives: Mapping[str, Mapping[str, Any]]) -> tuple[str, str]:
    """Return stand-ins for the head's name and ID number, for a table that names no heads.

    >>> _identify_by_carers({"父亲": {"name": "王强"}, "母亲": {"name": "李梅"}})
    ('王强/李梅', '')
    """
    parents = (relatives.get(role, {}).get("name", "") for role in ("父亲", "母亲"))
    names = "/".join(filter(None, map(name_key, parents)))
    for role in ("父亲", "母亲", "监护人"):
        if identity_number := relatives.get(role, {}).get("identity_number"):
            return names or identity_number, identity_number
    return names, ""


class Households:
    """The households of one file. Give it every row in order, then ``check`` each household.

    Numbers and heads' names count within a scope: one sheet, section, village and hamlet.
    """

    def __init__(self) -> None:
        self._by_row: dict[tuple[str, int], _Household] = {}
        self._by_number: dict[tuple[str, str], list[_Household]] = defaultdict(list)
        self._by_head: dict[tuple[object, ...], list[_Household]] = defaultdict(list)
        self._by_carer: dict[tuple[object, ...], _Household] = {}
        self._first_numbers: dict[tuple[object, ...], str] = {}
        self._sheets: dict[str, _Sheet] = defaultdict(_Sheet)
        self._previous: _Household | None = None
        self._table: tuple[str, str] | None = None
        self._village = self._hamlet = ""
        self._restarts = 0

    def key_of(self, row: ParsedRow) -> object:
        """Place the next row, and return the key that all rows of its household share."""
        # Our own export gives each row its family's record number, so nothing is inferred.
        if record := row.values["record"]:
            return "record", record
        marks = _read_marks(row)
        sheet = self._sheets[row.sheet]
        self._enter(row)
        previous = (
            self._previous if self._previous and self._previous.scope == self._scope else None
        )
        own = _Household(len(self._by_row), self._scope, marks)
        sheet.starts_with_relative |= marks.is_relative and not previous
        household = self._find(marks, previous, own) or self._find_by_carer(marks, own)
        if household is own:
            # ``_find`` may just have begun a new scope, if the numbering restarted.
            own.scope = self._scope
            if marks.number:
                self._by_number[self._village, marks.number].append(own)
                self._first_numbers.setdefault(own.scope, marks.number)
        else:
            sheet.lists_members = True
            mark = "household" if household.number else "head"
            sheet.repeats_marks |= bool(row.values[mark]) and mark not in row.inherited
        if marks.head and not household.head:
            self._by_head[*household.scope, marks.head].append(household)
        household.add(marks)
        sheet.has_heads |= marks.is_head
        sheet.has_relatives |= marks.is_relative
        self._previous = self._by_row[row.sheet, row.number] = household
        return household.key

    def check(self, row: ParsedRow) -> None:
        """Raise HouseholdUnclear with its questions if the row's household is in doubt."""
        household = self._by_row.get((row.sheet, row.number))
        if not household:
            return
        doubts = [doubt for doubt in household.doubts if doubt.applies()]
        if doubts:
            first = doubts[0].other.place
            second = doubts[0].row.place
            error = HouseholdUnclear(field="household", row=first, other=second)
            raise error.asking(*{q.key: q for q in map(_build_question, doubts)}.values())

    def check_new(self, row: ParsedRow) -> None:
        """Ask about a shared carer, between households of which neither is stored already."""
        if own := self._by_row.get((row.sheet, row.number)):
            own.is_new = True
            if own.same_carer and own.same_carer.is_new:
                own.doubts.append(_Doubt("carer", row, own.same_carer.last.row, lambda: True))
                self.check(row)

    def lists_members(self, row: ParsedRow) -> bool:
        """Check whether the row's table has a household of several rows."""
        return self._sheets[row.sheet].lists_members

    @property
    def _scope(self) -> tuple[object, ...]:
        return self._table, self._village, self._hamlet, self._restarts

    def _enter(self, row: ParsedRow) -> None:
        """Follow the scope. A village or hamlet may stand only in its first row."""
        if self._table != (row.sheet, row.section):
            self._table = (row.sheet, row.section)
            self._village = ""
            self._hamlet = ""
        self._village = place_of(row.values["organisation"] or "") or self._village
        self._hamlet = name_key(row.values["hamlet"] or "") or self._hamlet

    def _find(
        self, marks: _Marks, previous: _Household | None, own: _Household
    ) -> _Household | None:
        """Return the earlier household of a row, or None if it starts its ``own``."""
        inherited = marks.row.inherited
        if previous and not previous.has_other_head(marks):
            is_continued = {"head", "name", "member", "size"}.intersection(inherited)
            if "household" in inherited or (
                is_continued and not _differ(marks.number, previous.number)
            ):
                return previous
        if marks.number:
            return self._find_by_number(marks, previous, own)
        if marks.head:
            return self._find_by_head(marks, previous, own)
        return self._find_by_position(marks, previous, own) if previous else None

    def _find_by_carer(self, marks: _Marks, own: _Household) -> _Household:
        """Join an earlier household with the same carer and phone, if the user has said so.

        Without an answer, note that household for ``check_new`` and return ``own``.
        """
        row = marks.row
        relatives = relatives_in(marks.row)
        carer = relatives.get("监护人") or relatives.get("成员", {})
        name = carer.get("name") or row.values["guardian"]
        phone = carer.get("phone") or row.values["phone"]
        if marks.number or not (name and phone):
            return own
        other = self._by_carer.setdefault((*self._scope, name_key(name), phone), own)
        if other is own or other.has_other_head(marks) or _differ(other.address, marks.address):
            return own
        choice = row.answers.get(_key("carer", row))
        own.same_carer = None if choice == _SEPARATE else other
        return other if choice == _SAME else own

    def _find_by_number(
        self, marks: _Marks, previous: _Household | None, own: _Household
    ) -> _Household | None:
        earlier = self._by_number[self._village, marks.number]
        # A new number starts a household. Ask only if the head is that of the row above.
        if not earlier:
            if not (previous and previous.head and marks.head) or previous.has_other_head(marks):
                return None
            moves = _differ(previous.address, marks.address)
            return None if moves else self._doubt("", previous, own)
        other = earlier[-1]
        if other.returning and marks.is_head:
            other.doubts.append(_Doubt("number", *other.returning, lambda: True))
            return None
        if other is not previous:
            return self._find_by_returning_number(marks, earlier, own)
        if not other.has_other_head(marks):
            return other
        # Adjacent rows share a number but have two heads. Ask unless address or name differ.
        is_clear = _differ(other.address, marks.address) or _differ(other.head, marks.head)
        return None if is_clear else self._doubt("", other, own, lambda: True)

    def _find_by_returning_number(
        self, marks: _Marks, earlier: list[_Household], own: _Household
    ) -> _Household | None:
        """Distinguish an unsorted list, or a sheet of members, from numbers that start again.

        In 1, 2, 3, 2 the last row joins household 2. In 1, 2, 3, 1 it may begin a new list.
        """
        other = earlier[-1]
        is_same_scope = other.scope == self._scope
        first_number = self._first_numbers[other.scope]
        is_first_number = marks.number == first_number
        # This scope has a numbering of its own if it began with the same number as the other.
        has_restarted = not is_same_scope and self._first_numbers.get(self._scope) == first_number
        is_contradicted = other.has_other_head(marks) or _differ(other.address, marks.address)
        if not is_contradicted:
            is_same_head = marks.head and marks.head == other.head and not has_restarted
            is_unsorted = is_same_scope and not is_first_number
            if other.is_proven(marks) or is_same_head or is_unsorted:
                return other
            choice = marks.row.answers.get(_key("number", marks.row))
            is_member = marks.is_relative and other.has_head_row and not has_restarted
            if is_member and not choice and (is_same_scope or len(earlier) == 1):
                # Join for now. ``_find_by_number`` asks if another head with this number follows.
                other.returning = marks.row, other.last.row
                return other
            restarts_here = is_first_number and self._scope not in self._first_numbers
            may_continue = not (has_restarted or restarts_here)
            if (is_same_scope or is_member or may_continue) and self._doubt("number", other, own):
                return other
        if is_same_scope and is_first_number:
            self._restarts += 1  # this begins a new scope
        return None

    def _find_by_head(
        self, marks: _Marks, previous: _Household | None, own: _Household
    ) -> _Household | None:
        """Place a row by its head's name, allowing for two heads who have the same name."""
        if previous and not previous.head and not marks.is_head:
            name_above = previous.last.row.values["name"]
            if name_above and name_key(name_above) == marks.head:
                return previous  # the head's own row left the column blank
        namesakes = self._by_head[*self._scope, marks.head][-_MAX_CANDIDATES:]
        candidates = [other for other in reversed(namesakes) if not other.has_other_head(marks)]
        if proven := [other for other in candidates if other.is_proven(marks)]:
            return proven[0]
        for other in candidates:
            is_adjacent = other is previous
            if _differ(other.address, marks.address):
                # Another address means another household. Only ask where the rows are adjacent
                # and the head's own row is among them.
                if not (is_adjacent and (other.has_head_row or marks.is_head)):
                    continue
            elif is_adjacent:
                # Where a household names its head only once, a repeated name may be a namesake's.
                is_named_once = "head" in other.last.row.inherited or not other.last.head
                is_unambiguous = len(candidates) == 1 or other.last.is_head or other.has_head_row
                if is_unambiguous and not is_named_once:
                    return other
            if self._doubt("", other, own):
                return other
        return None

    def _find_by_position(
        self, marks: _Marks, previous: _Household, own: _Household
    ) -> _Household | None:
        """Place a row that has neither a number nor a head's name."""
        row = marks.row
        sheet = self._sheets[marks.row.sheet]
        if marks.is_head:
            # A head starts a household, unless the rows above are proven to be her relatives.
            follows_relatives = not previous.has_head_row and previous.last.is_relative
            return previous if follows_relatives and previous.is_proven(marks) else None
        if _differ(previous.address, marks.address):
            may_live_away = marks.is_relative and previous.has_head_row
            if not may_live_away:
                return None
            return self._doubt(
                "", previous, own, lambda: sheet.lists_members and not own.has_head_row
            )
        if "address" in row.inherited and _DOOR.search(marks.address):
            return previous
        if marks.is_relative:
            return self._place_relative(marks, previous, own)
        size = previous.last.row.values["size"] or 0
        expects_members = size > 1 and not row.values["size"]
        if previous.is_marked or expects_members:
            # In a table that repeats the mark for each member, a row without one is no member.
            return self._doubt("blank", previous, own, lambda: not sheet.repeats_marks)
        shares_address = "address" in row.inherited and not _AREA.search(marks.address)
        if shares_address or "phone" in row.inherited:
            return self._doubt("merged", previous, own)
        if previous.has_head_row:
            return self._doubt("blank", previous, own, lambda: sheet.has_relatives)
        return None

    def _place_relative(
        self, marks: _Marks, previous: _Household, own: _Household
    ) -> _Household | None:
        """Join the head above. A register of children gives relations, but lists no heads."""
        sheet = self._sheets[marks.row.sheet]
        if not (previous.has_head_row or previous.is_marked):
            may_be_head = not previous.last.is_relative

            def may_belong() -> bool:
                return (sheet.has_heads or may_be_head) and not own.has_head_row

            return self._doubt("relative", previous, own, may_belong)
        if previous.is_proven(marks):
            return previous
        if not (previous.has_head_row or previous.number or "member" in marks.row.present):
            return self._doubt("relative", previous, own)

        if marks.row.number > previous.last.row.number + 1:  # her head may be hidden or skipped
            return self._doubt("", previous, own)

        def breaks_habit() -> bool:
            return sheet.repeats_marks or (sheet.starts_with_relative and not previous.is_marked)

        return self._doubt("relative", previous, own, breaks_habit, joins=True)

    def _doubt(
        self,
        kind: str,
        other: _Household,
        own: _Household,
        applies: Callable[[], object] | None = None,
        *,
        joins: bool = False,
    ) -> _Household | None:
        """Follow the user's answer. Without one, note the doubt, and join only if ``joins``.

        ``kind`` is a key of ``_KINDS``, or "" to ask about these two rows alone.
        By default the doubt ends if each household turns out to have a head of its own.
        """
        row = own.last.row
        other_row = other.last.row
        choice = row.answers.get(_key(kind, row, other_row))
        if choice in (_SAME, _SEPARATE):
            return other if choice == _SAME else None

        def lacks_second_head() -> bool:
            has_two = own.has_head_row and other.has_head_row
            return not (has_two or _differ(own.head_id, other.head_id))

        doubt = _Doubt(kind, row, other_row, applies or lacks_second_head)
        other.doubts.append(doubt)
        own.doubts.append(doubt)
        return other if joins else None


def _key(kind: str, row: ParsedRow, other: ParsedRow | None = None) -> str:
    if kind or other is None:
        return f"households: {kind}"
    return f"household of {row.reference} and {other.reference}"


def _build_question(doubt: _Doubt) -> Question:
    kind, row, other, _ = doubt
    key = _key(kind, row, other)
    first = other.place
    second = row.place
    zh, en = _KINDS.get(kind) or (
        f"{first:zh}与{second:zh}是同一户吗？",
        f"Are rows {first} and {second} one household?",
    )
    yes = ("是同一户", "Yes, one household")
    no = ("不是，各是一户", "No, separate households")
    group = None if kind else ("都是同一户", "Each pair is one household")
    return ask_to_choose(key, zh, en, {_SAME: yes, _SEPARATE: no})._replace(group=group)
