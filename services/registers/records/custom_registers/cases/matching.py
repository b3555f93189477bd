"""Find the stored row that a line of an imported file stands for.

A line from an export names its row by id. Any other is recognised by its organisation and values.
Where rows count by year, equal lines are separate rows, as two gifts of 200元 on one day are: the
first line is the first such stored row, the second line the second, and a third is new.

``_digests`` has the hashes of a row's first and current values.

A row stores its values under column keys such as "c1". Its ``title`` is its name, copied from the
column ``title_key``. ``_people`` lists the volunteers whom it has linked.
"""

from collections import Counter, defaultdict
from collections.abc import Callable, Collection, Iterable, Sequence
from typing import NamedTuple

from services.registers.context import Context
from services.registers.records.custom_registers.domain.definitions import (
    Register,
    date_key,
    shown_columns,
)
from shared.storage.mongo import Document


class Line(NamedTuple):
    """A line's filled cells, the row that it would become, and its digests before any merges.

    ``digests`` starts with that of its values. The others use a linked volunteer's merged profiles.
    """

    values: Document
    row: Document
    digests: Sequence[str]
    profile_ids: Collection[str]
    """If a volunteer names the row: her profile and those that were merged into it."""


class RowMatcher:
    """The stored rows that one import compares its lines with."""

    def __init__(
        self,
        register: Register,
        with_successors: Callable[[str], Collection[str]],
        context: Context,
    ) -> None:
        self._register = register
        self._store = context.store.custom_registers
        self._with_successors = with_successors
        self._by_id: dict[str, Document] = {}
        # Both are keyed by (organisation id, text). The text is the title or, for rows without one,
        # the date or the first column. ``_untitled`` is loaded on first use.
        self._by_title: dict[tuple[str, str], list[Document]] = {}
        self._untitled: dict[tuple[str, str], list[Document]] | None = None
        self._reserved_ids: set[str] = set()
        self._occurrences: Counter[tuple[str, str]] = Counter()
        self._counts_by_year = register["counting"] == "amount"
        self._counts_equal_lines = self._counts_by_year
        self._keys = [row["key"] for row in shown_columns(register) if row["kind"] != "file"]

    def look_up(self, titles: Collection[str], row_ids: Collection[str]) -> None:
        """Load the rows that a batch of lines may stand for."""
        named = self._find({"title": {"$in": [*titles]}}) if titles else []
        self._by_title = self._group(named, "title")
        identified = self._find({"_id": {"$in": [*row_ids]}}) if row_ids else []
        self._by_id = {stored["_id"]: stored for stored in identified}

    def find_by_id(self, row_id: str | None) -> Document | None:
        """Return the row, unless the id is from another register or installation."""
        return self._by_id.get(row_id) if row_id else None

    def count_equal_lines(self) -> None:
        """Treat equal lines as separate rows, as the user may choose for a list of what exists."""
        self._counts_equal_lines = True

    def reserve(self, stored: Document) -> None:
        """Note that a line stands for this row, so that an equal line is another one."""
        if self._counts_equal_lines:
            self._reserved_ids.add(stored["_id"])

    def is_equal(self, line: Line, stored: Document) -> bool:
        """Return whether the row has all of the line's values. An empty cell erases nothing."""
        return line.values.items() <= stored.items() or stored["_digests"][-1] in line.digests

    def is_at_home(self, line: Line, stored: Document) -> bool:
        """Check that the line is for the stored row's organisation, or a successor of it."""
        return line.row["organisation_id"] in self._with_successors(stored["organisation_id"])

    def list_similar(self, line: Line) -> list[Document]:
        """Return the unreserved rows of the line's name, organisation and, by year, date."""
        organisation_id = line.row["organisation_id"]
        if line.profile_ids:
            linked = {"$in": [*line.profile_ids]}
            rows = self._find({"_people.volunteer_id": linked, self._register["title_key"]: linked})
            rows = [stored for stored in rows if self.is_at_home(line, stored)]
        elif line.row["title"]:
            rows = self._by_title.get((organisation_id, line.row["title"]), [])
        else:
            rows = self._list_untitled(line)
        key = date_key(self._register)
        return [
            stored
            for stored in rows
            if stored["_id"] not in self._reserved_ids
            and not (self._counts_by_year and stored.get(key) != line.values.get(key))
        ]

    def _list_untitled(self, line: Line) -> list[Document]:
        """List the unnamed rows in which no value contradicts the line."""
        key = date_key(self._register) or self._keys[0]
        if self._untitled is None:
            self._untitled = self._group(self._find({"title": ""}), key)
        rows = self._untitled.get((line.row["organisation_id"], line.values.get(key, "")), [])
        return [
            stored
            for stored in rows
            if all(stored.get(name) in (None, "", value) for name, value in line.values.items())
        ]

    def build_keys(self, line: Line) -> list[str]:
        """Return the line's keys for ``find_known``: "<organisation id> <digest> <occurrence>".

        Call it once per line: where equal lines are separate rows, each call counts an occurrence.
        """
        organisation_id = line.row["organisation_id"]
        occurrence = 1
        if self._counts_equal_lines:
            self._occurrences[organisation_id, line.digests[0]] += 1
            occurrence = self._occurrences[organisation_id, line.digests[0]]
        return [f"{organisation_id} {digest} {occurrence}" for digest in line.digests]

    def find_known(self, keys: Sequence[str]) -> set[str]:
        """Return the keys that match an unreserved row's first or current values.

        That recognises a row whose name or date was edited after it was imported.
        """
        # The importer also passes keys of the form "row <id>", which match nothing here.
        digests = [key.split()[1] for key in keys]
        counts = Counter(
            f"{organisation_id} {digest}"
            for stored in self._find({"_digests": {"$in": digests}})
            if stored["_id"] not in self._reserved_ids
            for organisation_id in self._with_successors(stored["organisation_id"])
            for digest in set(stored["_digests"])
        )
        # Two equal stored rows make occurrences 1 and 2 known, so a third such line is new.
        stored_keys = {f"{key} {n}" for key, count in counts.items() for n in range(1, count + 1)}
        return stored_keys.intersection(keys)

    def _find(self, query: Document) -> list[Document]:
        return self._store.find_rows(query | {"register_id": self._register["_id"]})

    def _group(self, rows: Iterable[Document], key: str) -> dict[tuple[str, str], list[Document]]:
        groups = defaultdict(list)
        for stored in rows:
            for organisation_id in self._with_successors(stored["organisation_id"]):
                groups[organisation_id, stored.get(key) or ""].append(stored)
        return groups
