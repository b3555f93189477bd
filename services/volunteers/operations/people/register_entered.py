"""Begin the record of somebody whom an organiser entered by her name alone.

Her document, and all else the law asks for (Measures, article 5), the office completes; until then
she is not ``identified``, and her hours wait.
"""

import secrets
from collections.abc import Mapping
from typing import Any

from services.volunteers.context import Context
from services.volunteers.domain import numbers
from services.volunteers.domain.unverified import listed_person, unverified
from services.volunteers.operations.people.register_volunteer import beginning_of, insert
from shared.contracts.volunteer_fields import FIELDS
from shared.fields import said
from shared.identity_numbers import redact

_SOURCE = "on site"


def register_entered(data: Mapping[str, Any], *, context: Context) -> None:
    """``data`` of a person_entered; a repeat finds the record there. Her unit is the one she was
    entered for."""
    person_id, at = data["volunteer_id"], context.clock()
    if context.store.people.collection.find_one({"_id": person_id}, {"_id": 1}):
        return
    unit = context.store.organisations.get(data["organisation_id"])
    document = unverified(listed_person(unit["_id"], _SOURCE, person_id))
    person = {
        "_id": person_id,
        "number": numbers.new_number(secrets.randbelow),
        "name": redact(data["name"]),  # an event of an earlier release may still be queued
        **{name: data[name] for name in ("sex", "birth_date", "phone")},
        "identity": context.store.vault.seal(document, person_id),
        "residence_code": None,
        **said(FIELDS, {}),
        "consents": [
            {
                "version": context.settings.consent_version,
                "at": at,
                "entered_by": data["entered_by"],
            }
        ],
        "guardian": None,
        "organisation_id": unit["_id"],
        "organisation_path": unit["path"],
        "email": None,
        "wants_email": False,
        "language": "zh",
        **beginning_of(at, data["entered_by"]),
        "by_name_only": True,
    }
    insert(person, at, context.store)
