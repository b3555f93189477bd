"""The frozen totals of confidential cases (collection ``case_releases``).

_id     the first day covered: the previous release's ``until``, or "" for the first release
until   the first day of the half-year in which the release was made, which it does not cover
totals  the fields of each ReleasedTotal
"""

from collections.abc import Iterable
from contextlib import suppress

from pymongo.errors import DuplicateKeyError

from services.registers.core.figures.domain.privacy import ReleasedTotal
from shared.storage.mongo import Db


class Releases:
    def __init__(self, database: Db) -> None:
        self._rows = database["case_releases"]

    def load(self) -> tuple[str, list[ReleasedTotal]]:
        """Return the first day that no release covers, and all totals."""
        releases = list(self._rows.find().sort("_id"))
        totals = [ReleasedTotal(**total) for release in releases for total in release["totals"]]
        return releases[-1]["until"] if releases else "", totals

    def add(self, first: str, until: str, totals: Iterable[ReleasedTotal]) -> None:
        """Store a release, unless another process has just made it."""
        with suppress(DuplicateKeyError):
            rows = [total._asdict() for total in totals]
            self._rows.insert_one({"_id": first, "until": until, "totals": rows})
