"""The facts that a bulletin states about an activity. An unknown fact is empty or zero.

A bulletin (简报) is an office's report on activities. A duty (值班) repeats on set weekdays, and
each of its days is an activity with a ``duty_id``, which is also its ``series``. An imported
activity may have no shifts, and ``head_counts`` ({start, count}) instead of sign-ups.
"""

from collections import Counter
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import datetime, time, timedelta, tzinfo

from services.activities.core.programme.domain.courses import lessons
from services.activities.core.programme.domain.held_dates import get_held_dates
from services.activities.core.programme.domain.records import Activity, Shift
from services.activities.core.programme.domain.role_credits import (
    SERVICE,
    TRAINING,
    get_credit_type,
)
from services.activities.core.programme.domain.validation import span
from services.activities.core.sign_ups.domain.intervals import list_valid_intervals
from services.activities.core.sign_ups.domain.records import SignUp
from shared.contracts.activity_fields import CLASS, is_withheld

_NO_LOCATION = frozenset(("无", "待定", "另行通知", "不详", "见通知", "-", "—", "/", "tbd", "tba"))
# (name, earliest start, latest end). The first that holds the whole activity wins: 9:00 to 12:30 is
# a morning, and 9:00 to 15:00 has no name.
_DAY_PARTS = (
    ("morning", time(5), time(12, 30)),
    ("afternoon", time(12), time(18, 30)),
    ("evening", time(17, 30), time.max),
)
_INSTANT = timedelta(seconds=1)  # taken off an end, so that midnight belongs to the day before


@dataclass(frozen=True, slots=True)
class Turnout:
    """The people who took part, and what they achieved."""

    volunteer_ids: frozenset[str] = frozenset()
    head_count: int = 0  # attendances that an imported register gives without names
    learner_ids: frozenset[str] = frozenset()
    minutes: int = 0  # credited by the ledger
    uncredited: int = 0  # volunteers with attendance that it has not credited yet
    guests: int = 0  # members of the public who were reached
    goods: Mapping[str, int] = field(default_factory=dict)
    fen: int = 0  # money, in hundredths of a yuan
    unnamed_learners: int = 0  # the people reached by a class; not among ``guests``

    @property
    def learners(self) -> int:
        return len(self.learner_ids) + self.unnamed_learners


@dataclass(frozen=True, slots=True)
class Volunteers:
    """A description of the volunteers. ``villages`` is empty unless each has one."""

    are_women: bool = False
    villages: Sequence[str] = ()


@dataclass(frozen=True, slots=True)
class Occasion:
    """The name, hosts, time and location of an activity, or of several dates of one."""

    title: str
    host: str
    dates: Sequence[str] = ()  # sorted ISO days, or months or years if no more is known
    is_range: bool = False  # only the first and the last date are known
    day_part: str = ""
    location: str = ""
    co_hosts: Sequence[str] = ()
    lessons: int = 0
    is_duty: bool = False
    is_training: bool = False


def list_held_shifts(activity: Activity, now: datetime) -> list[Shift]:
    shifts = activity["shifts"]
    return [shift for shift in shifts if shift["cancelled"] is None and shift["end"] <= now]


def is_reportable(activity: Activity, now: datetime) -> bool:
    """Return whether the activity, or at least one of its shifts, has taken place."""
    if activity["status"] == "published":
        return bool(list_held_shifts(activity, now))
    return activity["status"] in ("ended", "closed")


def limit_to_month(activity: Activity, month: str, zone: tzinfo) -> Activity | None:
    """Return the activity with only the shifts of a month (YYYY-MM), or None if it has none.

    If it also has shifts in other months, its results are left out, because this month's share of
    them is not known. ``results`` is then {}, by which ``Subject.is_limited`` recognises this case.
    """

    def is_within(start: datetime) -> bool:
        return f"{start.astimezone(zone):%Y-%m}" == month

    planned = [shift for shift in activity["shifts"] if shift["cancelled"] is None]
    shifts = [shift for shift in planned if is_within(shift["start"])]
    if shifts == planned:
        return activity
    if not shifts:
        return None
    counts = [row for row in activity.get("head_counts", ()) if is_within(row["start"])]
    return {**activity, **span(shifts), "shifts": shifts, "head_counts": counts, "results": {}}


def has_attended(sign_up: SignUp) -> bool:
    return bool(sign_up["open"]) or any(not interval["void"] for interval in sign_up["intervals"])


def group_dates(activities: Iterable[Activity]) -> list[list[Activity]]:
    """Put the days of a duty, and the like dates of a weekly series, together; earliest first."""
    groups: dict[tuple[str, ...], list[Activity]] = {}
    for activity in sorted(activities, key=lambda row: (str(row["starts_at"]), row["_id"])):
        # A duty stays one group if it is renamed, but a series is split by title.
        title = "" if "duty_id" in activity else activity["title"]
        key = (activity.get("series") or activity["_id"], title, activity["organisation_id"])
        groups.setdefault(key, []).append(activity)
    return [*groups.values()]


