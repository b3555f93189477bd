"""The directory's filter form: its query string and its options."""

import unicodedata

from flask import request
from marshmallow import ValidationError
from werkzeug.datastructures import MultiDict

from services.volunteers.context import Context
from services.volunteers.domain.directory import EXPIRING_DAYS
from services.volunteers.domain.numbers import is_volunteer_number
from services.volunteers.http.directory_schemas import PAGING, DirectoryArgs
from services.volunteers.pages import labels
from services.volunteers.pages.queries import AddressUnreadable
from services.volunteers.store import Store
from services.volunteers.store.search import Search
from services.volunteers.views.directory import build_search
from shared.contracts.volunteer_fields import DAY_PARTS, WEEKDAYS
from shared.identity_numbers import redact
from shared.json_types import JsonDict
from shared.pages import Both, t
from shared.pages.form_data import form_to_json
from shared.web import current

_MIN_PHONE_DIGITS = 3
_MAX_PHONE_DIGITS = 15
_MAX_TEAM_OPTIONS = 300
_SCHEMA = DirectoryArgs(exclude=("limit",))
_FILTERS = tuple(name for name in _SCHEMA.fields if name not in (*PAGING, "volunteer_ids"))
_NUMBERS = DirectoryArgs(only=("min_age", "max_age", "min_hours", "max_hours", "inactive_months"))
_DATES = ("period_from", "period_to", "last_service_from", "last_service_before")
_CHOICES = {
    "status": labels.STATUSES,
    "validity": {
        "valid": Both("有效", "Valid"),
        "expiring": Both(f"{EXPIRING_DAYS}天内到期", f"Expires within {EXPIRING_DAYS} days"),
        "expired": Both("已过期", "Expired"),
    },
    "period": {
        "this_month": Both("本月", "This month"),
        "last_month": Both("上月", "Last month"),
        "this_year": Both("今年", "This year"),
        "last_year": Both("去年", "Last year"),
    },
    "served": {"true": Both("是", "Yes"), "false": Both("否", "No")},
    "sort": {
        "name": Both("按姓名", "By name"),
        "newest": Both("最新注册在前", "Newest first"),
        "most_hours": Both("时长从多到少", "Most hours"),
        "fewest_hours": Both("时长从少到多", "Fewest hours"),
        "recent_service": Both("最近服务在前", "Most recently active"),
        "oldest_service": Both("最久未服务在前", "Longest inactive"),
    },
}


def active_filters() -> dict[str, str]:
    """Return the filters that the request sets, as entered."""
    return {name: value for name in _FILTERS if (value := request.args.get(name, "").strip())}


def api_filters() -> dict[str, str]:
    """Return the request's filters as the API takes them, with any ID number removed."""
    values = active_filters()
    numbers = form_to_json(_NUMBERS, MultiDict(values))
    values |= {name: str(number) for name, number in numbers.items()}
    if term := values.pop("q", ""):
        values |= parse_search_term(redact(term))
    return values


def read_search(context: Context, *, field_errors: bool = False) -> Search:
    """Parse the request's filters. None is ever dropped, as that would widen a message's audience.

    Raises AddressUnreadable, or with ``field_errors`` ValidationError for a mistyped value.
    """
    values: JsonDict = {
        **api_filters(),
        "volunteer_ids": request.args.getlist("volunteer_ids"),
        "cursor": request.args.get("cursor") or None,
    }
    try:
        args = _SCHEMA.load(values)
    except ValidationError as error:
        if field_errors and set(error.messages) <= {*_NUMBERS.fields, *_DATES, "skill"}:
            raise
        raise AddressUnreadable() from None
    return build_search(args, current(), context)


def parse_search_term(text: str) -> dict[str, str]:
    """Interpret search text as a volunteer number, a phone suffix, or a name or pinyin."""
    normalised = unicodedata.normalize("NFKC", text).strip()
    digits = "".join(normalised.split()).replace("-", "")
    if is_volunteer_number(digits):
        return {"number": digits}
    if (
        digits.isascii()
        and digits.isdigit()
        and _MIN_PHONE_DIGITS <= len(digits) <= _MAX_PHONE_DIGITS
    ):
        return {"phone_tail": digits}
    return {"q": normalised}


def filter_options(store: Store) -> dict[str, dict[str, str]]:
    """Return each select field's labels by value. The current selection is always included."""
    options = {name: dict(labels.options(choices)) for name, choices in _CHOICES.items()}
    selected = active_filters()
    teams, _ = store.teams.list_page(
        current().paths("coordinator"),
        under=None,
        status="active",
        cursor=None,
        limit=_MAX_TEAM_OPTIONS,
    )
    if "team_id" in selected and (team := store.teams.find(selected["team_id"])):
        teams.append(team)
    options["team_id"] = {team["_id"]: team["name"] for team in teams}
    names = [*store.people.qualification_names(), selected.get("qualification")]
    options["qualification"] = {name: name for name in names if name}
    options["available"] = {}
    for day, day_names in WEEKDAYS.items():
        slots = (f"{day}_{part}" for part in DAY_PARTS)
        options["available"][day] = t(*day_names)
        options["available"] |= {slot: str(labels.SLOTS[slot]) for slot in slots}
    return options
