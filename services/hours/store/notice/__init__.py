"""Storage for public notices, deadline reminders and the working-day calendar."""

from services.hours.store.notice import batches, pending_tasks
from shared.storage.indexes import Indexes

OUTBOXES = (pending_tasks.COLLECTION,)
INDEXES: Indexes = {module.COLLECTION: module.INDEXES for module in (batches, pending_tasks)}
