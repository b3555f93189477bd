"""Indexes and migrations of the notifications database.

See CONTRIBUTING.md for how to add a migration.
"""

from services.notifications.domain.channels import CHANNELS
from services.notifications.store import deliveries, inbox, sending
from shared.storage import kernel
from shared.storage.format import Format, Step
from shared.storage.indexes import together
from shared.watch import notes

STEPS: tuple[Step, ...] = ()
FORMAT = Format(
    together(
        kernel.INDEXES,
        notes.INDEXES,
        {inbox.COLLECTION: inbox.INDEXES, sending.COLLECTION: sending.INDEXES},
        {deliveries.collection_of(channel): deliveries.INDEXES for channel in CHANNELS},
    ),
    STEPS,
)
