"""Decide whether a row is about a known person of the same name, or ask.

For example, a row for 王兰 is about the stored 王兰 if their phones match and nothing contradicts
it, and about someone else if their birth dates differ. If they share only the name and village, the
user is asked.

``listed`` is the person as the row gives her. A birth date may be "1970-05-01", "1970-05", "1970"
or "". A profile is ``by_name_only`` while it is incomplete, and ``from_list`` if it was imported
that way.
"""

from collections import Counter, defaultdict
from collections.abc import Iterable, Mapping
from typing import Any, Literal, cast

from services.volunteers.core.people.domain.volunteers import SEXES
from services.volunteers.core.records.domain.types import Organisation, Volunteer, VolunteerChanges
from services.volunteers.core.registration.operations.listed import NEW, ListedPerson, import_key
from shared.imports.importer import ParsedRow
from shared.imports.organisations import SELECTED, OrganisationNames
from shared.imports.rows import RowLocation
from shared.parsing.phones import mask_phone
from shared.people.matching import MAX_CANDIDATES, is_estimated_birth
from shared.refusal import Invalid
from shared.storage.mongo import Document
from shared.storage.names import normalise_name
from shared.time.births import can_be_same_birth, is_full_date


class AlreadyEnteredByName(Invalid):
    zh = (
        "系统中已有同名的人（编号 {number}），但没有证件号码。如是同一人，"
        "请到她的档案中补填证件；如果不是，请用“代为登记”添加。"
    )
    en = (
        "This may be volunteer {number}, who was entered by name only. If so, add the "
        "ID document to their profile. Otherwise use “Add volunteer”."
    )


class NamesakeUnclear(Invalid):
    zh = "无法确定是否与同名的人是同一人：{zh}。"
    en = "This may or may not be the same person as a namesake: {en}."


def compare(listed: ListedPerson, person: Volunteer) -> Literal["same", "other", "unclear"]:
    """Decide whether a row is about this namesake.

    A single "same" is accepted unasked. Several of them, or only "unclear" ones, lead to a
    question. If all are "other", the row adds a new person.
    """
    born = person["birth_date"]
    is_walk_in = _is_walk_in(person)
    if is_walk_in and is_estimated_birth(born, person):
        is_possible = not listed.born or abs(int(born[:4]) - int(listed.born[:4])) <= 1
        known = ""
    else:
        is_possible = can_be_same_birth(born, listed.born)
        known = min(born, listed.born, key=len)
    if not is_possible or {listed.sex, person["sex"]} == set(SEXES):
        return "other"
    if person["phone"] in listed.phones:
        return "same"
    # An ancestor's path sorts first, so this tests whether one organisation contains the other.
    upper, lower = sorted((listed.organisation["path"], person["organisation_path"]))
    is_elsewhere = not (lower.startswith(upper) or is_walk_in)
    if is_elsewhere or (person["phone"] and listed.phones):
        return "unclear" if is_full_date(known) else "other"  # she may have moved or a new phone
    shares_team = person.get("from_list") and set(person["team_ids"]) & set(listed.team_ids)
    # ``known`` is the vaguer birth date. With a "-", the two agree at least on the month.
    return "same" if "-" in known or shares_team else "unclear"


def _is_walk_in(person: Volunteer) -> bool:
    """Check for someone entered on site, whose organisation is only that of the activity."""
    return bool(person.get("by_name_only") and not person.get("from_list"))


