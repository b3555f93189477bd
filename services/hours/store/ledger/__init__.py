"""Storage for hash chains, daily seals, wallets and time-credit journals."""

from services.hours.store.ledger import currency_journals, seals
from shared.storage.indexes import Indexes

OUTBOXES = (currency_journals.COLLECTION,)
INDEXES: Indexes = {module.COLLECTION: module.INDEXES for module in (currency_journals, seals)}
