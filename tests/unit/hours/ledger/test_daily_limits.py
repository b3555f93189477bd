"""Minutes over the daily limit are held, and summarised for the organisation that approves them."""

from dataclasses import replace
from datetime import date

import pytest

from services.hours.core.ledger.domain.allocation import REACH, allocate, count_all
from services.hours.core.ledger.domain.daily_limits import DailyLimits, build_approval_request
from services.hours.core.ledger.domain.stints import Count, build_stint
from services.hours.core.rules.domain.book import Row, RuleBook
from services.hours.core.rules.domain.values import Rules
from tests.unit.hours.attendances import ORGANISATION, VOLUNTEER, ZONE, at, attendance

MAY_3, MAY_4 = date(2026, 5, 3), date(2026, 5, 4)
PATH = "/city/county/town/"
LIMITS = DailyLimits(Rules(), ZONE)


def stint(start, end, *, shift=None, limits=LIMITS, **more):
    """Build a stint that fills its shift, unless ``shift`` is given."""
    data = attendance(start, end, shift or (start, end), **{"name": start, **more})
    return build_stint(data | {"organisation_path": PATH}, limits.source, ZONE)


def by_id(*stints):
    return {item.attendance_id: item for item in stints}


def counts(*stints, limits=LIMITS):
    counted = count_all(stints, limits)
    return [counted[item.attendance_id] for item in stints]


def credited(*stints):
    """Return the stints as they are once posted under the default rules."""
    pairs = zip(stints, counts(*stints), strict=True)
    return by_id(*(replace(item, count=count) for item, count in pairs))


def approval_request(*stints, limits=LIMITS):
    long_day = allocate(by_id(*stints), {}, limits).long_days[MAY_3]
    return build_approval_request(VOLUNTEER, MAY_3, long_day, limits)


@pytest.mark.parametrize(
    ("end", "expected"), [("16:00", Count(480)), ("16:01", Count(480, held=1, limit=480))]
)
def test_only_minutes_over_the_limit_are_held(end, expected):
    [posting] = allocate(by_id(stint("08:00", end)), {}, LIMITS).postings
    assert posting.counted == expected


def test_limit_is_used_up_in_check_in_order_and_resets_each_day():
    spans = [("20:00", "21:00"), ("06:00", "11:00"), ("12:00", "17:00"), ("32:00", "40:00")]
    assert counts(*(stint(*span) for span in spans)) == [
        Count(0, held=60, limit=480),
        Count(300),
        Count(180, held=120, limit=480),
        Count(480),
    ]


@pytest.mark.parametrize(
    ("approved", "minutes"), [({MAY_3: 540}, 540), ({MAY_3: 300}, 480), ({MAY_4: 540}, 480)]
)
def test_approval_only_raises_the_limit_of_its_own_day(approved, minutes):
    [count] = counts(stint("08:00", "18:00"), limits=replace(LIMITS, approved=approved))
    assert (count.minutes, count.held) == (minutes, 600 - minutes)


def test_volunteer_past_a_later_shifts_lower_limit_loses_no_earlier_minutes():
    """The night shift began on 3 May, before the town lowered its limit."""
    lowered = Row("row", "town", "2026-05-04", {"day_limit": 240}, at("00:00"))
    limits = DailyLimits(RuleBook([lowered], Rules()), ZONE)
    night = stint("24:00", "30:00", shift=("23:00", "30:00"), limits=limits)
    afternoon = stint("38:00", "39:00", limits=limits)
    assert counts(night, afternoon, limits=limits) == [Count(360), Count(0, held=60, limit=240)]


def test_travel_time_that_takes_a_volunteer_over_the_limit_is_held():
    limits = DailyLimits(Rules(travel_minutes=20), ZONE)
    [posting] = allocate(by_id(stint("08:00", "15:50", limits=limits)), {}, limits).postings
    assert posting.counted == Count(480, travel=20, held=10, limit=480)


def test_volunteer_within_the_limit_has_no_long_day():
    changes = by_id(stint("08:00", "12:00"), stint("13:00", "17:00"))
    assert allocate(changes, {}, LIMITS).long_days == {}


def test_recount_after_an_approval_releases_the_held_minutes():
    current = credited(stint("08:00", "18:00"))
    allocation = allocate({}, current, replace(LIMITS, approved={MAY_3: 600}), again=current)
    [posting] = allocation.postings
    assert (posting.counted, posting.requested) == (Count(600), True)
    assert allocation.long_days[MAY_3].held == 0


