"""Fill in legally required registration fields that can be derived (Order 67, article 5).

Order 67 is the Ministry of Civil Affairs regulation on volunteer service records.

Birth date and sex default to those in the ID number, and the area of residence to the
organisation's area.
"""

from services.volunteers.domain import documents
from services.volunteers.domain.organisations import AreaMissing, split_path
from services.volunteers.store import Store
from shared.json_types import JsonDict
from shared.refusal import Invalid


class BirthDateNeeded(Invalid):
    """Raised when the birth date is neither entered nor encoded in the ID number."""

    zh = "该证件号码不含出生日期，请填写。"
    en = "Enter the date of birth. It is not part of this type of ID number."


class SexNeeded(Invalid):
    """Raised when the sex is neither entered nor encoded in the ID number."""

    zh = "该证件号码不含性别信息，请选择。"
    en = "Select the gender. It is not part of this type of ID number."


def complete_registration(form_data: JsonDict, *, store: Store) -> JsonDict:
    """Return the form data with birth date, sex and area of residence filled in.

    Raises ID document errors, BirthDateNeeded, SexNeeded, AreaMissing.
    """
    identity = form_data["identity"]
    document = documents.parse_document(identity["kind"], identity["number"], identity["country"])
    birth_date = form_data["birth_date"] or document.birth_date()
    if birth_date is None:
        raise BirthDateNeeded(field="birth_date")
    sex = form_data["sex"] or document.sex()
    if sex is None:
        raise SexNeeded(field="sex")
    code = form_data["residence_code"] or find_area_code(form_data["organisation_id"], store)
    if code is None:
        raise AreaMissing(field="residence_code")
    return {**form_data, "birth_date": str(birth_date), "sex": sex, "residence_code": code}


def find_area_code(organisation_id: str, store: Store) -> str | None:
    """Return the area code of the organisation or of its nearest ancestor that has one."""
    node = store.organisations.find(organisation_id)
    if node is None:
        return None
    ids = split_path(node["path"])
    codes = {ancestor["_id"]: ancestor["code"] for ancestor in store.organisations.find_many(ids)}
    return next((code[:12] for key in reversed(ids) if (code := codes.get(key))), None)
