"""Whom the office knows, according to this service's records."""

from collections.abc import Collection

from services.activities.core.replicas.domain import VolunteerReplica
from shared.people.known_people import KnownPeople
from shared.people.profiles import merged_profile_ids
from shared.storage.mongo import Db


def build_known_people(database: Db) -> KnownPeople[VolunteerReplica]:
    return KnownPeople[VolunteerReplica](
        # The field is False once she has an account, and absent if she registered herself.
        was_entered=lambda person: "unclaimed" in person or bool(person.get("listed")),
        has_role=lambda person: bool(person.get("roles")),
        has_attended=lambda person: has_attended(merged_profile_ids(person), database),
    )


def has_attended(volunteer_ids: Collection[str], database: Db) -> bool:
    """Return whether attendance was recorded, or submitted, for any of these profiles."""
    person = {"volunteer_id": {"$in": [*volunteer_ids]}}
    return bool(
        database["sign_ups"].find_one({**person, "intervals.void": False}, ["_id"])
        or database["attendance_marks"].find_one({**person, "kind": "present"}, ["_id"])
    )
