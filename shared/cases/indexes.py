"""The names and indexes of the collections that cases use, for a service's database format."""

from pymongo import IndexModel

from shared.cases.facts import FACTS
from shared.cases.retention import RETENTION
from shared.storage import attachments
from shared.storage.audit import RETENTION_SECONDS
from shared.storage.expiry import ExpiryIndex
from shared.storage.indexes import Indexes
from shared.storage.outbox import outbox_index

HISTORY = "case_history"
COUNTERS = "case_counters"
ACCESS_LOG = "case_accesses"
FILES = "case_files"
# The next four are fields of a case's document, not collections. storage.py describes them.
LOOKUPS = "_lookups"
ACCESS_REQUESTS = "_access_requests"
ATTACHMENTS = "_files"
HISTORY_LENGTH = "_history"
NEWEST_FIRST = [("at", -1), ("_id", -1)]
EARLIEST_DUE_FIRST = [("next_due", 1), ("_id", 1)]
WAITING_SINCE = "waiting_since"
"""A time that a type may maintain, such as that of the last visit, for the order "waiting"."""
LONGEST_WAITING_FIRST = [(WAITING_SINCE, 1), ("_id", 1)]

SHARED_INDEXES: Indexes = {
    ACCESS_LOG: [
        IndexModel([("case_id", 1), ("_id", -1)], name="case"),
        # An entry is evidence for as long as its case exists, so it expires only afterwards.
        ExpiryIndex("destroyed_at", RETENTION_SECONDS, name="expiry"),
    ],
    **attachments.indexes(FILES),
}
"""Needed once by a service that has confidential cases or attachments."""


def case_indexes(*policy_fields: str) -> list[IndexModel]:
    """Return the indexes of a collection whose policy filters cases by these fields."""
    indexes = [
        outbox_index(),
        IndexModel("number", name="number", unique=True, sparse=True),
        IndexModel(LOOKUPS, name="lookups", sparse=True),
        IndexModel(f"{ACCESS_REQUESTS}.by", name="access_requests", sparse=True),
        IndexModel([*EARLIEST_DUE_FIRST, "organisation_id"], name="due"),
        IndexModel([*NEWEST_FIRST, "organisation_id"], name="newest"),
        IndexModel(
            [(f"{RETENTION}.{name}", 1) for name in ("stage", "expires", "closed_on")],
            name="retention",
        ),
        IndexModel([("organisation_id", 1), (f"{FACTS}.day", 1)], name="facts"),
    ]
    for field in policy_fields:
        indexes += [
            IndexModel([(field, 1), *NEWEST_FIRST], name=field),
            IndexModel([(field, 1), ("status", 1), *NEWEST_FIRST], name=f"{field}_status"),
            IndexModel([(field, 1), *EARLIEST_DUE_FIRST], name=f"{field}_due"),
        ]
    return indexes


def deadline_index(name: str) -> IndexModel:
    """Return the index with which the deadline job polls a deadline that has ``on_due``."""
    state = f"deadlines.{name}"
    return IndexModel(
        [(f"{state}.met_at", 1), (f"{state}.due", 1)],
        name=f"deadline_{name}",
        partialFilterExpression={f"{state}.due": {"$exists": True}},
    )
