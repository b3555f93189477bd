"""A duty's earlier days keep the settings that they had."""

from datetime import date, timedelta

from services.activities.staffing.duties.domain.periods import change_from, settings_on


def test_the_first_days_keep_their_settings_after_years_of_edits() -> None:
    days = [date(2026, 1, 5) + timedelta(weeks=week) for week in range(110)]
    duty = {"starts_on": days[0].isoformat(), "title": days[0].isoformat()}
    for day in days[1:]:
        duty = change_from(duty, day, lambda old, day=day: old | {"title": day.isoformat()})
    assert [settings_on(duty, day)["title"] for day in days] == [day.isoformat() for day in days]