def describe_occasion(
    activities: Sequence[Activity], host: str, now: datetime, zone: tzinfo
) -> Occasion:
    """State only what holds for all the dates. A shelter has neither a location nor co-hosts."""
    first = activities[0]
    shifts = [shift for activity in activities for shift in list_held_shifts(activity, now)]
    # The first and last day, month or year of an imported activity without times; otherwise None.
    untimed = get_held_dates(first, zone)
    addresses = {activity["address"].strip() for activity in activities}
    # An activity "is withheld" if it is held at a shelter, whose location is secret.
    is_secret = any(map(is_withheld, activities))
    has_location = len(addresses) == 1 and first["address"].strip().casefold() not in _NO_LOCATION
    co_hosts = [
        name
        for name in first.get("co_hosts", ())
        if name != host and all(name in activity.get("co_hosts", ()) for activity in activities)
    ]
    return Occasion(
        title=Counter(activity["title"] for activity in activities).most_common(1)[0][0],
        host=host,
        dates=sorted({*untimed}) if untimed else _list_days(shifts, zone),
        is_range=bool(untimed),
        day_part=first.get("day_part", "") if untimed else _find_day_part(shifts, zone),
        location=first["address"].strip() if has_location and not is_secret else "",
        co_hosts=[] if is_secret else co_hosts,
        lessons=sum(shift["end"] <= now for row in activities for shift in lessons(row)),
        is_duty="duty_id" in first,
        is_training=_is_class(first),
    )


def _is_class(activity: Activity) -> bool:
    return activity.get("nature") == CLASS


def _list_days(shifts: Sequence[Shift], zone: tzinfo) -> list[str]:
    moments = (moment for shift in shifts for moment in (shift["start"], shift["end"] - _INSTANT))
    return sorted({moment.astimezone(zone).date().isoformat() for moment in moments})


def _find_day_part(shifts: Sequence[Shift], zone: tzinfo) -> str:
    if len(_list_days(shifts, zone)) != 1:
        return ""
    start = min(shift["start"] for shift in shifts).astimezone(zone).time()
    end = (max(shift["end"] for shift in shifts) - _INSTANT).astimezone(zone).time()
    return next((name for name, opens, closes in _DAY_PARTS if opens <= start and end < closes), "")


def count_turnout(activities: Sequence[Activity], sign_ups: Iterable[SignUp]) -> Turnout:
    """Count each person once. A role that earns nothing makes nobody a volunteer or a learner."""
    shift_ids = {shift["shift_id"] for activity in activities for shift in activity["shifts"]}
    attended = [row for row in sign_ups if row["shift_id"] in shift_ids and has_attended(row)]
    served = [row for row in attended if get_credit_type(row) == SERVICE]
    learned = [row for row in attended if get_credit_type(row) == TRAINING]
    minutes, uncredited_ids = _sum_credits(served)
    results = [activity.get("results") or {} for activity in activities]
    unnamed_learners = sum(
        result.get("guests", 0)
        for activity, result in zip(activities, results, strict=True)
        if _is_class(activity)
    )
    goods: Counter[str] = Counter()
    for result in results:
        goods.update(result.get("goods", {}))
    return Turnout(
        volunteer_ids=frozenset(row["volunteer_id"] for row in served),
        head_count=_count_heads(activities, served),
        learner_ids=frozenset(row["volunteer_id"] for row in learned),
        minutes=minutes,
        uncredited=len(uncredited_ids),
        guests=sum(result.get("guests", 0) for result in results) - unnamed_learners,
        unnamed_learners=unnamed_learners,
        goods=+goods,  # a Counter's unary plus keeps only the positive counts
        fen=sum(result.get("fen", 0) for result in results),
    )


def without_totals_of_one(total: Turnout, parts: Sequence[Turnout]) -> Turnout:
    """Keep the figures to which several parts contribute. Any other is stated with its part.

    >>> without_totals_of_one(Turnout(guests=40), [Turnout(guests=40), Turnout()]).guests
    0
    """

    def is_sum(values: Iterable[object]) -> bool:
        return sum(map(bool, values)) > 1

    if not is_sum(part.volunteer_ids or part.head_count for part in parts):
        total = replace(total, volunteer_ids=frozenset(), head_count=0)
    if not is_sum(part.learners for part in parts):
        total = replace(total, learner_ids=frozenset(), unnamed_learners=0)
    return replace(
        total,
        minutes=total.minutes if is_sum(part.minutes for part in parts) else 0,
        guests=total.guests if is_sum(part.guests for part in parts) else 0,
        fen=total.fen if is_sum(part.fen for part in parts) else 0,
        goods={
            name: count
            for name, count in total.goods.items()
            if is_sum(name in part.goods for part in parts)
        },
    )


def _sum_credits(served: Sequence[SignUp]) -> tuple[int, set[str]]:
    """Return the credited minutes, and the ids of the volunteers who still await a credit."""
    minutes = 0
    uncredited_ids = {row["volunteer_id"] for row in served if row["open"]}
    for row in served:
        for interval in list_valid_intervals(row):
            if "credited" in interval:
                minutes += interval["credited"]
            else:
                uncredited_ids.add(row["volunteer_id"])
    return minutes, uncredited_ids


def _count_heads(activities: Sequence[Activity], served: Sequence[SignUp]) -> int:
    """Return the total of attendances if some have no names, and otherwise 0.

    An imported activity with "20 volunteers" and another with 5 named ones give 25. An activity's
    imported count is ignored once it has named attendance, so that nobody counts twice.
    """
    ids_with_names = {row["activity_id"] for row in served}
    unnamed = 0
    for activity in activities:
        if activity["_id"] not in ids_with_names:
            unnamed += sum(row["count"] for row in activity.get("head_counts", ()))
    return unnamed + len(served) if unnamed else 0
