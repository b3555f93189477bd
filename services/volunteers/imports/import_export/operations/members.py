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
from services.volunteers.core.records.domain.types import Organisation, Volunteer
from services.volunteers.core.registration.operations.listed import NEW, ListedPerson, import_key
from services.volunteers.core.registration.operations.newcomers import (
    ADD,
    ADD_OPTION,
    UNKNOWN_PEOPLE,
    Newcomers,
)
from services.volunteers.imports.import_export.operations.namesakes import label_person
from shared.imports.columns import blaming
from shared.imports.importer import ParsedRow
from shared.imports.phone_notes import own_phone
from shared.imports.questions import Question, answer
from shared.imports.reading.name_cells import names_nobody
from shared.imports.reading.name_rows import NotAName
from shared.parsing.identity_numbers import redact
from shared.people.details import PersonDetails, parse_person
from shared.people.directory import Directory
from shared.people.matching import PersonNotFound, PersonUnclear
from shared.refusal import Invalid
from shared.storage.mongo import Document
from shared.storage.names import normalise_name

_SKIP = "skip"
_MAX_NAMES_SHOWN = 30


class Member(NamedTuple):
    named_id: str  # of the profile that the text names, even if it is merged
    holder: Volunteer


class Members:
    """The people of one import of teams. ``texts`` are all the names in its cells."""

    def __init__(self, context: Context) -> None:
        self._context = context
        self._store = context.store
        self._newcomers = Newcomers(context)
        self.texts: list[str] = []
        self._question: Question | None = None

    def find(
        self, text: str, field: str, home: Organisation, row: ParsedRow, job: Document
    ) -> Member | None:
        """Return the person in a text such as "王芳 13800138000", or None to leave her out.

        Raises PersonNotFound, PersonUnclear, DeletedOnRequest and registration errors.

        A certain match within the import's scope wins. Then comes a person whom an earlier import
        added with the same details, then the user's choice among namesakes. Anybody else is created
        in ``home``, the team's organisation, if the file-wide question UNKNOWN_PEOPLE was answered
        with ADD.
        """
        directory = self._store.import_lookups.directory(
            job["organisation_path"], self._context.today
        )
        match = directory.match_text(text, field)
        if match.person and directory.is_in_scope(match.person):
            profile = cast(Volunteer, directory.profile_in_text(match.person, text))
            named = self._store.people.get_named(profile, text)
            return Member(named["_id"], cast(Volunteer, match.person))
        details = parse_person(text, self._context.today)
        # Never create someone who is registered out of scope, or who is named by an unknown number.
        if match.person or details.number or not details.has_clean_name:
            raise PersonNotFound(field=field, text=redact(text))
        if names_nobody(details.name):
            raise NotAName(field=field)
        phones = [details.phone] if details.phone else []
        if phones and row.answers.get(UNKNOWN_PEOPLE) == ADD:
            # Strip the name, sex and date words. Any others may say that the phone is another's.
            name = r"\s*".join(map(re.escape, details.name))
            rest = re.sub(rf"{name}|\b[男女]\b|(?<=\d)[岁年月日]", " ", text)
            phones = phones if own_phone(rest, field, row.answers) else []
        listed = ListedPerson(details.name, home, phones, details.born or "", details.sex or "")
        if stored := self._newcomers.find_stored(listed):
            holder = get_holder(stored, self._store)
            if not directory.is_in_scope(dict(holder)):
                raise PersonNotFound(field=field, text=redact(text))
            return Member(stored["_id"], holder)
        namesakes = _namesakes(details, match.candidates)
        choice = _choose(text, field, listed, namesakes, row) if namesakes else NEW
        if choice in namesakes:
            return Member(namesakes[choice]["_id"], cast(Volunteer, namesakes[choice]))
        if _SKIP in (choice, row.answers.get(UNKNOWN_PEOPLE)):
            return None
        if row.answers.get(UNKNOWN_PEOPLE) != ADD:
            raise PersonNotFound(field=field, text=redact(text)).asking(self._ask(directory))
        # Report any registration error under this cell's column.
        with blaming(field):
            person = self._newcomers.prepare(listed, row, job, details.age)
        return Member(person["_id"], person)

    def new(self, holders: Mapping[str, Volunteer]) -> list[Volunteer]:
        """Select those who are not stored yet."""
        return [person for person in holders.values() if self._newcomers.is_prepared(person)]

    def _ask(self, directory: Directory) -> Question:
        if self._question is None:
            unknown = [*islice(self._unknown_names(directory), _MAX_NAMES_SHOWN + 1)]
            names = "、".join(unknown[:_MAX_NAMES_SHOWN]) + "…" * (len(unknown) > _MAX_NAMES_SHOWN)
            skip = ("不添加，只导入服务队", "Import the teams without them")
            self._question = Question(
                UNKNOWN_PEOPLE,
                f"这些人还不在系统中：{names}。是否添加？",
                f"These people are not registered: {names}. Add them?",
                [ADD_OPTION, answer(UNKNOWN_PEOPLE, _SKIP, *skip)],
            )
        return self._question

    def _unknown_names(self, directory: Directory) -> Iterator[str]:
        for text in dict.fromkeys(self.texts):
            with suppress(Invalid):  # reported with its row
                details = parse_person(text, directory.today)
                if details.has_clean_name and not directory.match_exact(details).person:
                    yield details.name


def _namesakes(details: PersonDetails, candidates: Iterable[Document]) -> dict[str, Document]:
    """Return, by number, the candidates who have the name itself and not only a similar one."""
    name = normalise_name(details.name)
    return {row["number"]: row for row in candidates if normalise_name(row["name"]) == name}


def _choose(
    text: str, field: str, listed: ListedPerson, namesakes: Mapping[str, Document], row: ParsedRow
) -> str:
    """Return the number of the chosen namesake, NEW or _SKIP. Raises PersonUnclear."""
    team = row.values["name"]
    key = f"member of {team}: {import_key(listed.key())}"
    labels: dict[str, Sequence[str]] = {n: label_person(person) for n, person in namesakes.items()}
    labels |= {
        NEW: ("是另一个人", "Someone else"),
        _SKIP: ("不加入服务队", "Leave out of the team"),
    }
    zh = f"{team}的{listed.name}是哪一位？"
    en = f"Which {listed.name} is in {team}?"
    error = PersonUnclear(field=field, text=redact(text), candidates=", ".join(namesakes))
    return row.choose(error, key, (zh, en), labels)
