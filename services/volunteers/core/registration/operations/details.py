"""Cross-check a person's details, and fill in those that a form left blank.

Birth date and sex default to those in the ID number, and the area of residence to the
organisation's area.
"""

from collections.abc import Mapping
from datetime import datetime
from typing import Any
from zoneinfo import ZoneInfo

from services.volunteers.core.organisations.domain.tree import (
    AreaMissing,
    split_path,
)
from services.volunteers.core.people.domain import documents
from services.volunteers.core.people.domain.documents import (
    AgeLimits,
    check_age,
)
from services.volunteers.core.records.domain import formats
from services.volunteers.core.records.domain.formats import parse_date
from services.volunteers.core.records.domain.types import Guardian
from services.volunteers.settings import VolunteerSettings
from services.volunteers.store import Store
from shared.json_types import JsonDict
from shared.parsing.phones import parse_phone
from shared.refusal import Invalid


class BirthDateNeeded(Invalid):
    zh = "该证件号码不含出生日期，请填写。"
    en = "Enter the date of birth. It is not part of this type of ID number."


class SexNeeded(Invalid):
    zh = "该证件号码不含性别信息，请选择。"
    en = "Select the gender. It is not part of this type of ID number."


def check_personal_details(
    document: documents.IdentityDocument,
    born: str,
    sex: str,
    guardian: Guardian | None,
    *,
    may_be_incomplete: bool,
    settings: VolunteerSettings,
    at: datetime,
) -> str:
    """Cross-check the details, and return the birth date as it is stored.

    Only an incomplete record may lack the sex or all or part of the birth date.
    """
    if may_be_incomplete:
        born = born and formats.parse_birth_date(born)
    elif not born:
        raise BirthDateNeeded(field="birth_date")
    elif not sex:
        raise SexNeeded(field="sex")
    else:
        day = parse_date(born)
        documents.check_matches_holder(document, day, sex)
        born = day.isoformat()
    if born:
        ages = AgeLimits(settings.minimum_age, settings.accompanied_age, settings.guardian_age)
        check_age(born, at.astimezone(ZoneInfo(settings.timezone)).date(), guardian, ages)
    return born


def parse_guardian(
    details: Mapping[str, Any] | None, settings: VolunteerSettings, at: datetime
) -> Guardian | None:
    """Validate a guardian's details and record their consent time."""
    if details is None:
        return None
    return {
        "name": formats.parse_name(details["name"], field="guardian.name"),
        "relation": details["relation"],
        "phone": parse_phone(details["phone"], settings.phone_region, field="guardian.phone"),
        "accompanies": bool(details.get("accompanies")),
        "consented_at": at,
    }


def complete_identity(form_data: JsonDict) -> tuple[documents.IdentityDocument, JsonDict]:
    """Return the ID document, and the form data with birth date and sex filled in.

    Raises ID document errors, BirthDateNeeded, SexNeeded.
    """
    identity = form_data["identity"]
    document = documents.parse_document(identity["kind"], identity["number"], identity["country"])
    birth_date = form_data["birth_date"] or document.birth_date()
    if birth_date is None:
        raise BirthDateNeeded(field="birth_date")
    sex = form_data["sex"] or document.sex()
    if sex is None:
        raise SexNeeded(field="sex")
    return document, {**form_data, "birth_date": str(birth_date), "sex": sex}


def complete_registration(form_data: JsonDict, *, store: Store) -> JsonDict:
    """Return the form data with birth date, sex and area of residence filled in.

    Raises the errors of complete_identity, and AreaMissing.
    """
    _, completed = complete_identity(form_data)
    code = form_data["residence_code"] or find_area_code(form_data["organisation_id"], store)
    if code is None:
        raise AreaMissing(field="residence_code")
    return {**completed, "residence_code": code}


def find_area_code(organisation_id: str, store: Store) -> str | None:
    """Return the area code of the organisation or of its nearest ancestor that has one."""
    node = store.organisations.find(organisation_id)
    if node is None:
        return None
    ids = split_path(node["path"])
    codes = {ancestor["_id"]: ancestor["code"] for ancestor in store.organisations.find_many(ids)}
    return next((code[:12] for key in reversed(ids) if (code := codes.get(key))), None)
