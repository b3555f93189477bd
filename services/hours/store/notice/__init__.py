"""Storage for public notices, deadline reminders and the working-day calendar."""

from services.hours.store.notice import batches, pending_tasks
from shared.office_calendar import PUBLISHED
from shared.storage.indexes import Indexes
from shared.storage.outbox import outbox_index

OUTBOXES = (pending_tasks.COLLECTION, PUBLISHED)
INDEXES: Indexes = {
    PUBLISHED: [outbox_index()],
    **{module.COLLECTION: module.INDEXES for module in (batches, pending_tasks)},
}
