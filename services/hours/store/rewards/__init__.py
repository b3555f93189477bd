"""Storage for rewards, honours, training records and evaluations."""

from services.hours.store.rewards import people, records, shop
from shared.storage.indexes import Indexes

OUTBOXES = (shop.RESERVATIONS, records.HONOURS, records.TRAININGS)
INDEXES: Indexes = {**shop.INDEXES, **records.INDEXES, **people.INDEXES}
