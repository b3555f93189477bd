"""Judge whether a row with little more than a name and a village is about a known woman."""

from typing import cast

from services.volunteers.core.records.domain.types import Volunteer
from services.volunteers.core.registration.operations.listed import ListedPerson
from services.volunteers.membership.profiles.operations.listed_details import is_office_record
from shared.imports.importer import ParsedRow
from shared.imports.masked_details import fits_masks
from shared.imports.organisations import is_village
from shared.people.matching import is_namesake_mark
from shared.storage.mongo import Document

_DETAILS_OF_A_CHILD = ("age", "guardian_name", "guardian_phone")


def is_walk_in(person: Volunteer) -> bool:
    """Check for someone entered on site, whose organisation is only that of the activity."""
    return bool(person.get("by_name_only") and not person.get("from_list"))


def is_known_by_village(person: Volunteer, listed: ListedPerson, row: ParsedRow) -> bool:
    """Check whether a row gives her village and no detail that her profile cannot confirm.

    She must be on the office's own list: anybody can register with a name and a village.
    """
    place = listed.organisation
    is_stated = row.values.get("organisation") and "organisation" not in row.captioned
    # A cell may hold what ``listed`` lacks: an age as the birth date, or an incomplete landline.
    has_details = listed.born or any(
        map(row.values.get, ("phone", "birth_date", *_DETAILS_OF_A_CHILD))
    )
    is_listed = is_office_record(person) and not is_walk_in(person)
    is_her_village = is_village(place) and person["organisation_path"] == place["path"]
    is_doubtful = has_details or suggests_namesake(person, row)
    return bool(is_stated and is_her_village and is_listed and not is_doubtful)


def suggests_namesake(person: Volunteer, row: ParsedRow) -> bool:
    """Check for a masked number or an email that is not hers, or a remark such as 小 (younger)."""
    emails = {text.casefold() for text in (row.values.get("email"), person.get("email")) if text}
    has_mark = any(is_namesake_mark(str(part.value).strip("()（）")) for part in row.parts)
    return has_mark or len(emails) > 1 or not fits_masks(cast(Document, person), row)
