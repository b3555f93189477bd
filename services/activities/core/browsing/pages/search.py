"""The public search for activities, by text, period, kind, district and venue."""

from collections.abc import Mapping
from datetime import date, datetime, time, timedelta
from typing import Any
from urllib.parse import urlencode

from flask import Response, request

from services.activities.context import Context
from services.activities.core.browsing.views.cards import (
    ActivityCard,
    add_card_pictures,
    build_cards,
)
from services.activities.core.browsing.views.districts import get_home_district, list_districts
from services.activities.core.browsing.views.viewer import Viewer, load_viewer
from services.activities.core.programme import views as programme_views
from services.activities.core.programme.domain.records import ActivityView
from services.activities.core.programme.schemas import ActivitiesArgs
from services.activities.core.replicas.domain import CaseReplica
from services.activities.store import Store
from shared.contracts.activity_fields import is_withheld
from shared.json_types import JsonDict
from shared.pages import Bilingual, Form, Pages, show, t
from shared.pages.words import day
from shared.security.auth import Identity
from shared.web import allow, current_or_none

_PAGE_SIZE = 12  # with a photo on every card, the page stays within 80 KB
_PERIOD_LABELS: Mapping[str, Bilingual] = {
    "today": Bilingual("今天", "Today"),
    "saturday": Bilingual("本周六", "This Saturday"),
    "weekend": Bilingual("本周末", "This weekend"),
    "week": Bilingual("本周", "This week"),
    "next": Bilingual("下周", "Next week"),
    "month": Bilingual("30天内", "Within 30 days"),
}
_FILTER_NAMES = ("q", "when", "kind", "district", "near", "free", "place")


def pages(context: Context) -> Pages:
    """Build the search page. Unknown filters are ignored."""
    routes = Pages("find", __name__)

    @routes.get("/activities")
    @allow("public")
    def show_search_results() -> Response:
        now = context.clock()
        caller = current_or_none()
        filters = {name: request.args.get(name, "").strip()[:50] for name in _FILTER_NAMES}
        bounds = parse_period(filters["when"], now.astimezone(context.zone))
        args = _build_list_args(filters, bounds, caller, context.store)
        page = programme_views.search_activities(args, caller, context, is_for_page=True)
        cards = _build_cards(
            page["items"], load_viewer(caller, context, now), now, bounds, context.store
        )
        if filters["free"]:
            cards = [card for card in cards if card["availability"] != "closed"]
        periods = {name: str(text) for name, text in _PERIOD_LABELS.items() if name}
        if bounds and filters["when"] not in periods:
            periods[filters["when"]] = day(bounds[0])
        districts = list_districts(store=context.store, now=now)
        return show(
            "browsing/search.html",
            title=t("找活动", "Find an activity"),
            cards=add_card_pictures(cards, store=context.store),
            form=Form(filters),
            place=_public_venue(filters["place"], context.store),
            periods=periods.items(),
            kinds=[(kind, kind) for kind in programme_views.list_public_kinds(context, now)],
            districts=[(row["organisation_id"], row["name"]) for row in districts],
            **_pagination_links(filters, page["next_cursor"]),
        )

    return routes


def _build_cards(
    items: list[ActivityView],
    viewer: Viewer,
    now: datetime,
    bounds: tuple[datetime, datetime] | None,
    store: Store,
) -> list[ActivityCard]:
    """Build one card per activity or series, omitting series shown on an earlier page."""
    cards = build_cards(items, viewer, now, bounds)
    if not request.args.get("cursor"):
        return cards
    since = bounds[0] if bounds else now
    # On a later page, keep a series' card only if it is for the first date. Otherwise that date is
    # taken to have been on an earlier page.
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
    return {"next_page": next_url, "first_page": first_url, "filters": active}


def _build_list_args(
    filters: Mapping[str, str],
    bounds: tuple[datetime, datetime] | None,
    caller: Identity | None,
    store: Store,
) -> JsonDict:
    """Convert the page's filters to the arguments of the activity list view."""
    district = filters["district"]
    if filters["near"] and caller:
        district = get_home_district(caller.volunteer_id, store=store) or ""
    # An id has 24 characters. A filter of any other length is ignored.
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


def _public_venue(key: str, store: Store) -> CaseReplica | None:
    """Return the venue, unless it is a shelter."""
    venue = store.replicas.case(key)
    return None if is_withheld(venue) else venue
