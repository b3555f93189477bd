"""Revoke the API keys in restored data, as a backup cannot know of later revocations."""

from collections.abc import Mapping
from datetime import datetime

from bson import CodecOptions

from services.volunteers.staff.api_keys.domain import Revocation
from services.volunteers.staff.api_keys.store import COLLECTION, ApiKeys
from shared.storage.mongo import Db


def revoke_restored_keys(databases: Mapping[str, Db], now: datetime) -> int:
    """Revoke and count the keys. ``databases`` has those of the services that accept keys."""
    keys = ApiKeys(databases["volunteers"].with_options(CodecOptions(tz_aware=True)))
    unrevoked = keys.list_unrevoked()
    for key in unrevoked:
        keys.revoke(key, Revocation(cause="restore", by=None, at=now))
    for database in databases.values():  # the services start before those events arrive
        database[COLLECTION].update_many({"is_revoked": False}, {"$set": {"is_revoked": True}})
    return len(unrevoked)
