"""End the sessions, links, codes and keys in restored data, which cannot know of later endings."""

from collections.abc import Mapping
from datetime import datetime

from bson import CodecOptions

from services.activities.core.replicas.store.generations import Generations
from services.activities.on_site.kiosks.store import Kiosks
from services.volunteers.core.accounts.store.all_accounts import start_all_generations
from services.volunteers.staff.api_keys.domain import Revocation
from services.volunteers.staff.api_keys.store import COLLECTION, ApiKeys
from shared.contracts.catalogue import KEY_USES
from shared.storage import revocations
from shared.storage.mongo import Db


def end_restored_access(databases: Mapping[str, Db], now: datetime) -> list[str]:
    """End them in these databases, given by service, and return the lines for the operator."""
    for database in databases.values():
        revocations.revoke_all(database, now)
    for events in start_all_generations(databases["volunteers"], now):
        Generations(databases["activities"]).replicate(events)  # it starts before they arrive
    lines = [
        "All sessions, calendar links, kiosk codes, WeChat links and open invitations have ended."
    ]
    if count := Kiosks(databases["activities"]).revoke_all(now):
        lines.append(f"Kiosks revoked: {count}. Add them again at their venues.")
    if count := revoke_restored_keys({service: databases[service] for service in KEY_USES}, now):
        lines.append(f"API keys revoked: {count}. Create new ones under Settings.")
    return lines


def revoke_restored_keys(databases: Mapping[str, Db], now: datetime) -> int:
    """Revoke and count the keys. ``databases`` has those of the services that accept keys."""
    keys = ApiKeys(databases["volunteers"].with_options(CodecOptions(tz_aware=True)))
    unrevoked = keys.list_unrevoked()
    for key in unrevoked:
        keys.revoke(key, Revocation(cause="restore", by=None, at=now))
    for database in databases.values():  # the services start before those events arrive
        database[COLLECTION].update_many({"is_revoked": False}, {"$set": {"is_revoked": True}})
    return len(unrevoked)
