"""The choices of the period picker."""

from datetime import date

import pytest

from shared.pages import words
from shared.pages.periods import list_periods

TODAY = date(2027, 1, 2)


@pytest.fixture(autouse=True)
def _in_english(monkeypatch):
    monkeypatch.setattr(words, "language", lambda: "en")


def choices(first="", last=""):
    return list_periods(TODAY, first, last, lambda start, end: f"{start}/{end}")


def test_common_periods_cross_the_new_year():
    days = {link.label: link.href for link in choices()}

    assert days["Tomorrow"] == "2027-01-03/2027-01-03"
    assert days["Last month"] == "2026-12-01/2026-12-31"
    assert days["This week"] == "2026-12-28/2027-01-03"


@pytest.mark.parametrize(
    ("first", "last", "label"),
    [
        ("", "", "All dates"),
        ("2026-12-01", "2026-12-31", "Last month"),
        ("2026-12-05", "2027-01-01", "5 Dec 2026 to 1 Jan"),
        ("2027-03-08", "2027-03-08", "8 Mar"),
        ("2027-03-08", "", "From 8 Mar"),
        ("", "2027-03-08", "Until 8 Mar"),
        ("soon", "", "Other dates"),
    ],
)
def test_exactly_one_choice_names_the_chosen_days(first, last, label):
    assert [link.label for link in choices(first, last) if link.is_current] == [label]
