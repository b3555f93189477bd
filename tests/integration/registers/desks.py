"""A city with staffed desks, for the tests of confidential cases."""

from datetime import UTC, datetime, timedelta

from shared.ids import id_from
from shared.security.auth import Grant, Identity

KEYS = {1: b"1" * 32}
CITY, COUNTY, TOWN, VILLAGE, OTHER_TOWN = map(
    id_from, ("city", "county", "town", "village", "other town")
)
PATHS = {
    CITY: f"/{CITY}/",
    COUNTY: f"/{CITY}/{COUNTY}/",
    TOWN: f"/{CITY}/{COUNTY}/{TOWN}/",
    VILLAGE: f"/{CITY}/{COUNTY}/{TOWN}/{VILLAGE}/",
    OTHER_TOWN: f"/{CITY}/{COUNTY}/{OTHER_TOWN}/",
}
LEVELS = {CITY: "city", COUNTY: "county", TOWN: "town", VILLAGE: "village", OTHER_TOWN: "town"}


def add_organisations(database):
    database.organisations.insert_many(
        {
            "_id": key,
            "path": path,
            "parent_id": path.split("/")[-3] or None,
            "name": f"{LEVELS[key].title()} {index}",
            "level": LEVELS[key],
            "status": "active",
        }
        for index, (key, path) in enumerate(PATHS.items())
    )


def add_person(database, name, organisation_id, role=None):
    """Replicate a person, with a role in their own organisation, and return their identity."""
    path, number = PATHS[organisation_id], f"V{database.people.count_documents({}) + 1:07}"
    database.people.insert_one(
        {
            "_id": id_from(name),
            "name": name,
            "number": number,
            "status": "active",
            "organisation_id": organisation_id,
            "organisation_path": path,
            "roles": [{"role": role, "organisation_id": organisation_id}] if role else [],
        }
    )
    return Identity(id_from(name), number, (Grant(role, path),) if role else (), name=name)


def add_member(database, name, organisation_id):
    """Add a coordinator who sits on the organisation's desk. The first one is its head."""
    member = add_person(database, name, organisation_id, "coordinator")
    at = datetime(2020, 1, 1, tzinfo=UTC) + timedelta(database.desk_members.count_documents({}))
    database.desk_members.insert_one(
        {
            "_id": id_from("seat", name),
            "volunteer_id": member.volunteer_id,
            "organisation_id": organisation_id,
            "organisation_path": PATHS[organisation_id],
            "status": "active",
            "by": "system",
            "at": at,
            "active": {"by": "system", "at": at},
        }
    )
    return member
