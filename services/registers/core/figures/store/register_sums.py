"""Read the running sums of custom registers, which custom_registers/store/registers.py writes."""

from collections.abc import Collection, Iterable, Iterator, Mapping
from decimal import Decimal
from typing import NamedTuple

from services.registers.core.figures.domain.registers import ROW_COUNT
from shared.storage.aggregation import aggregate_in_memory
from shared.storage.mongo import Db, Document

SUMS = "custom_sums"


class Sum(NamedTuple):
    """The change of an organisation's amounts, by column key, in a period that ends on ``day``."""

    register_id: str
    organisation_id: str
    day: str
    amounts: dict[str, Decimal]


class RegisterSums:
    """Read access to the running sums. It checks no permissions."""

    def __init__(self, database: Db) -> None:
        self._sums = database[SUMS]

    def sums(
        self,
        register_ids: Iterable[str],
        organisation_ids: Iterable[str],
        days: Mapping[str, str],
        keys: Collection[str],
        *,
        is_stock: bool,
        by_organisation: bool = True,
    ) -> Iterator[Sum]:
        """Sum columns by the day that ``days`` gives each period. Ended rows reduce a stock.

        ``days`` maps stored periods to the day under which they are reported. For example,
        ``{"2026-01": "2026-02-28", "2026-02": "2026-02-28"}`` adds up two months. A stock counts
        the things that exist, rather than the events of a period.
        """
        query = {
            "register_id": {"$in": [*register_ids]},
            "period": {"$in": [*days]},
            "organisation_id": {"$in": [*organisation_ids]},
            "side": {"$in": ["added", "began", "ended"] if is_stock else ["added", "revised"]},
            f"amounts.{ROW_COUNT}": {"$ne": 0},
        }
        day = {"$arrayElemAt": [[*days.values()], {"$indexOfArray": [[*days], "$period"]}]}
        group = ["$register_id", "$organisation_id" if by_organisation else "", day]
        sign = {"$cond": [{"$eq": ["$side", "ended"]}, -1, 1]}
        totals = {key: {"$sum": {"$multiply": [sign, f"$amounts.{key}"]}} for key in keys}
        pipeline: list[Document] = [
            {"$match": query},
            {"$group": {"_id": group, **totals}},
            {"$project": {key: _as_text(f"${key}") for key in keys}},  # Decimal128 is slow to read
        ]
        for row in aggregate_in_memory(self._sums, pipeline):
            register_id, organisation_id, last = row.pop("_id")
            yield Sum(register_id, organisation_id, last, {key: Decimal(row[key]) for key in row})


def _as_text(total: str) -> Document:
    """Build the expression that turns a sum into text, or omits it if no row had a value.

    MongoDB sums no values to the integer 0, whereas a real sum is a decimal.
    """
    return {"$cond": [{"$eq": [{"$type": total}, "decimal"]}, {"$toString": total}, "$$REMOVE"]}
