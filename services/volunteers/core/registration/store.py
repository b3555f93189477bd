"""Batch lookups of the people and organisations that a list or an import may already have."""

from collections.abc import Iterable, Sequence
from datetime import date
from typing import cast

from pymongo.client_session import ClientSession

from services.volunteers.core.organisations.store import tree
from services.volunteers.core.organisations.store.queries import WITHOUT_OUTBOX
from services.volunteers.core.people.domain.documents import UNVERIFIED
from services.volunteers.core.people.store.people import COLLECTION
from services.volunteers.core.records.domain.types import Organisation, Team, Volunteer
from services.volunteers.core.teams import store as teams_store
from shared.contracts.volunteer_background import BACKGROUND_NAMES
from shared.imports.organisations import OrganisationNames
from shared.people.directory import Directory
from shared.storage.aggregation import aggregate_in_memory
from shared.storage.mongo import Db, Document
from shared.storage.subtrees import in_subtrees

_MATCHED_FIELDS = (
    *("name", "number", "sex", "birth_date", "phone", "by_name_only", "from_list", "imported"),
    *("status", "closed", "merged_into", "organisation_path", "team_ids", "identity.kind"),
    *("number_exchange", "organisation_id", "sealed_notes", "office_notes", "imported_remarks"),
    *("grants", "password_hash", *BACKGROUND_NAMES),
)
_COMPLETED_FIELDS = (
    *("email", "guardian", "residence_code", "skills", "service_kinds"),
    *("unconfirmed", "reached_by"),
)


