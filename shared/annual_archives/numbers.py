"""File numbers (档号), such as J001-WS·2026-D30-QYB-0001. Each is given once and never reused."""

from collections import Counter
from collections.abc import Iterable

from shared.annual_archives.items import SERIES, Entry
from shared.ids import id_from
from shared.storage.archives import ArchiveStore, FileNumber, Package


def assign_numbers(
    package: Package, entries: Iterable[Entry], store: ArchiveStore
) -> list[FileNumber]:
    """Assign numbers to the year's new entries by date, and return all of the year's numbers."""
    organisation_id = package["organisation_id"]
    year = package["year"]
    unnumbered = {entry.key: entry for entry in entries if entry.day.startswith(str(year))}
    existing = []
    added = []
    for number in store.numbers(organisation_id):
        unnumbered.pop(number["key"], None)
        if number["year"] == year:
            existing.append(number)
    last = Counter((number["retention"], number["series"]) for number in existing)
    for entry in sorted(unnumbered.values(), key=_filing_order):
        retention = package["retention"][entry.series]
        last[retention, entry.series] += 1
        added.append(
            FileNumber(
                _id=id_from(organisation_id, entry.key),
                organisation_id=organisation_id,
                key=entry.key,
                year=year,
                retention=retention,
                series=entry.series,
                sequence=last[retention, entry.series],
                restricted=entry.restricted,
            )
        )
    store.add_numbers(added)
    return sorted(
        existing + added, key=lambda row: (row["retention"], row["series"], row["sequence"])
    )


def _filing_order(entry: Entry) -> tuple[str, str, str]:
    return entry.day, entry.reference, entry.key


def format_number(fonds: str, number: FileNumber) -> str:
    """Write a file number, which starts at WS if the organisation has no fonds number."""
    series = SERIES[number["series"]].code
    within_fonds = f"WS·{number['year']}-{number['retention']}-{series}-{number['sequence']:04}"
    return f"{fonds}-{within_fonds}" if fonds else within_fonds
