"""The example data is translated and plausible on whatever day it is created.

The example is the fictional county that a first `kindhours run` creates, with dates relative to
that day. ``DAYS`` covers four years of possible start days. A duty is the shift that is under way
at the start. The plan is the office's annual work plan, whose items' weights total 100. The default
report is the work report for the period that its page offers first.
"""

import ast
import re
from dataclasses import asdict
from datetime import date, timedelta
from pathlib import Path

import click
import pytest

from deploy.county import actions
from deploy.example import county, programme
from deploy.example.duty import month_to_confirm
from deploy.example.early_history import early_activities
from deploy.example.language import choose_language, translate
from deploy.example.office_work import last_reported_day
from deploy.example.planning import plan_items
from deploy.example.talks import annual_events
from services.activities.core.programme.domain.payloads import summary_excerpt
from services.registers.core.figures.domain.figures import period_of
from services.registers.planning.plans.domain import pro_rata_goal
from services.registers.reporting.work_reports.pages.routes import default_period
from shared.time.dates import year_in_review

DAYS = [date(2026, 1, 1) + timedelta(days=days) for days in range(4 * 365 + 1)]


@pytest.mark.parametrize(
    ("environment", "language"),
    [
        ({}, "en"),
        ({"LANG": "de_DE.UTF-8"}, "en"),
        ({"LANG": "zh_CN.UTF-8", "LC_ALL": ""}, "zh"),
        ({"LANG": "zh_CN.UTF-8", "LC_ALL": "C"}, "en"),
        ({"LANG": "zh_CN.UTF-8", "EXAMPLE_LANGUAGE": "en"}, "en"),
        ({"EXAMPLE_LANGUAGE": "zh"}, "zh"),
    ],
)
def test_language_follows_the_setting_then_the_locale(environment, language):
    assert choose_language(environment) == language


def test_unknown_language_is_refused():
    with pytest.raises(click.ClickException, match="zh or en"):
        choose_language({"EXAMPLE_LANGUAGE": "fr"})


def test_everything_has_a_translation():
    texts = {
        translate(node.value, "en")
        for source in (*Path(county.__file__).parent.glob("*.py"), Path(actions.__file__))
        if source.name != "paper_records.py"  # its texts are the headings of imported files
        for node in ast.walk(ast.parse(source.read_text()))
        if isinstance(node, ast.Constant) and isinstance(node.value, str)
    }
    texts |= {translate(text, "en") for text in ("往年活动.csv", "往年服务时长.csv", "纸质台账")}
    assert [text for text in texts if re.search("[一-鿿]", text)] == []


def test_a_shift_is_under_way_at_every_hour_and_none_starts_in_the_small_hours():
    for hour in range(24):
        duty = programme.duty_at(hour)
        start = duty.day * 24 + duty.hour
        assert start <= hour <= start + duty.hours - 2
        assert 6 <= duty.hour <= 22


def test_the_volunteer_never_has_an_evening_shift_after_a_full_saturday():
    """Whatever the weekday, the sample volunteer's two evenings avoid the Saturday activities."""
    for today in (date(2028, 1, day) for day in range(1, 8)):
        evenings = {
            script.day
            for script in programme.past(today)
            if script.title in programme.VOLUNTEER_EVENINGS
        }
        assert len(evenings - {script.day for script in programme.saturdays(today)}) == 2


def test_the_duty_begins_within_the_busy_months_on_every_day():
    assert min((month_to_confirm(today) - today).days for today in DAYS) > programme.FIRST_DAY + 1


def test_every_month_of_both_compared_years_has_an_activity():
    for today in DAYS[::3]:
        early = [activity.script for activity in early_activities(today)]
        days = [today + timedelta(days=script.day) for script in (*early, *programme.PAST)]
        months = {day.year * 12 + day.month for day in days}
        assert days[0].replace(day=1) == date(year_in_review(today) - 1, 1, 1)
        assert months == set(range(min(months), max(months) + 1))
        assert early[-1].day < programme.FIRST_DAY


def test_newcomers_join_at_intakes_and_the_demo_volunteer_is_left_out():
    for today in DAYS[::10]:
        seen = set()
        for script, names, is_intake in early_activities(today):
            assert len({*names}) == script.sign_ups <= script.places
            assert bool({*names[script.absent :]} - seen) == is_intake
            assert not {*names} & {"volunteer", county.ORGANISERS[script.host]}
            assert not {*names} & seen & {*county.ONE_TIME_NAMES}
            seen |= {*names}


def test_every_branch_has_hours_to_import_and_nobodys_hours_are_left_out():
    members = [county.list_members(branch) for branch in county.BRANCHES]
    for today in DAYS[::10]:
        on_paper = [month for month in early_activities(today) if not month.is_intake]
        names = {name for month in on_paper for name in month.present}
        counts = [len(names & branch) for branch in members]
        assert min(counts) > 0
        assert sum(counts) == len(names)


def test_four_upcoming_shifts_are_short_and_one_has_a_waitlist():
    short = [
        script.day
        for script in (*programme.UPCOMING, programme.MEALS, programme.DUTY)
        if script.has_selection or script.sign_ups < (script.minimum or script.places)
    ]
    assert len(short) == 4
    assert sum(script.sign_ups > script.places for script in programme.UPCOMING) == 1


def test_every_town_has_a_shift_this_week_whatever_the_weekday():
    for today in DAYS[:7]:
        shifts = [(row.host, row.day) for row in (*programme.past(today), *programme.UPCOMING)]
        shifts += [(script.host, day) for script, days in programme.REPEATED for day in days]
        busy = {unit for unit, day in shifts if 0 <= today.weekday() + day < 7}
        assert busy >= {county.TOWN, county.STONE, county.WILLOW}


def test_the_plan_is_roughly_on_schedule_on_every_day():
    for today in DAYS:
        items = plan_items(today)
        assert sum(item.weight for item in items if item.year == today.year) == 100
        for year in {item.year for item in items}:  # other kinds count towards this item
            assert any((item.year, item.kind) == (year, "大型活动") for item in items)
        for item in items:
            assert item.first_month <= item.last_month
            for target in item.targets.values():
                assert pro_rata_goal(asdict(item), target.goal, today) - target.reached <= 2
                assert target.reached <= target.goal * 1.2


def test_the_default_report_has_twelve_annual_events_on_every_day():
    for today in DAYS:
        year, _ = default_period(today)
        held = {today + timedelta(days=row.day): row.summary for row in annual_events(today)}
        assert max(held) < today
        quoted = [text for day, text in held.items() if day.year == year and day.month <= 6]
        assert len(quoted) == sum(day.year == year - 1 for day in held) == 12
        assert [*map(summary_excerpt, quoted)] == quoted


def test_the_entered_figures_fall_into_the_default_report_on_every_day():
    for today in DAYS:
        period = period_of(*default_period(today)).until(today.isoformat())
        assert period.first <= last_reported_day(today).isoformat() <= period.last
