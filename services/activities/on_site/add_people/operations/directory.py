"""Look up the people of a whole list with a few queries.

``ListDirectory`` gives the same answers as ``Directory``. After ``read_ahead`` it has them in
memory, as they were at that moment. It still asks the database about anything else, and for the
people whom a name only resembles.
"""

import re
from collections import defaultdict
from collections.abc import Collection, Iterable, Sequence
from dataclasses import dataclass, field

from bson import Regex

from shared.parsing.text import HAN
from shared.people.details import PersonDetails
from shared.people.directory import Directory
from shared.people.matching import Match, differences, match_person
from shared.replicas.volunteers import number_variants
from shared.storage.mongo import Document
from shared.storage.names import normalise_name
from shared.storage.subtrees import in_subtrees

_CHINESE = re.compile(f"[{HAN}]+")


@dataclass(slots=True)
class ReadAhead:
    """The records that have been read for one scope, including former volunteers.

    ``people`` is by field and value, such as ("name", "王芳"). An empty list means that nobody has
    the value. A merged duplicate's values lead to the profile that was kept.
    """

    lines: set[PersonDetails] = field(default_factory=set)
    people: dict[tuple[str, str], list[Document]] = field(default_factory=dict)
    spellings: dict[str, set[str]] = field(default_factory=dict)  # by normalised name
    duplicates: dict[str, Document] = field(default_factory=dict)  # by id
    names: set[str] | None = None
    joined_names: str | None = None  # normalised, one on each line


@dataclass(frozen=True, slots=True)
class ListDirectory(Directory):
    """A directory for one list. A copy with other ``paths`` needs a ``ReadAhead`` of its own."""

    read: ReadAhead = field(default_factory=ReadAhead)

    def read_ahead(self, lines: Collection[PersonDetails]) -> None:
        """Read everybody whom ``match_exact`` can find for these lines."""
        spellings = self._find_spellings({line.name for line in lines})
        self.read_names({name for names in spellings.values() for name in names})
        self._read("phone", {line.phone for line in lines if line.phone}, self._scope())
        self._read("number", {line.number for line in lines if line.number}, {})
        found = (person for people in self.read.people.values() for person in people)
        duplicates = self._load({key for person in found for key in person.get("merged_ids", ())})
        self.read.duplicates |= {row["_id"]: row for row in duplicates}
        self.read.spellings |= spellings
        self.read.lines.update(lines)

    def read_names(self, names: Collection[str]) -> None:
        """Read ahead for ``find_by_names``."""
        self._read("name", names, self._scope())

    def read_numbers(self, texts: Iterable[str]) -> None:
        """Read ahead for ``holders_of``."""
        self._read("number", {form for text in texts for form in _number_forms(text)}, {})

    def read_ids(self, volunteer_ids: Collection[str]) -> None:
        """Read ahead for ``find_by_id``."""
        self._read("_id", volunteer_ids, {})

    def match(self, details: PersonDetails) -> Match:
        if details in self.read.lines:
            match = self.match_exact(details)
            if match.people or not self._may_resemble_someone(details):
                return match
        return Directory.match(self, details)

    def match_exact(self, details: PersonDetails) -> Match:
        if details not in self.read.lines:
            return Directory.match_exact(self, details)
        records = self._recall("number", [details.number]) if details.number else []
        records += self.find_by_names([*self.read.spellings.get(normalise_name(details.name), ())])
        if details.phone and all(differences(details, row, self.today) for row in records):
            records += filter(self._is_visible, self._recall("phone", [details.phone]))
        unique = {record["_id"]: record for record in records}
        duplicate_ids = {key for row in records for key in row.get("merged_ids", ())}
        duplicates = [row for key in duplicate_ids if (row := self.read.duplicates.get(key))]
        return match_person(details, list(unique.values()), self.today, duplicates)

    def holders_of(self, number: str) -> list[Document]:
        forms = _number_forms(number)
        if not self._has_read("number", forms):
            return Directory.holders_of(self, number)
        return self._recall("number", forms)

    def find_by_names(self, names: Sequence[str]) -> list[Document]:
        if not self._has_read("name", names):
            return Directory.find_by_names(self, names)
        return list(filter(self._is_visible, self._recall("name", names)))

    def find_by_id(self, volunteer_id: str) -> Document | None:
        if not self._has_read("_id", [volunteer_id]):
            return Directory.find_by_id(self, volunteer_id)
        return next(filter(self._is_visible, self._recall("_id", [volunteer_id])), None)

    def list_names(self) -> set[str]:
        if self.read.names is None:
            self.read.names = Directory.list_names(self)
        return self.read.names

    def _find_spellings(self, names: Collection[str]) -> dict[str, set[str]]:
        """Return the ways in which these names may be stored, by normalised name.

        A stored name of Chinese characters alone is its own normal form. The others, such as 王 芳
        and Núñez, are listed from the index.
        """
        spellings = {key: {key} for key in map(normalise_name, names) if key}
        if not spellings:
            return {}
        condition: Document = {"$regex": f"[^{HAN}]"}
        initials = {key[0] for key in spellings}
        if all(map(_CHINESE.match, initials)):  # lets the index skip other surnames
            condition["$in"] = [Regex(f"^{initial}") for initial in sorted(initials)]
        for name in self.people.distinct("name", self._scope() | {"name": condition}):
            if (key := normalise_name(name)) in spellings:
                spellings[key].add(name)
        return spellings

    def _may_resemble_someone(self, details: PersonDetails) -> bool:
        """Check whether a name on file contains one of the words, or is a part of one.

        A word that is not Chinese may also be somebody's pinyin.
        """
        words = [normalise_name(word) for word in details.words]
        if not words:
            return False
        if not all(map(_CHINESE.fullmatch, words)):
            return True
        names = self.list_names()
        if self.read.joined_names is None:
            self.read.joined_names = "\n".join(map(normalise_name, names))
        parts = (
            word[start:end]
            for word in details.words
            for start in range(len(word))
            for end in range(start + 2, len(word) + 1)
        )
        return any(word in self.read.joined_names for word in words) or not names.isdisjoint(parts)

    def _scope(self) -> Document:
        subtrees = in_subtrees("organisation_path", self.paths)
        if self.paths and self.roster_ids:
            return {"$or": [subtrees, {"_id": {"$in": self.roster_ids}}]}
        return subtrees

    def _read(self, name: str, values: Collection[str], scope: Document) -> None:
        """Read the people in ``scope`` whose field ``name`` has one of the values."""
        unread = [value for value in values if (name, value) not in self.read.people]
        if not unread:
            return
        rows = list(self.people.find(scope | {name: {"$in": unread}}, {"outbox": 0}))
        kept = self._load({row["merged_into"] for row in rows if row.get("merged_into")})
        kept_by_id = {row["_id"]: row for row in kept if not row.get("merged_into")}
        found: dict[str, list[Document]] = defaultdict(list)
        for row in rows:
            if person := kept_by_id.get(row["merged_into"]) if row.get("merged_into") else row:
                found[row[name]].append(person)
        self.read.people |= {(name, value): found[value] for value in unread}

    def _has_read(self, name: str, values: Iterable[str]) -> bool:
        return all((name, value) in self.read.people for value in values)

    def _recall(self, name: str, values: Iterable[str]) -> list[Document]:
        people = {
            row["_id"]: row
            for value in values
            for row in self.read.people[name, value]
            if self.include_former or row.get("status") != "left"
            if row["_id"] not in self.ignored_ids
        }
        return sorted(people.values(), key=lambda row: (row["name"], row["number"]))


def _number_forms(text: str) -> list[str]:
    return [form for form in number_variants(text) if form]
