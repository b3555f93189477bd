"""MongoDB filters that select the fact rows of a figure."""

from collections.abc import Iterable
from typing import Any

from services.registers.core.figures.domain.figures import (
    DUTIES,
    DUTY_DAYS,
    EXCLUDED_LINKS,
    FOUNDED_TYPES,
    SUM_FIELDS,
    TIMED_TYPES,
    Figure,
    Period,
    PeriodToDate,
)
from services.registers.core.figures.domain.office_rows import CARE_ROW_TYPES
from shared.storage.mongo import Document
from shared.storage.rows import days_within


def build_filter(
    figure: Figure,
    period: Period,
    organisations: Document,
    *,
    linked_ids: Iterable[str] = (),
    now: str | None = None,
) -> Document:
    """Build the filter for a figure's fact rows.

    ``organisations`` comes from ``Moves.subtree_filter``. If the figure filters by ``ids``, then
    ``linked_ids`` are all ids whose rows count towards it. Without ``now``, sessions and courses
    that are only scheduled match too.
    """
    conditions = {name: _one_of(value) for name, value in figure.filters.items()}
    if "ids" in conditions:
        conditions["ids"] = {"$in": sorted({*linked_ids})}
    only = conditions.pop("only", "")
    if only == DUTY_DAYS:
        conditions.setdefault("ids", {})["$all"] = [DUTIES]
        conditions["people"] = {"$exists": True}  # only a day's last shift has results
    elif only:
        conditions.setdefault("ids", {})["$nin"] = sorted(EXCLUDED_LINKS[only])
    if (field := figure.aggregate.removeprefix("sum:")) in SUM_FIELDS:
        conditions[field] = {"$gt": 0}  # do not list rows that add nothing
    if figure.aggregate == "different:who" and figure.filters["what"] in CARE_ROW_TYPES:
        conditions["who"] = {"$exists": True}  # a visit to a whole village is to no household
    if figure.timing == "standing":
        conditions |= _valid_on(period.last)
    else:
        conditions |= _dated_within(period, figure)
    if now and figure.filters["what"] in TIMED_TYPES:
        conditions["ends"] = {"$lte": now}
    return conditions | organisations


def _valid_on(day: str) -> Document:
    """Match what exists on a day, whenever it began."""
    gap_on_that_day = {"day": {"$lte": day}, "until": {"$gt": day}}
    return {
        "day": {"$lte": day},
        "until": {"$not": {"$lte": day}},
        "gaps": {"$not": {"$elemMatch": gap_on_that_day}},
    }


def _dated_within(period: Period, figure: Figure) -> Document:
    row_type = figure.filters["what"]
    # ``days_within`` lists under "$nin" the bare months and years that reach beyond the period.
    days = days_within(*period)
    if isinstance(period, PeriodToDate) and row_type in ("honour", "session"):
        days.pop("$nin", None)  # also match those dated only by the running month or year
    if row_type in FOUNDED_TYPES:
        # A row whose founding date is unknown is new in no period.
        return {"day": days, "stated": {"$ne": ""}}
    return {"day": days}


def left_out_as_undated(match: Document, period: Period) -> Document:
    """Match instead the rows that are left out because the period cuts their month or year."""
    months_and_years = sorted({day[:length] for day in period for length in (4, 7)})
    return {**match, "day": {"$in": months_and_years, "$not": match["day"]}}


def only_readable(
    match: Document, confidential_keys: Iterable[str], own_paths: list[str]
) -> Document:
    """Restrict a query to public rows and the confidential rows of exactly these organisations."""
    confidential = {"what": "reported", "kind": {"$in": sorted(confidential_keys)}}
    return {**match, "$nor": [{**confidential, "path": {"$nin": own_paths}}]}


def any_of(*filters: Document) -> Document:
    """Return the filter for the rows that match at least one of these."""
    return {"$or": [*filters]}


def all_of(*filters: Document) -> Document:
    """Return the filter for the rows that match each of these."""
    return {"$and": [*filters]}


def with_ids(row_ids: Iterable[str]) -> Document:
    return {"_id": {"$in": [*row_ids]}}


def without_people(volunteer_ids: Iterable[str]) -> Document:
    return {"who": {"$nin": [*volunteer_ids]}}


def _one_of(value: Any) -> Any:
    return {"$in": [*value]} if isinstance(value, tuple) else value
