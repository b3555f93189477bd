"""A row of a list as if it had been typed into the form; the document may tell what is missing."""

from collections.abc import Mapping, Sequence
from datetime import date
from typing import Any

from services.volunteers.domain import documents
from services.volunteers.domain.unverified import unverified
from services.volunteers.domain.volunteers import ConsentMissing
from services.volunteers.operations.people.complete_registration import BirthDateNeeded, SexNeeded
from services.volunteers.operations.people.register_volunteer import Registration
from shared.contracts.volunteer_fields import FIELDS
from shared.imports.days import DayUnclear, the_one

_AS_WRITTEN = ("name", "phone", "email")


def read_listed_person(
    values: Mapping[str, Any], listed: str | None, *, area: str | None, version: str, today: date
) -> Registration:
    """``listed`` names a person without a document; ``area`` is where those with one live unless
    the row says so; ``version`` is that of the consent.

    Raises ConsentMissing, BirthDateNeeded, DayUnclear, SexNeeded and what is wrong with the
    document.
    """
    if not values["consent"]:
        raise ConsentMissing(field="consent", version=version)
    number, kind = values["identity_number"] or "", values["identity_kind"] or "resident_card"
    country = values["identity_country"] or ""
    document = (
        documents.read_document(kind, number, country) if number else unverified(listed or "")
    )
    sex = values["sex"] or document.sex()
    if sex is None:
        raise SexNeeded(field="sex")
    return Registration(
        **{name: values[name] for name in _AS_WRITTEN},
        sex=sex,
        birth_date=_birth_date(values["birth_date"], document.birth_date(), today).isoformat(),
        identity={"kind": kind, "number": number, "country": country},
        document=None if number else document,
        residence_code=values["residence_code"] or (area if number else None),
        organisation_id="",
        consent_version=version,
        wants_email=bool(values["wants_email"]),
        language=values["language"] or "zh",
        **{one.name: values[one.name] for one in FIELDS if values.get(one.name)},
        guardian=_guardian(values),
    )


def _birth_date(meant: Sequence[date] | None, told: date | None, today: date) -> date:
    """The document's, where the list leaves it open, as 1979.08 and 79-8-21 do."""
    if told:
        return told if meant is None or told in meant else meant[0]  # which is refused later
    if meant is None:
        raise BirthDateNeeded(field="birth_date")
    try:
        return the_one([day for day in meant if day <= today] or meant)
    except DayUnclear as no:
        no.field = "birth_date"
        raise


def _guardian(values: Mapping[str, Any]) -> dict[str, Any] | None:
    if not (values["guardian_name"] or values["guardian_phone"]):
        return None
    return {
        "name": values["guardian_name"] or "",
        "relation": values["guardian_relation"] or "other",
        "phone": values["guardian_phone"] or "",
        "accompanies": values["guardian_accompanies"],
    }