class ImportLookups:
    """Batch lookups for detecting duplicates in an import."""

    def __init__(self, database: Db) -> None:
        self._people = database[COLLECTION]
        self._organisations = database[tree.COLLECTION]
        self._teams = database[teams_store.COLLECTION]

    def imported(self, keys: Sequence[str]) -> set[str]:
        """Return the external keys that have already been imported."""
        query = {"imported.key": {"$in": list(keys)}}
        return {row["imported"]["key"] for row in self._people.find(query, {"imported": 1})}

    def holders(self, keys: Sequence[str]) -> dict[str, Volunteer]:
        """Map blind indexes of ID numbers, volunteer numbers and import keys to their people.

        The result also has the other keys of each person found, so look up rather than iterate.
        """
        fields = ("identity.indexes", "imported.key", "number")
        query = {"$or": [{field: {"$in": list(keys)}} for field in fields]}
        return {
            key: cast(Volunteer, row)
            for row in self._people.find(query, ["identity.indexes", *_MATCHED_FIELDS])
            for key in (
                row["number"],
                *row["identity"]["indexes"],
                *row.get("imported", {}).values(),
            )
        }

    def comparable(self, organisation_id: str, *, incomplete_only: bool) -> list[Volunteer]:
        """List the people of a subtree with the fields that a row is compared with or completes."""
        query: Document = {"ancestors": organisation_id, "erased_at": None}
        if incomplete_only:
            query |= {"identity.kind": UNVERIFIED, "status": "active", "by_name_only": True}
        rows = self._people.find(query, [*_MATCHED_FIELDS, *_COMPLETED_FIELDS])
        return cast(list[Volunteer], list(rows))

    def listed(self, key: str, session: ClientSession | None = None) -> Volunteer | None:
        """Return the person who was imported under a key."""
        row = self._people.find_one({"imported.key": key}, WITHOUT_OUTBOX, session=session)
        return cast(Volunteer | None, row)

    def created_by_jobs(self, job_ids: Sequence[str], path: str) -> dict[str, str]:
        """Map the ids of a subtree's people whom these imports created to their row keys."""
        # A path ends in "/", so [-2] is the id of the subtree's root.
        query = {"ancestors": path.split("/")[-2], "imported.job_id": {"$in": list(job_ids)}}
        rows = self._people.find(query, ["imported"])
        return {row["_id"]: row["imported"].get("row", "") for row in rows}

    def phone_counts(self, phones: Iterable[str]) -> dict[str, int]:
        """Count the accounts per phone number, excluding volunteers who have left."""
        query = {"phone": {"$in": list(phones)}, "status": {"$ne": "left"}}
        count = {"_id": "$phone", "count": {"$sum": 1}}
        rows = aggregate_in_memory(self._people, [{"$match": query}, {"$group": count}])
        return {row["_id"]: row["count"] for row in rows}

    def numbers_taken(self, numbers: Sequence[str]) -> set[str]:
        """Return the volunteer numbers that are already in use."""
        rows = self._people.find({"number": {"$in": list(numbers)}}, {"number": 1})
        return {row["number"] for row in rows}

    def directory(self, path: str, today: date) -> Directory:
        return Directory(self._people, [path], today, include_former=True)

    def people(self, ids: Sequence[str], session: ClientSession | None = None) -> list[Volunteer]:
        rows = self._people.find({"_id": {"$in": list(ids)}}, WITHOUT_OUTBOX, session=session)
        return cast(list[Volunteer], list(rows))

    def team(
        self, organisation_id: str, name: str, session: ClientSession | None = None
    ) -> Team | None:
        """Return the organisation's own active team of this name."""
        query = {"organisation_id": organisation_id, "name": name, "status": "active"}
        return cast(Team | None, self._teams.find_one(query, WITHOUT_OUTBOX, session=session))

    def organisation_names(self, root_id: str) -> OrganisationNames[Organisation]:
        """Load an organisation and its descendants."""
        root = self._organisations.find_one({"_id": root_id}, ["path"])
        rows = (
            self._organisations.find(in_subtrees("path", [root["path"]]), WITHOUT_OUTBOX)
            if root
            else ()
        )
        return OrganisationNames(cast(Iterable[Organisation], rows), root_id)

    def organisation_keys(self, keys: Sequence[str]) -> set[str]:
        """Return the area codes and "<parent id>|<name>" keys that active organisations have.

        A merged organisation keeps the key of its former place, so that no import founds it again.
        """
        parents = list({key.partition("|")[0] for key in keys})
        alternatives = [
            {"parent_id": {"$in": parents}},
            {"code": {"$in": list(keys), "$type": "string"}},
        ]
        rows = self._organisations.find({"status": "active", "$or": alternatives}, WITHOUT_OUTBOX)
        stored = {key for row in rows for key in (row["code"], f"{row['parent_id']}|{row['name']}")}
        merged = self._organisations.find({"merger.parent_id": {"$in": parents}}, WITHOUT_OUTBOX)
        stored |= {f"{row['merger']['parent_id']}|{row['name']}" for row in merged}
        return stored.intersection(keys)

    def former_children(self) -> dict[str, list[Organisation]]:
        """Map each parent's id to the active or merged organisations that used to be under it.

        A parent that has merged passes its former children on to its successor.
        """
        history = ("past_parent_ids.0", "former_parents.0", "merger.successor_id")
        query = {"$or": [{key: {"$exists": True}} for key in history]}
        nodes = cast(list[Organisation], list(self._organisations.find(query, WITHOUT_OUTBOX)))
        mergers = {node["_id"]: merger for node in nodes if (merger := node.get("merger"))}
        children: dict[str, list[Organisation]] = {}
        for node in nodes:
            parents = {past["parent_id"] for past in node.get("former_parents", ())}
            parents.update(node.get("past_parent_ids", ()))
            if merger := mergers.get(node["_id"]):
                parents.add(merger["parent_id"] or "")
            elif node["status"] != "active":
                continue
            while more := {mergers[key]["successor_id"] for key in parents & {*mergers}} - parents:
                parents |= more
            former_parents = parents if merger else parents - {node["parent_id"]}
            for key in former_parents:
                children.setdefault(key, []).append(node)
        return children

    def predecessor_ids(self, organisation_id: str) -> list[str]:
        """Return the organisations that were merged into this one, directly or not."""
        ids = [organisation_id]
        while merged := self._organisations.distinct(
            "_id", {"merger.successor_id": {"$in": ids}, "_id": {"$nin": ids}}
        ):
            ids += merged
        return ids[1:]
