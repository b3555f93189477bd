"""Totals over a date range, with service dated by day, month or year.

``SPANS`` gives each such date its first and last day. Each date gets a different power of two as
its minutes, so a total shows exactly which dates were counted. ``encode_days`` packs (date,
minutes) pairs into the stored text, and ``range_total`` returns a function that sums such a text.
"""

from datetime import date
from itertools import combinations_with_replacement

from services.volunteers.people.domain.attributes import encode_days, range_total

SPANS = {
    "2025": ("2025-01-01", "2025-12-31"),
    "2025-01": ("2025-01-01", "2025-01-31"),
    "2025-02": ("2025-02-01", "2025-02-28"),
    "2026": ("2026-01-01", "2026-12-31"),
    **{day: (day, day) for day in ("2025-01-01", "2025-01-02", "2025-02-27", "2025-12-30")},
}


def test_a_range_counts_exactly_the_service_wholly_inside_it():
    minutes = {key: 2**index for index, key in enumerate(SPANS)}
    days = encode_days([*minutes.items(), (None, 999)])
    edges = sorted({day for span in SPANS.values() for day in span})
    for first, last in combinations_with_replacement(edges, 2):
        total = range_total(date.fromisoformat(first), date.fromisoformat(last))
        inside = [key for key, (start, end) in SPANS.items() if first <= start and end <= last]
        assert total(days) == sum(minutes[key] for key in inside), (first, last)
        assert total("") == 0
