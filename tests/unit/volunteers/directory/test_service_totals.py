"""Totals over a date range, with service dated by day, month or year.

``SPANS`` gives each such date its first and last day. Each date gets a different power of two as
its minutes, so a total shows exactly which dates were counted. ``add_credits`` packs (date,
minutes) pairs into the stored text, and ``range_total`` returns a function that sums such a text.
"""

import random
from collections import Counter
from datetime import date
from itertools import combinations_with_replacement

from services.volunteers.core.people.domain.attributes import add_credits, range_total

SPANS = {
    "2025": ("2025-01-01", "2025-12-31"),
    "2025-01": ("2025-01-01", "2025-01-31"),
    "2025-02": ("2025-02-01", "2025-02-28"),
    "2026": ("2026-01-01", "2026-12-31"),
    **{day: (day, day) for day in ("2025-01-01", "2025-01-02", "2025-02-27", "2025-12-30")},
}


def test_a_range_counts_exactly_the_service_wholly_inside_it():
    minutes = {key: 2**index for index, key in enumerate(SPANS)}
    days = add_credits(None, "", [*minutes.items(), (None, 999)])["service_days"]
    edges = sorted({day for span in SPANS.values() for day in span})
    for first, last in combinations_with_replacement(edges, 2):
        total = range_total(date.fromisoformat(first), date.fromisoformat(last))
        inside = [key for key, (start, end) in SPANS.items() if first <= start and end <= last]
        assert total(days) == sum(minutes[key] for key in inside), (first, last)
        assert total("") == 0


def test_a_summary_equals_a_recount_after_any_credits_and_reversals():
    rng, held = random.Random(0), {}
    summary = add_credits(None, "", [])
    for _ in range(500):
        key = rng.randrange(4)
        old_day, old_minutes = held.get(key, (None, 0))
        held[key] = (rng.choice([*SPANS, None]), rng.choice((0, 0, 30, 60)))
        changes = [(old_day, -old_minutes), held[key]]
        summary = add_credits(summary["service"], summary["service_days"], changes)
        days, periods = Counter(), Counter()
        for day, minutes in held.values():
            if day and minutes:
                days[day] += minutes
                periods.update(dict.fromkeys((day[:4], day[:7]), minutes))
        total = sum(minutes for _, minutes in held.values())
        totals = {"minutes": total, "last": max(days, default=None), "periods": periods}
        assert summary == {
            "service": totals if total else None,
            "service_days": ",".join(f"{day} {days[day]}" for day in sorted(days)),
        }
