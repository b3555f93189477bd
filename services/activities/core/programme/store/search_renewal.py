"""Renew what the searches derive from an activity, after an erasure has edited its texts."""

import re

from pymongo.client_session import ClientSession

from services.activities.core.programme.store.search import title_search_keys
from services.activities.core.programme.store.search_index import reindex
from shared.privacy.redaction import REDACTED
from shared.storage.mongo import Db
from shared.storage.scans import list_ids


def renew_search(database: Db, activity_id: str, session: ClientSession | None = None) -> None:
    """Rebuild the keys of the activity's title, and its search entry."""
    activities = database["activities"]
    key = {"_id": activity_id}
    if activity := activities.find_one(key, ["title"], session=session):
        search_keys = title_search_keys(activity["title"])
        activities.update_one(key, {"$set": {"search": search_keys}}, session=session)
        reindex(database, [activity_id], session)


def renew_redacted(database: Db) -> None:
    """Renew every activity whose title or address shows that an erasure has edited it."""
    is_redacted = {"$regex": re.escape(REDACTED)}
    query = {"$or": [{"title": is_redacted}, {"address": is_redacted}]}
    for activity_id in list_ids(database["activities"], query):
        renew_search(database, activity_id)
