"""Count the items on a coordinator's to-do list."""

from collections.abc import Sequence
from datetime import datetime

from services.volunteers.domain.organisations import split_path
from services.volunteers.domain.unverified import UNVERIFIED
from services.volunteers.store import Store
from services.volunteers.store.people_indexes import PROVISIONAL
from shared.imports import jobs
from shared.storage.mongo import Document

_MAX_COUNT = 1000


def count_pending(store: Store, paths: Sequence[str], at: datetime) -> dict[str, int]:
    """Count pending items within ``paths``, up to 1,000 each.

    The keys are "imports" (previewed but not confirmed), "suspended", "unverified" (no ID document)
    and "provisional" (password set by code and not yet confirmed).
    """
    scope: Document = {}
    if "/" not in paths:
        scope = {"ancestors": {"$in": [split_path(path)[-1] for path in paths]}}
    people = store.people.collection

    def count(**filters: object) -> int:
        return people.count_documents({**scope, **filters}, limit=_MAX_COUNT)

    return {
        "imports": jobs.count_pending_previews(store.database, "volunteers", paths, at),
        "suspended": count(status="suspended"),
        "unverified": count(**{"identity.kind": UNVERIFIED, "status": "active"}),
        "provisional": count(**PROVISIONAL, status="active"),
    }
