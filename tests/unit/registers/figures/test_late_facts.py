"""What a first half gains after it was frozen is carried into the second, and nothing else."""

import pytest

from services.registers.core.figures.domain.late_facts import carry_over
from services.registers.core.figures.domain.privacy import ReleasedTotal

FROZEN = ReleasedTotal("help", "county", False, "2026-01-01", "calls", "divorce", 5, "town")


@pytest.mark.parametrize(
    "change", [{"desk_id": "county", "is_own": True}, {"indicator": "visits"}, {"category": "rent"}]
)
def test_a_case_that_was_handed_over_or_corrected_is_not_counted_again(change):
    current = [FROZEN._replace(value=4), FROZEN._replace(value=1, **change)]
    assert [*carry_over(current, [FROZEN], "2026-07-01")] == []


@pytest.mark.parametrize("desk_id", ["town", ""])
def test_only_the_gain_is_carried(desk_id):
    late = carry_over([FROZEN._replace(value=7)], [FROZEN._replace(desk_id=desk_id)], "2026-07-01")
    assert [*late] == [FROZEN._replace(value=2, half="2026-07-01")]
