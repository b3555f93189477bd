"""The ``freezes`` collection: wallet freezes.

Fields: volunteer_id, reason, lifted (None while in force).

Each also has a case's fields: _id, organisation_id, organisation_path, volunteer_id, by, at,
status, outbox and commands. Each transition stores its actor, time and input in its own field.
"""

from pymongo import ASCENDING, IndexModel

from shared.storage.rows import indexes_by

COLLECTION = "freezes"
INDEXES = [
    *indexes_by("organisation_id", volunteer="volunteer_id", outbox=True),
    IndexModel(
        [("volunteer_id", ASCENDING)],
        name="one_at_a_time",
        unique=True,
        partialFilterExpression={"lifted": None},
    ),
]
