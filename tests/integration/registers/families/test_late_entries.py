"""Families whose earlier support is entered afterwards. Today is 28 September 2026."""

import pytest

from tests.integration.registers.desks import VILLAGE

EARLIER_SUPPORT = {
    "visits": {"day": "2025-09-20", "outcome": "seen"},
    "gifts": {"day": "2025-09-20", "kind": "gift", "cash": 200},
}


def count_by_year(village, register):
    path = f"registers/{register}?organisation_id={VILLAGE}"
    paths = [f"{path}&year={year}" for year in (2024, 2025, 2026)]
    counts = [len(village.get(path)["items"]) for path in paths]
    assert [len(village.get(path, village.county)["items"]) for path in paths] == counts
    return counts


@pytest.mark.parametrize("kind", EARLIER_SUPPORT)
def test_a_family_is_in_the_register_from_its_first_visit_or_gift(village, kind):
    village.add_family("张桂芳")
    record = village.post(kind, family_id=village.add_family(), **EARLIER_SUPPORT[kind])
    assert count_by_year(village, "families") == [0, 1, 2]

    key = record[f"{kind.removesuffix('s')}_id"]
    village.post(f"{kind}/{key}/void", reason="记错了人家")
    assert count_by_year(village, "families") == [0, 0, 2]


def test_a_pairing_and_its_family_are_in_the_registers_from_the_day_of_pairing(village):
    village.pair(village.add_family(), village.add_volunteer("王秀兰"), started_on="2025-03-01")
    assert count_by_year(village, "pairings") == [0, 1, 1]
    assert count_by_year(village, "families") == [0, 1, 1]
