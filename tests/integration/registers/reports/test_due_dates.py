"""Two weeks before an office hands its report in, its start page names the draft."""

from datetime import UTC, date, datetime
from typing import Any

import pytest
from environs import EnvValidationError
from flask import Flask

from services.registers.reports.domain.outline import DueReport, due_on
from services.registers.settings import read
from tests.conftest import SettableClock
from tests.integration.registers.reports.test_api import tree
from tests.unit.registers.sample_events import ABOVE

__all__ = ["tree"]
PART = "/registers/parts/office"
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
    ],
)
def test_when(today: str, days: tuple[str, str], due: DueReport | None) -> None:
    assert due_on(date.fromisoformat(today), days) == due


def test_the_start_page_names_it_until_it_is_sent(
    app: Flask, visitor: Any, clock: SettableClock
) -> None:
    her = visitor(app, "0" * 24, [("coordinator", ABOVE)])
    clock.now = datetime(2026, 6, 1, 4, tzinfo=UTC)
    assert not her.get(PART).text
    clock.now = datetime(2026, 7, 1, 4, tzinfo=UTC)
    part = her.get(PART)
    assert "2026年上半年工作总结待报送" in part.text
    page = part.click("处理")
    send = next(
        one for one in page.forms.values() if "form" in one.fields and one["form"].value == "send"
    )
    send.submit().follow()
    assert not her.get(PART).text


def test_days_that_are_none(monkeypatch: pytest.MonkeyPatch) -> None:
    for wrong in ("07-10", "07-32,01-10", "July,January"):
        monkeypatch.setenv("REPORT_DAYS", wrong)
        with pytest.raises(EnvValidationError, match="must be two dates"):
            read()
    monkeypatch.setenv("REPORT_DAYS", "06-30,12-20")
    assert read().report_days == ("06-30", "12-20")
