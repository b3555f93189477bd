"""The part of a volunteer's statement that lists hours imported from earlier records."""

from collections import Counter
from collections.abc import Sequence
from datetime import datetime
from typing import NamedTuple

from services.hours.domain.certificates.imported_lines import ImportedLine, build_imported_line
from services.hours.store import Store

_PAGE_SIZE = 20


class ImportedEntry(ImportedLine):
    kind: str
    import_id: str
    organisation_id: str
    reason: str | None
    at: datetime


class ImportedPage(NamedTuple):
    """One page of entries, with the net minutes of all pages by source."""

    entries: Sequence[ImportedEntry]
    sources: dict[str, int]
    number: int
    has_more: bool


def list_imported(volunteer_id: str, store: Store) -> list[ImportedEntry]:
    """List the credits and reversals, latest date first."""
    return [
        {
            **build_imported_line(journal),
            "kind": journal["kind"],
            "import_id": journal["import_id"],
            "organisation_id": journal["organisation_id"],
            "reason": journal.get("reason"),
            "at": journal["at"],
        }
        for journal in store.imported.list_for_volunteer(volunteer_id)
    ]


def imported_page(entries: Sequence[ImportedEntry], number: int) -> ImportedPage:
    """Return the page ``number``, counted from 1, or the nearest that exists."""
    sources: Counter[str] = Counter()
    for entry in entries:
        sources[entry["source"]] += entry["minutes"]
    number = max(1, min(number, -(-len(entries) // _PAGE_SIZE)))
    end = number * _PAGE_SIZE
    return ImportedPage(entries[end - _PAGE_SIZE : end], +sources, number, end < len(entries))
