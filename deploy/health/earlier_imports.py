"""List the imports of earlier hours that were credited wrongly, each with the way to correct it.

The lines name imports by their ids, and no volunteers. They are warnings, because only a
coordinator can correct an import.
"""

from collections import defaultdict
from collections.abc import Callable, Iterator

from deploy.health.public_address import Result
from services.hours.core.ledger.store.imported import ImportedJournals
from services.volunteers.imports.earlier_hours.operations.audit import find_discrepancies
from services.volunteers.imports.earlier_hours.store import EarlierHours
from shared.storage.mongo import Db

_TITLE = "Imported hours"
_PAGE = "/office/people/import-hours/records/"


def examine(database_of: Callable[[str], Db]) -> list[Result]:
    """Return a line for each import, or series of imports, that has to be repeated."""
    texts = [
        *_describe_wrong_hours(database_of("volunteers")),
        *_describe_double_attendances(database_of("hours")),
    ]
    return [Result(_TITLE, text) for text in texts]


def _describe_wrong_hours(database: Db) -> Iterator[str]:
    differences: defaultdict[tuple[tuple[str, ...], bool], list[int]] = defaultdict(list)
    for discrepancy in find_discrepancies(EarlierHours(database)):
        key = (discrepancy.import_ids, discrepancy.needs_reversal)
        differences[key].append(discrepancy.missing_minutes)
    for (import_ids, needs_reversal), missing in sorted(differences.items()):
        pages = ", ".join(_PAGE + import_id for import_id in import_ids)
        too_few = sum(minutes for minutes in missing if minutes > 0)
        too_many = too_few - sum(missing)
        advice = (
            "Undo each of these imports, the latest first. Then upload and approve their files "
            "again, one at a time and the earliest figures first."
            if needs_reversal
            else "Upload the same file again and approve it, which adds only the missing hours."
        )
        yield (
            f"{pages}: the hours credited differ from the time bank's figures (volunteers: "
            f"{len(missing)}; missing: {_hours(too_few)}; too many: {_hours(too_many)}). {advice}"
        )


def _describe_double_attendances(database: Db) -> Iterator[str]:
    for import_id, count in sorted(ImportedJournals(database).count_double_attendances().items()):
        yield (
            f"{_PAGE}{import_id}: lines with both ordinary and honorary hours count as two "
            f"attendances (lines: {count}). The hours are right. To correct the attendances, undo "
            "the import, then upload and approve its file again. Undoing makes the certificates "
            "that list its hours invalid."
        )


def _hours(minutes: int) -> str:
    return f"{round(minutes / 60, 2):g} h"
