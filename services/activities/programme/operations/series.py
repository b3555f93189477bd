"""Find the later weeks of an activity's series."""

from services.activities.programme.domain.records import Activity
from services.activities.store import Store
from shared.storage.repeats import is_retry

_EDITABLE_STATUSES = ("draft", "published")


def list_later_weeks(activity: Activity, store: Store) -> list[Activity]:
    """Return the series' later weeks that are editable or were already changed by this command.

    A duty's day has none: its later days are edited through the duty.
    """
    if activity["starts_at"] is None or activity.get("duty_id"):
        return []
    weeks = store.series.list_activities(
        store.series.find_series_id(activity), activity["starts_at"]
    )
    others = [week for week in weeks if week["_id"] != activity["_id"]]
    return [week for week in others if week["status"] in _EDITABLE_STATUSES or is_retry(week)]
