"""Activity browsing for volunteers: upcoming activity cards, the calendar and district filters.

``store.copies`` holds replicas of other services' records; venues are among its "cases". An
organisation's path lists the ids from the top, as in "/city/county/town/". A shift's ``cancelled``
is the reason or None. A "counter" has the numbers of places and sign-ups of one role in one shift.
"""

from collections import defaultdict
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from datetime import date, datetime, time, timedelta
from functools import partial
from itertools import pairwise
from typing import Literal, NamedTuple, TypedDict, cast, get_args

from services.activities.context import Context
from services.activities.news.domain import choose_illustration
from services.activities.programme.domain.case_links import join_location
from services.activities.programme.domain.courses import with_course_availability
from services.activities.programme.domain.records import (
    Activity,
    ActivityBase,
    ActivityView,
    Shift,
    ShiftBase,
    ShiftView,
    counter_id,
)
from services.activities.programme.store.series import series_of
from services.activities.programme.views import shifts_with_counts
from services.activities.replicas.domain import VolunteerReplica
from services.activities.settings import ActivitySettings
from services.activities.sign_ups.domain.eligibility import Requirements
from services.activities.sign_ups.domain.records import SignUp
from services.activities.sign_ups.domain.rules import ACTIVE_STATUSES
from services.activities.store import Store
from shared.language.english import agree
from shared.pages.words import clock, day, on_day, t, weekday_name, when, zone
from shared.refusal import Refusal
from shared.replicas.records import OrganisationReplica

_LOOKAHEAD_WINDOWS = tuple(timedelta(days=days) for days in (5, 40))
_MAX_SCANNED = 200
_MAX_PER_MONTH = 1000
_MAX_OWN_SIGN_UPS = 200
_RECENT = timedelta(days=2)  # covers a night shift that ended today

Availability = Literal["open", "full", "not_yet", "booked", "clash", "ineligible", "closed"]
"""A viewer's chance of joining an activity, in the order in which lists show them."""
_RANKS = {name: rank for rank, name in enumerate(get_args(Availability))}


@dataclass(frozen=True, slots=True)
class Viewer:
    """The person who browses. ``person`` is None for a visitor, and until the replica arrives."""

    settings: ActivitySettings
    person: VolunteerReplica | None = None
    sign_ups: Sequence[SignUp] = ()  # recent and coming, soonest first
    dissolved_teams: frozenset[str] = frozenset()

    def find_refusal(self, activity: ActivityBase, shift: ShiftBase) -> Refusal | None:
        """Return the requirement that keeps the viewer from signing up for the shift, if any."""
        if self.person is None:
            return None
        zone = self.settings.zone
        youngest = self.settings.youngest_age
        requirements = Requirements(cast(Activity, activity), zone, youngest, self.dissolved_teams)
        return requirements.find_refusal(self.person, shift)

    def has_booked(self, shift: ShiftBase) -> bool:
        return any(
            row["shift_id"] == shift["shift_id"] and row["status"] in ACTIVE_STATUSES
            for row in self.sign_ups
        )

    def is_busy_during(self, shift: ShiftBase) -> bool:
        # ``busy`` lists the times of her accepted sign-ups in all activities.
        busy = self.person["busy"] if self.person else ()
        return any(row["start"] < shift["end"] and shift["start"] < row["end"] for row in busy)


def load_viewer(volunteer_id: str | None, context: Context, now: datetime) -> Viewer:
    if volunteer_id is None:
        return Viewer(context.settings)
    store = context.store
    person = store.people.get(volunteer_id)
    teams = store.copies.teams(person["team_ids"]) if person and person["team_ids"] else {}
    return Viewer(
        context.settings,
        person,
        store.own_sign_ups.list_since(volunteer_id, now - _RECENT, _MAX_OWN_SIGN_UPS),
        frozenset(key for key, team in teams.items() if team["status"] != "active"),
    )


class ActivityCard(TypedDict):
    """An activity in a list, with the times and counts of its next shift."""

    activity_id: str
    title: str
    kind: str
    address: str
    place_id: str | None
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


class CalendarEntry(TypedDict):
    activity_id: str
    title: str
    start: datetime


class District(TypedDict):
    organisation_id: str
    name: str


def list_upcoming_cards(
    viewer: Viewer, *, store: Store, now: datetime, limit: int
) -> list[ActivityCard]:
    """Return cards of upcoming activities, without those that are closed or already booked.

    Looks 5 days ahead, or 40 if the viewer can join too few.
    """
    cards: list[ActivityCard] = []
    for window in _LOOKAHEAD_WINDOWS:
        until = now + window
        rows = _list_starting(viewer, now, until, store)
        counters = store.places.get_many(_counter_ids(rows, now, until))
        items = [_card_source(row, shifts_with_counts(row, counters)) for row in rows]
        cards = build_cards(items, viewer, now, (now, until))
        if sum(card["availability"] == "open" for card in cards) >= limit:
            break
    return [card for card in cards if card["availability"] not in ("booked", "closed")][:limit]


