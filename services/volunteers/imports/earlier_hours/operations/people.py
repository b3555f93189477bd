"""Find the volunteer that an imported row names.

A name alone has to be confirmed, unless the person was created from the same file, or the row gives
her village and nobody else has the name.

A row is matched by volunteer number, else by ID number, else by phone. A record's ``holder`` is the
profile that it was merged into, or else itself. A masked cell, such as 138****8000, is not searched
for. Call ``PersonFinder.look_up`` for a batch before ``require`` for each of its rows.
"""

import re
from collections import defaultdict
from collections.abc import Iterable, Mapping, Sequence
from contextlib import suppress
from operator import itemgetter
from typing import Any, NamedTuple, cast

from services.volunteers.context import Context
from services.volunteers.core.people.domain import documents
from services.volunteers.core.people.domain.documents import UNVERIFIED
from services.volunteers.core.people.domain.numbers import get_own_number
from services.volunteers.core.records.domain.types import Volunteer
from services.volunteers.core.registration.operations.listed import row_key
from services.volunteers.core.registration.operations.newcomers import ADD, UNKNOWN_PEOPLE
from services.volunteers.imports.earlier_hours.domain import Amount
from services.volunteers.imports.earlier_hours.operations.earlier_choices import EarlierChoices
from services.volunteers.imports.earlier_hours.operations.unknown_people import (
    QUESTION,
    UnknownPeople,
)
from shared.imports.columns import CellMissing
from shared.imports.importer import ParsedRow
from shared.imports.namesakes import (
    MaskDisagrees,
    Namesakes,
    NameUnconfirmed,
    has_id,
    with_place_above,
)
from shared.imports.parsing import NumberMasked, is_masked
from shared.parsing.identity_numbers import check_character
from shared.parsing.phones import PhoneUnreadable, parse_phone
from shared.refusal import Invalid
from shared.replicas.volunteers import number_variants
from shared.storage.mongo import Document
from shared.storage.names import normalise_name
from shared.time.births import can_be_same_birth


class NobodyMatches(Invalid):
    zh = "所选组织内没有找到此人。请核对，或添加此人。"
    en = "No one in the selected organisation matches. Check the row, or add the person."


class DetailsDisagree(Invalid):
    zh = "姓名、编号和号码不属于同一位志愿者，请核对。"
    en = "The name and numbers do not belong to the same volunteer. Check the row."


class SeveralMatch(Invalid):
    zh = "有多位志愿者同名且手机号相同，请补填身份证号或其中一个编号：{numbers}。"
    en = "Several volunteers have this name and phone. Add the ID number or one of: {numbers}."


# The errors that choosing a person can settle. Any other needs a corrected cell.
_OPEN_TO_CHOICE = (NameUnconfirmed, NobodyMatches, DetailsDisagree, SeveralMatch, MaskDisagrees)


class NamedPerson(NamedTuple):
    """The cells that name a person."""

    number: str | None
    name: str | None
    identity_number: str | None
    phone: str | None

    @classmethod
    def from_values(cls, values: Mapping[str, Any]) -> "NamedPerson":
        return cls(*(None if is_masked(text) else text for text in map(values.get, cls._fields)))


_naming_cells = itemgetter(*NamedPerson._fields)


class MatchedPerson(NamedTuple):
    volunteer_id: str
    birth_date: str
    label: str
    """The name and volunteer number."""
    record_ids: tuple[str, ...]
    """The volunteer's id and those of the records merged into it."""
    death: Document | None
    """The ``number`` and ``died_on`` of a volunteer who has died."""
    named_id: str
    """The one of ``record_ids`` that the row names. Undoing a merge returns the hours to it."""
    was_ever_merged: bool
    new_profile: Volunteer | None = None
    """The profile to insert, for somebody whom the import adds."""
    written_as: str | None = None
    """The row's spelling, if only the user's answer makes it hers."""


class _Keys(NamedTuple):
    """A row's normalised search values. ``indexes`` are keyed hashes of its ID number."""

    number: str
    phone: str
    indexes: list[str]
    birth_date: str | None


