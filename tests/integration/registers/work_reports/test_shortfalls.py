"""A missed target is a proposal beside the draft until its author ticks it.

``item`` is a plan item with two of its three sessions held.
"""

import pytest

from tests.integration.registers.work_reports.draft_helpers import (
    call,
    item,
    paragraphs,
    talk,
    tick_shortfalls,
    word_lines,
)
from tests.unit.registers.sample_events import TOWN_PATH, VILLAGE, VILLAGE_PATH

__all__ = ["call", "item"]
pytestmark = pytest.mark.usefixtures("item", "check_openapi")
MISSED = "助老行动方面，计划开展活动3场，尚差1场。"


def test_a_missed_target_enters_the_text_only_while_it_is_ticked(call, item, app, visitor):
    [proposal] = call()["shortfalls"]
    assert (proposal["text"], proposal["is_ticked"]) == (MISSED, False)
    assert call(proposal["lines"])["value"] == 2
    browser = visitor(app, "0" * 24, [("coordinator", VILLAGE_PATH)])
    for is_ticked in (False, True, False):
        forms = browser.get("/desk/report/2026").forms.values()
        form = next(form for form in forms if "shortfalls" in form.fields)
        form["shortfalls"].checked = is_ticked
        form.submit().follow()
        assert (MISSED in word_lines(call)) == is_ticked
        assert ("存在的问题" in "".join(word_lines(call))) == is_ticked


def test_each_target_of_an_item_is_ticked_by_itself_and_its_result_is_told_anyway(call, item):
    body = {"targets": [{"indicator": "new_teams", "amount": 5}]}
    call(f"/api/v1/tasks/{item}/targets", body, method="PUT")
    rows = paragraphs(call("", {"shortfalls": [f"{item}.sessions"]}, method="PATCH"))
    assert rows[f"missed-{item}"]["text"] == MISSED
    assert "新成立服务队1支" in rows[item]["text"]
    assert [row["is_ticked"] for row in call()["shortfalls"]] == [True, False]


def test_a_ticked_target_leaves_the_text_once_it_is_met(call, deliver, item):
    tick_shortfalls(call)
    deliver([talk("补记", 50, belongs_to=[item])])
    report = call()
    assert (report["shortfalls"], f"missed-{item}" in paragraphs(report)) == ([], False)
    call("", {"shortfalls": [f"{item}.sessions"]}, method="PATCH", status=422)


def test_the_office_above_gets_neither_a_confession_nor_a_proposal(call):
    above = call(f"?organisation_id={VILLAGE}", at=TOWN_PATH)
    assert above["shortfalls"] == []
    assert "尚差" not in str(above)


def test_a_shortfall_that_was_reworded_without_a_tick_stays(call, item):
    report = call("/sentences", {"name": f"missed-{item}", "text": "助老活动偏少。"})
    assert paragraphs(report)[f"missed-{item}"]["text"] == "助老活动偏少。"
    assert report["shortfalls"][0]["is_ticked"]


def test_ticking_brings_back_a_shortfall_that_was_excluded(call, item):
    call("/sentences", {"name": f"missed-{item}", "left": True})
    tick_shortfalls(call)
    assert MISSED in word_lines(call)
