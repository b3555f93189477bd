"""The sentence that sums up an action on several weeks of a series."""

from services.activities.core.publishing.operations.series import WeekOutcome
from services.activities.core.publishing.pages.series import summarise_weeks


def test_week_that_already_exists_has_not_failed() -> None:
    weeks = [WeekOutcome(None, status, None) for status in ("done", "repeated", "refused")]
    _, english = summarise_weeks(weeks)
    assert english == "1 date (1 failed; check each date)"
