"""A target that is typed with a unit must be in its indicator's unit."""

from tests.integration.registers.office_records import TASK, organisation_tree
from tests.integration.registers.plans.plan_text_helpers import call, office, review_of
from tests.unit.registers.sample_events import TOWN

__all__ = ["call", "office", "organisation_tree"]


def test_coordinator_cannot_give_people_as_a_target_in_households(office):
    form = review_of(office, "2026—2030年工作规划\n1、创建“书香家庭”20户。").forms["review"]
    form["items.0.tick"] = form["targets.0.define"] = True
    form["targets.0.amount"] = "20人"
    form.submit(status=422).mustcontain("Enter a number in 户")


def test_coordinator_types_a_target_in_its_indicators_unit(office, call):
    item = call("POST", "tasks", {**TASK, "organisation_id": TOWN, "year": 2026}).json
    form = office.get(f"/desk/plan/items/{item['task_id']}/targets").forms[0]
    form["targets.0.indicator"], form["targets.0.amount"] = "children", "5户"
    form.submit(status=422).mustcontain("Enter a number in 人")
    form["targets.0.indicator"], form["targets.0.amount"] = "loans", "5万元"
    form.submit(status=303)
    [saved] = call("GET", "plans/2026").json["items"]
    assert saved["indicator_targets"][0]["wanted"] == 50_000
