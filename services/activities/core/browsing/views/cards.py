"""Build the cards that stand for upcoming activities on the home page and in search results.

A weekly series has one card, which counts its other dates. The activities that the viewer can join
come first.
"""

from collections.abc import Iterable, Sequence
from datetime import datetime, timedelta
from functools import partial
from typing import Literal, TypedDict, get_args

from services.activities.context import Context
from services.activities.core.browsing.views.viewer import Viewer
from services.activities.core.news.domain import choose_illustration
from services.activities.core.programme.domain.courses import with_course_availability
from services.activities.core.programme.domain.records import (
    Activity,
    ActivityBase,
    ActivityView,
    ShiftView,
    counter_id,
)
from services.activities.core.programme.store.series import series_of
from services.activities.core.programme.views import clean_activities, shifts_with_counts
from services.activities.store import Store

_LOOKAHEAD_WINDOWS = tuple(timedelta(days=days) for days in (5, 40))
_MAX_SCANNED = 200

Availability = Literal["open", "full", "not_yet", "booked", "clash", "ineligible", "closed"]
"""A viewer's chance of joining an activity, in the order in which lists show them."""
_RANKS = {name: rank for rank, name in enumerate(get_args(Availability))}


class ActivityCard(TypedDict):
    """An activity in a list, with the times and counts of its next shift."""

    activity_id: str
    title: str
    kind: str
    address: str  # with the venue's name; only a cleaned activity gives it
    picture_id: str | None
    start: datetime
    end: datetime
    availability: Availability
    free: int
    needed: int  # people missing from the roles' minimums
    more: int  # other upcoming shifts
    opens_at: datetime | None
    series: str  # id of its weekly series
    weekly: int  # other occurrences in the series


def list_upcoming_cards(
    viewer: Viewer, context: Context, *, now: datetime, limit: int
) -> list[ActivityCard]:
    """Return cards of upcoming activities, without those that are closed or already booked.

    Looks 5 days ahead, or 40 if the viewer can join too few.
    """
    store = context.store
    cards: list[ActivityCard] = []
    rows: list[Activity] = []
    for window in _LOOKAHEAD_WINDOWS:
        until = now + window
        rows = _list_starting(viewer, now, until, store)
        counters = store.places.get_many(_counter_ids(rows, now, until))
        items = [_card_source(row, shifts_with_counts(row, counters)) for row in rows]
        cards = build_cards(items, viewer, now, (now, until))
        if sum(card["availability"] == "open" for card in cards) >= limit:
            break
    cards = [card for card in cards if card["availability"] not in ("booked", "closed")][:limit]
    # Only the few activities that are shown are cleaned, of the many that were ranked.
    by_id = {row["_id"]: row for row in rows}
    cleaned = clean_activities([by_id[card["activity_id"]] for card in cards], context)
    return [
        card | {"title": row["title"], "kind": row["kind"], "address": row["location"]}
        for card, row in zip(cards, cleaned, strict=True)
    ]


def _list_starting(viewer: Viewer, now: datetime, until: datetime, store: Store) -> list[Activity]:
    """Return the period's first activities. If there are too many, prefer the viewer's county."""
    find = partial(store.programme.list_starting_between, now, until, _MAX_SCANNED)
    rows = find(include_ended=False)
    if len(rows) < _MAX_SCANNED or viewer.person is None:
        return rows
    homes = store.replicas.organisations(viewer.person["organisation_path"].strip("/").split("/"))
    county = next((row["path"] for row in homes.values() if row["level"] == "county"), "/")
    if all(row["organisation_path"].startswith(county) for row in rows):
        return rows
    return find(include_ended=False, path=county) or rows


def _card_source(activity: ActivityBase, shifts: list[ShiftView]) -> ActivityView:
    """Build the part of an activity's view that its card needs."""
    view: ActivityView = {"activity_id": activity["_id"], "shifts": shifts}
    return {**activity, **view}


