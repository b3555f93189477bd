"""Offer to add the unregistered people in a file of hours, so that no list must come first.

Such a person's profile is built in the preview, and stored only when the import is written. Rows
with the same details share one profile.

``documents`` are the possible readings of the row's one ID number. ``listed.key()`` identifies a
person by organisation, name, phone, birth date and sex.
"""

from collections import defaultdict
from collections.abc import Sequence
from contextlib import suppress
from functools import cached_property

from services.volunteers.context import Context
from services.volunteers.core.people.domain.documents import IdentityDocument
from services.volunteers.core.records.domain.types import Organisation, Volunteer
from services.volunteers.core.registration.operations.cells import parse_phones
from services.volunteers.core.registration.operations.listed import (
    NEW,
    DeletedOnRequest,
    FormerRows,
    ListedPerson,
    import_key,
)
from services.volunteers.core.registration.operations.newcomers import (
    ADD_OPTION,
    UNKNOWN_PEOPLE,
    Newcomers,
)
from shared.imports.importer import ParsedRow
from shared.imports.organisations import OrganisationNames
from shared.imports.phone_notes import own_phone
from shared.imports.questions import Question
from shared.refusal import Invalid
from shared.storage.mongo import Document
from shared.storage.names import normalise_name

QUESTION = Question(
    UNKNOWN_PEOPLE,
    (
        "表中有的人还不在系统中，是否全部添加为志愿者？如果只是姓名写错了，"
        "请先为这些行选择正确的人。"
    ),
    (
        "Some people in the file are not registered. Add them all as volunteers? If a name is "
        "only misspelt, first select the right person for that row."
    ),
    [ADD_OPTION],
)
_SAME = "same"


class RegisteredElsewhere(Invalid):
    zh = "此人已在其他组织登记，不能重复添加。请跳过这一行，或请上级妇联导入。"
    en = (
        "This person is registered in another organisation. Skip the row, or ask the federation "
        "above yours to import it."
    )


class NewcomerUnclear(Invalid):
    zh = "前面有同名的人，但填写的信息不同。请说明是否为同一人。"
    en = "An earlier row has this name with other details. Say whether it is the same person."


class UnknownPeople:
    """The people whom one import of hours adds."""

    def __init__(self, context: Context, job: Document) -> None:
        self._context = context
        self._store = context.store
        self._job = job
        self._newcomers = Newcomers(context)
        self._former = FormerRows(context)
        self._by_key: dict[str, Volunteer] = {}
        # By key, the phones that a row gave but that are not stored, such as a relative's. Two rows
        # that differ only in these would otherwise share a profile.
        self._left_out: dict[str, list[str]] = {}
        self._by_name: dict[str, list[tuple[ListedPerson, ParsedRow]]] = defaultdict(list)

    def find_stored(
        self, row: ParsedRow, documents: Sequence[IdentityDocument], occurrence: int
    ) -> Volunteer | None:
        """Return whom an earlier import added for the same details."""
        with suppress(Invalid):  # such cells added nobody
            listed = self._read(row, documents)._replace(occurrence=occurrence)
            return self._newcomers.find_stored(listed)
        return None

    def prepare(
        self, row: ParsedRow, documents: Sequence[IdentityDocument], occurrence: int
    ) -> Volunteer:
        """Return the row's new profile. Raises Invalid, with a question if there is one."""
        listed = self._read(row, documents)._replace(occurrence=occurrence)
        if row.values["phone"] and not listed.phones:  # namesakes must not become one person
            phones = parse_phones(row.values["phone"], self._context.settings.phone_region)
            if self._left_out.setdefault(listed.key(), phones) != phones:
                raise NewcomerUnclear(field="phone")
        if (key := listed.key()) not in self._by_key:
            self._check_is_new(listed, documents)
            same = self._find_earlier(listed, row)
            self._by_key[key] = same or self._newcomers.prepare(listed, row, self._job)
            if not same:
                self._by_name[normalise_name(listed.name)].append((listed, row))
        return self._by_key[key]

    @cached_property
    def _places(self) -> OrganisationNames[Organisation]:
        return self._store.import_lookups.organisation_names(self._job["organisation_id"])

    def _read(self, row: ParsedRow, documents: Sequence[IdentityDocument]) -> ListedPerson:
        """Read the row's person. An ID number gives her birth date and sex, and is not stored."""
        values = row.values
        document = next(iter(documents), None)
        region = self._context.settings.phone_region
        phone = own_phone(values["phone"] or "", "phone", row.answers)
        return ListedPerson(
            values["name"],
            self._places.find(values["organisation"] or row.home),
            parse_phones(phone, region) if phone else [],
            str((document and document.birth_date()) or ""),
            (document and document.sex()) or "",
        )

    def _check_is_new(self, listed: ListedPerson, documents: Sequence[IdentityDocument]) -> None:
        """Refuse someone who was erased, or who is registered.

        The caller found nobody of this name within the import's scope, so any match is reported as
        being in another organisation.
        """
        people = self._store.people
        name = normalise_name(listed.name)
        if any(self._former.is_erased(document.key()) for document in documents):
            raise DeletedOnRequest(field="name")
        indexes = [index for item in documents for index in self._store.vault.indexes(item)]
        sharers = (person for phone in listed.phones for person in people.find_by_phone(phone))
        if listed.occurrence > 1:  # the user has said that she is none of those in scope
            path = self._job["organisation_path"]
            sharers = (item for item in sharers if not item["organisation_path"].startswith(path))
        if (
            self._newcomers.find_stored(listed)
            or (indexes and people.find_by_blind_indexes(indexes))
            or any(normalise_name(person["name"]) == name for person in sharers)
        ):
            raise RegisteredElsewhere(field="name")

    def _find_earlier(self, listed: ListedPerson, row: ParsedRow) -> Volunteer | None:
        """Ask whether this is a namesake from an earlier row, unless their details rule it out."""
        for other, other_row in self._by_name[normalise_name(listed.name)]:
            if _are_distinct(listed, other):
                continue
            key = f"same newcomer: {import_key(listed.key() + other.key())}"
            zh = f"这位{listed.name}与{other_row.location:zh}的是同一人吗？"
            en = f"Is this {listed.name} the one in row {other_row.location}?"
            labels = {_SAME: ("是同一人", "The same person"), NEW: ("是另一个人", "Someone else")}
            if row.choose(NewcomerUnclear(field="name"), key, (zh, en), labels) == _SAME:
                return self._by_key[other.key()]
        return None


def _are_distinct(one: ListedPerson, other: ListedPerson) -> bool:
    """Check whether birth dates, phones or organisations show two namesakes to be two people."""
    if one.born and other.born:
        return one.born != other.born
    if set(one.phones) & set(other.phones):
        return False
    # An ancestor's path sorts first. A town and its village can be one person's, but two villages
    # cannot.
    upper, lower = sorted(person.organisation["path"] for person in (one, other))
    return bool(one.phones and other.phones) or not lower.startswith(upper)
