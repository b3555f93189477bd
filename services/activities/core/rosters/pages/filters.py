"""Read the roster's filters from a URL, choose their defaults, and build links that keep them."""

from datetime import date, datetime, time, timedelta
from typing import Any
from urllib.parse import urlencode

from werkzeug.datastructures import MultiDict

from services.activities.core.rosters.views import (
    Choices,
)
from services.activities.settings import ActivitySettings
from shared.refusal import Invalid
from shared.security.auth import Identity

BASE_PATH = "/office/rosters"
FILTER_NAMES = (
    "organisation_id", "activity_id", "shift_id", "team_id", "from", "to", "status", "presence",
    "q", "phone_tail", "sort", "volunteer_id",
)  # fmt: skip
Filters = dict[str, Any]
"""Texts by FILTER_NAMES, except that ``status`` is a list."""


class NotADay(Invalid):
    zh = "日期无效，请按 2026-05-04 的格式填写。"
    en = "Enter a date in the format 2026-05-04."


def read_filters(params: "MultiDict[str, str]") -> Filters:
    """Return the non-empty filters, with ``status`` as a list."""
    filters: Filters = {
        name: params[name].strip() for name in FILTER_NAMES if params.get(name, "").strip()
    }
    if "status" in filters:
        statuses = [status for text in params.getlist("status") for status in text.split(",")]
        filters["status"] = [status.strip() for status in statuses if status.strip()]
    return filters


def to_api_params(filters: Filters, settings: ActivitySettings) -> dict[str, str]:
    """Convert page filters to API parameters. Dates become instants; ``to`` is inclusive.

    Raises NotADay.
    """
    params = join_statuses(filters)
    if params.get("presence") == "absent":  # the API's "absent" includes unconfirmed attendance
        params["presence"] = "not_checked_in"
    for name, offset in (("from", 0), ("to", 1)):
        if name in params:
            params[name] = _midnight(params[name], offset, settings, name)
    return params


def _midnight(text: str, days: int, settings: ActivitySettings, name: str) -> str:
    try:
        day = date.fromisoformat(text) + timedelta(days=days)
    except (ValueError, OverflowError):
        raise NotADay(field=name) from None
    return datetime.combine(day, time(), settings.zone).isoformat()


def default_filters(caller: Identity, choices: Choices, today: date) -> Filters:
    """Return this week in the caller's organisations or first team, if they have either."""
    scope = default_scope(caller, choices)
    if scope or caller.paths("organiser"):
        return _week_filters(today) | {"sort": "start"} | scope
    return {}


def default_scope(caller: Identity, choices: Choices) -> dict[str, str]:
    """Return the filter that a site-wide role or a team's leader needs before she sees any row."""
    paths = caller.paths("organiser")
    if "/" in paths and choices.organisations:
        return {"organisation_id": choices.organisations[0]["_id"]}
    if not paths and choices.teams:
        return {"team_id": choices.teams[0][0]}
    return {}


def get_scope(filters: Filters) -> dict[str, str]:
    return {name: filters[name] for name in ("organisation_id", "team_id") if name in filters}


def _week_filters(day: date) -> dict[str, str]:
    monday = day - timedelta(days=day.weekday())
    return {"from": str(monday), "to": str(monday + timedelta(days=6))}


def next_week_url(filters: Filters, today: date) -> str:
    """Return next week's address if the filters select this week's whole roster, or else ""."""
    scope = ("sort", "organisation_id", "team_id")
    other_filters = {name: value for name, value in filters.items() if name not in scope}
    if other_filters != _week_filters(today):
        return ""
    return build_roster_url(filters | _week_filters(today + timedelta(weeks=1)))


def build_roster_url(filters: Filters) -> str:
    params = {name: value for name, value in filters.items() if value}
    return f"{BASE_PATH}?{urlencode({'show': '1', **params}, doseq=True)}"


def join_statuses(filters: Filters) -> dict[str, str]:
    return {name: ",".join(v) if isinstance(v, list) else v for name, v in filters.items()}
