"""Find the phone and village in which a row differs from a known person's profile, and ask.

The review page shows the old and new values, and one answer can apply them all. A program gives
that answer in advance, as ``ALL_KEY``; without it, the profiles stay as they are and the job's
summary counts the rows.
"""

from typing import NamedTuple, TypedDict

from services.volunteers.core.records.domain.types import Organisation, Volunteer, VolunteerChanges
from services.volunteers.core.registration.operations.listed import ListedPerson
from services.volunteers.membership.profiles.operations.listed_details import is_office_record
from shared.imports.importer import ParsedRow
from shared.imports.organisations import SELECTED, OrganisationNames
from shared.imports.questions import Words
from shared.parsing.phones import mask_phone
from shared.refusal import Invalid

ALL_KEY = "changed details"
UPDATE = "update"
KEEP = "keep"
UPDATE_ALL = (
    "都是档案中的本人，按名单更新",
    "All are the people on file: update them from the list",
)


class DetailsChanged(Invalid):
    zh = "与档案不同：{zh}。"
    en = "This differs from the profile: {en}."


class Replaced(TypedDict, total=False):
    """The values that a row replaces. The import leaves a profile that no longer has them."""

    phone: str | None
    organisation_id: str


class Changes(NamedTuple):
    """The differences between a row and a profile, worded as "138****2041 → 139****5555"."""

    replaced: Replaced
    words: Words
    is_allowed: bool


def find_changes(
    person: Volunteer, listed: ListedPerson, places: OrganisationNames[Organisation]
) -> Changes | None:
    """Return the differences, if any. A row that names only her town does not move her."""
    replaced: Replaced = {}
    zh = []
    en = []
    if listed.phones and person["phone"] not in listed.phones:
        replaced["phone"] = person["phone"]
        old = mask_phone(person["phone"])
        new = mask_phone(listed.phones[0])
        zh.append(f"{old or '无手机号'} → {new}")
        en.append(f"{old or 'no phone'} → {new}")
    if not person["organisation_path"].startswith(listed.organisation["path"]):
        replaced["organisation_id"] = person["organisation_id"]
        home = places.label(person["organisation_path"]).removeprefix(SELECTED)
        move = f"{home or places.find(None)['name']} → {listed.organisation['name']}"
        zh.append(move)
        en.append(move)
    if not replaced:
        return None
    return Changes(replaced, ("，".join(zh), ", ".join(en)), is_office_record(person))


def ask_to_update(person: Volunteer, words: Words, row: ParsedRow, subject: str = "") -> bool:
    """Return whether the profile takes the row's values. Raises DetailsChanged, which asks.

    ``subject`` tells apart a second question about one row.
    """
    if ALL_KEY in row.answers:
        return row.answers[ALL_KEY] == UPDATE
    name = person["name"]
    zh, en = words
    labels = {
        UPDATE: (f"更新{name}：{zh}", f"Update {name}: {en}"),
        KEEP: ("档案不改", "Leave the profile as it is"),
    }
    wording = f"{name}的资料变了吗？", f"Have {name}'s details changed?"
    key = f"{ALL_KEY}: {person['number']} in row {row.reference}{subject}"
    error = DetailsChanged(field="name", zh=zh, en=en)
    return row.choose(error, key, wording, labels, UPDATE_ALL) == UPDATE


def list_replacements(replaced: Replaced, listed: Volunteer) -> VolunteerChanges:
    """Return the update that puts the row's values, given as a profile, in place of these."""
    changes: VolunteerChanges = {}
    if "phone" in replaced:
        changes["phone"] = listed["phone"]
    if "organisation_id" in replaced:
        changes["organisation_id"] = listed["organisation_id"]
        changes["organisation_path"] = listed["organisation_path"]
    return changes
