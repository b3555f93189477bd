"""Look people up in a service's ``people`` collection, within the caller's scope.

A text such as "王桂花 62岁" gives a ``Match``: the one person who fits, or candidates to pick from.
After two profiles are merged, the duplicate's ``merged_into`` names the profile that was kept, and
that profile's ``merged_ids`` lists its duplicates.

``differences`` lists the given details that a record contradicts or cannot confirm, so an empty
list means a fit. ``paths`` are organisation subtrees, as "/id/id/".

For a whole list, call ``read_ahead`` first. The directory then answers from memory, as things were
at that moment, and still asks the database about anything else.
"""

import re
from collections import defaultdict
from collections.abc import Collection, Container, Iterable, Iterator, Sequence
from dataclasses import dataclass, field
from datetime import date

from bson import Regex
from pymongo.collection import Collection as MongoCollection

from shared.parsing.identity_numbers import redact
from shared.parsing.text import HAN
from shared.people.details import PersonDetails, parse_person
from shared.people.matching import (
    MAX_CANDIDATES,
    Match,
    PersonNotFound,
    PersonUnclear,
    differences,
    match_person,
)
from shared.refusal import Invalid
from shared.replicas.volunteers import number_variants
from shared.storage.mongo import Document
from shared.storage.names import contains_condition, normalise_name
from shared.storage.subtrees import in_subtrees

_MAX_SEARCH_WORDS = 4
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
    duplicates: dict[str, Document | None] = field(default_factory=dict)  # by id
    names: set[str] | None = None
    joined_names: str | None = None  # normalised, one on each line


