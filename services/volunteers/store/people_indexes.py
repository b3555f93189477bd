"""Indexes of the ``people`` collection."""

from pymongo import ASCENDING, DESCENDING, IndexModel

from services.volunteers.domain.unverified import UNVERIFIED
from shared.storage.outbox import outbox_index

COLLECTION = "people"
PROVISIONAL = {"provisional_by": {"$type": "string"}}
INDEXES = [
    IndexModel([("identity.indexes", ASCENDING)], name="one_document_one_person", unique=True),
    IndexModel([("number", ASCENDING)], name="number", unique=True),
    IndexModel([("phone", ASCENDING)], name="phone"),
    IndexModel([("phone_reversed", ASCENDING)], name="phone_tail"),
    IndexModel([("ancestors", ASCENDING), ("sort_name", ASCENDING), ("_id", ASCENDING)]),
    IndexModel(
        [("ancestors", ASCENDING), ("created_at", DESCENDING), ("_id", DESCENDING)], name="newest"
    ),
    # Partial indexes for the counts on the office's To do page.
    IndexModel(
        [("status", ASCENDING), ("ancestors", ASCENDING)],
        name="suspended",
        partialFilterExpression={"status": "suspended"},
    ),
    IndexModel(
        [("identity.kind", ASCENDING), ("status", ASCENDING), ("ancestors", ASCENDING)],
        name="unverified",
        partialFilterExpression={"identity.kind": UNVERIFIED},
    ),
    IndexModel([("organisation_path", ASCENDING)]),
    IndexModel([("name_pieces", ASCENDING)]),
    IndexModel([("pinyin", ASCENDING)]),
    IndexModel([("team_ids", ASCENDING)]),
    IndexModel([("grants.organisation_path", ASCENDING)], name="grants", sparse=True),
    IndexModel([("identity.key_version", ASCENDING)], name="key_version"),
    IndexModel([("second_factor.key_version", ASCENDING)], sparse=True),
    IndexModel([("second_factor_offered.key_version", ASCENDING)], sparse=True),
    IndexModel([("provisional_by", ASCENDING)], partialFilterExpression=PROVISIONAL),
    IndexModel(
        [("imported.key", ASCENDING)],
        name="imported_once",
        unique=True,
        partialFilterExpression={"imported.key": {"$exists": True}},
    ),
    outbox_index(),
]
