"""Count the items on a coordinator's to-do list."""

from collections.abc import Sequence
from datetime import datetime

from services.volunteers.people.store.search import Search
from services.volunteers.store import Store
from shared.imports import jobs

_MAX_COUNT = 1000


def count_pending(store: Store, paths: Sequence[str], at: datetime) -> dict[str, int]:
    """Count pending items within ``paths``, up to 1,000 each.

    The keys are "imports" (previewed but not confirmed), "suspended", "unverified" (no ID document)
    and "provisional" (password set by code and not yet confirmed).
    """
    count = store.people.count
    return {
        "imports": jobs.count_pending_previews(store.database, "volunteers", paths, at),
        "suspended": count(Search(paths=paths, status="suspended"), _MAX_COUNT),
        "unverified": count(Search(paths=paths, status="active", unverified=True), _MAX_COUNT),
        "provisional": count(Search(paths=paths, status="active", provisional=True), _MAX_COUNT),
    }
