"""Read the directory's filters from the request, and describe them for its form."""

from collections.abc import Collection
from contextlib import suppress
from datetime import date, timedelta
from functools import partial
from operator import itemgetter
from typing import NamedTuple
from urllib.parse import urlencode

from flask import request
from marshmallow import ValidationError
from werkzeug.datastructures import MultiDict

from services.volunteers.context import Context
from services.volunteers.core.directory.schemas import PAGING, DirectoryArgs
from services.volunteers.core.directory.views import build_search, parse_search_term
from services.volunteers.core.organisations import views as organisations_views
from services.volunteers.core.people.domain.search import EXPIRING_DAYS, MAX_STAR, Search
from services.volunteers.core.people.pages import labels
from services.volunteers.core.records import pages as records_pages
from services.volunteers.core.records.pages import AddressUnreadable
from services.volunteers.store import Store
from shared.contracts.volunteer_background import BACKGROUND_FIELDS, GROUPS
from shared.contracts.volunteer_fields import DAY_PARTS, WEEKDAYS
from shared.json_types import JsonDict
from shared.option_labels import owned_options
from shared.pages import Bilingual, t
from shared.pages.form_data import form_to_json
from shared.pages.navigation import Link
from shared.pages.words import on_day, stars
from shared.parsing.identity_numbers import redact
from shared.web import current

_USUAL_STARS = 5
_FREE_DAYS = 60  # how far ahead the list of dates goes
_SCHEMA = DirectoryArgs(exclude=("limit",))
_FILTERS = tuple(name for name in _SCHEMA.fields if name not in (*PAGING, "volunteer_ids"))
_NUMBERS = DirectoryArgs(only=("min_age", "max_age", "min_hours", "max_hours", "inactive_months"))
_TEXTS = ("skill", "workplace")
_DATES = ("period_from", "period_to", "last_service_from", "last_service_before")

_CHOICES = {
    "status": labels.STATUSES,
    "validity": {
        "valid": Bilingual("有效", "Valid"),
        "expiring": Bilingual(f"{EXPIRING_DAYS}天内到期", f"Expires within {EXPIRING_DAYS} days"),
        "expired": Bilingual("已过期", "Expired"),
    },
    "period": {
        "this_month": Bilingual("本月", "This month"),
        "last_month": Bilingual("上月", "Last month"),
        "this_year": Bilingual("今年", "This year"),
        "last_year": Bilingual("去年", "Last year"),
    },
    "free_part": {part: Bilingual(zh, en.capitalize()) for part, (zh, en) in DAY_PARTS.items()},
    "served": {"true": Bilingual("是", "Yes"), "false": Bilingual("否", "No")},
    "sort": {
        "name": Bilingual("按姓名", "By name"),
        "newest": Bilingual("最新注册在前", "Newest first"),
        "most_hours": Bilingual("时长从多到少", "Most hours"),
        "fewest_hours": Bilingual("时长从少到多", "Fewest hours"),
        "recent_service": Bilingual("最近服务在前", "Most recently active"),
        "oldest_service": Bilingual("最久未服务在前", "Longest inactive"),
    },
}
_CHIP_LABELS = {
    "team_id": Bilingual("服务队", "Team"),
    "qualification": Bilingual("资格", "Qualification"),
    "star": Bilingual("星级", "Star rating"),
    "free_on": Bilingual("哪天有空", "Free on"),
    "free_part": Bilingual("全天", "All day"),
}
# The names of the filters whose chip or control does not name them.
_OTHER_LABELS = {
    "q": Bilingual("查找", "Search"),
    "number": Bilingual("编号", "Number"),
    "phone_tail": Bilingual("电话尾号", "Phone ending in"),
    "free_part": Bilingual("时段", "Time of day"),
}
# The filters that mean nothing once the key's filter is removed.
_DEPENDENTS = {
    "free_on": ("free_part",),
    "period_from": ("period_to",),
    "period_to": ("period_from",),
}
_FIELD_LABELS = {
    "status": Bilingual("状态", "Status"),
    "skill": Bilingual("特长", "Skill"),
    "validity": Bilingual("资格有效期", "Qualification status"),
    "available": Bilingual("本人填写的空闲时间", "Stated availability"),
    "min_age": Bilingual("最小年龄", "Minimum age"),
    "max_age": Bilingual("最大年龄", "Maximum age"),
    **{name: Bilingual(*field.words) for name, field in BACKGROUND_FIELDS.items()},
    "period": Bilingual("统计期间", "Period"),
    "period_from": Bilingual("或：开始日期", "Or from date"),
    "period_to": Bilingual("结束日期", "To date"),
    "served": Bilingual("期间内参加服务", "Volunteered in the period"),
    "min_hours": Bilingual("至少（小时）", "Minimum hours"),
    "max_hours": Bilingual("至多（小时）", "Maximum hours"),
    "inactive_months": Bilingual("未服务月数", "Months inactive"),
    "last_service_from": Bilingual("最近服务不早于", "Last service on or after"),
    "last_service_before": Bilingual("最近服务早于", "Last service before"),
}
_FLAG_LABELS = {
    "unverified": labels.UNVERIFIED,
    "incomplete": labels.BY_NAME_ONLY,
    "provisional": Bilingual("密码待当面确认", "Password to be confirmed"),
    "undecided": Bilingual("资料不全，无法判断的", "Those who cannot be judged"),
}


