"""The ``claims`` collection; its fields are in claims/domain.py.

A claim holds no organisation path: lists and access use the current ones of its two profiles.

A claim is unpublished from each change until a job has updated the record's ``claimant_ids``.
"""

from collections.abc import Mapping, Sequence
from datetime import datetime
from typing import cast

from pymongo import ASCENDING, IndexModel
from pymongo.client_session import ClientSession
from pymongo.collection import Collection

from services.volunteers.claims.domain import (
    MAX_CANDIDATES,
    Checker,
    Claim,
    NoSuchClaim,
    find_evidence,
    is_in_effect,
    new_claim,
)
from services.volunteers.organisations.domain.tree import split_path
from services.volunteers.organisations.store.queries import WITHOUT_OUTBOX
from services.volunteers.people.store.people import People
from services.volunteers.records.domain.types import Volunteer
from shared.ids import id_from
from shared.storage import paging
from shared.storage.expiry import ExpiryIndex
from shared.storage.mongo import Db, Document
from shared.storage.names import normalise_name
from shared.storage.repeats import push_command_id
from shared.storage.subtrees import in_subtrees

COLLECTION = "claims"
INDEXES = [
    IndexModel([("record_id", ASCENDING)], name="record"),
    IndexModel([("account_id", ASCENDING)], name="account"),
    IndexModel([("status", ASCENDING), ("_id", ASCENDING)], name="status"),
    IndexModel([("is_published", ASCENDING)], name="published"),
    ExpiryIndex("expires_at", name="over"),
]
_MAX_CHECKERS = 10
_UNCLAIMED = {"password_hash": None, "closed": None, "merged_into": None}


