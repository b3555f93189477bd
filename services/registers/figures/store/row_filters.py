"""MongoDB filters that select the fact rows of a figure."""

from collections.abc import Iterable, Mapping
from typing import Any

from services.registers.figures.domain.figures import (
    FOUNDED_TYPES,
    SUM_FIELDS,
    TIMED_TYPES,
    Figure,
    Period,
    PeriodToDate,
)
from shared.storage.mongo import Document
from shared.storage.rows import days_within


def build_filter(
    figure: Figure,
    period: Period,
    organisations: Document,
    linked_ids: Mapping[str, list[str]],
    now: str | None,
) -> dict[str, Any]:
    """Build the MongoDB filter for a figure's fact rows.

    ``linked_ids`` maps each of the figure's ids to all ids whose rows count towards it.
    ``organisations`` comes from ``Moves.subtree_filter``. Without ``now``, sessions and courses
    that are only scheduled match too.
    """
    conditions = {name: _one_of(value) for name, value in figure.filters.items()}
    if "ids" in conditions:
        conditions["ids"] = {"$in": sorted({key for keys in linked_ids.values() for key in keys})}
    if (field := figure.aggregate.removeprefix("sum:")) in SUM_FIELDS:
        conditions[field] = {"$gt": 0}  # do not list rows that add nothing
    # ``days_within`` lists under "$nin" the bare months and years that reach beyond the period.
    when: dict[str, Any] = {"day": days_within(*period)}
    if isinstance(period, PeriodToDate) and figure.filters["what"] in ("honour", "session"):
        when["day"].pop("$nin", None)  # also those dated only by the running month or year
    if figure.filters["what"] in FOUNDED_TYPES:
        # A row whose founding date is unknown is new in no period.
        when["stated"] = {"$ne": ""}
    # "standing" counts what exists on the period's last day, whenever it began.
    if figure.timing == "standing":
        when = {"day": {"$lte": period.last}, "until": {"$not": {"$lte": period.last}}}
        closed = {"day": {"$lte": period.last}, "until": {"$gt": period.last}}
        when["gaps"] = {"$not": {"$elemMatch": closed}}
    if now and figure.filters["what"] in TIMED_TYPES:
        when["ends"] = {"$lte": now}
    return {**conditions, **when, **organisations}


def only_readable(
    match: Document, confidential_keys: Iterable[str], own_paths: list[str]
) -> Document:
    """Restrict a query to public rows and the confidential rows of exactly these organisations."""
    confidential = {"what": "reported", "kind": {"$in": sorted(confidential_keys)}}
    return {**match, "$nor": [{**confidential, "path": {"$nin": own_paths}}]}


def any_of(*filters: Document) -> Document:
    """Return the filter for the rows that match at least one of these."""
    return {"$or": [*filters]}


def _one_of(value: Any) -> Any:
    return {"$in": [*value]} if isinstance(value, tuple) else value
