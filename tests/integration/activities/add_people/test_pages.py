"""The page on which an organiser moves a volunteer to another role."""

import pytest

from tests.integration.activities.browsers import main_text, organiser_browser
from tests.integration.activities.harness import ActivitiesService
from tests.integration.activities.samples import shift_fields
from tests.integration.activities.scenario import ShiftScenario

pytestmark = pytest.mark.slow


def test_organiser_moves_a_volunteer_to_a_full_role_after_confirming(
    service: ActivitiesService,
) -> None:
    roles = [{"name": "引导", "places": 1}, {"name": "打扫", "places": 1}]
    scenario = ShiftScenario(service, people=0, shifts=[shift_fields(service) | {"roles": roles}])
    guide, cleaner = (role["role_id"] for role in scenario.activity["shifts"][0]["roles"])
    first, second = service.put_volunteers(2)
    sign_up_id = service.sign_up(scenario.shift_id, first, guide).json["sign_up_id"]
    service.sign_up(scenario.shift_id, second, cleaner)
    browser = organiser_browser(service)
    form = browser.get(f"/onsite/{scenario.shift_id}/move/{sign_up_id}").forms[0]
    form["to"] = f"{scenario.shift_id}:{cleaner}"
    full = form.submit(status=409)
    assert "已满" in main_text(full)
    again = full.forms[0]
    again["to"] = f"{scenario.shift_id}:{cleaner}"
    assert "已调到打扫" in main_text(again.submit().follow())
    assert service.get_sign_up(sign_up_id)["role"] == "打扫"
