"""The credited attendances that detectors read, and the anomalies they report with evidence."""

from collections import defaultdict
from collections.abc import Callable, Hashable, Iterable, Mapping, Sequence
from datetime import date, datetime, tzinfo
from posixpath import commonpath
from typing import Any, NamedTuple, TypeVar

BACK_ENTRY = "back_entry"
Key = TypeVar("Key", bound=Hashable)

MAX_EVIDENCE = 200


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
    location: Location | None = None
    api_key: str | None = None
    """The name of the API key that acted for ``recorded_by``."""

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


class Anomaly(NamedTuple):
    """A detected anomaly.

    ``about`` is a key that is stable across scans. ``people`` are the credited volunteers and
    ``recorders`` the staff who recorded or approved the hours. ``evidence`` holds the first journal
    ids out of ``size``. ``facts`` are the figures for the description.
    """

    kind: str
    about: tuple[str, ...]
    organisation_path: str
    people: Sequence[str]
    recorders: Sequence[str]
    evidence: Sequence[str]
    size: int
    latest: datetime
    facts: dict[str, Any]
    api_keys: Mapping[str, list[str]]
    """The names of the API keys that acted for a recorder, by that recorder's id."""


def build_anomaly(
    kind: str, about: Iterable[str], lines: Sequence[CreditRow], **facts: Any
) -> Anomaly:
    """Build an anomaly from the lines, owned by the lowest organisation that contains them all."""
    ordered = sorted(lines, key=lambda line: (line.check_in_at, line.journal_id))
    by_recorder = group_by((line for line in ordered if line.api_key), lambda row: row.recorded_by)
    return Anomaly(
        kind,
        tuple(about),
        common_path(ordered),
        distinct_volunteers(ordered),
        sorted({staff_id for line in ordered for staff_id in line.recorders}),
        [line.journal_id for line in ordered[:MAX_EVIDENCE]],
        len(ordered),
        max(line.check_in_at for line in ordered),
        facts,
        {key: sorted({str(line.api_key) for line in group}) for key, group in by_recorder.items()},
    )
