"""Thresholds for the anomaly detectors. The defaults do not flag normal activity."""

from dataclasses import dataclass, fields


@dataclass(frozen=True, slots=True)
class Thresholds:
    """Detector thresholds, configurable with ``HOURS_FINDINGS``, e.g. {"back_entries": 40}."""

    days: int = 35
    """Days of history to scan."""
    back_entries: int = 20
    """Volunteers back-entered by one person on one day."""
    device_people: int = 4
    """People who checked in with one device on one day: families and neighbours share phones."""
    apart_metres: int = 5_000
    """Locations closer together than this are not compared."""
    apart_speed: int = 120
    """Maximum plausible straight-line speed between two locations, in km/h."""
    outside_times: int = 5
    """Check-ins from outside the check-in radius, per activity or per volunteer."""
    unattended_people: int = 3
    """People credited by back-entries alone at an activity where nobody checked in."""
    night_from: int = 23
    """The local hour at which night begins."""
    night_until: int = 5
    """The local hour at which night ends."""
    night_minutes: int = 60
    """Minutes of presence within one night."""
    friends: int = 3
    """Number of an organiser's top recipients examined for favouritism."""
    friends_share: int = 60
    """Percentage of the organiser's recorded minutes that go to the top recipients."""
    friends_minutes: int = 1_200
    """Minimum minutes that each top recipient received from the organiser."""


_MAX_VALUES = {"days": 366, "friends_share": 100, "night_from": 23, "night_until": 23}
_ZERO_ALLOWED = ("night_from", "night_until")


def is_valid_threshold(name: str, value: object) -> bool:
    """Return whether ``name`` is a threshold and ``value`` is within its range."""
    known = {field.name for field in fields(Thresholds)}
    low, high = int(name not in _ZERO_ALLOWED), _MAX_VALUES.get(name, 1_000_000)
    return name in known and type(value) is int and low <= value <= high
