"""Decide whether a row is about a known person of the same name, or ask.

For example, a row for 王兰 is about the stored 王兰 if their phones match and nothing contradicts
it, and about someone else if their birth dates differ. A row with only a name and a village is
about the only such woman on the office's list. If it gives another phone, the user is asked.
``shared.people.matching.decide`` has the last word, unless the user changes the row in the review.

``listed`` is the person as the row gives her. A birth date may be "1970-05-01", "1970-05", "1970"
or "". A profile is ``by_name_only`` while it is incomplete, and ``from_list`` if it was imported
that way.
"""

import re
from collections import Counter, defaultdict
from collections.abc import Callable, Iterable, Mapping
from itertools import islice
from typing import Any, Literal, NamedTuple, cast, get_args

from services.volunteers.core.people.domain.volunteers import SEXES
from services.volunteers.core.records.domain.types import Organisation, Volunteer, VolunteerChanges
from services.volunteers.core.registration.operations.listed import NEW, ListedPerson, import_key
from services.volunteers.imports.import_export.operations.name_only_rows import (
    is_known_by_village,
    is_walk_in,
    suggests_namesake,
)
from services.volunteers.imports.import_export.operations.updates import (
    KEEP,
    UPDATE_ALL,
    find_changes,
)
from shared.imports.another_woman import build_answer, read_occurrence, word_settled
from shared.imports.chosen_people import ChosenPeople
from shared.imports.importer import ParsedRow
from shared.imports.organisations import SELECTED, OrganisationNames
from shared.imports.questions import Question, Words, ask_to_choose
from shared.imports.rows import RowLocation
from shared.parsing.phones import mask_phone
from shared.people.matching import (
    MAX_CANDIDATES,
    Decision,
    Match,
    decide,
    is_estimated_birth,
    is_former,
)
from shared.refusal import Invalid
from shared.storage.mongo import Document
from shared.storage.names import normalise_name
from shared.time.births import can_be_same_birth, is_full_date

_MAX_COMPARED = 200
_PHONE_ENDING = 7
_SOMEONE_ELSE = ("是另一个人", "Someone else")
_ALL_SAME = ("同名的都是同一人", "All are the same as their namesakes")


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


Verdict = Literal["same", "other", "unclear", "elsewhere"]


def compare(listed: ListedPerson, person: Volunteer) -> Verdict:
    """Decide whether a row is about this namesake.

    A single "same" is accepted unasked. Several of them, or only "unclear" ones, lead to a
    question. If all are "other", the row adds a new person. "elsewhere" differs only in her
    village, so she may have moved.
    """
    born = person["birth_date"]
    if is_walk_in(person) and is_estimated_birth(born, person):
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
    is_elsewhere = not (lower.startswith(upper) or is_walk_in(person))
    has_other_phone = person["phone"] and listed.phones
    if is_elsewhere and is_full_date(known):
        return "unclear"
    if is_elsewhere:
        return "other" if has_other_phone else "elsewhere"
    if has_other_phone:
        return "unclear"  # she may have a new phone
    shares_team = person.get("from_list") and set(person["team_ids"]) & set(listed.team_ids)
    # ``known`` is the vaguer birth date. With a "-", the two agree at least on the month.
    return "same" if "-" in known or shares_team else "unclear"


def question_key(listed: ListedPerson) -> str:
    return f"namesake {import_key(listed.key())}"


class FileNames:
    """The names in a file, with how many rows and which phones each has."""

    def __init__(self) -> None:
        self.counts: Counter[str] = Counter()
        self._digits: dict[str, str] = defaultdict(str)

    def add(self, name: str, phone_cell: str) -> None:
        key = normalise_name(name)
        self.counts[key] += 1
        if self.counts[key] <= _MAX_COMPARED:
            self._digits[key] += re.sub(r"\D", "", phone_cell) + " "

    def has_own_row(self, person: Volunteer) -> bool:
        """Check whether a row has her name and her phone, so that no other row is about her."""
        digits = self._digits.get(normalise_name(person["name"]), "")
        phone = person["phone"]
        return bool(phone and phone[-_PHONE_ENDING:] in digits)


class Namesake(NamedTuple):
    """The person whom a row means. ``updates`` is None unless an answer has settled that too."""

    person: Volunteer
    updates: bool | None = None


class _Answer(NamedTuple):
    namesake: Namesake
    label: Words


