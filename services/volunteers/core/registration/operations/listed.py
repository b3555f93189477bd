"""Recognise the people of an office's list, who have neither an ID number nor an external ID.

Such a person's *list key* joins all that her row says, for example "list|<organisation
id>|王芳|+8613800138000|1970-05|female|1". It is stored in place of an ID number, as a *placeholder
document*. When a real ID number replaces it or the account is deleted, a hash of it stays
(people/store/former_identities.py). So the same row finds her again whatever has been edited since.
The people import compares any other row with her namesakes.

``error.asking(question)`` attaches a question for the review page; ``row.answers`` has the replies.
"""

from collections.abc import Callable, Collection, Iterator, Sequence
from functools import cached_property
from itertools import product
from typing import NamedTuple, cast

from services.volunteers.context import Context
from services.volunteers.core.people.domain.documents import UNVERIFIED, placeholder_document
from services.volunteers.core.people.store.former_identities import contact_identifier
from services.volunteers.core.records.domain.types import Organisation, Volunteer, VolunteerChanges
from shared.ids import id_from
from shared.imports.importer import ParsedRow
from shared.imports.questions import Question, answer
from shared.refusal import Invalid
from shared.storage.names import normalise_name

NEW = "new"
CONSENT = Question(
    "consent",
    "表中没有“本人同意”一栏。名单上的人是否都已同意个人信息处理说明？系统将记录由您确认。",
    "The list has no consent column. Has everyone on it accepted the privacy notice? "
    "Your confirmation is recorded.",
    [answer("consent", "declared", "我确认，名单上的人均已同意", "I confirm that they all have")],
)


class ConsentUndeclared(Invalid):
    zh = "请确认本人已同意个人信息处理说明。"
    en = "Confirm that this person has accepted the privacy notice."


class DeletedOnRequest(Invalid):
    zh = "此人的账号已注销，不能再导入，请删除该行。本人愿意的，可自行注册或由妇联干部代为登记。"
    en = (
        "This person's account was deleted, so a file cannot add them again. Remove the row. "
        "If they wish to return, they can register, or you can use “Add volunteer”."
    )


class MayBeDeleted(Invalid):
    zh = "该组织曾有同名的人注销了账号。已注销的人不能再导入：如是同一人，请跳过这一行。"
    en = "Someone of this name and organisation deleted their account. If it is them, skip the row."


class ListedPerson(NamedTuple):
    """A row's identifying details. Unknown ones are empty."""

    name: str
    organisation: Organisation
    phones: Sequence[str] = ()
    born: str = ""
    sex: str = ""
    team_ids: Collection[str] = ()
    occurrence: int = 1
    """Tells apart people whose rows are identical."""

    def key(self, occurrence: int | None = None) -> str:
        """Return her list key, or that of another ``occurrence``."""
        occurrence = self.occurrence if occurrence is None else occurrence
        details = (normalise_name(self.name), *(self.phones[:1] or [""]), self.born, self.sex)
        return "|".join(("list", self.organisation["_id"], *details, str(occurrence)))


def import_key(external_key: str) -> str:
    return id_from("listed person", external_key)


def row_key(job_id: str, row: ParsedRow) -> str:
    """Identify a row of a job's file, without its sheet's name, which may be a person's."""
    return id_from("imported row", job_id, row.reference)


def check_consent_declared(row: ParsedRow) -> None:
    if row.answers.get(CONSENT.key) != "declared":
        raise ConsentUndeclared(field="name").asking(CONSENT)


class FormerRows:
    """The people who were once known by a list key, among them those who have been erased."""

    def __init__(self, context: Context) -> None:
        self._store = context.store
        self._predecessors: dict[str, list[str]] = {}

    @cached_property
    def _find(self) -> Callable[[str], Volunteer | None]:
        return self._store.former_identities.load_finder()

    def holder_id(self, key: str) -> str | None:
        """Return the id of the profile that keeps this list key's hash, unless it was deleted."""
        holder = self._find(placeholder_document(key).key())
        return holder["_id"] if holder and holder.get("closed") != "erased" else None

    def check_not_erased(self, listed: ListedPerson, row: ParsedRow, occurrence: int = 1) -> None:
        """Raise DeletedOnRequest if the row's key, or name and phone, match a deleted account.

        Raise MayBeDeleted if the key matches only with details left out: the deleted 王芳 was
        listed as born in 1970, and this row says 1970-05-03. The uploader can answer that they
        differ.
        """
        contacts = [contact_identifier(listed.name, phone) for phone in listed.phones]
        if any(map(self.is_erased, (*contacts, *self._identifiers(listed, occurrence)))):
            raise DeletedOnRequest(field="name")
        births = {listed.born, listed.born[:7], listed.born[:4], ""}
        shorter = (
            listed._replace(phones=phones, born=born, sex=sex)
            for phones, born, sex in product((listed.phones, ()), births, {listed.sex, ""})
        )
        key = f"deleted namesake: {import_key(listed.key())}"
        identifiers = (text for earlier in shorter for text in self._identifiers(earlier, 1))
        if row.answers.get(key) != NEW and any(map(self.is_erased, identifiers)):
            zh = f"{listed.name}是另一个人吗？"
            en = f"Is this {listed.name} someone else?"
            option = answer(key, NEW, "是另一个人，导入", "Someone else: import")
            raise MayBeDeleted(field="name").asking(Question(key, zh, en, [option]))

    def is_erased(self, identifier: str) -> bool:
        holder = self._find(identifier)
        return bool(holder and holder.get("closed") == "erased")

    def _identifiers(self, listed: ListedPerson, occurrence: int) -> Iterator[str]:
        """Yield the row's key in its organisation and in those that were merged into it."""
        home_id = listed.organisation["_id"]
        if home_id not in self._predecessors:
            self._predecessors[home_id] = self._store.import_lookups.predecessor_ids(home_id)
        for key in (home_id, *self._predecessors[home_id]):
            yield placeholder_document(listed.key(occurrence).replace(home_id, key, 1)).key()


def list_additions(person: Volunteer, listed: Volunteer) -> VolunteerChanges:
    """Return the details that a row adds to an incomplete profile.

    A profile with a password or role is left alone, since a phone number can open its account.

    ``listed`` is the row as a new profile. Blanks are filled, and a birth date or organisation may
    become more exact: 1970 to 1970-05, or a town to its village. Only a row with a real ID document
    overwrites the birth date and sex.
    """
    is_protected = person.get("grants") or person.get("password_hash")
    if is_protected or person["status"] != "active" or not person.get("by_name_only"):
        return {}
    blanks = ("sex", "phone", "email", "guardian", "residence_code", "skills", "service_kinds")
    given = {name: listed.get(name) for name in blanks if listed.get(name) and not person.get(name)}
    changes = cast(VolunteerChanges, given)
    born = listed["birth_date"]
    path = listed["organisation_path"]
    if born != person["birth_date"] and born.startswith(person["birth_date"]):
        changes["birth_date"] = born
    if path != person["organisation_path"] and path.startswith(person["organisation_path"]):
        changes |= {"organisation_id": listed["organisation_id"], "organisation_path": path}
    if listed["identity"]["kind"] != UNVERIFIED:
        changes |= {"identity": listed["identity"], "by_name_only": False}
        changes |= {"birth_date": born, "sex": listed["sex"]}
    return changes
