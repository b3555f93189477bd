"""Activity browsing for volunteers: upcoming activity cards, the calendar and district filters."""

from collections import defaultdict
from collections.abc import Iterable, Mapping, Sequence
from datetime import date, datetime, time, timedelta
from typing import TypedDict

from services.activities.context import Context
from services.activities.news.domain import choose_illustration
from services.activities.programme.domain.courses import with_course_availability
from services.activities.programme.domain.records import (
    Activity,
    ActivityBase,
    ActivityView,
    ShiftView,
    counter_id,
)
from services.activities.programme.store.series import series_of
from services.activities.programme.views import shifts_with_counts
from services.activities.store import Store
from shared.storage.mongo import Document

_LOOKAHEAD_WINDOWS = tuple(timedelta(days=days) for days in (5, 40))
_MAX_SCANNED = 200
_MAX_PER_MONTH = 1000


class ActivityCard(TypedDict):
    """An activity in a list, with the times and counts of its next shift."""

    activity_id: str
    title: str
    kind: str
    address: str
    picture_id: str | None
    mode: str
    organisation_id: str
    organisation: str  # its name
    start: datetime
    end: datetime
    places: int  # capacity
    free: int
    waiting: int  # length of the waitlist
    more: int  # other upcoming shifts
    opens_at: datetime | None  # when sign-up opens, if that is still ahead
    closed: bool  # sign-up has closed
    series: str  # id of its weekly series
    weekly: int  # other occurrences in the series


class CalendarEntry(TypedDict):
    activity_id: str
    title: str
    start: datetime


class District(TypedDict):
    organisation_id: str
    name: str


def list_upcoming_cards(*, store: Store, now: datetime, limit: int) -> list[ActivityCard]:
    """Return cards for upcoming activities with a free place, soonest first.

    Looks 5 days ahead, or 40 if that gives too few.
    """
    available: list[ActivityCard] = []
    for window in _LOOKAHEAD_WINDOWS:
        available = _available_cards(store, now, now + window)
        if len(available) >= limit:
            break
    selected = collapse_series(sorted(available, key=lambda entry: entry["start"]))[:limit]
    return _with_organisation_names(selected, store)


def _with_organisation_names(entries: list[ActivityCard], store: Store) -> list[ActivityCard]:
    organisations = store.copies.organisations({entry["organisation_id"] for entry in entries})
    return [
        entry | {"organisation": _organisation_name(organisations, entry["organisation_id"])}
        for entry in entries
    ]


def list_cards_between(
    begin: datetime, end: datetime, *, store: Store, now: datetime, limit: int
) -> list[ActivityCard]:
    """Return cards for activities that start in this period and have a place available."""
    rows = store.programme.list_starting_between(begin, end, _MAX_SCANNED, include_ended=False)
    counters = store.places.get_many(_counter_ids(rows, begin, end))
    items = [
        _card_source(
            row,
            [shift for shift in shifts_with_counts(row, counters) if begin <= shift["start"] < end],
        )
        for row in rows
    ]
    available = [
        entry
        for entry in build_cards(items, now, (begin, end))
        if entry["free"] and not entry["closed"]
    ]
    return _with_organisation_names(collapse_series(available)[:limit], store)


def empty_list_reason(*, store: Store, now: datetime) -> str:
    """Return why no upcoming activity is available: "none" planned, all "full", or "closed"."""
    if not store.programme.kinds(now):
        return "none"
    still_open = [
        entry
        for entry in _cards_starting_before(store, now, now + _LOOKAHEAD_WINDOWS[-1])
        if not entry["closed"]
    ]
    return "full" if still_open else "closed"


def _available_cards(store: Store, now: datetime, until: datetime) -> list[ActivityCard]:
    """Return cards starting before ``until`` that have a free place and are not closed."""
    return [
        entry
        for entry in _cards_starting_before(store, now, until)
        if entry["free"] and not entry["closed"]
    ]


def _cards_starting_before(store: Store, now: datetime, until: datetime) -> list[ActivityCard]:
    """Return cards for all activities starting before ``until``."""
    rows = store.programme.list_starting_between(now, until, _MAX_SCANNED, include_ended=False)
    counters = store.places.get_many(_counter_ids(rows, now, until))
    items = [_card_source(row, shifts_with_counts(row, counters)) for row in rows]
    candidates = (build_card(item, now, now, until) for item in items)
    return [entry for entry in candidates if entry]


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
    items: Iterable[ActivityView], now: datetime, bounds: tuple[datetime, datetime] | None = None
) -> list[ActivityCard]:
    """Build a card for each activity, soonest first.

    Each shows the next shift within ``bounds``, preferring one with a free place.
    """
    since, until = bounds or (now, None)
    candidates = (build_card(item, now, since, until) for item in items)
    return sorted((entry for entry in candidates if entry), key=lambda entry: entry["start"])


