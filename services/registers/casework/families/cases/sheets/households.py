"""Sort the rows of a family table into households, and ask where the table leaves that open.

A row finds its household by its household number, or else by the name of the head (户主), or else
by its position below another row. A doubt becomes a question to the user, unless later rows resolve
it.
"""

import re
from collections import defaultdict
from collections.abc import Callable
from dataclasses import dataclass, field

from services.registers.casework.families.cases.sheets.household_clues import (
    Clues,
    contradict,
    read_clues,
)
from services.registers.casework.families.cases.sheets.household_questions import (
    PAIR,
    SAME,
    SEPARATE,
    HouseholdDoubt,
    HouseholdUnclear,
    build_question,
    question_key,
)
from services.registers.casework.families.cases.sheets.people import relatives_in
from shared.imports.importer import ParsedRow
from shared.imports.organisations import name_key
from shared.imports.place_names import place_of

# The address of one dwelling: 中山路12号 or 3栋201, but not 东村三组.
_DOOR = re.compile(r"\d[号室栋幢]?$|[号室]$")
# An address that many households share: 东村三组 or 阳光小区, but not 中山路12号.
_AREA = re.compile("(?:[村组镇乡屯庄队]|社区|小区|街道)$")
_MAX_CANDIDATES = 5


@dataclass
class _TableHabits:
    """The habits of one table, which are known once all its rows have been seen."""

    # Members' rows write the number or head again, instead of leaving it blank or merged.
    repeats_identifier: bool = False
    has_heads: bool = False
    has_relatives: bool = False
    # A scope begins with a relative, so heads may stand below their relatives.
    starts_with_relative: bool = False
    lists_members: bool = False


