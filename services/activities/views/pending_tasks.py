"""This service's items for the office's to-do list."""

from dataclasses import dataclass
from datetime import datetime

from services.activities.store import Store
from services.activities.store.sign_up_sync import FlaggedActivity
from shared.auth import Identity
from shared.imports import jobs

_MAX_FLAGGED = 20


@dataclass(frozen=True, slots=True)
class PendingTasks:
    """Outstanding tasks in the organisations that the caller manages.

    ``without_charge`` counts activities with no active person in charge, and ``to_close`` those
    that have ended. ``flagged`` lists activities with ineligible people signed up.
    """

    applications: int
    without_charge: int
    to_close: int
    imports: int
    flagged: list[FlaggedActivity]


def count_pending_tasks(identity: Identity, *, store: Store, now: datetime) -> PendingTasks:
    """Count pending applications and imports, and the activities that need attention.

    These lack a person in charge, are due to be closed or have ineligible people signed up.
    """
    paths = identity.paths("organiser")
    activity_ids = store.overview.ids_requiring_approval(paths)
    pending_imports = jobs.count_pending_previews(
        store.database, "activities", identity.paths("coordinator"), now
    )
    return PendingTasks(
        applications=store.places.count_applications(activity_ids) if activity_ids else 0,
        without_charge=store.overview.count_without_person_in_charge(paths),
        to_close=store.overview.count_ended(paths),
        imports=pending_imports,
        flagged=store.sign_up_sync.list_flagged_activities(paths, now, _MAX_FLAGGED),
    )
