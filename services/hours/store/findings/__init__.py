"""Storage for anomalies (findings) and the data that the detectors read."""

from services.hours.store.findings import rows, traces
from shared.storage.indexes import Indexes

INDEXES: Indexes = {module.COLLECTION: module.INDEXES for module in (rows, traces)}
