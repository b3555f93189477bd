"""This service's items for the office's to-do list."""

from dataclasses import dataclass
from datetime import datetime

from services.activities.store import Store
from services.activities.store.followers import Flagged
from shared.auth import Identity
from shared.imports import jobs

_MAX_FLAGGED = 20


@dataclass(frozen=True, slots=True)
class Waiting:
    """Outstanding tasks within the caller's subtrees."""

    applications: int
    without_charge: int
    to_close: int
    imports: int
    flagged: list[Flagged]


def waiting(identity: Identity, *, store: Store, now: datetime) -> Waiting:
    """Count pending applications and imports, and the activities that need attention.

    These lack a person in charge, are due to be closed or have ineligible people signed up.
    """
    paths = identity.paths("organiser")
    activity_ids = store.overview.choosing(paths)
    pending_imports = jobs.undecided(
        store.database, "activities", identity.paths("coordinator"), now
    )
    return Waiting(
        applications=store.places.applied(activity_ids) if activity_ids else 0,
        without_charge=store.overview.without_charge(paths),
        to_close=store.overview.count_ended(paths),
        imports=pending_imports,
        flagged=store.followers.flagged(paths, now, _MAX_FLAGGED),
    )
