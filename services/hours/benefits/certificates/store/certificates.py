"""Issued certificates and their signatories. ``Certificates`` groups the feature's repositories.

The ``certificates`` collection; its fields are in certificates/domain/certificate.py.

A certificate's content is immutable. Only ``superseded_at``, ``revoked``, ``outbox`` (unpublished
events) and ``commands`` (idempotency keys) change.

The ``issuers`` collection: each organisation's certificate signatories.

Fields: _id (the organisation id), name (None uses the organisation's), responsible, handler,
contact, staff_ids (the staff whom each of those three names, once linked), by, at,
commands (idempotency keys).
"""

from collections.abc import Iterable, Mapping, Sequence
from datetime import datetime

from pymongo import ASCENDING, DESCENDING, IndexModel, UpdateOne
from pymongo.client_session import ClientSession

from services.hours.benefits.certificates.domain.certificate import (
    Certificate,
    certified_journal_ids,
)
from services.hours.benefits.certificates.store.contents import Credits, Names
from services.hours.core.ledger.store.journals import journal_collection
from shared.storage import paging
from shared.storage.format import Progress, rewrite
from shared.storage.inventory import combining_only
from shared.storage.mongo import Db, Document
from shared.storage.outbox import FIELD, OutboxEntry, outbox_index
from shared.storage.repeats import push_command_id

CERTIFICATES = "certificates"
INDEXES = [
    IndexModel(
        [("volunteer_id", ASCENDING), ("at", DESCENDING), ("_id", DESCENDING)], name="holders"
    ),
    IndexModel([("issuer_id", ASCENDING), ("at", DESCENDING), ("_id", DESCENDING)], name="issuers"),
    IndexModel([("attendances", ASCENDING)], name="attendances"),
    outbox_index(),
]
_PROJECTION = {FIELD: 0, "attendances": 0}
_SUMMARY_PROJECTION = {**_PROJECTION, "services": 0, "imported": 0, "text": 0}

ISSUERS = "issuers"
_ORDER = paging.by_time("at", DESCENDING)


class IssuedCertificates:
    """Repository of issued certificates. Each method is one round trip."""

    def __init__(self, database: Db) -> None:
        self._rows = database[CERTIFICATES]

    def add(self, certificates: Sequence[Certificate], session: ClientSession) -> None:
        """Insert certificates. Raises BulkWriteError if a number already exists."""
        self._rows.insert_many(certificates, session=session)

    def find(self, number: str) -> Certificate | None:
        return self._rows.find_one({"_id": number}, _PROJECTION)

    def find_many(self, numbers: Sequence[str]) -> list[Certificate]:
        """Return these certificates in the order of ``numbers``."""
        rows = {row["_id"]: row for row in self._rows.find({"_id": {"$in": numbers}}, _PROJECTION)}
        return [rows[number] for number in numbers if number in rows]

    def list_for_command(self, command: str, volunteer_id: str) -> list[Certificate]:
        """Return the certificates already issued by this command."""
        query = {"volunteer_id": volunteer_id, "command": command}
        return list(self._rows.find(query, _PROJECTION).sort("_id", ASCENDING))

    def list_for_volunteer(
        self, profile_ids: Sequence[str], cursor: str | None, limit: int
    ) -> paging.Page[Certificate]:
        """List a volunteer's certificates without service lines, newest first, after a cursor.

        ``profile_ids`` are the volunteer's id, then those of her merged duplicates.
        """
        query: Document = {"volunteer_id": profile_ids[0], **combining_only(profile_ids)}
        return _ORDER.find(self._rows, query, cursor, limit, _SUMMARY_PROJECTION)

    def list_for_issuers(
        self,
        issuer_ids: Sequence[str],
        search: tuple[str | None, Sequence[str]] | None,
        cursor: str | None,
        limit: int,
    ) -> paging.Page[Certificate]:
        """List these organisations' certificates without service lines, newest first.

        ``search`` is a certificate's number and the ids of holders, either of which may match.
        """
        conditions: list[Document] = [{"issuer_id": {"$in": issuer_ids}}]
        if search:
            conditions.append({"$or": [{"_id": search[0]}, {"volunteer_id": {"$in": search[1]}}]})
        return _ORDER.find(self._rows, {"$and": conditions}, cursor, limit, _SUMMARY_PROJECTION)

    def list_for_attendances(self, attendances: Iterable[str]) -> list[Certificate]:
        """Return the certificates, not yet superseded, that cover any of these attendances."""
        query = {"attendances": {"$in": list(attendances)}, "superseded_at": None}
        return list(self._rows.find(query, {FIELD: 0, "text": 0}))

    def supersede(self, changes: Iterable[tuple[str, datetime, OutboxEntry]]) -> None:
        """Mark each certificate as superseded since then and queue its event, unless it is."""
        writes = [
            UpdateOne(
                {"_id": number, "superseded_at": None},
                {"$set": {"superseded_at": since}, "$push": {FIELD: event}},
            )
            for number, since, event in changes
        ]
        if writes:
            self._rows.bulk_write(writes, ordered=False)

    def revoke(self, number: str, revoked: Mapping[str, object], event: OutboxEntry) -> bool:
        """Revoke the certificate and queue the event; False if it was already revoked."""
        change = {"$set": {"revoked": revoked}, "$push": {FIELD: event, **push_command_id()}}
        return self._rows.update_one({"_id": number, "revoked": None}, change).modified_count == 1


class Issuers:
    """Repository of signatory profiles. Each method is one round trip."""

    def __init__(self, database: Db) -> None:
        self._rows = database[ISSUERS]

    def put(
        self,
        organisation_id: str,
        profile: Mapping[str, object],
        session: ClientSession | None = None,
    ) -> None:
        """Replace the profile. Certificates already issued do not change."""
        self._rows.replace_one({"_id": organisation_id}, profile, upsert=True, session=session)

    def list_all(self, session: ClientSession | None = None) -> list[Document]:
        return list(self._rows.find(session=session))

    def nearest(self, organisation_ids: Sequence[str]) -> Document | None:
        """Return the profile of the first of these organisations that has one."""
        profiles = {row["_id"]: row for row in self._rows.find({"_id": {"$in": organisation_ids}})}
        return next((profiles[key] for key in organisation_ids if key in profiles), None)


class Certificates:
    """The repositories used for certificates."""

    def __init__(self, database: Db) -> None:
        self.issued = IssuedCertificates(database)
        self.credits = Credits(database)
        self.issuers = Issuers(database)
        self.names = Names(database)


def record_merged_origins(database: Db, progress: Progress) -> None:
    """Migration: note whose hours are on the certificates of profiles that absorbed a duplicate."""
    moved = {"merged_from": {"$exists": True}}
    holders = {"$in": journal_collection(database).distinct("volunteer_id", moved)}
    old = {"$or": [{"volunteer_id": holders}, {"merged_from": holders}], "merged_origins": None}

    def change(certificate: Certificate) -> Document:
        origins = Credits(database).merged_origins(certified_journal_ids(certificate))
        return {"$set": {"merged_origins": origins}}

    rewrite(database[CERTIFICATES], old, change, progress)
