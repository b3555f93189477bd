"""Under any rules and approvals, credits do not depend on the order of delivery.

Attendances delivered piecemeal must give the same minutes as counting them all at once. A rule
book holds the organisations' counting rules. ``approved`` maps a day to its approved limit in
minutes; minutes over the limit are "held" (not counted).
``attendance(check_in, check_out, shift)`` builds an event; times past 24:00 fall on later days.
"""

from datetime import date
from typing import Any

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from services.hours.core.ledger.domain.daily_limits import DailyLimits
from services.hours.core.rules.domain.book import Row, RuleBook
from services.hours.core.rules.domain.values import Rules
from tests.integration.hours.rules.delivery_order_helpers import (
    counts_of,
    expected_counts,
    reset_with_rules,
    stored_counts,
)
from tests.integration.hours.service import HoursService
from tests.support.samples import example_counts
from tests.unit.hours.attendances import ZONE, at, attendance
from tests.unit.hours.strategies import APPROVED, Data, attendances, rule_books


@pytest.mark.parametrize("examples", example_counts(80))
def test_credits_do_not_depend_on_order_duplicates_or_batches(
    service: HoursService, examples: int
) -> None:
    @settings(max_examples=examples, derandomize=True)
    @given(attendances(10), rule_books(), APPROVED, st.data())
    def check(
        history: list[Data], rules: RuleBook, approved: dict[date, int], data: st.DataObject
    ) -> None:
        service_with_rules = reset_with_rules(service, rules, approved)
        repeats = data.draw(st.lists(st.sampled_from(history), max_size=4))
        arriving = data.draw(st.permutations(history + repeats))
        while arriving:
            size = data.draw(st.integers(1, len(arriving)))
            batch, arriving = arriving[:size], arriving[size:]
            service_with_rules.credit(*batch)
        assert stored_counts(service_with_rules) == expected_counts(
            history, DailyLimits(rules, ZONE, approved)
        )

    check()


def test_new_attendance_recounts_a_dependent_one_four_days_later(service: HoursService) -> None:
    """The longest chain of dependencies between attendances.

    A new visit lifts a second one over the minimum share. The second takes the only minute of a
    third, whose travel time moves to a fourth, which leaves less of the daily limit to a fifth.
    """
    defaults = Rules(grace_before=120, travel_minutes=30, day_limit=120)
    strict = Row("1", "b", "2026-01-01", {"minimum_share": 100}, at("00:00"))
    book = RuleBook([strict], defaults)
    service_with_rules = reset_with_rules(service, book, {})
    first, second = ("02:04", "50:03"), ("50:01", "80:00")
    here: dict[str, Any] = {"shift_id": "first", "organisation_path": "/a/b/"}
    there: dict[str, Any] = {"shift_id": "second", "organisation_path": "/a/"}
    history = [
        attendance("24:03", "48:02", first, name="another", **here),
        attendance("48:01", "48:02", second, name="third", **there),
        attendance("72:00", "72:30", second, name="fourth", **there),
        attendance("95:59", "97:59", ("95:59", "97:59"), name="fifth", organisation_path="/a/"),
    ]
    fifth = history[-1]["attendance_id"]
    for data in history:
        service_with_rules.credit(data)
    before = counts_of(service_with_rules)
    history.append(attendance("00:04", "10:00", first, name="one", **here))
    service_with_rules.credit(history[-1])
    after = counts_of(service_with_rules)
    assert stored_counts(service_with_rules) == expected_counts(history, DailyLimits(book, ZONE))
    assert (before[fifth].minutes, after[fifth].minutes) == (90, 60)
