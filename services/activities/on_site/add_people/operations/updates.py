"""Find the phone and village in which a list differs from a profile, and pass them on if asked.

The volunteers service makes the change, under its rules for details that staff enter. A list
changes only the profile of a woman who has neither an account nor a role, because anybody in a chat
group can write her name beside his own number.
"""

from collections.abc import Sequence
from functools import partial

from services.activities.context import Context
from services.activities.on_site.add_people.operations.lines import ListedChanges, PersonLine
from shared.contracts.activities_lists import DetailsListed
from shared.people.details import PersonDetails
from shared.security.auth import Identity
from shared.storage.mongo import Document
from shared.storage.names import normalise_name
from shared.storage.outbox import OutboxEntry, outbox_entry


def find_changes(
    person: Document, line: PersonLine, details: PersonDetails, by: Identity, context: Context
) -> ListedChanges | None:
    """Return what a line with the person's name states differently from her profile."""
    home = person["organisation_path"]
    is_named = normalise_name(details.name) == normalise_name(person["name"])
    if not (is_named and by.reaches("organiser", home)) or person["status"] == "left":
        return None
    phone = details.phone if details.phone != person["phone"] else None
    village = None
    if len(line.village_ids) == 1:
        village = context.store.replicas.organisation(line.village_ids[0])
    if village and home.startswith(village["path"]):
        village = None
    if not (phone or village):
        return None
    paths = [home, village["path"]] if village else [home]
    is_office_record = person.get("unclaimed") and not person.get("roles")
    is_allowed = is_office_record and all(by.reaches("coordinator", path) for path in paths)
    return ListedChanges(person, phone, village, bool(is_allowed))


def publish_changes(
    changes: Sequence[ListedChanges], activity_id: str, by: Identity, context: Context
) -> None:
    """Ask the volunteers service to make the changes."""
    if events := [_build_event(row, activity_id, by, context) for row in changes]:
        context.store.transaction(partial(context.store.activities.add_events, activity_id, events))


def _build_event(
    changes: ListedChanges, activity_id: str, by: Identity, context: Context
) -> OutboxEntry:
    person = changes.person
    data = {
        "volunteer_id": person["_id"],
        "phone": changes.phone,
        "phone_before": person["phone"],
        "organisation_id": changes.village["_id"] if changes.village else None,
        "organisation_id_before": person["organisation_id"],
        "entered_by": by.volunteer_id,
    }
    return outbox_entry(DetailsListed, activity_id, data, at=context.clock())