class Claims:
    """The claim repository."""

    def __init__(self, database: Db, people: People) -> None:
        self._documents = database[COLLECTION]
        self._people = people
        self._rows = cast(Collection[Claim], self._documents)

    def add(self, claim: Claim) -> None:
        """Store a claim, unless one with its id exists."""
        self._rows.update_one({"_id": claim["_id"]}, {"$setOnInsert": claim}, upsert=True)

    def recognise(self, account: Volunteer, at: datetime) -> None:
        """File a claim for each record that may be the account owner's. Safe to repeat."""
        key = account["_id"]
        root_id = split_path(account["organisation_path"])[0]
        namesakes = {"ancestors": root_id, "sort_name": account["sort_name"]}
        alike = [namesakes, *([{"phone": account["phone"]}] if account["phone"] else [])]
        matches = [
            (row, why)
            for row in self._people.collection.find({"$or": alike, **_UNCLAIMED}, WITHOUT_OUTBOX)
            if normalise_name(row["name"]) == normalise_name(account["name"])
            and (why := find_evidence(row, account))
        ]
        # Once a record matches by phone, namesakes with a different phone are left out.
        has_phone_match = any(why == "phone" for _, why in matches)
        claims = [
            new_claim(id_from("claim", row["_id"], key), row["_id"], key, why, at)
            for row, why in matches
            if why == "phone" or not (has_phone_match and row["phone"])
        ]
        for claim in sorted(claims, key=lambda row: row["evidence"] != "phone")[:MAX_CANDIDATES]:
            self.add(claim)
            # A rival claim may have closed this one. The record is unclaimed again, so reopen it.
            reopen = {"$set": {"status": "pending", "check": None, "is_published": False}}
            self._rows.update_one({"_id": claim["_id"], "status": "closed"}, reopen)

    def find(self, claim_id: str, session: ClientSession | None = None) -> Claim | None:
        return self._rows.find_one({"_id": claim_id}, session=session)

    def get(self, claim_id: str, session: ClientSession | None = None) -> Claim:
        """Return the claim. Raises NoSuchClaim."""
        if claim := self.find(claim_id, session):
            return claim
        raise NoSuchClaim()

    def load_profiles(
        self, claim: Claim, session: ClientSession | None = None
    ) -> tuple[Volunteer, Volunteer | None]:
        """Return the claim's record and the claimant's account, if she has one."""
        record = self._people.get(claim["record_id"], session)
        account_id = claim["account_id"]
        return record, self._people.get(account_id, session) if account_id else None

    def list_for_profile(
        self, volunteer_id: str, session: ClientSession | None = None
    ) -> list[Claim]:
        """Return the claims in which the profile is the record or the account, oldest first."""
        query = {"$or": [{"record_id": volunteer_id}, {"account_id": volunteer_id}]}
        return list(self._rows.find(query, session=session).sort([("at", 1), ("_id", 1)]))

    def list_open(
        self,
        paths: Sequence[str],
        but_id: str,
        cursor: str | None,
        limit: int,
        *,
        only_confirmed: bool,
    ) -> paging.Page[Claim]:
        """Return the open claims whose profiles both lie in these subtrees, ordered by id.

        The conditions are those of ``is_open``. The claims of the account ``but_id`` are left out.
        """
        scope = in_subtrees("organisation_path", paths)
        is_present = {"status": {"$ne": "left"}}
        pending: Document = {"status": "pending", "account_id": {"$ne": but_id}}
        if only_confirmed:
            pending["check.is_same"] = True
        stages: list[Document] = [
            self._join("record", _UNCLAIMED | scope),
            {"$unwind": "$record"},
            self._join("account", is_present | scope),
            {"$match": {"$or": [{"account_id": None}, {"account": {"$size": 1}}]}},
            {"$match": {"$expr": {"$not": {"$in": ["$account_id", "$record.distinct"]}}}},
            {"$unset": ["record", "account"]},
        ]
        page = paging.ASCENDING_IDS.aggregate(self._documents, pending, cursor, limit, stages)
        return cast(paging.Page[Claim], page)

    def _join(self, side: str, query: Document) -> Document:
        distinct = {"distinct": {"$ifNull": ["$not_duplicates", []]}}
        return {
            "$lookup": {
                "from": self._people.collection.name,
                "localField": f"{side}_id",
                "foreignField": "_id",
                "pipeline": [{"$match": query}, {"$project": distinct}],
                "as": side,
            }
        }

    def find_claimant(self, number: str) -> list[Volunteer]:
        """Return, in a list, the account that claimed the merged record with this number."""
        record = self._people.collection.find_one({"number": number}, WITHOUT_OUTBOX)
        if record is None or not (holder_id := record.get("merged_into")):
            return []
        claims = self._rows.find({"record_id": record["_id"], "account_id": holder_id})
        holders = [self._people.get(holder_id) for row in claims if is_in_effect(row, record)]
        return [holder for holder in holders if holder["status"] != "left"]

    def change(self, claim_id: str, changes: Mapping[str, object], session: ClientSession) -> None:
        push = {"$push": command} if (command := push_command_id()) else {}
        update = {"$set": {**changes, "is_published": False}, **push}
        self._rows.update_one({"_id": claim_id}, update, session=session)

    def add_checker(self, checker: Checker) -> None:
        """Add the checker to the pending claims of the profile on her shift. Safe to repeat."""
        key = checker["volunteer_id"]
        query = {"$or": [{"record_id": key}, {"account_id": key}], "status": "pending"}
        latest = {"$each": [checker], "$sort": {"until": 1}, "$slice": -_MAX_CHECKERS}
        self._rows.update_many(
            query | {"checkers": {"$ne": checker}}, {"$push": {"checkers": latest}}
        )

    def list_unpublished_record_ids(self, limit: int) -> list[str]:
        rows = self._rows.find({"is_published": {"$in": [None, False]}}, ["record_id"], limit=limit)
        return sorted({row["record_id"] for row in rows})

    def list_paired_record_ids(self) -> list[str]:
        # Every id sorts after "", so this matches the lists that are not empty.
        return self._people.collection.distinct("_id", {"claimant_ids": {"$gt": ""}})

    def record_published(self, record_id: str, session: ClientSession) -> None:
        query = {"record_id": record_id, "is_published": {"$ne": True}}
        self._rows.update_many(query, {"$set": {"is_published": True}}, session=session)

    def close_pending(self, record_id: str, session: ClientSession) -> None:
        """Close the record's pending claims, and delete what their claimants entered."""
        closing = {"$set": {"status": "closed", "entered": None}}
        query = {"record_id": record_id, "status": "pending"}
        self._rows.update_many(query, closing, session=session)
