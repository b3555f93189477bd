"""Count a list's people of unknown age, its rows that await consent and its repeated people."""

from services.volunteers.imports.import_export.operations.listed_records import (
    ListedRecord,
)
from services.volunteers.imports.import_export.operations.profiles import lacks_age
from shared.imports.importer import ParsedRow


class ListSummary:
    """The numbers in the summary of one job."""

    def __init__(self) -> None:
        self._unknown_ages = 0
        self._awaiting_consent = 0
        self._person_ids: set[str] = set()
        self._listed_again = 0
        self._not_updated: set[str] = set()

    def count(self, record: ListedRecord, row: ParsedRow, *, awaits_consent: bool) -> None:
        """Add an accepted row to the numbers."""
        if awaits_consent:
            self._awaiting_consent += 1
        is_new_person = not is_about_known_person(record)
        if is_new_person and lacks_age(record, row) and not record.get("adult"):
            self._unknown_ages += 1
        person_id = _person_id_of(record)
        if person_id in self._person_ids:
            self._listed_again += 1
        self._person_ids.add(person_id)

    def count_not_updated(self, row: ParsedRow) -> None:
        """Add a row that differs from a profile that stays as it is."""
        self._not_updated.add(row.reference)

    def to_json(self) -> dict[str, int]:
        awaiting = {"awaiting_consent": self._awaiting_consent} if self._awaiting_consent else {}
        again = {"listed_again": self._listed_again} if self._listed_again else {}
        differing = {"not_updated": len(self._not_updated)} if self._not_updated else {}
        return {"unknown_ages": self._unknown_ages, **awaiting, **again, **differing}


def is_about_known_person(record: ListedRecord) -> bool:
    return "remark" in record or bool("listing" in record and record["listing"]["completes"])


def _person_id_of(record: ListedRecord) -> str:
    """Return the id of the known volunteer to whom a record adds, or else of the new one."""
    if "remark" in record:
        return record["remark"]["volunteer_id"]
    if "listing" in record and (completed_id := record["listing"]["completes"]):
        return completed_id
    return record["_id"]
