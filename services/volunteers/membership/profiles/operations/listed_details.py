"""Give a profile the phone or village that a later list has, once a coordinator confirms that."""

from collections.abc import Iterable, Mapping
from typing import Any

from services.volunteers.context import Context
from services.volunteers.core.records.domain.types import Volunteer
from services.volunteers.membership.profiles.operations.change import change_details
from shared.observability.logs import logger
from shared.refusal import Changed, Refusal
from shared.security.auth import Grant, Identity


def is_office_record(person: Volunteer) -> bool:
    """Check whether a list may change the profile. A phone would open an account or a role."""
    is_protected = person.get("grants") or person.get("password_hash")
    return not is_protected and person["status"] != "left"


def update_from_lists(events: Iterable[Mapping[str, Any]], *, context: Context) -> None:
    """Apply details_listed events as the coordinators' own edits. Redeliveries change nothing."""
    for event in events:
        _update(event["data"], context)


def _update(data: Mapping[str, Any], context: Context) -> None:
    store = context.store
    person = store.people.find(data["volunteer_id"])
    editor = store.people.find(data["entered_by"])
    if not (person and editor and is_office_record(person)):
        return
    patch = {}
    if data["phone"] and data["phone_before"] == person["phone"]:
        patch["phone"] = data["phone"]
    if data["organisation_id"] and data["organisation_id_before"] == person["organisation_id"]:
        patch["organisation_id"] = data["organisation_id"]
    if not patch:
        return
    grants = tuple(Grant(grant["role"], grant["organisation_path"]) for grant in editor["grants"])
    actor = Identity(editor["_id"], editor["number"], grants)
    try:
        change_details(person["_id"], patch, actor=actor, context=context)
    except Changed:
        raise
    except Refusal as refusal:  # as when she has lost her role meanwhile; no retry would help
        logger().warning("listed details not applied", reason=refusal.problem_type)
