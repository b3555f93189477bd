"""The indexes of the ``people`` collection, and the conditions of its partial indexes."""

from pymongo import ASCENDING, DESCENDING, IndexModel

from services.volunteers.core.people.domain.documents import UNVERIFIED
from shared.replicas.merges import MERGED_INDEX
from shared.storage.outbox import outbox_index

# Staff helped to set the password, and nobody has confirmed the account's owner in person yet.
PROVISIONAL = {"provisional_by": {"$type": "string"}}
UNLISTED = {"$or": [{"merged_into": {"$type": "string"}}, {"erased_at": {"$type": "date"}}]}
"""Records that no longer stand for a person of their own. Their status is "left"."""
HAS_DUPLICATES = {"merged_ids": {"$type": "string"}}
_HAS_EARNED = {"earned.name": {"$exists": True}}
# An index can hold only one array, so these are scoped by path instead of by ``ancestors``.
SCOPE_KEYS = ("status", "organisation_path")
BY_NAME = ("sort_name", "_id")
UNCLAIMED_INDEX = "unclaimed"
"""The index that tells which of some claimed records lie in a subtree."""
_SEARCH_INDEXES = [
    IndexModel(["ancestors", "service.minutes", "_id"], name="hours"),
    IndexModel(["ancestors", "service.last", "_id", "status", "created_at"], name="last_service"),
    IndexModel(["ancestors", "birth_date", "status"], name="age"),
    IndexModel(["service.periods.$**", "_id", *SCOPE_KEYS], name="period_hours"),
    IndexModel(["service.last", *SCOPE_KEYS, "_id", "service_days"], name="service_days"),
    IndexModel(["skills", *SCOPE_KEYS], name="skills"),
    IndexModel(["availability", *SCOPE_KEYS], name="availability"),
    # A prefix is a range, so the path comes first: other subtrees' names are then never read.
    # An index that keeps its name replaces the stored one of that name.
    IndexModel(["organisation_path", "name_pieces", *BY_NAME], name="name_pieces_1"),
    IndexModel(["organisation_path", "phone_reversed"], name="phone_tail"),
    # For the top organisation, which would otherwise look into each one below it.
    IndexModel(["name_pieces", *BY_NAME], name="all_names"),
    IndexModel(["phone_reversed", *BY_NAME], name="all_phones"),
    IndexModel(["qualifications", "organisation_path"], name="qualifications_1"),
    IndexModel(["earned.name", "earned.until"]),
    IndexModel(
        ["organisation_path", "earned.name"], name="earned", partialFilterExpression=_HAS_EARNED
    ),
    IndexModel(
        ["organisation_path", "_id"], name="survivors", partialFilterExpression=HAS_DUPLICATES
    ),
    IndexModel("qualification_expiry.until", sparse=True),
    IndexModel("erased_at", name="unlisted", partialFilterExpression=UNLISTED),
    MERGED_INDEX,
]
SCOPED_INDEXES = {
    "name_pieces": "name_pieces_1",
    "phone_reversed": "phone_tail",
    "skills": "skills",
    "qualifications": "qualifications_1",
    "earned.name": "earned",
    "number": "number",
}
"""For each searched field, the index that finds it without reading other subtrees."""


INDEXES = [
    IndexModel([("identity.indexes", ASCENDING)], name="one_document_one_person", unique=True),
    IndexModel([("former_identities", ASCENDING)], name="former_identities", sparse=True),
    IndexModel([("number", ASCENDING)], name="number", unique=True),
    IndexModel([("phone", ASCENDING)], name="phone"),
    IndexModel([("guardian_links.guardian_id", ASCENDING)], name="guardians", sparse=True),
    IndexModel([("claimant_ids", ASCENDING)], name="pairs", sparse=True),
    IndexModel(
        ["_id", "organisation_path"],
        name=UNCLAIMED_INDEX,
        partialFilterExpression={"password_hash": None},
    ),
    IndexModel([("ancestors", ASCENDING), ("sort_name", ASCENDING), ("_id", ASCENDING)]),
    IndexModel(
        [("ancestors", ASCENDING), ("created_at", DESCENDING), ("_id", DESCENDING)], name="newest"
    ),
    # Partial indexes for the counts on Today.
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
    IndexModel([("team_ids", ASCENDING)]),
    IndexModel("team_periods.team_id", name="team_periods", sparse=True),
    IndexModel([("grants.organisation_path", ASCENDING)], name="grants", sparse=True),
    IndexModel("grants.organisation_id", name="role_holders", sparse=True),
    IndexModel("role_history.organisation_id", name="former_holders", sparse=True),
    IndexModel([("identity.key_version", ASCENDING)], name="key_version"),
    IndexModel([("second_factor.key_version", ASCENDING)], sparse=True),
    IndexModel([("second_factor_offered.key_version", ASCENDING)], sparse=True),
    IndexModel("office_notes.organisation_id", name="clear_notes", sparse=True),
    IndexModel([("provisional_by", ASCENDING)], partialFilterExpression=PROVISIONAL),
    IndexModel([("unconfirmed.step", ASCENDING)], name="unconfirmed", sparse=True),
    IndexModel([("invitation.token_hash", ASCENDING)], name="invitation", sparse=True),
    IndexModel(
        [("imported.key", ASCENDING)],
        name="imported_once",
        unique=True,
        partialFilterExpression={"imported.key": {"$exists": True}},
    ),
    *_SEARCH_INDEXES,
    outbox_index(),
]