@dataclass(frozen=True, slots=True)
class Directory:
    """People as one caller may find them: by name or phone only below ``paths``.

    A whole volunteer number finds anybody. Whether the caller may act on that person is for the
    operation to check. The details of a merged duplicate find the profile that was kept.
    """

    people: MongoCollection[Document]
    paths: Sequence[str]
    today: date
    include_former: bool = False
    roster_ids: Sequence[str] = ()
    """People outside ``paths`` whom the caller already sees on a roster."""
    ignored_ids: Container[str] = ()
    """People who are never found, such as those whom a list is registering line by line."""
    read: ReadAhead = field(default_factory=ReadAhead, compare=False)
    """A copy with other ``paths`` or ``roster_ids`` needs one of its own."""

    def read_ahead(self, lines: Collection[PersonDetails]) -> None:
        """Read everybody whom ``match_exact`` can find for these lines."""
        spellings = self._find_spellings({line.name for line in lines})
        self.read_names({name for names in spellings.values() for name in names})
        self._read("phone", {line.phone for line in lines if line.phone}, self._scope())
        self._read("number", {line.number for line in lines if line.number}, {})
        found = (person for people in self.read.people.values() for person in people)
        duplicate_ids = {key for person in found for key in person.get("merged_ids", ())}
        duplicates = {row["_id"]: row for row in self._load(duplicate_ids)}
        self.read.duplicates |= {key: duplicates.get(key) for key in duplicate_ids}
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
        """Match the details. Similar names are offered as candidates, never matched."""
        match = self.match_exact(details)
        if match.people or (details in self.read.lines and not self._may_resemble_someone(details)):
            return match
        similar = self._find_in_scope(_similar_names(details), MAX_CANDIDATES)
        if any(not differences(details, row, self.today) for row in similar):
            match = self.match_exact(details)  # the person was registered since the first query
        return match if match.person else Match(candidates=similar)

    def match_exact(self, details: PersonDetails) -> Match:
        """Match among those who have the given number, name or phone."""
        records = self._find_anywhere("number", [details.number]) if details.number else []
        if (key := normalise_name(details.name)) in self.read.spellings:
            records += self.find_by_names([*self.read.spellings[key]])
        elif key:
            records += self._find_in_scope([{"name": _same_name(details.name)}])
        if details.phone and all(differences(details, row, self.today) for row in records):
            records += self._find_visible("phone", [details.phone])
        unique = {record["_id"]: record for record in records}
        duplicates = self._load_duplicates(records)
        return match_person(details, list(unique.values()), self.today, duplicates)

    def match_text(self, text: str, field: str) -> Match:
        """Match the text of a form field. Raises what ``parse_person`` raises, for ``field``."""
        if text.strip() and (holders := self.holders_of(text)):
            return Match(holders[0])
        try:
            match = self.match(parse_person(text, self.today))
        except Invalid as error:
            error.field = field
            raise
        return Match(match.person, [row for row in match.candidates if self.is_in_scope(row)])

    def require(self, text: str, field: str) -> Document:
        """Return the person that a form field names. Raises PersonNotFound, PersonUnclear."""
        match = self.match_text(text, field)
        if match.person:
            return match.person
        if not match.candidates:
            raise PersonNotFound(field=field, text=redact(text))
        listed = self.describe_candidates(match.candidates)
        raise PersonUnclear(field=field, text=redact(text), candidates=listed)

    def describe_candidates(self, people: Sequence[Document]) -> str:
        """List people as the picker tells them apart: by name, number and organisation."""
        ids = [row["organisation_path"].strip("/").rpartition("/")[2] for row in people]
        organisations = self.people.database["organisations"].find({"_id": {"$in": ids}}, ["name"])
        notes = {row["_id"]: f" ({row['name']})" for row in organisations if row.get("name")}
        return ", ".join(
            f"{row['name']} {row['number']}{notes.get(key, '')}"
            for row, key in zip(people, ids, strict=True)
        )

    def named_profile(self, person: Document, details: PersonDetails) -> Document:
        """Return the matched person, or the merged duplicate that alone has these details."""
        profiles = [person, *self._load_duplicates([person])]
        named = [row for row in profiles if row["number"] == details.number] or [
            row for row in profiles if not differences(details, row, self.today)
        ]
        return named[0] if len(named) == 1 else person

    def profile_in_text(self, person: Document, text: str) -> Document:
        """Return ``named_profile`` for the text by which ``match_text`` found a person."""
        if not person.get("merged_ids"):
            return person
        numbered = self.people.find_one({"number": {"$in": number_variants(text)}}, {"outbox": 0})
        return numbered or self.named_profile(person, parse_person(text, self.today))

    def holders_of(self, number: str) -> list[Document]:
        """Find the holder of a volunteer number, however it is typed."""
        return self._find_anywhere("number", _number_forms(number))

    def list_names(self) -> set[str]:
        """Return all names in scope, also of former volunteers. An index holds them."""
        if self.read.names is not None:
            return self.read.names
        names = set(self.people.distinct("name", in_subtrees("organisation_path", self.paths)))
        if self.roster_ids:
            names.update(self.people.distinct("name", {"_id": {"$in": self.roster_ids}}))
        return names

    def find_by_names(self, names: Sequence[str]) -> list[Document]:
        """Find the people in scope whose name is stored exactly as one of these."""
        return self._find_visible("name", names)

    def find_by_id(self, volunteer_id: str) -> Document | None:
        """Find a person in scope, also by the id of a duplicate that was merged into her."""
        return next(filter(self._is_visible, self._find_anywhere("_id", [volunteer_id])), None)

    def is_in_scope(self, person: Document) -> bool:
        return str(person["organisation_path"]).startswith(tuple(self.paths))

    def _find_anywhere(self, name: str, values: Sequence[str]) -> list[Document]:
        """Find the people whose field ``name`` has one of the values, in scope or not."""
        people = self._recall(name, values)
        return self._find({name: {"$in": values}}) if people is None else people

    def _find_visible(self, name: str, values: Sequence[str]) -> list[Document]:
        people = self._recall(name, values)
        if people is None:
            return self._find_in_scope([{name: {"$in": values}}])
        return list(filter(self._is_visible, people))

    def _find_in_scope(self, alternatives: list[Document], limit: int = 0) -> list[Document]:
        if not (alternatives and self.paths):
            return []
        people = self._find({"$and": [self._scope(), {"$or": alternatives}]}, limit)
        return list(filter(self._is_visible, people))

    def _scope(self) -> Document:
        subtrees = in_subtrees("organisation_path", self.paths)
        if self.paths and self.roster_ids:
            return {"$or": [subtrees, {"_id": {"$in": self.roster_ids}}]}
        return subtrees

    def _is_visible(self, person: Document) -> bool:
        return self.is_in_scope(person) or person["_id"] in self.roster_ids

    def _find(self, query: Document, limit: int = 0) -> list[Document]:
        """Find the matching people, with the kept profile in place of each merged duplicate."""
        if not self.include_former:
            # A merged duplicate also has the status "left", but must still lead to its kept
            # profile.
            query = query | {"$nor": [{"status": "left", "merged_into": None}]}
        return self._select(person for _, person in self._query(query, limit))

    def _read(self, name: str, values: Collection[str], scope: Document) -> None:
        """Read ahead the people in ``scope`` whose field ``name`` has one of the values."""
        unread = [value for value in values if (name, value) not in self.read.people]
        if not unread:
            return
        found: dict[str, list[Document]] = defaultdict(list)
        for row, person in self._query(scope | {name: {"$in": unread}}):
            found[row[name]].append(person)
        self.read.people |= {(name, value): found[value] for value in unread}

    def _recall(self, name: str, values: Sequence[str]) -> list[Document] | None:
        """Return the people with these values, or None unless all have been read ahead."""
        if any((name, value) not in self.read.people for value in values):
            return None
        return self._select(row for value in values for row in self.read.people[name, value])

    def _query(self, query: Document, limit: int = 0) -> Iterator[tuple[Document, Document]]:
        """Yield each matching record with its person: itself, or the profile that was kept."""
        rows = list(self.people.find(query, {"outbox": 0}, limit=limit))
        kept = self._load({row["merged_into"] for row in rows if row.get("merged_into")})
        kept_by_id = {row["_id"]: row for row in kept if not row.get("merged_into")}
        for row in rows:
            if person := kept_by_id.get(row["merged_into"]) if row.get("merged_into") else row:
                yield row, person

    def _select(self, people: Iterable[Document]) -> list[Document]:
        """Return each of the people who may be found once, in order of name."""
        unique = {
            row["_id"]: row
            for row in people
            if self.include_former or row.get("status") != "left"
            if row["_id"] not in self.ignored_ids
        }
        return sorted(unique.values(), key=lambda row: (row["name"], row["number"]))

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
        names = self.read.names = self.list_names()
        if self.read.joined_names is None:
            self.read.joined_names = "\n".join(map(normalise_name, names))
        parts = (
            word[start:end]
            for word in details.words
            for start in range(len(word))
            for end in range(start + 2, len(word) + 1)
        )
        return any(word in self.read.joined_names for word in words) or not names.isdisjoint(parts)

    def _load_duplicates(self, people: Iterable[Document]) -> list[Document]:
        ids = sorted({key for person in people for key in person.get("merged_ids", ())})
        if any(key not in self.read.duplicates for key in ids):
            return self._load(ids)
        return [row for key in ids if (row := self.read.duplicates[key])]

    def _load(self, volunteer_ids: Iterable[str]) -> list[Document]:
        ids = list(volunteer_ids)
        return list(self.people.find({"_id": {"$in": ids}}, {"outbox": 0})) if ids else []


