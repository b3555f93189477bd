"""Create a profile for a volunteer whom an organiser entered by name only.

Staff add the ID document and other required details later (Order 67, article 5). Until then the
volunteer is not ``identified`` and their hours are held.
"""

import secrets
from collections.abc import Mapping
from typing import Any

from services.volunteers.context import Context
from services.volunteers.domain import numbers, volunteers
from services.volunteers.domain.records import Volunteer
from services.volunteers.domain.unverified import build_external_key, placeholder_document
from services.volunteers.operations.people.register_volunteer import (
    initial_fields,
    insert_volunteer,
)
from shared.identity_numbers import redact

_SOURCE = "on site"


def register_entered(data: Mapping[str, Any], *, context: Context) -> None:
    """Create the volunteer from a person_entered event payload. Duplicates are ignored."""
    person_id, at = data["volunteer_id"], context.clock()
    if context.store.people.find(person_id):
        return
    organisation = context.store.organisations.get(data["organisation_id"])
    document = placeholder_document(build_external_key(organisation["_id"], _SOURCE, person_id))
    person: Volunteer = {
        "_id": person_id,
        "number": numbers.new_number(secrets.randbelow),
        "name": redact(data["name"]),  # an event of an earlier release may still be queued
        "sex": data["sex"],
        "birth_date": data["birth_date"],
        "phone": data["phone"],
        "identity": context.store.vault.seal(document, person_id),
        "residence_code": None,
        **volunteers.get_profile_fields({}),
        "consents": [
            {
                "version": context.settings.consent_version,
                "at": at,
                "entered_by": data["entered_by"],
            }
        ],
        "guardian": None,
        "organisation_id": organisation["_id"],
        "organisation_path": organisation["path"],
        "email": None,
        "wants_email": False,
        "language": "zh",
        **initial_fields(at, data["entered_by"]),
        "by_name_only": True,
    }
    insert_volunteer(person, at, context.store)
