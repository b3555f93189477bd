"""Find the people whom a list of teams names, and prepare incomplete profiles for the unknown.

A cell names people as in "李梅、张兰 13800138000".
"""

import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from contextlib import suppress
from itertools import islice
from typing import NamedTuple, cast

from services.volunteers.context import Context
from services.volunteers.core.people.operations import get_holder
from services.volunteers.core.records.domain.types import Organisation, Team, Volunteer
from services.volunteers.core.registration.operations.listed import NEW, ListedPerson, import_key
from services.volunteers.core.registration.operations.newcomers import (
    ADD,
    ADD_OPTION,
    UNKNOWN_PEOPLE,
    Newcomers,
)
from services.volunteers.imports.import_export.operations.namesakes import label_person
from shared.ids import id_from
from shared.imports.another_woman import ADD_HER, build_answer, read_occurrence, word_settled
from shared.imports.chosen_people import ChosenPeople
from shared.imports.columns import blaming
from shared.imports.importer import ParsedRow
from shared.imports.phone_notes import own_phone
from shared.imports.questions import Labels, Question, answer, ask_to_choose
from shared.imports.reading.name_cells import names_nobody
from shared.imports.reading.name_rows import NotAName
from shared.parsing.identity_numbers import redact
from shared.people.details import parse_person
from shared.people.directory import Directory
from shared.people.matching import MAX_CANDIDATES, PersonNotFound, PersonUnclear
from shared.refusal import Invalid, Refusal
from shared.storage.mongo import Document
from shared.storage.names import normalise_name

_SKIP = "skip"
ADD_MEMBERS = Question(
    UNKNOWN_PEOPLE,
    "是否添加还不在系统中的人？",
    "Add the people who are not registered?",
    [
        ADD_OPTION,
        answer(UNKNOWN_PEOPLE, _SKIP, "不添加，只导入服务队", "Import the teams without them"),
    ],
)
_MAX_NAMES_SHOWN = 30


class Member(NamedTuple):
    named_id: str  # of the profile that the text names, even if it is merged
    holder: Volunteer


class _Cell(NamedTuple):
    """One person's text in a team's row."""

    text: str
    field: str
    team: Team
    home: Organisation
    row: ParsedRow
    job: Document
    directory: Directory
    repeats: int  # how often the same text stands before it in the cell

    @property
    def key(self) -> str:
        """The key of the answer that overrules any match."""
        key = f"member of {self.row.values['name']}: {id_from(self.home['_id'], self.text)}"
        return f"{key} {self.repeats}" if self.repeats else key


