"""The queries on ``people`` that data downloads and account deletion need."""

from collections.abc import Sequence
from datetime import datetime
from typing import cast

from pymongo.client_session import ClientSession

from services.volunteers.domain.privacy import RETAINED_FIELDS
from services.volunteers.domain.records import Volunteer, VolunteerChanges
from services.volunteers.store.people import People


def with_duplicates(people: People, person: Volunteer, session: ClientSession) -> list[Volunteer]:
    """Return the person's record and those merged into it, directly or in several steps."""
    return [person, *(people.get(key, session) for key in person.get("merged_ids", ()))]


def unshared_contacts(
    people: People, records: Sequence[Volunteer], session: ClientSession
) -> list[str]:
    """Return the records' phone numbers and email addresses that nobody else has as their own."""
    others = {"_id": {"$nin": [record["_id"] for record in records]}}
    contacts = {("phone", record["phone"]) for record in records}
    contacts |= {("email", record["email"]) for record in records}
    return sorted(
        value
        for field, value in contacts
        if value
        and not people.collection.find_one({**others, field: value}, ["_id"], session=session)
    )


def erase_profile(
    people: People, person: Volunteer, blank: VolunteerChanges, at: datetime, session: ClientSession
) -> Volunteer:
    """Replace all but the retained fields with ``blank``, and publish the new state."""
    erased = dict.fromkeys(person.keys() - RETAINED_FIELDS - blank.keys(), "")
    people.collection.update_one({"_id": person["_id"]}, {"$unset": erased}, session=session)
    retained = {key: value for key, value in person.items() if key in RETAINED_FIELDS}
    return people.change(cast(Volunteer, retained), blank, told="left", at=at, session=session)
