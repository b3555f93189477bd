"""A role can have a minimum number of volunteers; organisers see the shortfall."""

from typing import Any

from tests.integration.activities.browsers import main_text, organiser_browser
from tests.integration.activities.harness import ActivitiesService
from tests.integration.activities.samples import (
    activity_fields,
    shift_fields,
    shift_id_of,
)


def role(**overrides: Any) -> list[dict[str, Any]]:
    return [{"name": "引导", "places": 3, **overrides}]


def test_organiser_sees_the_shortfall_until_the_minimum_is_reached(
    service: ActivitiesService,
) -> None:
    activity = service.publish_activity(shifts=[shift_fields(service) | {"roles": role(minimum=1)}])
    assert activity["shifts"][0]["roles"][0]["minimum"] == 1
    browser = organiser_browser(service)
    for path in ("/organise", f"/organise/{activity['activity_id']}"):
        assert "缺1人" in main_text(browser.get(path)), path
    service.sign_up(shift_id_of(activity), service.put_volunteer())
    for path in ("/organise", f"/organise/{activity['activity_id']}"):
        assert "还差" not in main_text(browser.get(path)), path
    copied = service.post_action(activity, "copy").json
    assert copied["shifts"][0]["roles"][0]["minimum"] == 1


def test_minimum_cannot_exceed_the_places(service: ActivitiesService) -> None:
    body = activity_fields(service, shifts=[shift_fields(service) | {"roles": role(minimum=4)}])
    response = service.request("POST", "/activities", body, by=service.organiser_headers())
    assert (response.status_code, response.json["errors"][0]["field"]) == (
        422,
        "shifts.0.roles.0.minimum",
    )
