"""Services as they are handed over, their grouping into rows, and their later corrections.

A *hand-over* reports hours to another platform in a spreadsheet. It stores a *line* for each
service that it included. If a line says 120 minutes and the ledger later says 90, the difference is
a *correction*. A coordinator enters it on the other platform and then *settles* it, which appends
the 90 minutes to the line's ``settled``.
"""

from collections.abc import Iterable, Mapping, Sequence
from datetime import datetime, tzinfo
from typing import Literal, NamedTuple, TypedDict

from services.hours.ledger.domain.journal_types import Journal
from services.hours.ledger.domain.journals import minutes_of
from services.hours.ledger.domain.times import to_local_time
from shared.ids import id_from


class Service(TypedDict):
    """One attendance that has minutes. Its id outlasts corrections and merges."""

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


class Credit(TypedDict):
    """The facts of a service whose change must be corrected on the other platform."""

    volunteer_id: str
    date: str
    minutes: int  # 0 if it is reversed


class Line(Service):
    """A service as it was handed over."""

    _id: str  # from the template and the attendance, so that none is handed over twice
    template_id: str
    handover_id: str
    settled: list[Credit]  # after each correction that was dealt with, oldest first


class Correction(NamedTuple):
    """The difference between what the other platform has and what the ledger has."""

    line: Line
    before: Credit
    after: Credit

    @property
    def kind(self) -> Literal["reversed", "restored", "merged", "changed"]:
        if not self.after["minutes"]:
            return "reversed"
        if not self.before["minutes"]:
            return "restored"
        return "changed" if self.after["volunteer_id"] == self.before["volunteer_id"] else "merged"

    @property
    def key(self) -> str:
        """An id that changes with the values, so that only a correction as seen can be settled."""
        facts = (
            f"{credit['volunteer_id']} {credit['date']} {credit['minutes']}"
            for credit in (self.before, self.after)
        )
        return id_from(self.line["_id"], *facts)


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


def credit_of(service: Service) -> Credit:
    return Credit(
        volunteer_id=service["volunteer_id"], date=service["date"], minutes=service["minutes"]
    )


def find_corrections(lines: Iterable[Line], current: Mapping[str, Service]) -> list[Correction]:
    """Compare the lines with the ledger's services, which are keyed by attendance.

    A service that is reversed and then credited again is corrected twice, and is never new.
    """
    corrections = []
    for line in lines:
        before = (line["settled"] or [credit_of(line)])[-1]
        service = current.get(line["attendance_id"])
        after: Credit = credit_of(service) if service else {**before, "minutes": 0}
        if after != before:
            corrections.append(Correction(line, before, after))
    return corrections


def last_settled(line: Line) -> Correction | None:
    """Return the line's latest correction that was dealt with."""
    history = [credit_of(line), *line["settled"]]
    return Correction(line, history[-2], history[-1]) if history[1:] else None


def group_rows(services: Iterable[Service], row_unit: str) -> list[list[Service]]:
    """Group the services into rows, in time order. Two check-ins at one shift are one service.

    ``row_unit`` is "person" for one row with all of a person's services, or "service" for a row for
    each person, shift and day.
    """
    rows: dict[tuple[str, ...], list[Service]] = {}
    for service in sorted(services, key=_time_order):
        key = (service["volunteer_id"],) if row_unit == "person" else _turnout(service)
        rows.setdefault(key, []).append(service)
    return list(rows.values())


def group_by_activity(services: Iterable[Service]) -> list[list[Service]]:
    groups: dict[str, list[Service]] = {}
    for service in sorted(services, key=_time_order):
        groups.setdefault(service["activity_id"], []).append(service)
    return list(groups.values())


def count_times(services: Iterable[Service]) -> int:
    """Count the times served, as the ledger does: once for each person, shift and day."""
    return len(set(map(_turnout, services)))


def list_people(services: Iterable[Service]) -> list[str]:
    return list(dict.fromkeys(service["volunteer_id"] for service in services))


def sum_minutes(services: Iterable[Service]) -> int:
    return sum(service["minutes"] for service in services)


def fingerprint(services: Sequence[Service], revision: int) -> str:
    """Hash the services and the template's ``revision``, to detect a change since the preview."""
    facts = (f"{row['attendance_id']} {row['volunteer_id']} {row['minutes']}" for row in services)
    return id_from(str(revision), *sorted(facts))


def _turnout(service: Service) -> tuple[str, ...]:
    """Return the key of one time served: the person, shift and day."""
    return service["volunteer_id"], service["shift_id"], service["date"]


def _time_order(service: Service) -> tuple[str, str, datetime, str]:
    return service["date"], service["activity_id"], service["check_in_at"], service["attendance_id"]
