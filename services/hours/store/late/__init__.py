"""Storage for back-entries, correction requests and their proof files."""

from services.hours.store.late import filed, proofs
from shared.storage.indexes import Indexes

OUTBOXES = (filed.BACK_ENTRIES, filed.CORRECTIONS)
INDEXES: Indexes = {**filed.INDEXES, **proofs.INDEXES}
