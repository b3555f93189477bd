"""Track the staff who recorded an attendance's arrival and departure.

``recorded_by`` names only the last member of staff who changed an attendance. These lists outlast
later changes. If Li ticks someone in and Wang ends the activity, Li recorded the arrival and Wang
the departure. The ledger credits nothing while either of them is the volunteer herself.
"""

from collections.abc import Collection, Iterable

from services.activities.sign_ups.domain.records import Interval

_METHODS_OF_STAFF = ("roll_call", "walk_in", "offline", "correction")


def arrival_recorders(interval: Interval) -> list[str]:
    if "arrival_recorded_by" in interval:
        return interval["arrival_recorded_by"]
    return _presumed_recorders(interval, interval["checked_in_by"])


def departure_recorders(interval: Interval) -> list[str]:
    if "departure_recorded_by" in interval:
        return interval["departure_recorded_by"]
    return _presumed_recorders(interval, interval["checked_out_by"])


def _presumed_recorders(interval: Interval, method: str) -> list[str]:
    """Return the recorder of a time that has no list: a scan, or one stored up to release 0.5."""
    recorder = interval["recorded_by"]
    return [recorder] if recorder and method in _METHODS_OF_STAFF else []


def with_recorders(
    interval: Interval, arrival: Iterable[str | None], departure: Iterable[str | None]
) -> Interval:
    """Return a copy with these recorders. It stores no empty list."""
    changed = interval.copy()
    changed.pop("arrival_recorded_by", None)
    changed.pop("departure_recorded_by", None)
    if arrival_ids := _distinct(arrival):
        changed["arrival_recorded_by"] = arrival_ids
    if departure_ids := _distinct(departure):
        changed["departure_recorded_by"] = departure_ids
    return changed


def _distinct(ids: Iterable[str | None]) -> list[str]:
    return list(dict.fromkeys(key for key in ids if key))


def all_recorders(interval: Interval) -> list[str]:
    """Return everyone who recorded a part of the attendance, its last recorder first."""
    arrival = arrival_recorders(interval)
    departure = departure_recorders(interval)
    return _distinct([interval["recorded_by"], *arrival, *departure])


def is_own_witness(interval: Interval, profile_ids: Collection[str]) -> bool:
    """Return whether the volunteer recorded a part of it, under one of her profiles."""
    return not interval["void"] and any(key in profile_ids for key in all_recorders(interval))