def _list_starting(viewer: Viewer, now: datetime, until: datetime, store: Store) -> list[Activity]:
    """Return the period's first activities. If there are too many, prefer the viewer's county."""
    find = partial(store.programme.list_starting_between, now, until, _MAX_SCANNED)
    rows = find(include_ended=False)
    if len(rows) < _MAX_SCANNED or viewer.person is None:
        return rows
    homes = store.copies.organisations(viewer.person["organisation_path"].strip("/").split("/"))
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
    availability, shift = min(
        ((_availability(item, shift, viewer, now), shift) for shift in in_period or upcoming[:1]),
        key=lambda pair: _RANKS[pair[0]],
    )
    return {
        "activity_id": item["activity_id"],
        "title": item["title"],
        "kind": item["kind"],
        "address": item["address"],
        "place_id": item.get("place_id"),
        "picture_id": item.get("picture_id"),
        "opens_at": item["opens_at"],
        "start": shift["start"],
        "end": shift["end"],
        "availability": availability,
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


class CalendarMonth(NamedTuple):
    days: dict[date, list[CalendarEntry]]
    unlisted: list[date]  # the rest of a month that has too many activities


def shifts_by_day(first: date, context: Context) -> CalendarMonth:
    """Return a month's shifts by local day.

    ``first`` is the month's first day. An overnight shift is listed on the day it starts.
    """
    begin = datetime.combine(first, time(), context.zone)
    end = datetime.combine(first_of_next_month(first), time(), context.zone)
    rows = context.store.programme.list_starting_between(
        begin, end, _MAX_PER_MONTH + 1, include_ended=True
    )
    unlisted: list[date] = []
    if len(rows) > _MAX_PER_MONTH:
        # The rows come by shift start, so the month is complete only before the day of the last
        # row. That day and the later ones are reported as unlisted, and not shown in part.
        starts = (shift["start"] for shift in rows[-1]["shifts"] if shift["start"] >= begin)
        cut = min(starts).astimezone(context.zone).date()
        unlisted = [cut + timedelta(days=count) for count in range((end.date() - cut).days)]
        end = datetime.combine(cut, time(), context.zone)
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
    listed = {day: sorted(days[day], key=lambda item: item["start"]) for day in sorted(days)}
    return CalendarMonth(listed, unlisted)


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


def _district_id(path: str, by_id: Mapping[str, OrganisationReplica]) -> str:
    """Return the id of the town in an organisation path, or else the path's last id."""
    ids: Sequence[str] = path.strip("/").split("/")
    towns = [key for key in ids if by_id.get(key, {}).get("level") == "town"]
    return towns[0] if towns else ids[-1]


def _organisation_name(
    organisations: Mapping[str, OrganisationReplica], organisation_id: str
) -> str:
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


def add_venue_names(cards: Sequence[ActivityCard], *, store: Store) -> list[ActivityCard]:
    place_ids = {card["place_id"] for card in cards if card["place_id"]}
    venues = store.copies.cases(place_ids) if place_ids else {}
    return [
        card | {"address": join_location(venues.get(card["place_id"] or ""), card["address"])}
        for card in cards
    ]


def add_card_pictures(cards: Sequence[ActivityCard], *, store: Store) -> list[IllustratedCard]:
    pairs = zip(cards, get_illustrations(cards, store=store), strict=True)
    return [{**card, **illustration} for card, illustration in pairs]


class Dates(NamedTuple):
    """An activity's next shift and the pattern of the later ones, as text. Either may be empty."""

    next: str
    pattern: str


def describe_dates(activity: Activity, *, store: Store, now: datetime) -> Dates:
    """Describe the coming shifts of a published activity and of the later dates in its series."""
    shifts = list_coming_shifts(activity, now)
    if not shifts:
        return Dates("", "")
    start = shifts[0]["start"]
    end = shifts[0]["end"]
    for other in store.series.list_activities(series_of(activity), start):
        if other["_id"] != activity["_id"]:
            shifts += list_coming_shifts(other, now)
    until = clock(end) if day(start) == day(end) else when(end)
    return Dates(f"{when(start)}–{until}", _describe_pattern(shifts))


def list_coming_shifts(activity: Activity, now: datetime) -> list[Shift]:
    """Return a published activity's shifts that are neither over nor cancelled, soonest first."""
    shifts = activity["shifts"] if activity["status"] == "published" else []
    coming = (shift for shift in shifts if shift["cancelled"] is None and shift["end"] > now)
    return sorted(coming, key=lambda shift: shift["start"])


def _describe_pattern(shifts: Sequence[ShiftBase]) -> str:
    """Say "every" only if no week or day is left out."""
    days = sorted({shift["start"].astimezone(zone()).date() for shift in shifts})
    gaps = {(later - earlier).days for earlier, later in pairwise(days)}
    more = len(shifts) - 1
    last = on_day(days[-1])
    weekday = weekday_name(days[0])
    if gaps == {7}:
        return t(f"每{weekday}，至 {last}", f"Every {weekday} until {last}")
    if gaps == {1}:
        return t(f"每天，至 {last}", f"Every day until {last}")
    others = agree("%d more shift[s]", more) % more
    if gaps:
        return t(f"另有 {more} 场，至 {last}", f"{others} until {last}")
    return t(f"当天另有 {more} 场", f"{others} that day") if more else ""
