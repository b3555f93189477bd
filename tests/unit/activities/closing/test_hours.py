"""The preview of an ending counts the same minutes as the ledger, under any hour rules."""

from datetime import timedelta
from random import Random

import pytest

from services.activities.core.closing.domain.hours import LedgerDays, count_hours
from services.activities.core.sign_ups.domain.attendance_payloads import attendance_data
from services.hours.core.ledger.domain.daily_limits import DailyLimits
from services.hours.core.ledger.domain.stints import build_stint
from services.hours.core.rules.domain.book import Row, RuleBook
from services.hours.core.rules.domain.values import Rules
from shared.hour_counting import count_all
from shared.replicas.counting_rules import CountingBook
from tests.unit.activities.sign_up_rows import START, ZONE, interval, row

_VALUES = {
    "grace_before": (0, 30),
    "grace_after": (0, 20),
    "step": (1, 15, 60),
    "rounding": ("down", "nearest"),
    "minimum_share": (0, 50),
    "break_after": (60, 180),
    "break_minutes": (0, 30),
    "travel_minutes": (0, 20),
    "day_limit": (120, 480),
}


def _rule_change(random: Random, number: int) -> Row:
    values = {name: random.choice((*_VALUES[name], None)) for name in random.sample([*_VALUES], 4)}
    first, last = sorted(f"2025-11-{random.randint(20, 24)}" for _ in range(2))
    period = {"last": last} if random.random() < 0.3 else {}
    owner = random.choice(("county", "town", "elsewhere"))
    return Row(str(number), owner, first, values, START + timedelta(seconds=number), **period)


def _sign_up(random: Random, number: int) -> dict:
    start, length = random.randint(-600, 300), random.randint(30, 400)
    times = sorted(random.sample(range(start - 50, start + length + 50), 4))
    return row(
        shift_id=str(number),
        start=START + timedelta(minutes=start),
        end=START + timedelta(minutes=start + length),
        intervals=[interval(*times[:2], f"{number}a"), interval(*times[2:], f"{number}b")],
    )


@pytest.mark.parametrize("seed", range(3))
def test_preview_equals_the_ledger(seed: int) -> None:
    random = Random(seed)
    for _ in range(100):
        book = RuleBook([_rule_change(random, number) for number in range(5)], Rules())
        rows = [_sign_up(random, number) for number in range(3)]
        events = [attendance_data(item, part) for item in rows for part in item["intervals"]]
        stints = [build_stint(data, book, ZONE) for data in events]
        credited = count_all(stints, DailyLimits(book, ZONE))
        shown = count_hours(rows, CountingBook(book.counting_state()).rules_for, ZONE, LedgerDays())
        assert {key: count.minutes for key, count in shown.items()} == {
            key: count.minutes for key, count in credited.items()
        }
