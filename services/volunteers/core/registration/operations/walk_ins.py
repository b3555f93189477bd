"""Register a person whom an organiser entered on site, or a child whom a guardian brought.

She has only a name and a placeholder for the ID document, and staff add the rest later. Someone
whom an organiser enters earns hours only once a coordinator confirms the entry.
"""

import secrets
from collections.abc import Mapping, Sequence
from datetime import datetime
from functools import cache
from typing import Any

from pymongo.client_session import ClientSession

from services.volunteers.context import Context
from services.volunteers.core.organisations.domain.tree import (
    final_successor,
)
from services.volunteers.core.people.domain import volunteers
from services.volunteers.core.people.domain.documents import (
    build_external_key,
    placeholder_document,
)
from services.volunteers.core.records.domain import formats
from services.volunteers.core.records.domain.types import Organisation, Volunteer
from services.volunteers.core.registration.operations.newcomers import insert_people
from services.volunteers.core.registration.operations.register import initial_fields
from shared.parsing.identity_numbers import redact

# A part of the stored placeholder document of people who are entered on site.
_SOURCE = "on site"


def register_entered(payloads: Sequence[Mapping[str, Any]], *, context: Context) -> None:
    """Create the volunteers of person_entered or child_added events. Redeliveries are ignored."""
    store = context.store
    by_id = {data["volunteer_id"]: data for data in reversed(payloads)}  # the first one counts

    @cache
    def find_home(host_id: str) -> tuple[Organisation, set[str]]:
        organisation = final_successor(host_id, store.organisations.get)
        coordinators = store.people.list_coordinators_over(organisation["path"])
        return organisation, {coordinator["_id"] for coordinator in coordinators}

    def work(session: ClientSession) -> None:
        stored_ids = {row["_id"] for row in store.import_lookups.people([*by_id], session)}
        people = [
            _build_entered(data, *find_home(data["organisation_id"]), context)
            for person_id, data in reversed(by_id.items())
            if person_id not in stored_ids
        ]
        insert_people(people, context, session)

    store.transaction(work)


def _build_entered(
    data: Mapping[str, Any], organisation: Organisation, coordinator_ids: set[str], context: Context
) -> Volunteer:
    """Build a profile. A payload with ``stated_age`` is a child, entered by her guardian."""
    at = context.clock()
    by = data["entered_by"]
    host_id = data["organisation_id"]
    person = _build_walk_in(data, organisation, context, at)
    if "stated_age" in data:
        person["stated_age"] = data["stated_age"]
        person["guardian_links"] = [
            {"guardian_id": by, "confirmed_by": by, "confirmed_at": at, "is_own_word": True}
        ]
    else:
        if by in coordinator_ids:
            person["entry_confirmed"] = {"by": by, "at": at}
        # By the event's contract, omitting the birth date states that the person is an adult.
        if not person["birth_date"]:
            person["adult"] = {"by": by, "at": at}
    if organisation["_id"] != host_id:  # a merged organisation's activity goes on
        # Revoking the merger then returns the person to the activity's organisation.
        person["handover"] = {"from_id": host_id, "to_id": organisation["_id"]}
    return person


def _build_walk_in(
    data: Mapping[str, Any], organisation: Organisation, context: Context, at: datetime
) -> Volunteer:
    """Build the incomplete profile. A child_added event has no sex, birth date or phone."""
    person_id = data["volunteer_id"]
    by = data["entered_by"]
    document = placeholder_document(build_external_key(data["organisation_id"], _SOURCE, person_id))
    return {
        "_id": person_id,
        "number": formats.new_number(secrets.randbelow),
        "name": redact(data["name"]),  # a queued event's name may hold an ID number
        "sex": data.get("sex") or "",
        "birth_date": data.get("birth_date") or "",
        "phone": data.get("phone"),
        "identity": context.store.vault.seal(document, person_id),
        "residence_code": None,
        **volunteers.get_profile_fields({}),
        "consents": [{"version": context.settings.consent_version, "at": at, "entered_by": by}],
        "guardian": None,
        "organisation_id": organisation["_id"],
        "organisation_path": organisation["path"],
        "email": None,
        "wants_email": False,
        "language": "zh",
        **initial_fields(at, by),
        "by_name_only": True,
    }
