"""Sort the rows of a family table into households, and ask where the table leaves that open."""

import re
from collections import defaultdict
from collections.abc import Callable
from dataclasses import dataclass, field
from typing import NamedTuple

from services.registers.families.cases.sheets.people import relatives_in
from services.registers.families.cases.sheets.relations import HEAD, is_head_word
from shared.imports.importer import ParsedRow
from shared.imports.organisations import name_key
from shared.imports.place_names import place_of
from shared.imports.questions import Question, ask_to_choose
from shared.refusal import Invalid

_SAME = "same"
_SEPARATE = "separate"
_DOOR = re.compile(r"\d[号室栋幢]?$|[号室]$")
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

    repeats_marks: bool = False
    has_heads: bool = False
    has_relatives: bool = False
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
    name = name_key(values["name"] or values["member"] or "")
    head = name_key(values["head"] or "")
    relation = values["relation"] or ""
    is_named_head = head and (name == head or not (name or "head" in row.inherited))
    is_head = is_head_word(relation) if relation else bool(is_named_head or values["is_head"])
    head_id = relatives.get(HEAD, {}).get("identity_number") or (
        is_head and values["identity_number"]
    )
    if "head" not in row.present and not (is_head or values["household"]):
        parents = (relatives.get(role, {}).get("name", "") for role in ("父亲", "母亲"))
        head = "/".join(filter(None, map(name_key, parents)))
        carers = (relatives.get(role, {}) for role in ("父亲", "母亲", "监护人"))
        head_id = next(filter(None, (carer.get("identity_number") for carer in carers)), "")
        head = head or head_id or ""
    return _Marks(
        row,
        name_key(values["household"] or ""),
        head,
        head_id or "",
        name_key(values["address"] or ""),
        is_head and "name" not in row.inherited and "member" not in row.inherited,
        (bool(relation) or values["is_head"] is False) and not is_head,
    )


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
        is_clear = _differ(other.address, marks.address) or _differ(other.head, marks.head)
        return None if is_clear else self._doubt("", other, own, lambda: True)

    def _find_by_returning_number(
        self, marks: _Marks, earlier: list[_Household], own: _Household
    ) -> _Household | None:
        """Distinguish an unsorted list, or a sheet of members, from numbers that start again."""
        other = earlier[-1]
        is_near = other.scope == self._scope
        first = self._first_numbers[other.scope]
        restarts = marks.number == first
        has_restarted = not is_near and self._first_numbers.get(self._scope) == first
        if not (other.has_other_head(marks) or _differ(other.address, marks.address)):
            is_same_head = marks.head and marks.head == other.head and not has_restarted
            if other.is_proven(marks) or is_same_head or (is_near and not restarts):
                return other
            choice = marks.row.answers.get(_key("number", marks.row))
            is_member = marks.is_relative and other.has_head_row and not has_restarted
            if is_member and not choice and (is_near or len(earlier) == 1):
                other.returning = marks.row, other.last.row
                return other
            may_continue = not (
                has_restarted or (restarts and self._scope not in self._first_numbers)
            )
            if (is_near or is_member or may_continue) and self._doubt("number", other, own):
                return other
        self._restarts += is_near and restarts
        return None

    def _find_by_head(
        self, marks: _Marks, previous: _Household | None, own: _Household
    ) -> _Household | None:
        above = previous.last.row.values["name"] if previous and not previous.head else None
        if above and name_key(above) == marks.head and not marks.is_head:
            return previous  # the head's own row left the column blank
        namesakes = self._by_head[*self._scope, marks.head][-_MAX_CANDIDATES:]
        candidates = [other for other in reversed(namesakes) if not other.has_other_head(marks)]
        if proven := [other for other in candidates if other.is_proven(marks)]:
            return proven[0]
        for other in candidates:
            moves = _differ(other.address, marks.address)
            if other is previous and not moves:
                is_named_once = "head" in other.last.row.inherited or not other.last.head
                if not is_named_once and (
                    len(candidates) == 1 or other.last.is_head or other.has_head_row
                ):
                    return other
            elif moves and not (other is previous and (other.has_head_row or marks.is_head)):
                continue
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
            is_late = not previous.has_head_row and previous.last.is_relative
            return previous if is_late and previous.is_proven(marks) else None
        if _differ(previous.address, marks.address):
            is_away = marks.is_relative and previous.has_head_row
            return (
                self._doubt("", previous, own, lambda: sheet.lists_members and not own.has_head_row)
                if is_away
                else None
            )
        if "address" in row.inherited and _DOOR.search(marks.address):
            return previous
        if marks.is_relative:
            return self._place_relative(marks, previous, own)
        size = previous.last.row.values["size"] or 0
        if previous.is_marked or (size > 1 and not row.values["size"]):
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
