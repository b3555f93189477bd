"""Storage for back-entries, correction requests and their proof files."""

from services.hours.store.amendments import proofs, submissions
from shared.storage.indexes import Indexes

OUTBOXES = (submissions.BACK_ENTRIES, submissions.CORRECTIONS)
INDEXES: Indexes = {**submissions.INDEXES, **proofs.INDEXES}
