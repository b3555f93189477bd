"""Turn the directory's query parameters into a search."""

import unicodedata
from collections.abc import Mapping
from datetime import date, datetime, time
from typing import Any

from services.volunteers.context import Context
from services.volunteers.core.organisations.domain.tree import final_successor
from services.volunteers.core.people.domain.search import (
    FreeFilter,
    QualificationFilter,
    RangeReversed,
    Search,
    StarRequirement,
    resolve_period,
)
from services.volunteers.core.people.views import list_with_closed_powers
from services.volunteers.core.records.domain.formats import is_volunteer_number
from services.volunteers.core.star_ratings.views import list_requirements
from shared.contracts.volunteer_background import GROUPS, resolve_filter
from shared.contracts.volunteer_fields import WEEKDAYS
from shared.pages.example_texts import stored_phrases
from shared.parsing.cells import split_list
from shared.parsing.text import clean_code
from shared.refusal import Invalid
from shared.security.auth import Identity
from shared.time.dates import add_months

_MIN_PHONE_DIGITS = 3
_MAX_PHONE_DIGITS = 15
_VERBATIM_FILTERS = (
    "q",
    "phone_tail",
    "number",
    "status",
    "team_id",
    "unverified",
    "incomplete",
    "provisional",
    "sort",
    "cursor",
    "limit",
    "volunteer_ids",
    "available",
    "workplace",
    "undecided",
    "last_service_from",
    "last_service_before",
)
_RANGES = (
    ("min_age", "max_age"),
    ("min_hours", "max_hours"),
    ("period_from", "period_to"),
    ("last_service_from", "last_service_before"),
)


class FreeDayInvalid(Invalid):
    zh = "查找哪天有空，请选择今天或以后的日期。"
    en = "To see who is free, choose today or a later date."


def parse_search_term(text: str) -> dict[str, str]:
    """Interpret search text as a volunteer number, a phone suffix, or a name or pinyin."""
    normalised = unicodedata.normalize("NFKC", text).strip()
    digits = clean_code(normalised).removeprefix("+86")
    if is_volunteer_number(digits):
        return {"number": digits}
    if (
        digits.isascii()
        and digits.isdigit()
        and _MIN_PHONE_DIGITS <= len(digits) <= _MAX_PHONE_DIGITS
    ):
        return {"phone_tail": digits}
    return {"q": normalised}


def build_search(args: Mapping[str, Any], actor: Identity, context: Context) -> Search:
    """Resolve validated query parameters against today's date and the caller's scope.

    A merged organisation stands for its successor, which has its members.
    Raises FreeDayInvalid, RangeReversed, PeriodUnclear, UnknownOrganisation.
    """
    given = {name: value for name, value in args.items() if value is not None}
    for low, high in _RANGES:
        if low in given and high in given and given[high] < given[low]:
            raise RangeReversed(field=high)
    today = context.today
    filters = {name: given[name] for name in _VERBATIM_FILTERS if name in given}
    # Somebody who is wanted for a later day must still be qualified on that day.
    qualified_on = date.fromisoformat(given["free_on"]) if "free_on" in given else today
    if given.keys() & {"free_on", "free_part"}:
        filters["free"] = _build_free_filter(given.get("free_on"), given.get("free_part"), context)
        filters.setdefault("status", "active")
    if "organisation_id" in given:
        organisation = final_successor(given["organisation_id"], context.store.organisations.get)
        filters["organisation_path"] = organisation["path"]
    if "qualification" in given or "validity" in given:
        name = given.get("qualification")
        validity = given.get("validity", "valid")
        filters["qualification"] = QualificationFilter(name, validity, qualified_on)
    if "min_age" in given:
        filters["born_until"] = add_months(today, -12 * given["min_age"])
    if "max_age" in given:
        filters["born_after"] = add_months(today, -12 * (given["max_age"] + 1))
    if "inactive_months" in given:
        cutoff = add_months(today, -given["inactive_months"])
        filters["inactive_since"] = datetime.combine(cutoff, time.min, context.zone)
    filters |= _build_star_filters(given.get("star"), context)
    if given.get("provisional"):
        paths = actor.paths("coordinator")
        filters["closed_power_ids"] = list_with_closed_powers(paths, context.store)
    dates = given.get("period_from"), given.get("period_to")
    return Search(
        paths=actor.paths("coordinator"),
        skills=split_list(given.get("skill", "")),
        background={name: resolve_filter(name, given[name]) for name in GROUPS if name in given},
        abilities_on=qualified_on,
        ability_names=stored_phrases(given.get("q", "")),
        period=resolve_period(given.get("period"), *dates, today),
        # The schema has already converted ``min_hours`` and ``max_hours`` to minutes.
        min_minutes=max(given.get("min_hours", 0), 1 if given.get("served") else 0),
        max_minutes=0 if given.get("served") is False else given.get("max_hours"),
        **filters,
    )


def _build_star_filters(star: str | None, context: Context) -> dict[str, list[StarRequirement]]:
    """Return the search's fields for a rating: exactly two stars means two, but not three."""
    if star is None:
        return {}
    if star == "any":
        return {"with_star": list_requirements(1, context)}
    return {
        "with_star": list_requirements(int(star), context),
        "without_star": list_requirements(int(star) + 1, context),
    }


def _build_free_filter(day: str | None, part: str | None, context: Context) -> FreeFilter:
    if day is None or day < str(context.today):
        raise FreeDayInvalid(field="free_on")
    weekday = list(WEEKDAYS)[date.fromisoformat(day).weekday()]
    slot = f"{weekday}_{part}" if part else weekday
    return FreeFilter(slot, context.store.busy_days.find_busy_ids(day, part))
