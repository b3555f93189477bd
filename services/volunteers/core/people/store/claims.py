"""The ``claims`` collection; its fields are in domain/claims.py.

A claim holds no organisation path: lists and access use the current ones of its two profiles.

A claim is unpublished from each change until a job has updated the record's ``claimant_ids``.
"""

from collections.abc import Mapping, Sequence
from datetime import datetime
from typing import cast

from pymongo import ASCENDING, IndexModel
from pymongo.client_session import ClientSession
from pymongo.collection import Collection

from services.volunteers.core.organisations.domain.tree import split_path
from services.volunteers.core.organisations.store.queries import WITHOUT_OUTBOX
from services.volunteers.core.people.domain.claims import (
    MAX_CANDIDATES,
    Checker,
    Claim,
    NoSuchClaim,
    find_evidence,
    is_in_effect,
    new_claim,
)
from services.volunteers.core.people.store.indexes import UNCLAIMED_INDEX
from services.volunteers.core.people.store.people import People
from services.volunteers.core.records.domain.types import Volunteer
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
    IndexModel(["status", "record_id"], name="status"),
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
    ) -> paging.Page[tuple[Claim, Volunteer]]:
        """Return the open claims whose profiles both lie in these subtrees, ordered by id.

        Each comes with its record's name and number. The conditions are those of ``is_open``. The
        claims of the account ``but_id`` are left out.
        """
        order = paging.ASCENDING_IDS
        after_cursor = order.after(order.position(cursor))
        # The two hinted indexes hold all that is needed to skip other counties' claims and people.
        claimed = self._rows.find({"status": "pending"}, {"_id": 0, "record_id": 1}, hint="status")
        if not (record_ids := [claim["record_id"] for claim in claimed]):
            return [], None
        scope = in_subtrees("organisation_path", paths)
        pending: Document = {"status": "pending", "account_id": {"$ne": but_id}}
        if only_confirmed:
            pending["check.is_same"] = True
        distinct = {"$ifNull": ["$not_duplicates", []]}
        is_present = {"status": {"$ne": "left"}}
        accounts: list[Document] = [{"$match": is_present | scope}, {"$project": {"_id": 1}}]
        stages: list[Document] = [
            {"$match": {"_id": {"$in": record_ids}, **_UNCLAIMED, **scope}},
            {"$project": {"record": {"name": "$name", "number": "$number", "distinct": distinct}}},
            _join(COLLECTION, "_id", "record_id", [{"$match": pending}], "claim"),
            {"$unwind": "$claim"},
            {"$replaceWith": {"$mergeObjects": ["$claim", {"record": "$record"}]}},
            _join(self._people.collection.name, "account_id", "_id", accounts, "account"),
            {"$match": {"$or": [{"account_id": None}, {"account": {"$size": 1}}]}},
            {"$match": {"$expr": {"$not": {"$in": ["$account_id", "$record.distinct"]}}}},
            {"$unset": ["record.distinct", "account"]},
            {"$match": after_cursor},
            {"$sort": dict(order.sort)},
            {"$limit": limit + 1},
        ]
        rows = self._people.collection.aggregate(stages, hint=UNCLAIMED_INDEX)
        page, next_cursor = order.split(cast(list[Document], list(rows)), limit)
        return [(cast(Claim, row), row.pop("record")) for row in page], next_cursor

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


def _join(
    collection: str, local: str, foreign: str, stages: Sequence[Document], name: str
) -> Document:
    keys = {"localField": local, "foreignField": foreign}
    return {"$lookup": {"from": collection, **keys, "pipeline": stages, "as": name}}