def collapse_series(entries: Iterable[ActivityCard]) -> list[ActivityCard]:
    """Reduce each series to its next card, preferring one with a free place.

    ``weekly`` is set to the number of other occurrences.
    """
    groups: dict[str, list[ActivityCard]] = {}
    for entry in entries:
        groups.setdefault(entry["series"], []).append(entry)
    collapsed = []
    for occurrences in groups.values():
        free = [entry for entry in occurrences if entry["free"] and not entry["closed"]]
        collapsed.append((free or occurrences)[0] | {"weekly": len(occurrences) - 1})
    return sorted(collapsed, key=lambda entry: entry["start"])


def build_card(
    item: ActivityView, now: datetime, since: datetime, until: datetime | None = None
) -> ActivityCard | None:
    """Build an activity's card, or return None if it has no upcoming shift.

    Only shifts starting before ``until`` count as open for sign-up.
    """
    active = [
        candidate
        for candidate in with_course_availability(item["shifts"], now)
        if candidate["cancelled"] is None
    ]
    upcoming = [candidate for candidate in active if candidate["end"] > max(since, now)]
    if not upcoming:
        return None
    open_shifts = [
        candidate
        for candidate in upcoming
        if now < candidate["start"] < (until or candidate["end"])
    ]
    available = [
        candidate for candidate in open_shifts if any(role["free"] for role in candidate["roles"])
    ]
    shift = (available or open_shifts or upcoming)[0]
    opens_at = item["opens_at"]
    return {
        "activity_id": item["activity_id"],
        "title": item["title"],
        "kind": item["kind"],
        "address": item["address"],
        "picture_id": item.get("picture_id"),
        "mode": item["mode"],
        "organisation_id": item["organisation_id"],
        "opens_at": opens_at if opens_at is not None and opens_at > now else None,
        "organisation": item.get("organisation", ""),
        "start": shift["start"],
        "end": shift["end"],
        "free": sum(role["free"] for role in shift["roles"]),
        "places": sum(role["places"] for role in shift["roles"]),
        "waiting": sum(role["waiting"] for role in shift["roles"]),
        "more": len(upcoming) - 1,
        "series": series_of(item),
        "weekly": 0,
        "closed": not open_shifts or (item["closes_at"] is not None and item["closes_at"] <= now),
    }


def shifts_by_day(first: date, context: Context) -> dict[date, list[CalendarEntry]]:
    """Return a month's shifts by local day.

    ``first`` is the month's first day. An overnight shift is listed on the day it starts.
    """
    begin = datetime.combine(first, time(), context.zone)
    end = datetime.combine(first_of_next_month(first), time(), context.zone)
    rows = context.store.programme.list_starting_between(
        begin, end, _MAX_PER_MONTH, include_ended=True
    )
    days: dict[date, list[CalendarEntry]] = defaultdict(list)
    for row in rows:
        for shift in row["shifts"]:
            if shift["cancelled"] is None and begin <= shift["start"] < end:
                entry: CalendarEntry = {
                    "activity_id": row["_id"],
                    "title": row["title"],
                    "start": shift["start"],
                }
                days[shift["start"].astimezone(context.zone).date()].append(entry)
    return {day: sorted(days[day], key=lambda item: item["start"]) for day in sorted(days)}


def first_of_next_month(first: date) -> date:
    """Return the first day of the next month."""
    return (first.replace(day=1) + timedelta(days=32)).replace(day=1)


def list_districts(*, store: Store, now: datetime) -> list[District]:
    """Return the districts that have upcoming activities."""
    organisations = store.copies.organisations(store.programme.organisation_ids(now))
    ancestor_ids = {
        key
        for organisation in organisations.values()
        for key in organisation["path"].strip("/").split("/")
    }
    by_id = organisations | store.copies.organisations(ancestor_ids - set(organisations))
    district_ids = {
        _district_id(organisation["path"], by_id) for organisation in organisations.values()
    }
    options: list[District] = [
        {"organisation_id": key, "name": _organisation_name(by_id, key)}
        for key in district_ids
        if key in by_id
    ]
    return sorted(options, key=lambda option: option["name"])


def get_home_district(volunteer_id: str, *, store: Store) -> str | None:
    """Return the id of the volunteer's town, or of their organisation if it is in no town."""
    person = store.people.get(volunteer_id)
    if person is None:
        return None
    path = person["organisation_path"]
    by_id = store.copies.organisations(path.strip("/").split("/"))
    return _district_id(path, by_id)


def _district_id(path: str, by_id: Mapping[str, Document]) -> str:
    """Return the id of the town in an organisation path, or else the path's last id."""
    ids: Sequence[str] = path.strip("/").split("/")
    towns = [key for key in ids if by_id.get(key, {}).get("level") == "town"]
    return towns[0] if towns else ids[-1]


def _organisation_name(organisations: Mapping[str, Document], organisation_id: str) -> str:
    return str(organisations[organisation_id]["name"]) if organisation_id in organisations else ""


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
