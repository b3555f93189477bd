"""The migration that adds the people who were recorded afterwards to the place counters."""

from services.activities.core.programme.store.activities import Activities
from services.activities.core.programme.store.writer import COLLECTION
from services.activities.core.sign_ups.store.propagation import SignUpSync
from shared.storage.format import Progress
from shared.storage.mongo import Db

_BATCH_SIZE = 200


def recount_places(database: Db, progress: Progress) -> None:
    """Recompute every counter from its sign-ups, which a rerun does again."""
    activities = Activities(database)
    sign_ups = SignUpSync(database)
    ids = [row["_id"] for row in database[COLLECTION].find({"status": {"$ne": "draft"}}, ["_id"])]
    for start in range(0, len(ids), _BATCH_SIZE):
        batch = ids[start : start + _BATCH_SIZE]
        sign_ups.recount([*activities.get_many(batch).values()], None)
        progress(start + len(batch), len(ids))
