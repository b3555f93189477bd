"""Work out what a change of a duty does to each of its days, and save that."""

from collections.abc import Sequence
from typing import NamedTuple

from pymongo.client_session import ClientSession

from services.activities.context import Context
from services.activities.core.impacts.operations import (
    Edit,
)
from services.activities.core.programme.domain.records import Activity, ActivityChanges
from services.activities.core.programme.store.search import title_search_keys
from services.activities.core.programme.store.writer import Announcement
from services.activities.core.publishing.domain import organisation_closure
from services.activities.staffing.duties.domain.day_edits import DutyChange, compute_day_changes
from shared.contracts.activities import ActivityCancelled
from shared.contracts.activity_fields import FIELDS_BY_NAME


class DayUpdate(NamedTuple):
    """A stored day, its changes, and the value of its ``own_keys`` afterwards."""

    day: Activity
    changes: ActivityChanges
    own_keys: list[str]


def list_updates(days: Sequence[Activity], change: DutyChange, context: Context) -> list[DayUpdate]:
    """Return an update for each day, also for one that does not change. Nothing is written."""
    updates = []
    for day in days:
        changes, own_keys = compute_day_changes(day, change)
        if "title" in changes:
            changes["search"] = title_search_keys(changes["title"])
        if changes.get("status") == "published":
            changes |= _catch_up(day | changes, context)
        updates.append(DayUpdate(day, changes, own_keys))
    return updates


def _catch_up(day: Activity, context: Context) -> ActivityChanges:
    """Return the updates that a restored day missed, as only published activities get them.

    Its person in charge may have gone, or its organisation may have closed.
    """
    person = context.store.people.get(day["person_in_charge_id"])
    # ``charge_ended`` means that she lost the role through which she was in charge.
    is_gone = bool(day.get("charge_ended") or (person and person["status"] != "active"))
    changes: ActivityChanges = {"in_charge_gone": is_gone}
    host = context.store.replicas.final_successor(day["organisation_id"])
    if host and host["status"] == "closed":
        changes |= organisation_closure.cancellation(day, context.clock())
    return changes


def list_edits(updates: Sequence[DayUpdate]) -> list[Edit]:
    """Return each day that changes, as it is before and after."""
    return [Edit(update.day, update.day | update.changes) for update in updates if update.changes]


def save_day(
    update: DayUpdate, context: Context, session: ClientSession, *, restores_sign_ups: bool
) -> None:
    """Save a day. Its sign-ups follow through the usual events, without messages of their own."""
    store = context.store
    old = update.day
    # ``own_keys`` names values that staff set for this day alone but that now equal the duty's.
    # Without it, they would follow the duty's next edit.
    if update.own_keys != old.get("own_keys", []):
        store.duties.set_own_keys(old["_id"], update.own_keys, session)
    if not update.changes:
        return
    revision = old["revision"] + 1
    # The event's handler sends no messages of its own for the ``summarised_revision``.
    changes = update.changes | {"summarised_revision": revision}
    new = store.activities.apply(old, changes, context.clock(), _announce(old, changes), session)
    store.places.set_places(new, revision, session)  # conflicts with a concurrent sign-up
    if restores_sign_ups:  # reserves their places until the sign-ups have followed
        store.sign_up_sync.recount([new], session)


def _announce(old: Activity, changes: ActivityChanges) -> Announcement | None:
    """Return the day's event, or None for an edit of a day that stays cancelled."""
    if changes.get("status", old["status"]) == "published":
        names = (name for name in ("status", *FIELDS_BY_NAME) if name in changes)
        return Announcement.of_changes(*names)
    if old["status"] == "published":
        return Announcement(ActivityCancelled, {"reason": changes["reason"]})
    return None