def _number_forms(text: str) -> list[str]:
    return [form for form in number_variants(text) if form]


def _same_name(name: str) -> Document:
    """Build the condition for a whole name, whatever its spacing, accents and case."""
    condition = contains_condition(name)
    condition["$regex"] = rf"^\p{{P}}*{condition['$regex']}[\p{{M}}\p{{P}}]*$"
    if re.match(f"[{HAN}]", name):  # lets the index skip other surnames
        condition |= {"$gte": name[0], "$lt": chr(ord(name[0]) + 1)}
    return condition


def _similar_names(details: PersonDetails) -> list[Document]:
    """Build conditions for part of a name, its pinyin, or a name next to a remark."""
    conditions: list[Document] = []
    for word in details.words[:_MAX_SEARCH_WORDS]:
        if key := re.sub(r"\d", "", normalise_name(word)):
            conditions.append({"name": contains_condition(key)})
            if key.isascii():
                conditions.append({"pinyin": {"$regex": key}})
    if not (details.has_clean_name and details.sex):  # "王小梅报名", "青禾村王小梅"
        pieces = [
            run[start : start + length]
            for run in re.findall(f"[{HAN}]{{3,}}", details.name)
            for length in (2, 3, 4)
            for start in range(len(run) - length + 1)
        ]
        conditions += [{"name": {"$in": pieces}}] if pieces else []
    return conditions