class FilterField(NamedTuple):
    """A filter's control: a select list if it has ``options``, otherwise an input of ``type``."""

    name: str
    label: Bilingual
    options: dict[str, str] | None
    type: str


class FilterBar(NamedTuple):
    """The row of filters above the results.

    ``chips`` are shown in the row and ``fields`` under "All filters". ``applied`` holds links that
    each remove one filter in use.
    """

    chips: list[FilterField]
    fields: list[FilterField]
    applied: list[Link]
    flags: dict[str, str]  # the filters in use that have no control
    sorts: dict[str, str]


def active_filters() -> dict[str, str]:
    """Return the filters that the request sets, as entered."""
    filters = {name: value for name in _FILTERS if (value := request.args.get(name, "").strip())}
    if "free_on" not in filters:  # the form still sends the part when its date has been cleared
        filters.pop("free_part", None)
    return filters


def api_filters(without: Collection[str] = ()) -> dict[str, str]:
    """Return the request's filters as the API takes them, with any ID number removed."""
    values = {name: value for name, value in active_filters().items() if name not in without}
    numbers = form_to_json(_NUMBERS, MultiDict(values))
    values |= {name: str(number) for name, number in numbers.items()}
    if term := values.pop("q", ""):
        values |= parse_search_term(redact(term))
    return values