class Members:
    """The people of one import of teams. ``texts`` are all the names in its cells."""

    def __init__(self, context: Context) -> None:
        self._context = context
        self._store = context.store
        self._newcomers = Newcomers(context)
        self.texts: list[str] = []
        self.chosen: ChosenPeople | None = None
        self._question: Question | None = None

    def find(
        self, place: int, field: str, team: Team, home: Organisation, row: ParsedRow, job: Document
    ) -> Member | None:
        """Return the person at this place in the field's list, or None to leave her out.

        Raises PersonNotFound, PersonUnclear, DeletedOnRequest and registration errors.

        The user's change in the review wins, and then a certain match within the import's scope.
        Then comes a person whom an earlier import added with the same details, unless she would
        join the team although a namesake fits too, and then the user's choice among namesakes.
        Anybody else is created in ``home``, the team's organisation, if the file-wide question
        UNKNOWN_PEOPLE was answered with ADD.
        """
        directory = self._store.import_lookups.directory(
            job["organisation_path"], self._context.today
        )
        *earlier, text = row.values[field][: place + 1]
        cell = _Cell(text, field, team, home, row, job, directory, earlier.count(text))
        given = row.answers.get(cell.key, "")
        if given == _SKIP:
            return None
        self.chosen = self.chosen or ChosenPeople(self._store.database, job)
        member: Member | None
        if occurrence := read_occurrence(given):
            listed = self._read(cell, is_added=True)._replace(occurrence=occurrence)
            member = self._find_listed(cell, listed) or self._add(cell, listed)
        elif given:
            member = self._find_chosen(cell, given)
        elif not (member := self._identify(cell)):
            return None
        elif cell.repeats and parse_person(text, directory.today).name == text:
            raise _ask_about_repeat(cell, member)
        else:
            _check_earlier_choice(cell, member, self.chosen.find_earlier(cell.key))
        if given:
            self.chosen.note(cell.key, member.holder["_id"])
        if row.settled is not None and (question := self._build_settled(cell, member)):
            row.settled.append(question)
        return member

    def _identify(self, cell: _Cell) -> Member | None:
        text, field, team, _, row, _, directory, _ = cell
        match = directory.match_text(text, field)
        if match.person and directory.is_in_scope(match.person):
            profile = cast(Volunteer, directory.profile_in_text(match.person, text))
            named = self._store.people.get_named(profile, text)
            return Member(named["_id"], cast(Volunteer, match.person))
        if match.person:  # never create someone who is registered out of scope
            raise PersonNotFound(field=field, text=redact(text))
        listed = self._read(cell, is_added=row.answers.get(UNKNOWN_PEOPLE) == ADD)
        namesakes = _namesakes(listed.name, match.candidates)
        if stored := self._find_listed(cell, listed):
            has_rivals = not listed.phones and namesakes.keys() - {stored.holder["number"]}
            if not has_rivals or team["_id"] in stored.holder["team_ids"]:
                return stored
            another = {build_answer(namesakes.values()): ADD_HER}  # NEW would find her again
            raise _ask_which(cell, cell.key, listed.name, namesakes, another)
        choice = _choose(cell, listed, namesakes) if namesakes else NEW
        if choice in namesakes:
            return Member(namesakes[choice]["_id"], cast(Volunteer, namesakes[choice]))
        if _SKIP in (choice, row.answers.get(UNKNOWN_PEOPLE)):
            return None
        if row.answers.get(UNKNOWN_PEOPLE) != ADD:
            raise PersonNotFound(field=field, text=redact(text)).asking(self._ask(directory))
        return self._add(cell, listed)

    def _read(self, cell: _Cell, *, is_added: bool) -> ListedPerson:
        """Read a text that could be a new person's. An unknown number creates nobody."""
        details = parse_person(cell.text, self._context.today)
        if details.number or not details.has_clean_name:
            raise PersonNotFound(field=cell.field, text=redact(cell.text))
        if names_nobody(details.name):
            raise NotAName(field=cell.field)
        phones = [details.phone] if details.phone else []
        if phones and is_added:
            # Strip the name, sex and date words. Any others may say that the phone is another's.
            name = r"\s*".join(map(re.escape, details.name))
            rest = re.sub(rf"{name}|\b[男女]\b|(?<=\d)[岁年月日]", " ", cell.text)
            phones = phones if own_phone(rest, cell.field, cell.row.answers) else []
        return ListedPerson(details.name, cell.home, phones, details.born or "", details.sex or "")

    def _find_listed(self, cell: _Cell, listed: ListedPerson) -> Member | None:
        if not (stored := self._newcomers.find_stored(listed)):
            return None
        holder = get_holder(stored, self._store)
        if not cell.directory.is_in_scope(dict(holder)):
            raise PersonNotFound(field=cell.field, text=redact(cell.text))
        return Member(stored["_id"], holder)

    def _find_chosen(self, cell: _Cell, number: str) -> Member:
        for person in filter(cell.directory.is_in_scope, cell.directory.holders_of(number)):
            return Member(person["_id"], cast(Volunteer, person))
        raise PersonNotFound(field=cell.field, text=redact(number))

    def _add(self, cell: _Cell, listed: ListedPerson) -> Member:
        age = parse_person(cell.text, self._context.today).age
        # Report any registration error under this cell's column.
        with blaming(cell.field):
            person = self._newcomers.prepare(listed, cell.row, cell.job, age)
        return Member(person["_id"], person)

    def _build_settled(self, cell: _Cell, member: Member) -> Question | None:
        """Offer a member's namesakes and a new woman, unless the text has a volunteer number."""
        person = member.holder
        if person["number"] in cell.text:
            return None
        namesakes = cell.directory.find_by_names([person["name"]])
        others = [item for item in namesakes if item["_id"] != person["_id"]][:MAX_CANDIDATES]
        labels: dict[str, Sequence[str]] = {item["number"]: label_person(item) for item in others}
        if self._newcomers.is_prepared(person):
            wording = word_settled(f"新添加的{person['name']}", f"a new {person['name']}")
        else:
            wording = word_settled(label_person(person), label_person(person))
            labels[build_answer(namesakes)] = ADD_HER
        return ask_to_choose(cell.key, *wording, labels) if labels else None

    def new(self, holders: Mapping[str, Volunteer]) -> list[Volunteer]:
        """Select those who are not stored yet."""
        return [person for person in holders.values() if self._newcomers.is_prepared(person)]

    def _ask(self, directory: Directory) -> Question:
        if self._question is None:
            unknown = [*islice(self._unknown_names(directory), _MAX_NAMES_SHOWN + 1)]
            names = "、".join(unknown[:_MAX_NAMES_SHOWN]) + "…" * (len(unknown) > _MAX_NAMES_SHOWN)
            self._question = ADD_MEMBERS._replace(
                zh=f"这些人还不在系统中：{names}。是否添加？",
                en=f"These people are not registered: {names}. Add them?",
            )
        return self._question

    def _unknown_names(self, directory: Directory) -> Iterator[str]:
        for text in dict.fromkeys(self.texts):
            with suppress(Invalid):  # reported with its row
                details = parse_person(text, directory.today)
                if details.has_clean_name and not directory.match_exact(details).person:
                    yield details.name


