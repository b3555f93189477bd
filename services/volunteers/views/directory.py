"""The volunteer directory: one row per person, with qualifications and hours."""

from collections.abc import Mapping, Sequence
from datetime import date, datetime, time
from typing import Any, TypedDict

from services.volunteers.context import Context
from services.volunteers.domain.dates import age_on
from services.volunteers.domain.directory import (
    Period,
    RangeReversed,
    months_before,
    resolve_period,
)
from services.volunteers.domain.qualifications import Qualification, list_qualifications
from services.volunteers.domain.records import Volunteer
from services.volunteers.domain.service_totals import period_keys
from services.volunteers.store.search import QualificationFilter, Search
from services.volunteers.views import organisations
from services.volunteers.views.people import VolunteerSummary, serialise_summary
from shared.auth import Identity
from shared.cells import split_list

_VERBATIM_FILTERS = (
    "q",
    "phone_tail",
    "number",
    "status",
    "team_id",
    "unverified",
    "provisional",
    "sort",
    "cursor",
    "limit",
    "volunteer_ids",
    "available",
    "last_service_from",
    "last_service_before",
)
_RANGES = (
    ("min_age", "max_age"),
    ("min_hours", "max_hours"),
    ("period_from", "period_to"),
    ("last_service_from", "last_service_before"),
)


class DirectoryRow(VolunteerSummary):
    age: int
    organisation: str
    teams: list[str]
    skills: list[str]
    all_qualifications: list[Qualification]
    availability: list[str]
    minutes: int
    period_minutes: int | None  # None unless the search has a period
    last_service: str | None


class DirectoryPage(TypedDict):
    items: list[DirectoryRow]
    next_cursor: str | None
    total: int


def build_search(args: Mapping[str, Any], actor: Identity, context: Context) -> Search:
    """Resolve validated query parameters against today's date and the caller's scope.

    Raises RangeReversed, PeriodUnclear, UnknownOrganisation.
    """
    given = {name: value for name, value in args.items() if value is not None}
    for low, high in _RANGES:
        if low in given and high in given and given[high] < given[low]:
            raise RangeReversed(field=high)
    today = context.today
    filters = {name: given[name] for name in _VERBATIM_FILTERS if name in given}
    if "organisation_id" in given:
        organisation = context.store.organisations.get(given["organisation_id"])
        filters["organisation_path"] = organisation["path"]
    if "qualification" in given or "validity" in given:
        name, validity = given.get("qualification"), given.get("validity", "valid")
        filters["qualification"] = QualificationFilter(name, validity, today)
    if "min_age" in given:
        filters["born_until"] = months_before(today, 12 * given["min_age"])
    if "max_age" in given:
        filters["born_after"] = months_before(today, 12 * (given["max_age"] + 1))
    if "inactive_months" in given:
        cutoff = months_before(today, given["inactive_months"])
        filters["inactive_since"] = datetime.combine(cutoff, time.min, context.zone)
    dates = given.get("period_from"), given.get("period_to")
    return Search(
        paths=actor.paths("coordinator"),
        skills=split_list(given.get("skill", "")),
        period=resolve_period(given.get("period"), *dates, today),
        min_minutes=max(given.get("min_hours", 0), 1 if given.get("served") else 0),
        max_minutes=0 if given.get("served") is False else given.get("max_hours"),
        **filters,
    )


def serialise_rows(
    people: Sequence[Volunteer], period: Period | None, context: Context
) -> list[DirectoryRow]:
    """Serialise search results, with masked phone numbers."""
    store, today = context.store, context.today
    nodes = organisations.get_by_ids(store, list({row["organisation_id"] for row in people}))
    teams = store.teams.names({team_id for row in people for team_id in row["team_ids"]})
    keys = period_keys(*period) if period else ()
    rows: list[DirectoryRow] = []
    for person in people:
        service = person.get("service") or {"minutes": 0, "last": None, "periods": {}}
        period_minutes = sum(service["periods"].get(key, 0) for key in keys)
        rows.append(
            {
                **serialise_summary(person),
                "age": age_on(date.fromisoformat(person["birth_date"]), today),
                "organisation": nodes[person["organisation_id"]]["name"],
                "teams": [teams[key] for key in person["team_ids"] if key in teams],
                "skills": person.get("skills", []),
                "all_qualifications": list_qualifications(person),
                "availability": person.get("availability", []),
                "minutes": service["minutes"],
                "period_minutes": period_minutes if period else None,
                "last_service": service["last"],
            }
        )
    return rows