class KnownPeople:
    """The stored people and those of earlier rows."""

    def __init__(
        self,
        stored: Iterable[Volunteer],
        names: FileNames,
        places: OrganisationNames[Organisation],
        chosen: ChosenPeople,
    ) -> None:
        self._chosen = chosen
        self._names = names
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

    def match(
        self,
        listed: ListedPerson,
        row: ParsedRow,
        holder: Volunteer | None,
        adds_to: Callable[[Volunteer], bool],
    ) -> Namesake | None:
        """Return the namesake whom the row means, or None for a new person.

        The occurrence of ``listed`` is 0 for a row with an ID, which can only be someone who has
        none yet. ``holder`` was imported or completed by an equal row. ``adds_to`` checks whether
        the row would add anything to a profile. Raises NamesakeUnclear.
        """
        key = question_key(listed)
        given = row.answers.get(key, "")
        is_vague = not listed.phones and "-" not in listed.born
        # Those whom the user chose instead of the holder when this row came before.
        chosen_ids = self._chosen.find_earlier(key) - {holder["_id"]} if holder else set()
        may_be_doubted = bool(holder and (is_vague or chosen_ids) and adds_to(holder))
        if holder and not (given or may_be_doubted or row.settled is not None):
            return Namesake(holder, updates=False)
        verdicts = self._compare_namesakes(listed)
        possible = [*verdicts["same"], *verdicts["unclear"], *verdicts["elsewhere"]]
        if holder:
            possible = [holder, *(item for item in possible if _kept_id(item) != _kept_id(holder))]
        answers = self._list_answers(possible, listed, holder)
        # With a holder, the plain answer NEW would find her again.
        another = build_answer([holder, *self._namesakes(listed)], key) if holder else NEW

        match: Namesake | None
        if given in answers:
            match = answers[given].namesake
        elif given == NEW or read_occurrence(given):
            match = Namesake(holder, updates=False) if holder else None
        elif holder and not may_be_doubted:
            match = Namesake(holder, updates=False)
        else:
            if holder:
                rivals = [*verdicts["same"], *verdicts["unclear"]]
                decision = self._check_holder(holder, rivals, row, adds_to)
                chosen = [person for person in rivals if person["_id"] in chosen_ids]
                if chosen and decision.person is holder:
                    doubted = cast(list[Document], [*chosen, holder])
                    decision = Decision(doubt="uncertain", candidates=doubted)
            else:
                decision = self._decide(verdicts, listed, row)
            if decision.doubt:
                candidates = cast(list[Volunteer], decision.candidates)
                asked = self._list_answers(candidates, listed, holder)
                return self._ask(key, asked, another, row)
            person = cast(Volunteer | None, decision.person)
            match = Namesake(person, False if holder else None) if person else None
        if row.settled is not None and possible:
            row.settled.append(self._build_settled(key, match, answers, another))
        return match

    def _is_only_row(self, name: str) -> bool:
        return self._names.counts[normalise_name(name)] == 1

    def _compare_namesakes(self, listed: ListedPerson) -> dict[Verdict, list[Volunteer]]:
        # A shared team is evidence only if the file has this name once.
        listed = listed if self._is_only_row(listed.name) else listed._replace(team_ids=())
        verdicts: dict[Verdict, dict[str, Volunteer]] = {name: {} for name in get_args(Verdict)}
        for person in self._namesakes(listed):
            # An import's ``source`` is set only if the person came with an ID from another system.
            has_id = not person.get("by_name_only") or person.get("imported", {}).get("source")
            if listed.occurrence or not has_id:
                # Profiles that are merged count as one candidate.
                verdicts[compare(listed, person)].setdefault(_kept_id(person), person)
        return {verdict: [*people.values()] for verdict, people in verdicts.items()}

    def _decide(
        self, verdicts: Mapping[Verdict, list[Volunteer]], listed: ListedPerson, row: ParsedRow
    ) -> Decision:
        is_only_row = self._is_only_row(listed.name)
        same = verdicts["same"]
        unclear = verdicts["unclear"]
        if is_only_row and listed.occurrence and not same and len(unclear) == 1:
            same = [item for item in unclear if is_known_by_village(item, listed, row)]
        # A file that has the name in several villages tells its namesakes apart.
        possible = unclear or (verdicts["elsewhere"] if is_only_row else [])
        return decide(Match.among(cast(list[Document], same), cast(list[Document], possible)))

    def _check_holder(
        self,
        holder: Volunteer,
        fitting: Iterable[Volunteer],
        row: ParsedRow,
        adds_to: Callable[[Volunteer], bool],
    ) -> Decision:
        """Doubt an equal row that would add to its holder, but fits a namesake as well.

        A list that is uploaded again adds nothing to her, or to the namesake who was chosen then.
        """
        rivals = [
            person
            for person in fitting
            if _kept_id(person) != _kept_id(holder) and person["_id"] not in self._rows
            if not (is_former(person) or self._names.has_own_row(person))
        ]
        if not (rivals or suggests_namesake(holder, row)):
            return Decision(cast(Document, holder))
        complete = [person for person in rivals if not adds_to(person)]
        if complete and self._is_only_row(row.values["name"]):
            return Decision(cast(Document, complete[0]))
        return Decision(doubt="uncertain", candidates=cast(list[Document], [holder, *rivals]))

    def _index(self, person: Volunteer) -> None:
        """Index by details too, so that many rows of a common name are not compared in pairs."""
        name = normalise_name(person["name"])
        for detail in ("any", person["phone"], person["birth_date"]):
            self._by_detail[name, detail][person["_id"]] = person

    def _namesakes(self, listed: ListedPerson) -> list[Volunteer]:
        name = normalise_name(listed.name)
        born = [listed.born] * is_full_date(listed.born)
        # With a phone, namesakes with that phone, no phone or that birth date are the likeliest.
        details = (*listed.phones, None, *born) if listed.phones else ("any",)
        groups = (self._by_detail.get((name, detail), {}) for detail in details)
        people = {key: person for group in groups for key, person in group.items()}
        if listed.phones and not any(row["phone"] in listed.phones for row in people.values()):
            others = islice(self._by_detail.get((name, "any"), {}).items(), _MAX_COMPARED)
            people |= {key: row for key, row in others if not self._names.has_own_row(row)}
        # One list does not give one person two phone numbers in two rows.
        return [
            person
            for key, person in people.items()
            if not (key in self._rows and listed.phones)
            or person["phone"] in (None, *listed.phones)
        ]

    def _list_answers(
        self, candidates: list[Volunteer], listed: ListedPerson, holder: Volunteer | None
    ) -> dict[str, _Answer]:
        """Return by value the answers that name a person.

        Choosing a person whose phone or village would change also says whether it does. A row that
        was imported before is older than any edit of its ``holder``, and so changes neither.
        """
        answers = {}
        for person in candidates[:MAX_CANDIDATES]:
            value = self._reference(person)
            zh, en = self._label(person)
            same = Namesake(person, False if person is holder else None)
            answers[value] = _Answer(same, (f"就是{zh}", f"The same as {en}"))
            if person is holder or person["_id"] in self._rows:
                continue
            changes = find_changes(person, listed, self._places)
            if changes and changes.is_allowed and _overwrites(person, listed):
                update = (
                    f"同一人，更新{person['name']}：{changes.words[0]} · {zh}",
                    f"Same person: update {person['name']}, {changes.words[1]} · {en}",
                )
                keep = f"同一人，档案不改 · {zh}", f"Same person: change nothing · {en}"
                answers[value] = _Answer(Namesake(person, updates=True), update)
                answers[f"{value} {KEEP}"] = _Answer(Namesake(person, updates=False), keep)
        return answers

    def _ask(
        self, key: str, answers: Mapping[str, _Answer], another: str, row: ParsedRow
    ) -> Namesake | None:
        """Return whom the user chose, or None for someone else. Raises NamesakeUnclear."""
        namesakes = [item.namesake for item in answers.values()]
        names = {item.person["_id"]: self._label(item.person) for item in namesakes}
        zh, en = map("; ".join, zip(*names.values(), strict=True))
        error = NamesakeUnclear(field="name", zh=zh, en=en)
        name = row.values["name"]
        wording = f"{row.location:zh}的{name}是谁？", f"Who is {name} in row {row.location}?"
        labels = {value: item.label for value, item in answers.items()} | {another: _SOMEONE_ELSE}
        group = None
        if self._is_only_row(name) and len(names) == 1:
            group = UPDATE_ALL if namesakes[0].updates else _ALL_SAME
        chosen = answers.get(row.choose(error, key, wording, labels, group))
        return chosen.namesake if chosen else None

    def _build_settled(
        self, key: str, match: Namesake | None, answers: Mapping[str, _Answer], another: str
    ) -> Question:
        """Offer the answers that differ from the ``match``."""
        labels = {
            value: item.label
            for value, item in answers.items()
            if not (match and match.person["_id"] == item.namesake.person["_id"])
        }
        if match:
            wording = word_settled(*self._label(match.person))
            labels[another] = _SOMEONE_ELSE
        else:
            wording = word_settled("新添加的人", "a new person")
        return ask_to_choose(key, *wording, labels)

    def _reference(self, person: Volunteer) -> str:
        """Return the value by which an answer names a person: her row if she is not stored yet."""
        row = self._rows.get(person["_id"])
        return f"row {row.reference}" if row else person["number"]

    def _label(self, person: Volunteer) -> tuple[str, str]:
        if row := self._rows.get(person["_id"]):
            return f"{row:zh}的{person['name']}", f"{person['name']} in row {row}"
        place = self._places.label(person["organisation_path"]).removeprefix(SELECTED)
        label = label_person(person, place)
        if person.get("closed") == "deceased":
            return f"{label}（已去世）", f"{label} (deceased)"
        return (
            (f"{label}（已退出）", f"{label} (has left)") if is_former(person) else (label, label)
        )


def _kept_id(person: Volunteer) -> str:
    return person.get("merged_into") or person["_id"]


def _overwrites(person: Volunteer, listed: ListedPerson) -> bool:
    """Check whether a row does more than fill in a phone, or a village below her town."""
    upper, lower = sorted((listed.organisation["path"], person["organisation_path"]))
    has_other_phone = person["phone"] and listed.phones and person["phone"] not in listed.phones
    return bool(has_other_phone) or not lower.startswith(upper)


def label_person(person: Mapping[str, Any], place: str = "") -> str:
    details = (person["number"], place, person["birth_date"][:4], mask_phone(person["phone"]))
    return " · ".join(filter(None, (person["name"], *details)))
