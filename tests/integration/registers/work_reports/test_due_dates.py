"""The start page links to the report from two weeks before it is due.

USUAL holds the due dates (month-day) of the half-year and the annual report. ``DueReport`` is
(year, half, due date), where half is None for the annual report.
"""

from datetime import UTC, date, datetime
from typing import Any

import pytest
from environs import EnvValidationError
from flask import Flask

from services.registers.reporting.work_reports.domain.outline import DueReport, due_on
from services.registers.settings import read
from tests.integration.registers.work_reports.api_helpers import organisation_tree
from tests.support.gathering import list_task_titles, open_tasks
from tests.support.settable_clock import SettableClock
from tests.unit.registers.sample_events import TOWN_PATH

__all__ = ["organisation_tree"]
USUAL = ("07-10", "01-10")


@pytest.mark.parametrize(
    ("today", "days", "due"),
    [
        ("2026-06-25", USUAL, None),
        ("2026-06-26", USUAL, DueReport(2026, 1, date(2026, 7, 10))),
        ("2026-08-09", USUAL, DueReport(2026, 1, date(2026, 7, 10))),
        ("2026-08-10", USUAL, None),
        ("2026-12-28", USUAL, DueReport(2026, None, date(2027, 1, 10))),
        ("2027-01-20", USUAL, DueReport(2026, None, date(2027, 1, 10))),
        ("2026-12-20", ("06-30", "12-20"), DueReport(2026, None, date(2026, 12, 20))),
        ("2027-01-19", ("06-30", "12-20"), DueReport(2026, None, date(2026, 12, 20))),
        ("2027-01-20", ("06-30", "12-20"), None),
    ],
)
def test_report_is_due_from_two_weeks_before_until_a_month_after_its_date(
    today: str, days: tuple[str, str], due: DueReport | None
) -> None:
    assert due_on(date.fromisoformat(today), days) == due


def test_start_page_lists_the_report_until_it_is_submitted(
    app: Flask, visitor: Any, clock: SettableClock
) -> None:
    browser = visitor(app, "0" * 24, [("coordinator", TOWN_PATH)])
    clock.now = datetime(2026, 6, 1, 4, tzinfo=UTC)
    assert not list_task_titles(browser, "registers")
    clock.now = datetime(2026, 7, 1, 4, tzinfo=UTC)
    part = open_tasks(browser, "registers")
    assert "2026年上半年工作总结待报送" in part.text
    page = part.click("办理")
    send = next(
        form
        for form in page.forms.values()
        if "form" in form.fields and form["form"].value == "send"
    )
    send.submit().follow()
    assert not list_task_titles(browser, "registers")


def test_no_report_is_asked_for_a_period_without_records(
    app: Flask, visitor: Any, clock: SettableClock
) -> None:
    clock.now = datetime(2025, 7, 1, 4, tzinfo=UTC)
    assert not list_task_titles(visitor(app, "0" * 24, [("coordinator", TOWN_PATH)]), "registers")


def test_report_days_setting_needs_two_valid_dates(monkeypatch: pytest.MonkeyPatch) -> None:
    for wrong in ("07-10", "07-32,01-10", "July,January"):
        monkeypatch.setenv("REPORT_DAYS", wrong)
        with pytest.raises(EnvValidationError, match="must be two dates"):
            read()
    monkeypatch.setenv("REPORT_DAYS", "06-30,12-20")
    assert read().report_days == ("06-30", "12-20")
