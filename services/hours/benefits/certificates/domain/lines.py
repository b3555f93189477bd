"""Build a certificate's lines: one per shift attended, and those of the imported hours it covers.

A stored line:

    journals     ids of its credits, at most one per attendance
    turnout      key of the shift and day; checked-in and back-entered time are separate lines
    date         local date of the shift, "2026-05-03"
    spans        [[start, end], …] the credited time intervals; none for a visit to a family
    title, role  the activity and the service given (order 67, article 7: name and content)
    place, in_charge     address and name of the person in charge; None if unknown
    organisation_id, unit   id and name of the organisation that recorded it
    minutes      credited minutes; 0 if the volunteer attended but no time counted
    back_entry   whether it was back-entered with proof instead of recorded by check-in
    in_notice    whether it was still on public notice, and open to objection, when certified

A journal's fields are described in ledger/domain/journal_types.py.
"""

from collections.abc import Iterable, Mapping, Sequence
from datetime import date, datetime, tzinfo
from typing import Any, NamedTuple, TypedDict

from services.hours.benefits.certificates.domain.period import MAX_YEARS, DateRange
from services.hours.core.ledger.domain.imported import (
    ImportedJournal,
    imported_attendances,
    imported_minutes,
    lies_within,
)
from services.hours.core.ledger.domain.journal_types import Journal
from services.hours.core.ledger.domain.journals import minutes_of
from services.hours.core.ledger.domain.times import to_local_time
from services.hours.core.ledger.domain.visits import is_visit
from shared.hour_counting import is_full_date

ServiceLine = dict[str, Any]
BACK_ENTRY = "back_entry"
# Roles and categories that do not describe the service: "volunteer", "other" and blanks.
_UNSPECIFIC = ("志愿者", "其他", "", None)


class ActivityDetails(NamedTuple):
    """The activity details that journals do not store."""

    address: str | None
    in_charge: str | None
    kind: str | None = None


NO_DETAILS = ActivityDetails(None, None)


def active_credits(journals: Iterable[Journal], days: DateRange, zone: tzinfo) -> list[Journal]:
    """Return the credits in the date range that are neither reversed nor void."""
    all_journals = list(journals)
    reversed_ids = {
        journal["reverses"] for journal in all_journals if journal["kind"] == "reversal"
    }
    return [
        journal
        for journal in all_journals
        if journal["kind"] == "credit"
        and journal["_id"] not in reversed_ids
        and not journal["void"]
        and days.first <= _local_date(journal, zone) <= days.last
    ]


def count_attendances(lines: Sequence[ServiceLine]) -> int:
    """Count the attendances (人次) in these lines, as the volunteer's account does."""
    # A line without a ``turnout`` key counts on its own, by its position.
    return len({line.get("turnout", position) for position, line in enumerate(lines)})


def build_service_lines(
    credits_: Iterable[Journal],
    activities: Mapping[str, ActivityDetails],
    units: Mapping[str, str],
    zone: tzinfo,
) -> list[ServiceLine]:
    """Return one line per shift attended, in time order, merging repeated check-ins.

    ``activities`` is keyed by activity id; ``units`` maps organisation ids to names.
    """
    lines: dict[tuple[Any, ...], ServiceLine] = {}
    for journal in sorted(credits_, key=_sort_key):
        is_back_entry = journal["checked_in_by"] == BACK_ENTRY
        line = lines.get(key := (journal["shift_id"], journal["day"], is_back_entry))
        if line is None:
            line = lines[key] = _new_line(journal, is_back_entry, activities, units, zone)
        line["journals"].append(journal["_id"])
        if not is_visit(journal):
            line["spans"].append([journal["window"]["start"], journal["window"]["end"]])
        line["minutes"] += minutes_of(journal)
    return list(lines.values())