class PersonFinder:
    """Finds volunteers in a job's organisation or below it, with one query per batch."""

    def __init__(self, context: Context, job: Document) -> None:
        self._context = context
        self._path = job["organisation_path"]
        directory = context.store.import_lookups.directory(self._path, context.today)
        self._namesakes = Namesakes(directory, job["organisation_id"], can_add=True)
        self._unknown = UnknownPeople(context, job)
        self._earlier = EarlierChoices(context.store.earlier_hours.list_chosen(job["_id"]))
        self._added: dict[tuple[NamedPerson, str | None, int], MatchedPerson | None] = {}
        self._results: dict[NamedPerson, MatchedPerson | Invalid] = {}
        self._named: dict[tuple[str | None, ...], NamedPerson] = {}
        self._previous: ParsedRow | None = None
        # The earlier imports of this same file. ``_row_keys`` maps each person whom they created to
        # the key of her row.
        self._job_ids: list[str] = job.get("same_file_jobs", [])
        lookups = context.store.import_lookups
        self._row_keys = lookups.created_by_jobs(self._job_ids, self._path) if self._job_ids else {}

    def look_up(self, rows: Iterable[ParsedRow]) -> list[MatchedPerson]:
        """Match a batch, and return the volunteers that its cells prove."""
        return self._find(set(map(self._named_in, rows)))

    def _named_in(self, row: ParsedRow) -> NamedPerson:
        cells = _naming_cells(row.values)
        if cells not in self._named:
            self._named[cells] = NamedPerson.from_values(row.values)
        return self._named[cells]

    def require(
        self, row: ParsedRow, amounts: Sequence[Amount] | None = None
    ) -> MatchedPerson | None:
        """Return the person of a row of the current batch, or None to skip it. Raises Invalid.

        If the row's numbers prove nobody, these are tried in order: a person created from this
        file, the only namesake in the row's village, a new person if the user asked for that, and
        the user's choice. A volunteer number or an earlier choice skips the first three.

        With ``amounts``, the user is asked if an earlier import gave them to somebody else.
        """
        row = self._previous = with_place_above(row, self._previous)
        if amounts is not None and self._earlier:
            chosen_ids = self._earlier.find(self._namesakes.spelling(row), amounts)
            self._namesakes.check_earlier_choice(row, chosen_ids, lambda: self._find_id(row))
        person = self._identify(row)
        self._namesakes.offer_change(row, person.volunteer_id if person else None)
        if person and (spelling := self._namesakes.note_choice(row, person.volunteer_id)):
            return person._replace(written_as=spelling)
        return person

    def _find_id(self, row: ParsedRow) -> str | None:
        person = self._identify(row)
        return person.volunteer_id if person else None

    def _identify(self, row: ParsedRow) -> MatchedPerson | None:
        result = self._results[self._named_in(row)]
        if isinstance(result, MatchedPerson):
            if not (doubt := self._find_doubt(row, result)):
                return result
            if not self._namesakes.find_another(row):
                return self._choose(row, doubt)
            result = doubt
        if isinstance(result, NameUnconfirmed) and not self._namesakes.named(row):
            result = NobodyMatches(field="name")
        # A copy, because the traceback of a raised error holds on to its rows.
        error = type(result)(field=result.field, **result.facts)
        if not isinstance(error, _OPEN_TO_CHOICE):
            raise error
        if occurrence := self._namesakes.find_another(row):
            return self._add_once(row, is_unknown=True, occurrence=occurrence)
        return self._find_by_name(row, error)

    def _find_by_name(self, row: ParsedRow, error: Invalid) -> MatchedPerson | None:
        can_add = not (row.values["number"] or self._namesakes.is_answered(row))
        if can_add and self._row_keys and (created := self._find_created(row)):
            return created
        if can_add and (neighbour := self._find_by_village(row)):
            return neighbour
        is_unknown = isinstance(error, NobodyMatches) and not self._namesakes.named(row)
        if can_add and (added := self._add_if_asked(row, is_unknown=is_unknown)):
            return added
        try:
            return self._choose(row, error)
        except NobodyMatches as unknown:
            # If nobody has the name, first offer to add all unknown people. This changes the error
            # in place.
            unknown.asking(*[QUESTION] * (can_add and is_unknown), *unknown.questions)
            raise

    def _find_doubt(self, row: ParsedRow, person: MatchedPerson) -> Invalid | None:
        """Doubt a match that a masked number contradicts, or that the user has changed."""
        if self._namesakes.contradicts(row, person.volunteer_id):
            return MaskDisagrees(field="name")
        is_changed = self._namesakes.is_answered(row) and not has_id(row)
        return NameUnconfirmed(field="name") if is_changed else None

    def _choose(self, row: ParsedRow, error: Invalid) -> MatchedPerson | None:
        if (chosen := self._namesakes.choose(row, error)) is None:
            return None
        if not (people := self._find_stored(cast(Volunteer, chosen))):
            raise error
        return people[0]

    def _find_created(self, row: ParsedRow) -> MatchedPerson | None:
        """Return whom this very row created or, if nobody else fits, another row of its file.

        That applies when an earlier import of the same file has added people.
        """
        people = [item for item in self._namesakes.named(row) if item["_id"] in self._row_keys]
        own_keys = {row_key(job_id, row) for job_id in self._job_ids}
        own = [person for person in people if self._row_keys[person["_id"]] in own_keys]
        if len(fitting := own or (people if self._namesakes.is_certain(row) else [])) != 1:
            return None
        return next(iter(self._find_stored(cast(Volunteer, fitting[0]))), None)

    def _find_by_village(self, row: ParsedRow) -> MatchedPerson | None:
        person = self._namesakes.find_by_village(row)
        return next(iter(self._find_stored(cast(Volunteer, person))), None) if person else None

    def _find_stored(self, record: Volunteer) -> list[MatchedPerson]:
        """Match a known record by its original number. The list is empty if it is out of scope."""
        return self._find({NamedPerson(get_own_number(record), None, None, None)})

    def _add_if_asked(self, row: ParsedRow, *, is_unknown: bool) -> MatchedPerson | None:
        is_asked = row.answers.get(UNKNOWN_PEOPLE) == ADD
        return self._add_once(row, is_unknown=is_unknown) if is_asked else None

    def _add_once(
        self, row: ParsedRow, *, is_unknown: bool, occurrence: int = 1
    ) -> MatchedPerson | None:
        place = row.values["organisation"] or row.home
        key = NamedPerson.from_values(row.values), place, occurrence
        if key not in self._added:
            self._added[key] = self._add(row, occurrence, is_unknown=is_unknown)
        return self._added[key]

    def _add(self, row: ParsedRow, occurrence: int, *, is_unknown: bool) -> MatchedPerson | None:
        """Return whom such a row added before or, if nobody has the name, a new person."""
        if is_unknown and is_masked(row.values["phone"]):  # namesakes would become one person
            raise NumberMasked(field="phone")
        if is_masked(number := row.values["identity_number"]):
            if is_unknown and not row.values["phone"]:
                raise NumberMasked(field="identity_number")
            number = None
        readings = _read_document(number) if number else []
        stored = self._unknown.find_stored(row, readings, occurrence)
        if stored and (people := self._find_stored(stored)):
            return people[0]
        if not is_unknown:
            return None
        new = self._unknown.prepare(row, readings, occurrence)
        return MatchedPerson(
            volunteer_id=new["_id"],
            birth_date=new["birth_date"],
            label=new["name"],
            record_ids=(new["_id"],),
            death=None,
            named_id=new["_id"],
            was_ever_merged=False,
            new_profile=new,
        )

    def _find(self, batch: set[NamedPerson]) -> list[MatchedPerson]:
        keys = {}
        for named in [named for named in batch if named not in self._results]:
            try:
                keys[named] = self._keys_of(named)
            except Invalid as error:
                self._results[named] = error.with_traceback(None)
        holders: defaultdict[str, list[Document]] = defaultdict(list)
        for record in self._context.store.earlier_hours.find_people(
            [key.number for key in keys.values() if key.number],
            [key.phone for key in keys.values() if key.phone],
            [index for key in keys.values() for index in key.indexes],
        ):
            if record["holder"]["organisation_path"].startswith(self._path):
                number = get_own_number(cast(Volunteer, record))
                for value in (number, record["phone"], *record["identity"]["indexes"]):
                    holders[value].append(record)
        self._results |= {named: _match(named, key, holders) for named, key in keys.items()}
        results = (self._results[named] for named in batch)
        return [result for result in results if isinstance(result, MatchedPerson)]

    def _keys_of(self, named: NamedPerson) -> _Keys:
        if not (named.number or named.name):
            raise CellMissing(field="name")
        try:
            phone = parse_phone(named.phone, self._context.settings.phone_region)
        except PhoneUnreadable:
            if not (named.number or named.identity_number):
                raise NameUnconfirmed(field="name") from None
            phone = ""
        readings = _read_document(named.identity_number) if named.identity_number else []
        vault = self._context.store.vault
        born = readings and readings[0].birth_date()
        return _Keys(
            # The last variant is the fully normalised one.
            number_variants(named.number or "")[-1],
            phone,
            [index for document in readings for index in vault.indexes(document)],
            str(born) if born else None,
        )