@dataclass(eq=False)
class _Household:
    key: int
    scope: tuple[object, ...]
    last: Clues
    number: str = ""
    head: str = ""
    head_id: str = ""
    address: str = ""
    has_head_row: bool = False
    returning: tuple[ParsedRow, ParsedRow] | None = None
    """A relative who joined by number from afar, and the row that she joined."""
    doubts: list["HouseholdDoubt"] = field(default_factory=list)
    same_carer: "_Household | None" = None
    """An earlier household with this carer and phone, until the user has said if they are one."""
    # Set by ``check_new`` once the importer has found that this family is not stored yet.
    is_new: bool = False

    def add(self, clues: Clues) -> None:
        self.last = clues
        self.number = self.number or clues.number
        self.head = self.head or clues.head
        self.head_id = self.head_id or clues.head_id
        self.address = self.address or clues.address
        self.has_head_row |= clues.is_head

    @property
    def is_identified(self) -> bool:
        """Whether it has a number or a head column. Parents' names do not count."""
        return bool(self.number or (self.head and "head" in self.last.row.present))

    def has_other_head(self, clues: Clues) -> bool:
        return (
            contradict(self.head, clues.head)
            or contradict(self.head_id, clues.head_id)
            or (self.has_head_row and clues.is_head)
        )

    def is_proven(self, clues: Clues) -> bool:
        """Check for more than a shared name or number."""
        has_both_parents = "/" in clues.head and clues.head == self.head
        is_same_door = self.address == clues.address != "" and not _AREA.search(self.address)
        return has_both_parents or is_same_door or self.head_id == clues.head_id != ""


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
        self._sheets: dict[str, _TableHabits] = defaultdict(_TableHabits)
        self._previous: _Household | None = None
        self._table: tuple[str, str] | None = None
        self._village = self._hamlet = ""
        self._restarts = 0

    def key_of(self, row: ParsedRow) -> object:
        """Take the next row, and return the key that all rows of its household share."""
        # Our own export gives each row its family's record number, so nothing is inferred.
        if record := row.values["record"]:
            return "record", record
        clues = read_clues(row)
        sheet = self._sheets[row.sheet]
        self._enter(row)
        previous = (
            self._previous if self._previous and self._previous.scope == self._scope else None
        )
        own = _Household(len(self._by_row), self._scope, clues)
        sheet.starts_with_relative |= clues.is_relative and not previous
        household = self._find(clues, previous, own) or self._find_by_carer(clues, own)
        if household is own:
            # ``_find`` may just have begun a new scope, if the numbering restarted.
            own.scope = self._scope
            if clues.number:
                self._by_number[self._village, clues.number].append(own)
                self._first_numbers.setdefault(own.scope, clues.number)
        else:
            sheet.lists_members = True
            identifier = "household" if household.number else "head"
            sheet.repeats_identifier |= (
                bool(row.values[identifier]) and identifier not in row.inherited
            )
        if clues.head and not household.head:
            self._by_head[*household.scope, clues.head].append(household)
        household.add(clues)
        sheet.has_heads |= clues.is_head
        sheet.has_relatives |= clues.is_relative
        self._previous = self._by_row[row.sheet, row.number] = household
        return household.key

    def check(self, row: ParsedRow) -> None:
        """Raise HouseholdUnclear with its questions if the row's household is in doubt."""
        household = self._by_row.get((row.sheet, row.number))
        if not household:
            return
        doubts = [doubt for doubt in household.doubts if doubt.applies()]
        if doubts:
            first = doubts[0].other.location
            second = doubts[0].row.location
            error = HouseholdUnclear(field="household", row=first, other=second)
            raise error.asking(*{q.key: q for q in map(build_question, doubts)}.values())

    def check_new(self, row: ParsedRow) -> None:
        """Ask about a shared carer, between households of which neither is stored already."""
        if own := self._by_row.get((row.sheet, row.number)):
            own.is_new = True
            if own.same_carer and own.same_carer.is_new:
                own.doubts.append(
                    HouseholdDoubt("carer", row, own.same_carer.last.row, lambda: True)
                )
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
        self, clues: Clues, previous: _Household | None, own: _Household
    ) -> _Household | None:
        """Return the earlier household that a row joins, or None if it starts its ``own``.

        ``previous`` is the household of the row above. The other finders take the same arguments.
        """
        inherited = clues.row.inherited
        if previous and not previous.has_other_head(clues):
            is_continued = {"head", "name", "member", "size"}.intersection(inherited)
            if "household" in inherited or (
                is_continued and not contradict(clues.number, previous.number)
            ):
                return previous
        if clues.number:
            return self._find_by_number(clues, previous, own)
        if clues.head:
            return self._find_by_head(clues, previous, own)
        return self._find_by_position(clues, previous, own) if previous else None

    def _find_by_carer(self, clues: Clues, own: _Household) -> _Household:
        """Join an earlier household with the same carer and phone, if the user has said so.

        Without an answer, note that household for ``check_new`` and return ``own``.
        """
        row = clues.row
        relatives = relatives_in(clues.row)
        carer = relatives.get("监护人") or relatives.get("成员", {})
        name = carer.get("name") or row.values["guardian"]
        phone = carer.get("phone") or row.values["phone"]
        if clues.number or not (name and phone):
            return own
        other = self._by_carer.setdefault((*self._scope, name_key(name), phone), own)
        if other is own or other.has_other_head(clues) or contradict(other.address, clues.address):
            return own
        choice = row.answers.get(question_key("carer", row))
        own.same_carer = None if choice == SEPARATE else other
        return other if choice == SAME else own

    def _find_by_number(
        self, clues: Clues, previous: _Household | None, own: _Household
    ) -> _Household | None:
        earlier = self._by_number[self._village, clues.number]
        # A new number starts a household. Ask only if the head is that of the row above.
        if not earlier:
            if not (previous and previous.head and clues.head) or previous.has_other_head(clues):
                return None
            moves = contradict(previous.address, clues.address)
            return None if moves else self._join_or_ask(PAIR, previous, own)
        other = earlier[-1]
        if other.returning and clues.is_head:
            other.doubts.append(HouseholdDoubt("number", *other.returning, lambda: True))
            return None
        if other is not previous:
            return self._find_by_returning_number(clues, earlier, own)
        if not other.has_other_head(clues):
            return other
        # Adjacent rows share a number but have two heads. Ask unless address or name differ.
        is_clear = contradict(other.address, clues.address) or contradict(other.head, clues.head)
        return None if is_clear else self._join_or_ask(PAIR, other, own, lambda: True)

    def _find_by_returning_number(
        self, clues: Clues, earlier: list[_Household], own: _Household
    ) -> _Household | None:
        """Distinguish an unsorted list, or a sheet of members, from numbers that start again.

        In 1, 2, 3, 2 the last row joins household 2. In 1, 2, 3, 1 it may begin a new list.
        """
        other = earlier[-1]
        is_same_scope = other.scope == self._scope
        first_number = self._first_numbers[other.scope]
        is_first_number = clues.number == first_number
        # This scope has a numbering of its own if it began with the same number as the other.
        has_restarted = not is_same_scope and self._first_numbers.get(self._scope) == first_number
        is_contradicted = other.has_other_head(clues) or contradict(other.address, clues.address)
        if not is_contradicted:
            is_same_head = clues.head and clues.head == other.head and not has_restarted
            is_unsorted = is_same_scope and not is_first_number
            if other.is_proven(clues) or is_same_head or is_unsorted:
                return other
            choice = clues.row.answers.get(question_key("number", clues.row))
            is_member = clues.is_relative and other.has_head_row and not has_restarted
            if is_member and not choice and (is_same_scope or len(earlier) == 1):
                # Join for now. ``_find_by_number`` asks if another head with this number follows.
                other.returning = clues.row, other.last.row
                return other
            restarts_here = is_first_number and self._scope not in self._first_numbers
            may_continue = not (has_restarted or restarts_here)
            if (is_same_scope or is_member or may_continue) and self._join_or_ask(
                "number", other, own
            ):
                return other
        if is_same_scope and is_first_number:
            self._restarts += 1  # this begins a new scope
        return None

    def _find_by_head(
        self, clues: Clues, previous: _Household | None, own: _Household
    ) -> _Household | None:
        """Find a household by its head's name, allowing for two heads who have the same name."""
        if previous and not previous.head and not clues.is_head:
            name_above = previous.last.row.values["name"]
            if name_above and name_key(name_above) == clues.head:
                return previous  # the head's own row left the column blank
        namesakes = self._by_head[*self._scope, clues.head][-_MAX_CANDIDATES:]
        candidates = [other for other in reversed(namesakes) if not other.has_other_head(clues)]
        if proven := [other for other in candidates if other.is_proven(clues)]:
            return proven[0]
        for other in candidates:
            is_adjacent = other is previous
            if contradict(other.address, clues.address):
                # Another address means another household. Only ask where the rows are adjacent
                # and the head's own row is among them.
                if not (is_adjacent and (other.has_head_row or clues.is_head)):
                    continue
            elif is_adjacent:
                # Where a household names its head only once, a repeated name may be a namesake's.
                is_named_once = "head" in other.last.row.inherited or not other.last.head
                is_unambiguous = len(candidates) == 1 or other.last.is_head or other.has_head_row
                if is_unambiguous and not is_named_once:
                    return other
            if self._join_or_ask(PAIR, other, own):
                return other
        return None

    def _find_by_position(
        self, clues: Clues, previous: _Household, own: _Household
    ) -> _Household | None:
        """Find the household of a row that has neither a number nor a head's name."""
        row = clues.row
        sheet = self._sheets[clues.row.sheet]
        if clues.is_head:
            # A head starts a household, unless the rows above are proven to be her relatives.
            follows_relatives = not previous.has_head_row and previous.last.is_relative
            return previous if follows_relatives and previous.is_proven(clues) else None
        if contradict(previous.address, clues.address):
            may_live_away = clues.is_relative and previous.has_head_row
            if not may_live_away:
                return None
            return self._join_or_ask(
                PAIR, previous, own, lambda: sheet.lists_members and not own.has_head_row
            )
        if "address" in row.inherited and _DOOR.search(clues.address):
            return previous
        if clues.is_relative:
            return self._find_for_relative(clues, previous, own)
        size = previous.last.row.values["size"] or 0
        expects_members = size > 1 and not row.values["size"]
        if previous.is_identified or expects_members:
            # Where each member repeats the number or head, a row without one is no member.
            return self._join_or_ask("blank", previous, own, lambda: not sheet.repeats_identifier)
        shares_address = "address" in row.inherited and not _AREA.search(clues.address)
        if shares_address or "phone" in row.inherited:
            return self._join_or_ask("merged", previous, own)
        if previous.has_head_row:
            return self._join_or_ask("blank", previous, own, lambda: sheet.has_relatives)
        return None

    def _find_for_relative(
        self, clues: Clues, previous: _Household, own: _Household
    ) -> _Household | None:
        """Join the head above. A register of children gives relations, but lists no heads."""
        sheet = self._sheets[clues.row.sheet]
        if not (previous.has_head_row or previous.is_identified):
            may_be_head = not previous.last.is_relative

            def may_belong() -> bool:
                return (sheet.has_heads or may_be_head) and not own.has_head_row

            return self._join_or_ask("relative", previous, own, may_belong)
        if previous.is_proven(clues):
            return previous
        if not (previous.has_head_row or previous.number or "member" in clues.row.present):
            return self._join_or_ask("relative", previous, own)

        if clues.row.number > previous.last.row.number + 1:  # her head may be hidden or skipped
            return self._join_or_ask(PAIR, previous, own)

        def breaks_habit() -> bool:
            return sheet.repeats_identifier or (
                sheet.starts_with_relative and not previous.is_identified
            )

        return self._join_or_ask("relative", previous, own, breaks_habit, joins=True)

    def _join_or_ask(
        self,
        kind: str,
        other: _Household,
        own: _Household,
        applies: Callable[[], object] | None = None,
        *,
        joins: bool = False,
    ) -> _Household | None:
        """Follow the user's answer. Without one, note the doubt, and join only if ``joins``.

        ``kind`` is PAIR or a key of GENERAL_QUESTIONS.
        By default the doubt ends if each household turns out to have a head of its own.
        """
        row = own.last.row
        other_row = other.last.row
        choice = row.answers.get(question_key(kind, row, other_row))
        if choice in (SAME, SEPARATE):
            return other if choice == SAME else None

        def lacks_second_head() -> bool:
            has_two = own.has_head_row and other.has_head_row
            return not (has_two or contradict(own.head_id, other.head_id))

        doubt = HouseholdDoubt(kind, row, other_row, applies or lacks_second_head)
        other.doubts.append(doubt)
        own.doubts.append(doubt)
        return other if joins else None
