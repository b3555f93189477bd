"""A duty's settings over time.

The duty's own fields are its latest settings. An edit from a later day keeps those that it replaces
in ``earlier``, each with the last day on which they apply. Only the DATED_FIELDS have a history.
"""

from collections.abc import Callable, Iterator, Mapping
from datetime import date, timedelta
from typing import Any, cast

from services.activities.staffing.duties.domain.records import Duty, Period
from services.activities.staffing.duties.domain.shift_times import carry_edit
from shared.contracts.volunteer_fields import WEEKDAYS

DATED_FIELDS = (
    *("title", "kind", "description", "risks", "address", "place_id", "qualifications"),
    *("weekdays", "times", "places", "on_holidays", "monthly_limit"),
)
_DAY = timedelta(days=1)


def settings_on(duty: Duty, day: date) -> Duty:
    """Return the duty with the settings that apply on this day."""
    for period in duty.get("earlier", ()):
        if day.isoformat() <= period["last_day"]:
            return duty | period["settings"]
    return duty


def list_changes_after(duty: Duty, day: date) -> Iterator[tuple[date, Duty, Duty]]:
    """Yield each later day on which the settings change, with the settings before and from it."""
    for period in duty.get("earlier", ()):
        last_day = date.fromisoformat(period["last_day"])
        if last_day >= day:
            yield last_day + _DAY, settings_on(duty, last_day), settings_on(duty, last_day + _DAY)


def change_from(duty: Duty, first_day: date, edit: Callable[[Duty], Duty]) -> Duty:
    """Apply ``edit`` to the settings of this day and of every later period.

    A duty has two places, and new times from February. An edit to one place from 15 January gives
    three periods: two places until the 14th, one at the old times, and one at the new times.
    """
    eve = (first_day - _DAY).isoformat()
    periods = list(duty.get("earlier", ()))
    # Split the period that contains ``first_day``, so that the days before it keep their settings.
    if duty["starts_on"] <= eve and all(period["last_day"] != eve for period in periods):
        periods.append(Period(last_day=eve, settings=_dated(settings_on(duty, first_day - _DAY))))
    periods.sort(key=lambda period: period["last_day"])
    edited = [
        period
        if period["last_day"] <= eve
        else Period(last_day=period["last_day"], settings=_dated(edit(duty | period["settings"])))
        for period in periods
    ]
    latest = edit(duty)
    # Drop a period whose settings equal the next one's, which then covers its days too.
    following = [*(period["settings"] for period in edited), _dated(latest)][1:]
    distinct = [
        period
        for period, settings in zip(edited, following, strict=True)
        if period["settings"] != settings
    ]
    if distinct or "earlier" in duty:
        return latest | {"earlier": distinct}
    return latest


def adapt_edit(fields: Mapping[str, Any], seen: Duty, settings: Duty) -> dict[str, Any]:
    """Return the fields of an edit of the settings ``seen``, as they apply to another period's.

    Each time and each weekday counts as a setting of its own. If Saturday is added from February,
    dropping Monday from today leaves February's Saturdays.
    """
    adapted = dict(fields)
    if "times" in fields:
        adapted["times"] = carry_edit(fields["times"], seen["times"], settings["times"])
    # ``changed`` are the weekdays that the edit added or removed. If applying that would leave this
    # period without any, it takes the edit's weekdays.
    if changed := set(fields.get("weekdays", seen["weekdays"])) ^ set(seen["weekdays"]):
        kept = [day for day in settings["weekdays"] if day not in changed]
        added = [day for day in fields["weekdays"] if day in changed]
        adapted["weekdays"] = sorted(kept + added, key=[*WEEKDAYS].index) or fields["weekdays"]
    return adapted


def _dated(duty: Duty) -> Duty:
    return cast(Duty, {name: duty.get(name) for name in DATED_FIELDS})
