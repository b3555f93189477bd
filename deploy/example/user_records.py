"""Select and restore the organisations, people, teams and settings that users added, so that they
survive the example's removal.

The example is the fictional sample data that a trial installation starts with.
"""

from collections.abc import Collection, Iterator, Mapping
from datetime import UTC, datetime
from typing import Any, cast

from deploy.example import county
from deploy.example.saved_records import Records
from deploy.verify.readers import JOURNALS_ONLY, Databases, Document
from services.volunteers.organisations.domain.tree import split_path
from services.volunteers.organisations.store.tree import Organisations
from services.volunteers.people.store.people import People
from services.volunteers.records.domain.types import Organisation, Team, Volunteer
from services.volunteers.site.store import DEFAULTS, SiteSettings
from services.volunteers.teams.store import Teams
from shared.replicas.site import COLLECTION as SITE

TREE, SETTINGS = ("organisations", "people", "teams"), ("rules", "issuers", "offers", "calendar")
Ids = Mapping[str, Collection[str]]
_WITHOUT_OUTBOX = {"outbox": 0}


def list_record_ids(databases: Databases) -> dict[str, list[str]]:
    """Return the IDs of all records, by collection."""
    return {
        name: [record["_id"] for record in rows.find({}, {})]
        for name, rows in _collections(databases)
    }


def people_with_hours(databases: Databases, ids: Ids) -> int:
    """Count the people outside the example's ``ids`` who have checked in or have hours."""
    real = {"volunteer_id": {"$nin": [*ids.get("people", ()), *ids.get("printed", ())]}}
    checked_in = {"$or": [{"open": {"$ne": None}}, {"intervals.0": {"$exists": True}}]}
    served = databases.activities["sign_ups"].distinct("volunteer_id", {**real, **checked_in})
    credited = databases.hours["journals"].distinct("volunteer_id", {**real, **JOURNALS_ONLY})
    return len({*served, *credited})


def select_user_records(databases: Databases, ids: Ids) -> Records:
    """Return the user's records, with the organisations they depend on.

    Renamed example organisations and changed signatories count as the user's.
    """
    records = {
        name: [
            record
            for record in rows.find({}, _WITHOUT_OUTBOX)
            if not _is_example(name, record, ids)
        ]
        for name, rows in _collections(databases)
    }
    people, teams = ({record["_id"] for record in records[name]} for name in ("people", "teams"))
    for record in records["people"]:
        record["team_ids"] = [team for team in record["team_ids"] if team in teams]
    for record in records["teams"]:
        record["leader_ids"] = [leader for leader in record["leader_ids"] if leader in people]
    tree = {
        record["_id"]: record
        for record in databases.volunteers["organisations"].find({}, _WITHOUT_OUTBOX)
    }
    needed = {
        ancestor
        for key in _referenced_organisations(records)
        for ancestor in split_path(tree[key]["path"])
    }
    return {**records, "organisations": [record for key, record in tree.items() if key in needed]}


def restore_user_records(databases: Databases, records: Records) -> None:
    """Insert the saved records into fresh databases; their events rebuild the replicas."""
    at, volunteers = datetime.now(UTC), databases.volunteers
    for node in records["organisations"]:
        Organisations(volunteers).insert(cast(Organisation, node), at)
    for team in records["teams"]:
        Teams(volunteers).insert(cast(Team, team), at)
    people = People(volunteers)
    for person in records["people"]:
        people.insert(people.prepare_insert(cast(Volunteer, person), at))
    for site in records.get(SITE, ()):
        SiteSettings(volunteers).change(dict(DEFAULTS), site, at)
    for name in SETTINGS:
        if records[name]:
            databases.hours[name].insert_many(records[name])


def _collections(databases: Databases) -> Iterator[tuple[str, Any]]:
    yield from ((name, databases.volunteers[name]) for name in TREE)
    yield from ((name, databases.hours[name]) for name in SETTINGS)
    yield SITE, databases.volunteers[SITE]


def _is_example(name: str, record: Document, ids: Ids) -> bool:
    if record["_id"] not in ids.get(name, ()):
        return False
    if name == SITE:
        return bool(record["revision"] == 1)  # never edited
    if name == "organisations":
        return record["name"] in {unit.name for unit in county.UNITS}
    return name != "issuers" or record["responsible"] == county.SIGNATORIES["responsible"]


def _referenced_organisations(records: Records) -> Iterator[str]:
    """Yield the IDs of the organisations that the records refer to."""
    for record in (*records["organisations"], *records["issuers"]):
        yield record["_id"]
    for name in ("people", "teams", "rules", "offers"):
        yield from (record["organisation_id"] for record in records[name])
    for record in records["people"]:
        yield from (grant["organisation_id"] for grant in record["grants"])
