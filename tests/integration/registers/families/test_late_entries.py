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


def test_a_pairings_start_cannot_move_past_its_visit(village):
    volunteer = village.add_volunteer("王秀兰")
    key = village.pair(village.add_family(), volunteer, started_on="2025-03-01")
    visit = village.post("visits", pairing_id=key, **EARLIER_SUPPORT["visits"])

    def start_on(day):
        forms = village.browser().get(f"/desk/pairings/{key}/change").forms.values()
        form = next(form for form in forms if "started_on" in form.fields)
        form["started_on"] = day
        return form.submit(status="*")

    refused = start_on("2026-01-02")
    assert refused.status_code == 409
    assert f"{visit['number']}（2025年9月20日）" in refused
    assert start_on("2025-09-20").status_code == 303
    village.post(f"visits/{visit['visit_id']}/void", reason="记错了人家")
    assert start_on("2026-01-02").status_code == 303


def test_a_closed_familys_planned_gift_leaves_the_distribution_sheet(village):
    family_id = village.add_family()
    for key in (family_id, village.add_family("张桂芳")):
        village.post("gifts", family_id=key, kind="gift", cash=200, planned=True)
    assert "不再列入发放表" in village.browser().get(f"/desk/families/{family_id}/close")

    village.post(f"families/{family_id}/close", reason="已迁出")
    assert count_by_year(village, "distribution") == [1, 1, 1]
    village.post(f"families/{family_id}/reopen", reason="已迁回")
    assert count_by_year(village, "distribution") == [2, 2, 2]
