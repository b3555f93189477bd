"""Look people up in a service's ``people`` collection, within the caller's scope.

A text such as "王桂花 62岁" gives a ``Match``: the one person who fits, or candidates to pick from.
After two profiles are merged, the duplicate's ``merged_into`` names the profile that was kept, and
that profile's ``merged_ids`` lists its duplicates.

``differences`` lists the given details that a record contradicts or cannot confirm, so an empty
list means a fit. ``paths`` are organisation subtrees, as "/id/id/".
"""

import re
from collections.abc import Container, Iterable, Sequence
from dataclasses import dataclass
from datetime import date

from pymongo.collection import Collection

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


@dataclass(frozen=True, slots=True)
class Directory:
    """People as one caller may find them: by name or phone only below ``paths``.

    A whole volunteer number finds anybody. Whether the caller may act on that person is for the
    operation to check. The details of a merged duplicate find the profile that was kept.
    """

    people: Collection[Document]
    paths: Sequence[str]
    today: date
    include_former: bool = False
    roster_ids: Sequence[str] = ()
    """People outside ``paths`` whom the caller already sees on a roster."""
    ignored_ids: Container[str] = ()
    """People who are never found, such as those whom a list is registering line by line."""

    def match(self, details: PersonDetails) -> Match:
        """Match the details. Similar names are offered as candidates, never matched."""
        match = self.match_exact(details)
        if match.person or match.candidates:
            return match
        similar = self._find_in_scope(_similar_names(details), MAX_CANDIDATES)
        if any(not differences(details, row, self.today) for row in similar):
            match = self.match_exact(details)  # the person was registered since the first query
        return match if match.person else Match(candidates=similar)

    def match_exact(self, details: PersonDetails) -> Match:
        """Match among those who have the given number, name or phone."""
        records = self._find({"number": details.number}) if details.number else []
        if normalise_name(details.name):
            records += self._find_in_scope([{"name": _same_name(details.name)}])
        if details.phone and all(differences(details, row, self.today) for row in records):
            records += self._find_in_scope([{"phone": details.phone}])
        unique = {record["_id"]: record for record in records}
        duplicates = self._load(key for row in records for key in row.get("merged_ids", ()))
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
        profiles = [person, *self._load(person.get("merged_ids", ()))]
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
        forms = [form for form in number_variants(number) if form]
        return self._find({"number": {"$in": forms}})

    def list_names(self) -> set[str]:
        """Return all names in scope, also of former volunteers. An index holds them."""
        names = set(self.people.distinct("name", in_subtrees("organisation_path", self.paths)))
        if self.roster_ids:
            names.update(self.people.distinct("name", {"_id": {"$in": self.roster_ids}}))
        return names

    def find_by_names(self, names: Sequence[str]) -> list[Document]:
        """Find the people in scope whose name is stored exactly as one of these."""
        return self._find_in_scope([{"name": {"$in": names}}]) if names else []

    def find_by_id(self, volunteer_id: str) -> Document | None:
        """Find a person in scope, also by the id of a duplicate that was merged into her."""
        return next(filter(self._is_visible, self._find({"_id": volunteer_id})), None)

    def is_in_scope(self, person: Document) -> bool:
        return str(person["organisation_path"]).startswith(tuple(self.paths))

    def _find_in_scope(self, alternatives: list[Document], limit: int = 0) -> list[Document]:
        if not (alternatives and self.paths):
            return []
        scope = [in_subtrees("organisation_path", self.paths)]
        if self.roster_ids:
            scope = [*scope, {"_id": {"$in": self.roster_ids}}]
        people = self._find({"$and": [{"$or": scope}, {"$or": alternatives}]}, limit)
        return list(filter(self._is_visible, people))

    def _is_visible(self, person: Document) -> bool:
        return self.is_in_scope(person) or person["_id"] in self.roster_ids

    def _find(self, query: Document, limit: int = 0) -> list[Document]:
        """Find the matching people, with the kept profile in place of each merged duplicate."""
        if not self.include_former:
            # A merged duplicate also has the status "left", but must still lead to its kept
            # profile.
            query = query | {"$nor": [{"status": "left", "merged_into": None}]}
        rows = list(self.people.find(query, {"outbox": 0}, limit=limit))
        rows += self._load(row["merged_into"] for row in rows if row.get("merged_into"))
        people = {
            row["_id"]: row
            for row in rows
            if not row.get("merged_into") and (self.include_former or row.get("status") != "left")
            if row["_id"] not in self.ignored_ids
        }
        return sorted(people.values(), key=lambda row: (row["name"], row["number"]))

    def _load(self, volunteer_ids: Iterable[str]) -> list[Document]:
        ids = list(volunteer_ids)
        return list(self.people.find({"_id": {"$in": ids}}, {"outbox": 0})) if ids else []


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
