"""The part of a plan item's goal that is due by a day."""

from datetime import date

import pytest

from services.registers.planning.plans.domain import pro_rata_goal

WHOLE_YEAR = {"year": 2027, "first_month": 1, "last_month": 12}


@pytest.mark.parametrize(
    ("today", "due"), [(date(2027, 1, 2), 0), (date(2027, 1, 28), 0), (date(2027, 1, 29), 28)]
)
def test_nothing_is_due_in_the_first_four_weeks(today, due):
    assert pro_rata_goal(WHOLE_YEAR, 365, today) == due