def _counter_ids(rows: Iterable[Activity], begin: datetime, end: datetime) -> list[str]:
    """Return the counter ids for this period only, as an activity may have years of shifts."""
    return [
        counter_id(shift["shift_id"], role["role_id"])
        for row in rows
        for shift in row["shifts"]
        if begin < shift["start"] < end
        for role in shift["roles"]
    ]


def build_cards(
    items: Iterable[ActivityView],
    viewer: Viewer,
    now: datetime,
    bounds: tuple[datetime, datetime] | None = None,
) -> list[ActivityCard]:
    """Build one card for each activity or series: first those the viewer can join, then by date.

    Each shows the viewer's best shift within ``bounds``.
    """
    since, until = bounds or (now, None)
    candidates = (_build_card(item, viewer, now, since, until) for item in items)
    by_series: dict[str, list[ActivityCard]] = {}
    for card in sorted(filter(None, candidates), key=_card_order):
        by_series.setdefault(card["series"], []).append(card)
    return [cards[0] | {"weekly": len(cards) - 1} for cards in by_series.values()]


def _card_order(card: ActivityCard) -> tuple[int, datetime]:
    return _RANKS[card["availability"]], card["start"]


def _build_card(
    item: ActivityView, viewer: Viewer, now: datetime, since: datetime, until: datetime | None
) -> ActivityCard | None:
    """Build an activity's card, or return None if it has no upcoming shift."""
    upcoming = [
        shift
        for shift in with_course_availability(item["shifts"], now)
        if shift["cancelled"] is None and shift["end"] > max(since, now)
    ]
    if not upcoming:
        return None
    in_period = [shift for shift in upcoming if until is None or shift["start"] < until]
    shift = min(
        in_period or upcoming[:1], key=lambda shift: _RANKS[_availability(item, shift, viewer, now)]
    )
    return {
        "activity_id": item["activity_id"],
        "title": item["title"],
        "kind": item["kind"],
        "address": item.get("location", ""),
        "picture_id": item.get("picture_id"),
        "opens_at": item["opens_at"],
        "start": shift["start"],
        "end": shift["end"],
        "availability": _availability(item, shift, viewer, now),
        "free": sum(role["free"] for role in shift["roles"]),
        "needed": sum(
            max(0, (role.get("minimum") or 0) - role["taken"]) for role in shift["roles"]
        ),
        "more": len(upcoming) - 1,
        "series": series_of(item),
        # ``build_cards`` sets this, once it has grouped the cards.
        "weekly": 0,
    }


def _availability(
    item: ActivityView, shift: ShiftView, viewer: Viewer, now: datetime
) -> Availability:
    """Return the first state that applies. This order is separate from the ranking in _RANKS.

    The activity's ``opens_at`` and ``closes_at`` limit the time for signing up.
    """
    if viewer.has_booked(shift):
        return "booked"
    if shift["start"] <= now or (item["closes_at"] is not None and item["closes_at"] <= now):
        return "closed"
    if viewer.find_refusal(item, shift):
        return "ineligible"
    if viewer.is_busy_during(shift):
        return "clash"
    if item["opens_at"] is not None and item["opens_at"] > now:
        return "not_yet"
    return "open" if any(role["free"] for role in shift["roles"]) else "full"


class Illustration(TypedDict):
    picture: str | None  # id of its own picture, or of its category's
    drawing: str  # the default illustration


class IllustratedCard(ActivityCard, Illustration):
    pass


def get_illustrations(
    activities: Sequence[ActivityCard | ActivityBase], *, store: Store
) -> list[Illustration]:
    uploaded = store.news.picture_ids({f"kind/{activity['kind']}" for activity in activities})
    return [
        {
            "picture": activity.get("picture_id") or uploaded.get(f"kind/{activity['kind']}"),
            "drawing": choose_illustration(activity["title"], activity["kind"]),
        }
        for activity in activities
    ]


def add_card_pictures(cards: Sequence[ActivityCard], *, store: Store) -> list[IllustratedCard]:
    pairs = zip(cards, get_illustrations(cards, store=store), strict=True)
    return [{**card, **illustration} for card, illustration in pairs]
