"""What waits for somebody's decision in activities."""

from dataclasses import dataclass
from datetime import datetime

from services.activities.store import Store
from services.activities.store.followers import Flagged
from shared.auth import Identity
from shared.imports import jobs

_MAX_FLAGGED = 20


@dataclass(frozen=True, slots=True)
class Waiting:
    """Numbers within one's subtrees."""

    applications: int
    without_charge: int
    to_close: int
    imports: int
    flagged: list[Flagged]


def waiting(identity: Identity, *, store: Store, now: datetime) -> Waiting:
    """Applications nobody answered, activities whose person in charge has gone, those that are over
    and open, imports to decide upon."""
    paths = identity.paths("organiser")
    chosen = store.overview.choosing(paths)
    mine = jobs.undecided(store.database, "activities", identity.paths("coordinator"), now)
    return Waiting(
        applications=store.places.applied(chosen) if chosen else 0,
        without_charge=store.overview.without_charge(paths),
        to_close=store.overview.count_ended(paths),
        imports=mine,
        flagged=store.followers.flagged(paths, now, _MAX_FLAGGED),
    )
