"""Storage for public notices, deadline reminders and the working-day calendar."""

from services.hours.store.notice import batches, waiting
from shared.storage.indexes import Indexes

OUTBOXES = (waiting.COLLECTION,)
INDEXES: Indexes = {module.COLLECTION: module.INDEXES for module in (batches, waiting)}
