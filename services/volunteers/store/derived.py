"""Denormalised search fields of a volunteer record."""

from typing import Any

from services.volunteers.domain.organisations import ids_of
from services.volunteers.store.phones import national
from services.volunteers.store.spelling import name_found_by
from shared.storage.mongo import Document


def derived(fields: Document) -> dict[str, Any]:
    """Derive name spellings, the reversed phone number and ancestor IDs from the given fields."""
    result: dict[str, Any] = {}
    if "name" in fields:
        result |= name_found_by(fields["name"])
    if "phone" in fields:
        phone = fields["phone"]
        result["phone_reversed"] = national(phone)[::-1] if phone else None
    if "organisation_path" in fields:
        result["ancestors"] = ids_of(fields["organisation_path"])
    return result
