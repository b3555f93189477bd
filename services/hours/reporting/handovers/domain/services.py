"""Services as they are handed over, and their grouping into a file's rows."""

from collections.abc import Iterable, Sequence
from datetime import datetime, tzinfo
from typing import NamedTuple, TypedDict

from services.hours.core.ledger.domain.journal_types import Journal
from services.hours.core.ledger.domain.journals import minutes_of
from services.hours.core.ledger.domain.times import to_local_time
from shared.contracts.activity_fields import VISIT_ACTIVITY_ID
from shared.ids import id_from


class Service(TypedDict):
    """One attendance that has minutes."""

    attendance_id: str
    volunteer_id: str
    date: str
    minutes: int
    activity_id: str
    activity_title: str
    activity_kind: str
    role: str
    organisation_id: str
    shift_id: str
    check_in_at: datetime
    check_out_at: datetime


class RowKey(NamedTuple):
    """One time served. Two check-ins at one shift on one day have the same key."""

    volunteer_id: str
    shift_id: str
    date: str


def service_of(credit: Journal, zone: tzinfo) -> Service:
    """Convert a ledger entry to a service.

    The entry's id is "<attendance id>-<number>". Its ``day`` is the shift's start on the day
    attended, in minutes since 1970.
    """
    return Service(
        attendance_id=credit["_id"].rpartition("-")[0],
        volunteer_id=credit["volunteer_id"],
        date=to_local_time(credit["day"], zone)[0].isoformat(),
        minutes=minutes_of(credit),
        activity_id=credit["activity_id"],
        activity_title=credit["activity_title"],
        activity_kind=credit["activity_kind"],
        role=credit["role"],
        organisation_id=credit["organisation_id"],
        shift_id=credit["shift_id"],
        check_in_at=credit["check_in_at"],
        check_out_at=credit["check_out_at"],
    )


def row_key(service: Service) -> RowKey:
    return RowKey(service["volunteer_id"], service["shift_id"], service["date"])


def group_rows(services: Iterable[Service], row_unit: str) -> list[list[Service]]:
    """Group the services into rows, in time order. Two check-ins at one shift are one service.

    ``row_unit`` is "service" for a row for each person, shift and day. Otherwise one row has all of
    a person's services.
    """
    rows: dict[tuple[str, ...], list[Service]] = {}
    for service in sorted(services, key=_time_order):
        key = row_key(service) if row_unit == "service" else (service["volunteer_id"],)
        rows.setdefault(key, []).append(service)
    return list(rows.values())


def group_by_activity(services: Iterable[Service]) -> list[list[Service]]:
    groups: dict[str, list[Service]] = {}
    for service in sorted(services, key=_time_order):
        groups.setdefault(service["activity_id"], []).append(service)
    return list(groups.values())


def count_times(services: Iterable[Service]) -> int:
    """Count the times served, as the ledger does: once for each person, shift and day."""
    return len(set(map(row_key, services)))


def count_activities(services: Iterable[Service]) -> int:
    """Count the activities. Visits to families are service, but no activity."""
    return len({service["activity_id"] for service in services} - {VISIT_ACTIVITY_ID})


def list_people(services: Iterable[Service]) -> list[str]:
    return list(dict.fromkeys(service["volunteer_id"] for service in services))


def sum_minutes(services: Iterable[Service]) -> int:
    return sum(service["minutes"] for service in services)


def fingerprint(services: Sequence[Service], revision: int) -> str:
    """Hash the services and the template's ``revision``, to detect a change since the preview."""
    facts = (f"{row['attendance_id']} {row['volunteer_id']} {row['minutes']}" for row in services)
    return id_from(str(revision), *sorted(facts))


def _time_order(service: Service) -> tuple[str, str, datetime, str]:
    return service["date"], service["activity_id"], service["check_in_at"], service["attendance_id"]
