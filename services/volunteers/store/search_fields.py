"""Denormalised search fields of a volunteer record."""

from typing import Any

from services.volunteers.domain.organisations import split_path
from services.volunteers.store.phones import national_digits
from services.volunteers.store.spelling import name_search_fields
from shared.storage.mongo import Document


def derive_search_fields(fields: Document) -> dict[str, Any]:
    """Derive name spellings, the reversed phone number and ancestor IDs from the given fields."""
    result: dict[str, Any] = {}
    if "name" in fields:
        result |= name_search_fields(fields["name"])
    if "phone" in fields:
        phone = fields["phone"]
        result["phone_reversed"] = national_digits(phone)[::-1] if phone else None
    if "organisation_path" in fields:
        result["ancestors"] = split_path(fields["organisation_path"])
    return result