def _namesakes(name: str, candidates: Iterable[Document]) -> dict[str, Document]:
    """Return, by number, the candidates who have the name itself and not only a similar one."""
    key = normalise_name(name)
    return {row["number"]: row for row in candidates if normalise_name(row["name"]) == key}


def _choose(cell: _Cell, listed: ListedPerson, namesakes: Mapping[str, Document]) -> str:
    """Return the number of the chosen namesake, NEW or _SKIP. Raises PersonUnclear."""
    key = f"member of {cell.row.values['name']}: {import_key(listed.key())}"
    labels = {NEW: ("是另一个人", "Someone else")}
    if (given := cell.row.answers.get(key, "")) in (*namesakes, NEW, _SKIP):
        return given
    raise _ask_which(cell, key, listed.name, namesakes, labels)


def _check_earlier_choice(cell: _Cell, member: Member, chosen_ids: Iterable[str]) -> None:
    """Ask if the user gave this cell to a present member, and it now leads to somebody else."""
    if cell.team["_id"] in member.holder["team_ids"]:
        return
    people = filter(None, map(cell.directory.find_by_id, sorted(chosen_ids)))
    if chosen := [person for person in people if cell.team["_id"] in person["team_ids"]]:
        candidates = {person["number"]: person for person in (*chosen, dict(member.holder))}
        raise _ask_which(cell, cell.key, member.holder["name"], candidates, {})


def _ask_about_repeat(cell: _Cell, first: Member) -> Refusal:
    """Build the error that asks whether a bare name that stands twice in a cell is two women."""
    namesakes = cell.directory.find_by_names([cell.text])
    others = {row["number"]: row for row in namesakes if row["_id"] != first.holder["_id"]}
    another = {build_answer(namesakes, cell.key): ADD_HER}
    return _ask_which(cell, cell.key, cell.text, others, another)


def _ask_which(
    cell: _Cell, key: str, name: str, namesakes: Mapping[str, Document], new: Labels
) -> Refusal:
    """Build the error that asks which namesake is meant. ``new`` is the answer for none of them."""
    team = cell.row.values["name"]
    labels: dict[str, Sequence[str]] = {n: label_person(person) for n, person in namesakes.items()}
    labels |= {**new, _SKIP: ("不加入服务队", "Leave out of the team")}
    zh = f"{team}的{name}是哪一位？"
    en = f"Which {name} is in {team}?"
    if cell.repeats:
        labels[_SKIP] = ("是同一个人，写重了", "Leave out: the same woman, written twice")
        zh = f"{team}里{name}不止一个。后一个是哪一位？"
        en = f"{name} is in {team} more than once. Who is the later one?"
    error = PersonUnclear(field=cell.field, text=redact(cell.text), candidates=", ".join(namesakes))
    return error.asking(ask_to_choose(key, zh, en, labels))
