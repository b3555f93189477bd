"""Convert an imported row to a registration, deriving missing fields from the ID number."""

from collections.abc import Mapping, Sequence
from datetime import date
from typing import Any

from services.volunteers.domain import documents
from services.volunteers.domain.unverified import placeholder_document
from services.volunteers.domain.volunteers import ConsentMissing
from services.volunteers.operations.people.complete_registration import BirthDateNeeded, SexNeeded
from services.volunteers.operations.people.register_volunteer import Registration
from shared.contracts.volunteer_fields import FIELDS
from shared.imports.dates import DayUnclear, resolve_date

_VERBATIM_FIELDS = ("name", "phone", "email")


def parse_import_row(
    values: Mapping[str, Any],
    external_key: str | None,
    *,
    area: str | None,
    version: str,
    today: date,
) -> Registration:
    """Build a Registration from a row's values.

    ``external_key`` identifies a volunteer without an ID document, ``area`` is the default
    residence for those with one, and ``version`` is the privacy notice version. Raises
    ConsentMissing, BirthDateNeeded, DayUnclear, SexNeeded and ID document errors.
    """
    if not values["consent"]:
        raise ConsentMissing(field="consent", version=version)
    number, kind = values["identity_number"] or "", values["identity_kind"] or "resident_card"
    country = values["identity_country"] or ""
    document = (
        documents.parse_document(kind, number, country)
        if number
        else placeholder_document(external_key or "")
    )
    sex = values["sex"] or document.sex()
    if sex is None:
        raise SexNeeded(field="sex")
    return Registration(
        **{name: values[name] for name in _VERBATIM_FIELDS},
        sex=sex,
        birth_date=_resolve_birth_date(
            values["birth_date"], document.birth_date(), today
        ).isoformat(),
        identity={"kind": kind, "number": number, "country": country},
        document=None if number else document,
        residence_code=values["residence_code"] or (area if number else None),
        organisation_id="",
        consent_version=version,
        wants_email=bool(values["wants_email"]),
        language=values["language"] or "zh",
        **{field.name: values[field.name] for field in FIELDS if values.get(field.name)},
        has_phone=bool(values["phone"]),
        guardian=_parse_guardian(values),
    )


def _resolve_birth_date(
    candidates: Sequence[date] | None, from_id: date | None, today: date
) -> date:
    """Choose the birth date, using the ID number to resolve input such as 1979.08 or 79-8-21."""
    if from_id:
        return (
            from_id if candidates is None or from_id in candidates else candidates[0]
        )  # fails later
    if candidates is None:
        raise BirthDateNeeded(field="birth_date")
    try:
        return resolve_date([day for day in candidates if day <= today] or candidates)
    except DayUnclear as error:
        error.field = "birth_date"
        raise


def _parse_guardian(values: Mapping[str, Any]) -> dict[str, Any] | None:
    if not (values["guardian_name"] or values["guardian_phone"]):
        return None
    return {
        "name": values["guardian_name"] or "",
        "relation": values["guardian_relation"] or "other",
        "phone": values["guardian_phone"] or "",
        "accompanies": values["guardian_accompanies"],
    }
