"""Choose the imported hours that a certificate covers, and build their rows of its table."""

from collections.abc import Iterable, Mapping
from datetime import tzinfo
from typing import Any, TypedDict

from services.hours.domain.certificates.formatting import format_duration
from services.hours.domain.certificates.labels import LABELS
from services.hours.domain.certificates.period import DateRange
from services.hours.domain.imported import ImportedJournal, imported_minutes, lies_within


class ImportedLine(TypedDict):
    """A certificate's table row for one imported ledger entry."""

    journal_id: str
    date: str | None
    title: str | None
    source: str
    honorary: bool
    minutes: int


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


def build_imported_line(journal: ImportedJournal) -> ImportedLine:
    return {
        "journal_id": journal["_id"],
        "date": journal["date"],
        "title": journal["title"],
        "source": journal["source"],
        "honorary": journal["honorary"],
        "minutes": imported_minutes(journal),
    }


def undated_note(certificate: Mapping[str, Any], language: str) -> str:
    """Return the sentence that qualifies a certificate's undated hours, or ""."""
    minutes = sum(line["minutes"] for line in certificate.get("imported", ()) if not line["date"])
    note = LABELS[language]["undated_note"].format(undated=format_duration(minutes, language))
    return note if minutes else ""
