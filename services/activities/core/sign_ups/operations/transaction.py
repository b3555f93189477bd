"""The dependencies of an operation that runs in a transaction."""

from dataclasses import dataclass
from datetime import datetime

from pymongo.client_session import ClientSession

from services.activities.settings import ActivitySettings
from services.activities.store import Store


@dataclass(frozen=True, slots=True)
class TransactionContext:
    """The store, settings, current time and database session of one transaction."""

    store: Store
    settings: ActivitySettings
    now: datetime
    session: ClientSession
