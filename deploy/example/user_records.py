"""Find what users added to the example, so that its removal does not lose it.

Organisations, people, teams and settings are saved and restored. Confidential cases would be
deleted although they may be real, so they are counted.
"""

from collections.abc import Collection, Iterator, Mapping
from datetime import UTC, datetime
from typing import Any, cast

import services.registers.workspace.case_catalogue.cases  # noqa: F401 (registers the confidential types)
from deploy.example import county
from deploy.example.manifest_file import ExampleManifest
from deploy.example.own_work import WITHOUT_AUTHOR, filter_own_cases
from deploy.example.saved_records import Records
from deploy.verify.readers import JOURNALS_ONLY, Databases, Document
from services.registers.core.figures.views.confidential_types import REGISTERED
from services.volunteers.core.organisations.domain.tree import split_path
from services.volunteers.core.organisations.store.tree import Organisations
from services.volunteers.core.people.store.people import People
from services.volunteers.core.records.domain.types import Organisation, Team, Volunteer
from services.volunteers.core.teams.store import Teams
from services.volunteers.workspace.site.store import DEFAULTS, SiteSettings
from shared.replicas.site import COLLECTION as SITE
from shared.storage.mongo import Db

TREE = ("organisations", "people", "teams")
SETTINGS = ("rules", "issuers", "offers", "calendar")
KEPT = (*TREE, *SETTINGS, SITE)
Ids = Mapping[str, Collection[str]]
_WITHOUT_OUTBOX = {"outbox": 0}


def list_record_ids(databases: Databases) -> dict[str, list[str]]:
    """Return the IDs of the records that only the manifest tells from a user's, by collection."""
    others = [
        (name, databases.of(service)[name])
        for service, names in WITHOUT_AUTHOR.items()
        for name in names
    ]
    return {
        name: [record["_id"] for record in rows.find({}, {})]
        for name, rows in (*_collections(databases), *others)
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
    for record in records[SITE]:
        if record["contact"] == county.CONTACT:
            record["contact"] = ""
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
    at = datetime.now(UTC)
    volunteers = databases.volunteers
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
    yield from (record["_id"] for record in records[SITE] if record["_id"] != SITE)  # branches
    for name in ("people", "teams", "rules", "offers"):
        yield from (record["organisation_id"] for record in records[name])
    for record in records["people"]:
        yield from (grant["organisation_id"] for grant in record["grants"])


def count_user_cases(registers: Db, manifest: ExampleManifest) -> dict[str, int]:
    """Count the confidential cases that somebody added or changed, by type."""
    holds_user_text = filter_own_cases(registers, manifest)
    counts = {
        case_type.title[1].lower(): registers[case_type.collection].count_documents(
            {"$and": [case_type.discriminator, holds_user_text]}
        )
        for case_type, *_ in REGISTERED.values()
    }
    return {title: count for title, count in counts.items() if count}
