"""Find the pauses of home visits that were ordered between two backups, and still hold.

Only their unencrypted values are read, so the reason is lost like everything else entered since.
"""

from collections.abc import Iterable
from datetime import datetime
from typing import TypedDict

from services.registers.casework.rights_desk.store.pauses import SOURCE_COLLECTIONS, SOURCES
from services.registers.core.case_forms.store.collections import PAUSES
from services.registers.workspace.later_endings.store.differences import EXCLUSIONS, list_ids
from shared.storage.mongo import Db, Document


class LaterPause(TypedDict):
    collection: str
    case_id: str
    at: datetime
    person_ids: list[str]  # her accounts, beginning with the one that the pause named
    organisation_path: str
    source_ids: list[str]  # the requests and incidents that the restored data has
    exclusions: dict[str, list[str]]  # by list: its own, and those of its lost sources


class LaterPauses:
    """The pauses of a later backup, and the exclusions of the cases that they may derive from."""

    def __init__(self) -> None:
        self._pauses: list[Document] = []
        self._sources: dict[str, Document] = {}

    def read(self, collection: str, later: Iterable[Document]) -> None:
        if collection == PAUSES:
            self._pauses += [row for row in later if row["status"] == "open"]
        elif collection in SOURCE_COLLECTIONS:
            self._sources |= {
                row["_id"]: {name: row.get(name) for name in EXCLUSIONS} for row in later
            }

    def list_lost(self, database: Db) -> list[LaterPause]:
        """Return those that the restored database lacks."""
        restored = set(database[PAUSES].distinct("_id"))
        return [self._describe(row, database) for row in self._pauses if row["_id"] not in restored]

    def _describe(self, pause: Document, database: Db) -> LaterPause:
        source_ids = pause.get(SOURCES) or []
        kept_ids = [
            key
            for name in SOURCE_COLLECTIONS
            for key in database[name].distinct("_id", {"_id": {"$in": source_ids}})
        ]
        lost = [self._sources.get(key, {}) for key in source_ids if key not in kept_ids]
        return LaterPause(
            collection=PAUSES,
            case_id=pause["_id"],
            at=pause["at"],
            person_ids=list(dict.fromkeys([pause["volunteer_id"], *pause.get("person_ids", ())])),
            organisation_path=pause["organisation_path"],
            source_ids=kept_ids,
            exclusions={
                name: sorted(
                    {found for case in (pause, *lost) for found in list_ids(case, name, key)}
                )
                for name, key in EXCLUSIONS.items()
            },
        )
