"""A small number of confidential cases is withheld, with whatever would give it by subtraction."""

import pytest

from tests.integration.registers.figures.offices import (
    DECEMBER,
    TOWN_CHAIR,
    VILLAGE_CHAIR,
    Office,
    town,
    village,
)
from tests.integration.registers.work_reports.api_helpers import organisation_tree
from tests.unit.registers.sample_events import VILLAGE

__all__ = ["organisation_tree", "town", "village"]
OF_VILLAGE = f"&organisation_id={VILLAGE}"
WHOLE_YEAR = "first=2026-01-01&last=2026-12-31"


def test_a_towns_total_does_not_give_its_villages_number(town: Office, village: Office):
    town.enter("legal_aid", 12)
    village.enter("legal_aid", 1)
    assert village.read("legal_aid")["value"] == 1
    for query in ("", OF_VILLAGE, "&half=1"):
        reading = town.read("legal_aid", query)
        assert (reading["value"], reading["is_suppressed"]) == (None, True)


@pytest.mark.parametrize("query", ["", "&kind=legal_aid&when=standing"])
def test_no_other_sum_of_the_rows_counts_it(town: Office, village: Office, query):
    village.enter("legal_aid", 1)
    assert not town.call("GET", f"figures?what=reported&take=sum:people&{WHOLE_YEAR}{query}")[
        "value"
    ]


def test_a_year_less_one_half_does_not_give_the_other(town: Office, village: Office):
    village.enter("legal_aid", 6)
    village.enter("legal_aid", 1, DECEMBER)
    values = [
        town.read("legal_aid", OF_VILLAGE + half)["value"] for half in ("", "&half=1", "&half=2")
    ]
    assert values == [None, 6, None]


def test_the_other_channel_and_the_number_handled_do_not_give_a_call(town: Office, village: Office):
    for key, number in (("visits", 20), ("calls", 1), ("handled", 21), ("mediated", 8)):
        village.enter(key, number)
    values = [town.read(key, OF_VILLAGE)["value"] for key in ("visits", "handled", "mediated")]
    assert values == [None, None, 8]


def test_a_town_reads_the_total_that_it_entered_itself(town: Office, village: Office):
    village.enter("legal_aid", 1)
    town.enter("legal_aid", 20, DECEMBER, is_total=True, first="2026-01-01")
    assert town.read("legal_aid")["value"] == 20
    assert town.read("legal_aid", "&half=1")["value"] is None
    assert town.read("legal_aid", "&half=2")["value"] is None


def test_a_town_sees_its_own_entry_beside_a_withheld_total(app, visitor, town, village):
    town.enter("legal_aid", 10)
    village.enter("legal_aid", 2)
    reading = town.read("legal_aid")
    assert (reading["value"], reading["own_value"]) == (None, 10)
    assert town.read("legal_aid", OF_VILLAGE)["own_value"] is None
    browser = visitor(app, "0" * 24, TOWN_CHAIR)
    browser.get("/desk/indicators?year=2026").mustcontain("本级填报10", "合计不公开")
    draft = browser.get(f"/desk/report/2026?organisation_id={town.home}")
    draft.mustcontain("不写入总结", "本级填报10", no="该时段暂无数据")
    browser.get(f"/desk/report/2026?{OF_VILLAGE}").mustcontain(no="本级填报")


def test_a_draft_shows_its_author_the_small_number_that_it_withholds(app, visitor, village):
    village.enter("legal_aid", 3)
    draft = visitor(app, "0" * 24, VILLAGE_CHAIR).get(f"/desk/report/2026?{OF_VILLAGE}")
    draft.mustcontain("不写入总结", "本级填报3", no="该时段暂无数据")