def test_recount_without_a_change_reports_the_long_day_and_posts_nothing():
    current = credited(stint("08:00", "18:00"), stint("33:00", "34:00"))
    allocation = allocate({}, current, LIMITS, again=current)
    assert (allocation.postings, list(allocation.long_days)) == ([], [MAY_3])


def test_reversal_frees_the_limit_for_a_later_attendance():
    morning, evening = stint("06:00", "11:00"), stint("12:00", "17:00")
    allocation = allocate({morning.attendance_id: None}, credited(morning, evening), LIMITS)
    assert [(item.counted, item.requested) for item in allocation.postings] == [
        (Count(0), True),
        (Count(300), False),
    ]
    assert (allocation.long_days[MAY_3].minutes, allocation.long_days[MAY_3].held) == (300, 0)


@pytest.mark.parametrize("direction", [-1, 1])
@pytest.mark.parametrize(("extra", "reposted"), [(-1, True), (0, True), (1, False)])
def test_change_reposts_only_stints_within_four_days(direction, extra, reposted):
    """Distant stints are loaded without all their neighbours, so their new count may be wrong."""
    assert REACH == 4 * 24 * 60
    minute = f"09:{30 + direction * extra}"
    stale = replace(stint(minute, "11:00", day=4 * direction), count=Count(1))
    allocation = allocate(by_id(stint("09:30", "10:00", name="new")), by_id(stale), LIMITS)
    assert (stale.attendance_id in {item.attendance_id for item in allocation.postings}) is reposted


def test_travel_time_is_added_once_per_shift():
    limits = DailyLimits(Rules(travel_minutes=20), ZONE)
    shift = {"shift": ("09:00", "12:00"), "shift_id": "s", "limits": limits}
    visits = [stint("09:00", "10:00", **shift), stint("11:00", "12:00", **shift)]
    assert counts(*visits, limits=limits) == [Count(80, travel=20), Count(60)]
    [posting] = allocate(by_id(visits[0]), {}, limits).postings
    assert (posting.counted, posting.requested) == (Count(80, travel=20), True)


@pytest.mark.parametrize(("end", "minutes"), [("09:59", 0), ("10:00", 60)])
def test_minimum_share_is_met_to_the_minute(end, minutes):
    limits = DailyLimits(Rules(minimum_share=50), ZONE)
    visit = stint("09:00", end, shift=("09:00", "11:00"), limits=limits)
    assert counts(visit, limits=limits) == [Count(minutes, short=not minutes)]


def test_approval_request_summarises_the_day_without_void_stints():
    morning = stint("06:00", "11:00", recorded_by="organiser")
    evening = stint("12:00", "17:00")
    evening.record["evidence"] = {"approved_by": "approver"}
    ignored = [stint("18:00", "19:00", void=True, recorded_by="other"), stint("33:00", "34:00")]
    common = {
        "activity_title": "敬老院陪伴",
        "organisation_id": ORGANISATION,
        "organisation_path": PATH,
    }
    assert approval_request(morning, evening, *ignored) == {
        "volunteer_id": VOLUNTEER,
        "date": "2026-05-03",
        "minutes": 480,
        "held": 120,
        "stage": 1,
        "ceiling": 720,
        "path": "/city/county/",
        "claims": [
            {**common, "attendance_id": morning.attendance_id, "minutes": 300, "held": 0},
            {**common, "attendance_id": evening.attendance_id, "minutes": 180, "held": 120},
        ],
        "recorded_by": ["approver", "organiser"],
    }


def test_more_than_twelve_hours_go_to_the_second_level():
    limits = replace(LIMITS, approved={MAY_3: 720})
    request = approval_request(stint("06:00", "20:00"), limits=limits)
    assert (request["stage"], request["ceiling"], request["path"]) == (2, 1440, "/city/")


def test_day_changes_at_local_midnight():
    assert [LIMITS.day_at(at(time)) for time in ("23:59", "24:00")] == [MAY_3, MAY_4]


def test_a_limit_above_the_parents_ceiling_sends_the_excess_to_the_level_above():
    limits = DailyLimits(Rules(day_limit=780), ZONE)
    request = approval_request(stint("06:00", "20:00", limits=limits), limits=limits)
    assert (request["minutes"], request["held"]) == (780, 60)
    assert (request["stage"], request["ceiling"], request["path"]) == (2, 24 * 60, "/city/")
