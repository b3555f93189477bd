"""Erase a shelter's location from duties, activities, sign-ups and news."""

from functools import partial

from pymongo.client_session import ClientSession

from services.activities.context import Context
from services.activities.core.programme.domain.records import ActivityChanges
from services.activities.core.programme.store.writer import Announcement
from services.activities.core.sign_ups.store.changes import Change
from services.activities.workspace.shelters.store import (
    delete_revealing_news,
    revealing_ids,
    revealing_sign_ups,
    shelter_ids,
)
from shared.contracts.activity_fields import WITHHELD_ADDRESS


def erase_shelter_locations(*, context: Context) -> None:
    """Also a job, for a record that was being saved while its venue became a shelter."""
    store = context.store
    for key in shelter_ids(store.database):
        delete_revealing_news(store.database, key)
        for collection, erase in (("duties", _erase_duty), ("activities", _erase_activity)):
            for record_id in revealing_ids(store.database, collection, key):
                store.transaction(partial(erase, record_id, key, context))


def _erase_duty(key: str, place_id: str, context: Context, session: ClientSession) -> None:
    duty = context.store.duties.get(key, session)
    if duty is None:
        return
    earlier = duty.get("earlier", [])
    for settings in (duty, *(period["settings"] for period in earlier)):
        if settings.get("place_id") == place_id:
            settings["address"] = WITHHELD_ADDRESS
    context.store.duties.save(key, {"address": duty["address"], "earlier": earlier}, session)


def _erase_activity(key: str, place_id: str, context: Context, session: ClientSession) -> None:
    """Notify nobody: a message would tell the readers of the old address what it now is."""
    store = context.store
    now = context.clock()
    activity = store.activities.get(key, session)
    if activity is None or activity.get("place_id") != place_id:
        return
    rows = revealing_sign_ups(store.database, key, session)
    store.sign_ups.save_many(
        (Change(row, {"address": WITHHELD_ADDRESS}, now) for row in rows), session
    )
    # The writer withholds the location itself. These two could bring it back.
    snapshots: ActivityChanges = {"before": None, "before_series_edit": {}}
    store.activities.apply(activity, snapshots, now, Announcement.of_changes("place_id"), session)
