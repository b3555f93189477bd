"""Stored targets that disagree with the plan's words are listed, kept, and not copied."""

import pytest

from tests.integration.registers.office_records import organisation_tree
from tests.integration.registers.plans.plan_text_helpers import call, office
from tests.unit.registers.sample_events import TOWN

__all__ = ["call", "office", "organisation_tree"]
HOURS = {"name": "志愿服务", "unit": "小时", "kind": "amount"}
TIES = {
    "表彰优秀巾帼志愿者3名": {"measure": "volunteers"},
    "培训后就业30人": {"measure": "learners"},
    "全年志愿服务不少于800小时": {"new_indicator": HOURS},
    "开展敬老活动3场": {"measure": "sessions"},
    "召开执委会4次": {"measure": "sessions"},
    "评选“最美家庭”20户": {"measure": "awards_family"},
}


@pytest.fixture(autouse=True)
def plan(call):
    lines = (f"{number}、{words}。" for number, words in enumerate(TIES, 1))
    text = "\n".join(["2026年工作计划", *lines])
    draft = call("POST", "plans/drafts", {"year": 2026, "text": text}).json
    items = {key: {"title": item["title"]} for key, item in draft["items"].items()}
    targets = {
        key: {"amount": target["amount"], **TIES[target["words"]]}
        for key, target in draft["targets"].items()
    }
    body = {"year": 2026, "whole_year": True, "items": items, "targets": targets}
    assert call("POST", f"plans/drafts/{draft['draft_id']}/save", body).status_code == 200


def measures_of(items):
    return [
        [row["name"] for row in item["targets"]]
        + [row["indicator"] for row in item["indicator_targets"]]
        for item in items
    ]


def test_wrong_ties_are_listed_and_stay_as_they_are(call, office):
    page = office.get(f"/desk/plan/2026?organisation_id={TOWN}")
    assert len(page.html.select("#doubtful-ties li")) == 3
    page.mustcontain("Consider “volunteers honoured” instead.")
    items = call("GET", "plans/2026").json["items"]
    ties = [tie for item in items for tie in item["doubtful_ties"]]
    assert [(tie["words"], tie.get("better_measure")) for tie in ties] == [
        ("表彰优秀巾帼志愿者3名", "honours"),
        ("培训后就业30人", None),
        ("全年志愿服务不少于800小时", "hours"),
    ]
    assert measures_of(items)[:2] == [["volunteers"], ["learners"]]


def test_a_copy_has_the_right_tie_or_none(call, office):
    page = office.get(f"/desk/plan/2027?organisation_id={TOWN}")
    form = next(form for form in page.forms.values() if "Copy from 2026" in form.text)
    page = form.submit().follow()
    page.mustcontain("disagreed with their text", no="doubtful-ties")
    assert measures_of(call("GET", "plans/2027").json["items"]) == [
        ["honours"], [], ["hours"], ["sessions"], ["sessions"], ["awards_family"]
    ]  # fmt: skip
