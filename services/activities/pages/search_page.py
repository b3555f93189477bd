"""The public activity search page, with filters for date, kind, district and available places."""

from collections.abc import Mapping
from datetime import date, datetime, time, timedelta
from typing import Any
from urllib.parse import urlencode

from flask import Response, request

from services.activities.context import Context
from services.activities.domain.records import ActivityView
from services.activities.http.inputs import ActivitiesArgs
from services.activities.store import Store
from services.activities.views import activities as views
from services.activities.views import browse
from services.activities.views.home_page import add_card_pictures
from shared.auth import Identity
from shared.json_types import JsonDict
from shared.pages import Both, Pages, show, t
from shared.web import allow, current_or_none

_PAGE_SIZE = 20
_PERIOD_LABELS: Mapping[str, Both] = {
    "": Both("任何时间", "Any time"),
    "today": Both("今天", "Today"),
    "saturday": Both("本周六", "This Saturday"),
    "weekend": Both("周末", "This weekend"),
    "week": Both("本周", "This week"),
    "next": Both("下周", "Next week"),
    "month": Both("30天内", "Within 30 days"),
}
_FILTER_NAMES = ("q", "when", "kind", "district", "near", "free", "place")


def pages(context: Context) -> Pages:
    """Build the search page. Unknown filters are ignored."""
    routes = Pages("find", __name__)

    @routes.get("/activities")
    @allow("public")
    def show_search_results() -> Response:
        now, caller = context.clock(), current_or_none()
        filters = {name: request.args.get(name, "").strip()[:50] for name in _FILTER_NAMES}
        bounds = parse_period(filters["when"], now.astimezone(context.zone))
        args = _build_list_args(filters, bounds, caller, context.store)
        page = views.search_activities(args, caller, store=context.store, now=now)
        return show(
            "activities/search.html",
            title=t("找活动", "Find an activity"),
            cards=add_card_pictures(
                _build_cards(page["items"], now, bounds, context.store), store=context.store
            ),
            filters=filters,
            place=context.store.copies.case(filters["place"]),
            days={name: str(text) for name, text in _PERIOD_LABELS.items()},
            picked=bounds[0] if bounds and filters["when"] not in _PERIOD_LABELS else None,
            kinds=context.store.programme.kinds(now),
            districts=browse.list_districts(store=context.store, now=now),
            **_pagination_links(filters, page["next_cursor"]),
        )

    return routes


def _build_cards(
    items: list[ActivityView], now: datetime, bounds: tuple[datetime, datetime] | None, store: Store
) -> list[browse.ActivityCard]:
    """Build one card per activity or series, omitting series shown on an earlier page."""
    cards = browse.collapse_series(browse.build_cards(items, now, bounds))
    if not request.args.get("cursor"):
        return cards
    since = bounds[0] if bounds else now
    first_in_series = {
        card["series"]: store.series.next_activity_id(card["series"], since)
        for card in cards
        if card["weekly"]
    }
    return [
        card for card in cards if first_in_series.get(card["series"]) in (None, card["activity_id"])
    ]


def _pagination_links(filters: Mapping[str, str], cursor: str | None) -> dict[str, Any]:
    """Return the URLs of the next and first pages, preserving the filters."""
    active = {name: text for name, text in filters.items() if text}
    first_url = f"/activities?{urlencode(active)}" if request.args.get("cursor") else None
    next_url = f"/activities?{urlencode({**active, 'cursor': cursor})}" if cursor else None
    return {"next_page": next_url, "first_page": first_url, "filtered": bool(active)}


def _build_list_args(
    filters: Mapping[str, str],
    bounds: tuple[datetime, datetime] | None,
    caller: Identity | None,
    store: Store,
) -> JsonDict:
    """Convert the page's filters to the arguments of the activity list view."""
    district = filters["district"]
    if filters["near"] and caller:
        district = browse.get_home_district(caller.volunteer_id, store=store) or ""
    query = {
        "q": filters["q"],
        "kind": filters["kind"],
        "organisation_id": district if len(district) == 24 else "",
        "place_id": filters["place"] if len(filters["place"]) == 24 else "",
        "cursor": request.args.get("cursor", ""),
        "free": "true" if filters["free"] else "",
    }
    args: JsonDict = ActivitiesArgs().load({name: text for name, text in query.items() if text})
    args["limit"] = _PAGE_SIZE
    if bounds:
        args["from_"], args["to"] = bounds
    return args


def parse_period(when: str, local: datetime) -> tuple[datetime, datetime] | None:
    """Return the start and end of a date filter, or None for any time.

    ``when`` is today, saturday, weekend, week, next, month or a date such as 2026-11-22. ``local``
    is the current time in the office's time zone.
    """
    midnight = datetime.combine(local.date(), time(), local.tzinfo)
    monday = midnight - timedelta(days=midnight.weekday())
    saturday = midnight + timedelta(days=(5 - midnight.weekday()) % 7)
    weekend = monday + timedelta(days=5)
    periods = {
        "today": (local, midnight + timedelta(days=1)),
        "saturday": (max(local, saturday), saturday + timedelta(days=1)),
        "weekend": (max(local, weekend), monday + timedelta(days=7)),
        "week": (local, monday + timedelta(days=7)),
        "next": (monday + timedelta(days=7), monday + timedelta(days=14)),
        "month": (local, midnight + timedelta(days=30)),
    }
    if when in periods:
        return periods[when]
    try:
        begin = datetime.combine(date.fromisoformat(when), time(), local.tzinfo)
    except ValueError:
        return None
    plausible = abs(begin.year - local.year) <= 50
    return (begin, begin + timedelta(days=1)) if plausible else None