class KnownPeople:
    """The stored people and those of earlier rows. ``name_counts`` are the file's rows by name."""

    def __init__(
        self,
        stored: Iterable[Volunteer],
        name_counts: Counter[str],
        places: OrganisationNames[Organisation],
    ) -> None:
        self._name_counts = name_counts
        self._places = places
        self._by_id = {person["_id"]: person for person in stored}
        self._by_key = {
            person["imported"]["key"]: person
            for person in self._by_id.values()
            if "imported" in person
        }
        self._rows: dict[str, RowLocation] = {}  # the row of each person who is not stored yet
        self._by_detail: dict[tuple[str, str | None], dict[str, Volunteer]] = defaultdict(dict)
        for person in self._by_id.values():
            self._index(person)

    def get(self, person_id: str) -> Volunteer | None:
        return self._by_id.get(person_id)

    def imported_as(self, key: str) -> Volunteer | None:
        return self._by_key.get(key)

    def add(self, person: Volunteer, row: ParsedRow) -> None:
        self._rows[person["_id"]] = row.location
        self._index(person)

    def update(self, person: Volunteer, additions: VolunteerChanges) -> None:
        """Compare later rows with the completed profile."""
        cast(Document, person).update(additions)
        self._index(person)

    def match(self, listed: ListedPerson, row: ParsedRow, occurrence: int) -> Volunteer | None:
        """Return the namesake whom the row means, or None for a new person.

        ``occurrence`` is 0 for a row with an ID, which can only be someone who has none yet.
        Raises NamesakeUnclear.
        """
        is_only_row = self._name_counts[normalise_name(listed.name)] == 1
        # A shared team is evidence only if the file has this name once.
        listed = listed if is_only_row else listed._replace(team_ids=())
        verdicts: dict[str, dict[str, Volunteer]] = defaultdict(dict)
        for person in self._namesakes(listed):
            # An import's ``source`` is set only if the person came with an ID from another system.
            has_id = not person.get("by_name_only") or person.get("imported", {}).get("source")
            if occurrence or not has_id:
                # Profiles that are merged count as one candidate.
                holder_id = person.get("merged_into") or person["_id"]
                verdicts[compare(listed, person)].setdefault(holder_id, person)
        if len(verdicts["same"]) == 1:
            return next(iter(verdicts["same"].values()))
        candidates = (verdicts["same"] or verdicts["unclear"]).values()
        choices = {self._reference(person): person for person in candidates}
        key = f"namesake {import_key(listed.key(occurrence))}"
        if choices and row.answers.get(key) not in choices:
            self._confirm_new(key, choices, row, is_only_row)
        return choices.get(row.answers.get(key, ""))

    def _index(self, person: Volunteer) -> None:
        """Index by details too, so that many rows of a common name are not compared in pairs."""
        name = normalise_name(person["name"])
        for detail in ("any", person["phone"], person["birth_date"]):
            self._by_detail[name, detail][person["_id"]] = person

    def _namesakes(self, listed: ListedPerson) -> list[Volunteer]:
        name = normalise_name(listed.name)
        born = [listed.born] * is_full_date(listed.born)
        # With a phone, only namesakes with that phone, no phone or that birth date can match.
        details = (*listed.phones, None, *born) if listed.phones else ("any",)
        groups = (self._by_detail.get((name, detail), {}) for detail in details)
        people = {key: person for group in groups for key, person in group.items()}
        # One list does not give one person two phone numbers in two rows.
        return [
            person
            for key, person in people.items()
            if not (key in self._rows and listed.phones)
            or person["phone"] in (None, *listed.phones)
        ]

    def _confirm_new(
        self, key: str, choices: Mapping[str, Volunteer], row: ParsedRow, is_only_row: bool
    ) -> None:
        """Raise NamesakeUnclear, unless the user has answered that she is none of the choices."""
        names = {value: self._label(choices[value]) for value in [*choices][:MAX_CANDIDATES]}
        labels = {value: (f"就是{zh}", f"The same as {en}") for value, (zh, en) in names.items()}
        labels[NEW] = "是另一个人", "Someone else"
        zh, en = map("; ".join, zip(*names.values(), strict=True))
        error = NamesakeUnclear(field="name", zh=zh, en=en)
        name = row.values["name"]
        wording = f"{row.location:zh}的{name}是谁？", f"Who is {name} in row {row.location}?"
        group = "同名的都是同一人", "All are the same as their namesakes"
        row.choose(error, key, wording, labels, group if is_only_row and len(names) == 1 else None)

    def _reference(self, person: Volunteer) -> str:
        """Return the value by which an answer names a person: her row if she is not stored yet."""
        row = self._rows.get(person["_id"])
        return f"row {row.reference}" if row else person["number"]

    def _label(self, person: Volunteer) -> tuple[str, str]:
        if row := self._rows.get(person["_id"]):
            return f"{row:zh}的{person['name']}", f"{person['name']} in row {row}"
        place = self._places.label(person["organisation_path"]).removeprefix(SELECTED)
        return label_person(person, place), label_person(person, place)


def label_person(person: Mapping[str, Any], place: str = "") -> str:
    details = (person["number"], place, person["birth_date"][:4], mask_phone(person["phone"]))
    return " · ".join(filter(None, (person["name"], *details)))