def _read_document(number: str) -> list[documents.IdentityDocument]:
    """Return every kind of document that the number can be. Raises DocumentMistyped."""
    if re.fullmatch("[0-9]{15}", number):  # a first-generation card
        number = f"{number[:6]}19{number[6:]}"
        number += check_character(number)
    readings = []
    for kind in documents.KINDS:
        with suppress(documents.DocumentMisspelt):
            readings.append(documents.parse_document(kind, number))
    if not readings:
        raise documents.DocumentMistyped(field="identity_number")
    return readings


def _match(
    named: NamedPerson, keys: _Keys, holders: Mapping[str, list[Document]]
) -> MatchedPerson | Invalid:
    """Match by number, else document, else phone: an old list may hold an old phone or number."""
    by_document = [record for index in keys.indexes for record in holders.get(index, ())]
    candidates = holders.get(keys.number)
    if not candidates and named.name:
        candidates = by_document or holders.get(keys.phone)
    if not candidates:
        return NobodyMatches(field="name" if named.name else "number")

    def agrees(record: Document) -> bool:
        holder = record["holder"]
        names = {normalise_name(record["name"]), normalise_name(holder["name"])}
        if named.name and normalise_name(named.name) not in names:
            return False
        if by_document:
            return any(other["holder"]["_id"] == holder["_id"] for other in by_document)
        # Nobody in scope has the row's ID number, if it gives one. It then fits only a profile
        # without a document, whose birth date does not contradict it.
        has_no_document = holder["identity"]["kind"] == UNVERIFIED
        return not keys.indexes or (
            has_no_document and can_be_same_birth(keys.birth_date or "", holder["birth_date"])
        )

    agreeing = list(filter(agrees, candidates))
    matches = {record["holder"]["_id"]: record["holder"] for record in agreeing}
    if not matches:
        return DetailsDisagree(field="name")
    if len(matches) > 1:
        numbers = sorted(person["number"] for person in matches.values())
        return SeveralMatch(field="name", numbers=", ".join(numbers))
    key, person = matches.popitem()
    record_ids = (key, *person.get("merged_ids", ()))
    named_ids = {record["_id"] for record in agreeing}
    death = {"number": person["number"], "died_on": person.get("died_on")}
    return MatchedPerson(
        volunteer_id=key,
        birth_date=person["birth_date"],
        label=f"{person['name']} {person['number']}",
        record_ids=record_ids,
        death=death if person.get("closed") == "deceased" else None,
        named_id=named_ids.pop() if len(named_ids) == 1 else key,
        was_ever_merged="merge_targets" in person,
    )
