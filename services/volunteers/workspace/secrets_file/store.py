"""The document "secrets_file" of ``bus_seen``, which ``kindhours watch`` writes every minute."""

from datetime import datetime
from typing import TypedDict, cast

from shared.storage.kernel import BUS_STATUS
from shared.storage.mongo import Db

_KEY = {"_id": "secrets_file"}


class Offer(TypedDict):
    digest: str  # identifies the secrets in use
    content: str | None  # the sealed file, while it may be downloaded
    confirmed_at: datetime | None


def load_offer(database: Db) -> Offer | None:
    return cast("Offer | None", database[BUS_STATUS].find_one(_KEY))


def save_offer(database: Db, offer: Offer) -> None:
    database[BUS_STATUS].replace_one(_KEY, offer, upsert=True)
