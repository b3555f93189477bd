"""Whom the user chose for the rows of an import, so that a later file with such a row can ask.

A job's ``chosen`` lists pairs of a row's hash and a volunteer's id. It expires with the job.
"""

from collections import defaultdict
from functools import cached_property

from shared.ids import id_from
from shared.imports import jobs
from shared.storage.mongo import Db, Document

_MAX_NOTED = 10_000  # they share the job's document


class ChosenPeople:
    """The choices of one job and of its importer's earlier ones. A ``subject`` describes a row."""

    def __init__(self, database: Db, job: Document) -> None:
        self._jobs = database[jobs.COLLECTION]
        self._job = job
        self._noted: set[tuple[str, str]] = set()

    def note(self, subject: str, volunteer_id: str) -> None:
        if len(self._noted) < _MAX_NOTED:
            self._noted.add((_hash(subject), volunteer_id))

    def list_noted(self) -> list[tuple[str, str]]:
        return sorted(self._noted)

    def find_earlier(self, subject: str) -> set[str]:
        """Return the ids of those who got such a row in an import that was not undone."""
        return self._earlier.get(_hash(subject), set())

    @cached_property
    def _earlier(self) -> dict[str, set[str]]:
        query = {
            "name": self._job["name"],
            "state": {"$in": ["writing", "done"]},
            "chosen": {"$ne": None},
            "undone_at": None,
        }
        earlier: dict[str, set[str]] = defaultdict(set)
        for job in self._jobs.find(query, ["chosen"]):
            for row_hash, volunteer_id in job["chosen"]:
                earlier[row_hash].add(volunteer_id)
        return earlier


def _hash(subject: str) -> str:
    return id_from(subject)[:12]
