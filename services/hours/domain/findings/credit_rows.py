"""The credited attendance rows that anomaly detectors read, and helpers to group them.

A line is one credited attendance (a CreditRow).
"""

from collections import defaultdict
from collections.abc import Callable, Hashable, Iterable, Mapping
from datetime import date, datetime, tzinfo
from posixpath import commonpath
from typing import Any, NamedTuple, TypeVar

BACK_ENTRY = "back_entry"
Key = TypeVar("Key", bound=Hashable)


class Location(NamedTuple):
    """An activity's location in degrees (WGS 84), with its check-in radius in metres, if set."""

    latitude: float
    longitude: float
    radius: int | None


class CreditRow(NamedTuple):
    """An active credit. ``checked_in_by`` and ``checked_out_by`` are methods, not people."""

    journal_id: str
    volunteer_id: str
    activity_id: str
    activity_title: str
    organisation_path: str
    check_in_at: datetime
    check_out_at: datetime
    minutes: int
    checked_in_by: str
    checked_out_by: str
    recorded_by: str | None
    approved_by: str | None
    at: datetime
    """When it was credited."""
    device: str | None = None
    """A keyed hash of the device id, if the phone sent one."""
    distance: int | None = None
    """Metres from the phone to the activity's location, for check-ins by location."""
    place: Location | None = None

    @property
    def attendance_id(self) -> str:
        return self.journal_id.rpartition("-")[0]

    @property
    def recorders(self) -> tuple[str, ...]:
        """Return the ids of the staff who recorded or approved the attendance."""
        return tuple(staff_id for staff_id in (self.recorded_by, self.approved_by) if staff_id)


def group_by(
    lines: Iterable[CreditRow], key: Callable[[CreditRow], Key | None]
) -> dict[Key, list[CreditRow]]:
    """Group lines by ``key``, skipping those whose key is None."""
    groups: defaultdict[Key, list[CreditRow]] = defaultdict(list)
    for line in lines:
        if (group_key := key(line)) is not None:
            groups[group_key].append(line)
    return dict(groups)


def distinct_volunteers(lines: Iterable[CreditRow]) -> list[str]:
    """Return the distinct volunteer ids, sorted."""
    return sorted({line.volunteer_id for line in lines})


def local_day(moment: datetime, zone: tzinfo) -> date:
    return moment.astimezone(zone).date()


def common_path(lines: Iterable[CreditRow]) -> str:
    """Return the path of the lowest organisation that contains all lines, or "/"."""
    return commonpath([line.organisation_path for line in lines]).rstrip("/") + "/"


def extract_device_trace(data: Mapping[str, Any]) -> dict[str, Any] | None:
    """Extract the device and distance from an ``attendance_recorded`` event, if present."""
    device_fields = {name: data[name] for name in ("device", "distance") if name in data}
    if not device_fields:
        return None
    return {
        "_id": data["attendance_id"],
        "at": datetime.fromisoformat(data["check_in_at"]),
        **device_fields,
    }