def read_search(context: Context, *, field_errors: bool = False) -> Search:
    """Parse the request's filters. Ignoring an invalid one would widen a message's audience.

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
        if field_errors and set(error.messages) <= {*_NUMBERS.fields, *_DATES, *_TEXTS}:
            raise
        raise AddressUnreadable() from None
    return build_search(args, current(), context)


def list_emptying_filters(context: Context) -> list[Link]:
    """Return a link for each filter without which the request's empty search finds people.

    The link removes that filter, and its count is the number of people found then.
    """
    texts = _describe_filters(_list_options(context.store, context.today))
    links = []
    for name, text in texts.items():
        removed = (name, *_DEPENDENTS.get(name, ()))
        search = build_search(_SCHEMA.load(api_filters(removed)), current(), context)
        if count := context.store.people.count(search):
            links.append(Link(results_url(**dict.fromkeys(removed, "")), text, False, count))
    return links


def _describe_filters(options: dict[str, dict[str, str]]) -> dict[str, str]:
    """Describe each filter in use by its name and value, such as "Team: Sunshine"."""
    active = active_filters()
    texts = {
        name: f"{label}{t('：', ': ')}{options.get(name, {}).get(active[name], active[name])}"
        for name, label in (_CHIP_LABELS | _FIELD_LABELS | _OTHER_LABELS).items()
        if name in active
    }
    texts |= {name: str(label) for name, label in _FLAG_LABELS.items() if name in active}
    if "organisation_id" in active:
        texts["organisation_id"] = t("所选组织", "The chosen organisation")
    return texts


def _list_free_days(today: date, selected: str | None) -> dict[str, str]:
    days = [today + timedelta(days=ahead) for ahead in range(_FREE_DAYS)]
    with suppress(ValueError):  # the schema reports a date that is invalid
        days.append(date.fromisoformat(selected or ""))
    return {str(day): on_day(day) for day in days}


def _list_stars(selected: str) -> dict[str, str]:
    """Offer the usual five stars. An address may name a higher one, where the rules have more."""
    highest = int(selected) if selected in map(str, range(MAX_STAR + 1)) else 0
    ratings = {str(star): stars(star) for star in range(1, max(_USUAL_STARS, highest) + 1)}
    return {"any": t("有星级", "Any star"), **ratings}


def _list_background_options(name: str) -> dict[str, str]:
    """Offer the groups first. Beside the group of party members, the single value says "full"."""
    options = {key: t(*group.words) for key, group in GROUPS[name].items()}
    options |= {value: t(*words) for value, words in BACKGROUND_FIELDS[name].choices.items()}
    if "party_member" in options:
        options["party_member"] = t("中共正式党员", "Full CPC member")
    return options


def _list_options(store: Store, today: date) -> dict[str, dict[str, str]]:
    """Return each select field's labels by value. The current selection is always included."""
    options = {name: dict(records_pages.options(choices)) for name, choices in _CHOICES.items()}
    options |= {name: _list_background_options(name) for name in GROUPS}
    selected = active_filters()
    teams = {team["_id"]: team for team in store.teams.list_active(current().paths("coordinator"))}
    if "team_id" in selected and (team := store.teams.find(selected["team_id"])):
        teams[team["_id"]] = team
    find_owners = partial(organisations_views.get_by_ids, store)
    options["team_id"] = dict(owned_options(teams.values(), itemgetter("name"), find_owners))
    names = [*store.people.qualification_names(), selected.get("qualification")]
    options["qualification"] = {name: name for name in names if name}
    options["star"] = _list_stars(selected.get("star", ""))
    options["free_on"] = _list_free_days(today, selected.get("free_on"))
    if "free_on" not in selected:
        options["free_part"] = {}
    options["available"] = {}
    for day, day_names in WEEKDAYS.items():
        slots = (f"{day}_{part}" for part in DAY_PARTS)
        options["available"][day] = t(*day_names)
        options["available"] |= {slot: str(labels.SLOTS[slot]) for slot in slots}
    return options


def build_filter_bar(store: Store, today: date) -> FilterBar:
    """Describe the filters' controls and the values in use."""
    options = _list_options(store, today)
    active = active_filters()

    def field(name: str, label: Bilingual) -> FilterField:
        if name in _DATES:
            kind = "date"
        elif name in _NUMBERS.fields:
            kind = "number"
        else:
            kind = "text"
        return FilterField(name, label, options.get(name), kind)

    texts = {
        name: text
        for name, text in _describe_filters(options).items()
        if name in _FIELD_LABELS or name in _FLAG_LABELS
    }
    flags = {name: active[name] for name in _FLAG_LABELS if name in active}
    return FilterBar(
        chips=[field(name, label) for name, label in _CHIP_LABELS.items() if options[name]],
        fields=[field(name, label) for name, label in _FIELD_LABELS.items()],
        applied=[Link(results_url(**{name: ""}), text) for name, text in texts.items()],
        flags=flags,
        sorts=options["sort"],
    )


def results_url(**changes: str) -> str:
    """Return the directory's URL with the request's filters. An empty change removes a filter."""
    query = {name: value for name, value in (active_filters() | changes).items() if value}
    return f"/office/people?{urlencode(query)}".removesuffix("?")