def _new_line(
    credit: Journal,
    is_back_entry: bool,
    activities: Mapping[str, ActivityDetails],
    units: Mapping[str, str],
    zone: tzinfo,
) -> ServiceLine:
    details = activities.get(credit["activity_id"], NO_DETAILS)
    return {
        "journals": [],
        "turnout": f"{credit['shift_id']} {credit['day']}",
        "date": _local_date(credit, zone).isoformat(),
        "spans": [],
        "title": credit["activity_title"],
        "role": _describe_service(credit, details),
        "place": details.address,
        "in_charge": details.in_charge,
        "organisation_id": credit["organisation_id"],
        "unit": units.get(credit["organisation_id"], ""),
        "minutes": 0,
        "back_entry": is_back_entry,
        # Issuing sets this afterwards, when it has read the public notices.
        "in_notice": False,
    }


def _describe_service(credit: Journal, details: ActivityDetails) -> str:
    """Return the role, or the activity's category or title if that names no service."""
    texts = (text for text in (credit["role"], details.kind) if text not in _UNSPECIFIC)
    return str(next(texts, credit["activity_title"]))


def _local_date(credit: Journal, zone: tzinfo) -> date:
    return to_local_time(credit["day"], zone)[0]


def _sort_key(credit: Journal) -> tuple[datetime, str]:
    return credit["window"]["start"], credit["_id"]


class ImportedLine(TypedDict):
    """A certificate's table row for one imported ledger entry."""

    journal_id: str
    date: str | None
    title: str | None
    source: str
    honorary: bool
    minutes: int
    attendances: int  # 1 or 0; a signed certificate may lack it


def certifiable_imports(
    active: Iterable[ImportedJournal], days: DateRange, zone: tzinfo
) -> list[ImportedJournal]:
    """Return the imported entries whose whole day, month or year is in the range.

    Undated hours were served at some time before their import. They are included if the range
    starts before the year of the import and includes the day of the import.
    """

    def is_covered(credit: ImportedJournal) -> bool:
        imported_on = credit["imported_at"].astimezone(zone).date()
        if credit["date"]:
            return lies_within(credit["date"], days.first, days.last, imported_on)
        return days.first.year < imported_on.year and imported_on <= days.last

    return list(filter(is_covered, active))


def first_imported_day(credit: ImportedJournal) -> date:
    """Return a first day from which a certificate covers these imported hours.

    Undated hours need only a start before the year of their import. They get one that is
    ``MAX_YEARS`` earlier.
    """
    year = int(credit["date"][:4]) if credit["date"] else credit["imported_at"].year - MAX_YEARS
    return date(year, 1, 1)


def build_imported_line(journal: ImportedJournal) -> ImportedLine:
    return {
        "journal_id": journal["_id"],
        "date": journal["date"],
        "title": journal["title"],
        "source": journal["source"],
        "honorary": journal["honorary"],
        "minutes": imported_minutes(journal),
        "attendances": imported_attendances(journal),
    }


def count_times_served(certificate: Mapping[str, Any]) -> int:
    """Count a certificate's attendances, including the imported ones that it was issued with."""
    imported: int = sum(line.get("attendances", 0) for line in certificate.get("imported", ()))
    return count_attendances(certificate["services"]) + imported


def sum_uncounted_minutes(certificate: Mapping[str, Any]) -> int:
    """Sum the imported minutes that belong to none of the times served, such as a year's total.

    These are all imported minutes of a certificate whose lines lack ``attendances``, as its PDF
    must remain as it was printed.
    """
    return sum(
        line["minutes"]
        for line in certificate.get("imported", ())
        if "attendances" not in line or not is_full_date(line["date"])
    )


def service_period(lines: Iterable[Mapping[str, Any]]) -> list[str]:
    """Return the first and last date of the lines, as recorded: each a day, a month or a year.

    Return nothing if a line has no date, as any period would then be invented.
    """
    dates = [line["date"] for line in lines]
    if not (dates and all(dates)):
        return []
    # With the suffix, "2024" sorts after "2024-12", and "2024-12" after "2024-12-31".
    return [min(dates), max(dates, key=lambda iso: f"{iso}-99")]


def stated_period(certificate: Mapping[str, Any]) -> list[str]:
    """Return the period that a certificate states. Without ``served``, the one requested."""
    if "served" in certificate:
        return list(certificate["served"])
    is_dated = all(line["date"] for line in certificate.get("imported", ()))
    return [certificate["from"], certificate["to"]] if is_dated else []
