"""A role's credit type: service earns hours; training and guest roles earn none.

The API calls the credit type ``gives``: "service", "training" or "nothing". ``lesson`` is a shift
with one role, and the county's organiser makes the requests.
"""

import csv
import io
from datetime import timedelta
from typing import Any

import pytest

from tests.integration.activities.harness import ActivitiesService
from tests.integration.activities.samples import (
    activity_fields,
    problem_type,
    shift_and_role_ids,
    shift_body,
    shift_fields,
)
from tests.integration.activities.scenario import ShiftScenario

LEARNER_ROLE = {"name": "学员", "places": 5, "gives": "training"}
GUEST_ROLE = {"name": "来宾", "places": 5, "gives": "nothing"}


def lesson(service: ActivitiesService, **role: str) -> dict[str, Any]:
    return shift_fields(service, roles=[LEARNER_ROLE | role])


def test_attendance_event_has_the_credit_type(service: ActivitiesService) -> None:
    credit_types = []
    for gives in ("training", "service"):
        scenario = ShiftScenario(service, people=1, shifts=[lesson(service, gives=gives)])
        scenario.check_in(scenario.people[0])
        scenario.advance(hours=1)
        scenario.check_out(scenario.people[0])
        credit_types += [event["data"]["gives"] for event in scenario.attendance_events()]
    assert credit_types == ["training", "service"]


@pytest.mark.parametrize(("gives", "zh"), [("training", "培训"), ("service", "服务时长")])
def test_roster_and_export_show_the_credit_type(
    service: ActivitiesService, gives: str, zh: str
) -> None:
    scenario = ShiftScenario(service, people=1, shifts=[lesson(service, gives=gives)])
    query = f"?activity_id={scenario.activity_id}"
    [line] = service.request("GET", f"/rosters{query}", by=service.organiser_headers()).json[
        "items"
    ]
    assert line["gives"] == gives
    table = service.request(
        "GET", f"/rosters/export{query}&format=csv", by=service.organiser_headers()
    )
    [row] = csv.DictReader(io.StringIO(table.text.removeprefix("\ufeff")))
    assert row["所得"] == zh


def test_credit_type_is_fixed_after_publication(service: ActivitiesService) -> None:
    draft = service.create_draft(shifts=[lesson(service)])
    shift = shift_body(draft["shifts"][0])
    same = service.edit_activity(draft, shifts=[shift])
    assert same.json["shifts"][0]["roles"][0]["gives"] == "training"
    shift["roles"][0]["gives"] = "service"
    changed = service.edit_activity(same.json, shifts=[shift])
    assert changed.json["shifts"][0]["roles"][0]["gives"] == "service"
    public = service.post_action(changed.json, "publish").json
    shift["roles"][0]["gives"] = "nothing"
    refused = service.edit_activity(public, shifts=[shift])
    assert (refused.status_code, problem_type(refused)) == (409, "fixed")
    del shift["roles"][0]["gives"]
    more = service.edit_activity(public, shifts=[{**shift, "roles": [*shift["roles"], GUEST_ROLE]}])
    assert [role["gives"] for role in more.json["shifts"][0]["roles"]] == ["service", "nothing"]


def test_unknown_credit_type_is_refused(service: ActivitiesService) -> None:
    body = activity_fields(service, shifts=[lesson(service, gives="money")])
    assert (
        service.request("POST", "/activities", body, by=service.organiser_headers()).status_code
        == 422
    )


def test_checked_in_volunteer_cannot_move_to_another_credit_type(
    service: ActivitiesService,
) -> None:
    scenario = ShiftScenario(service, people=1, shifts=[lesson(service, gives="service")])
    shift = shift_body(scenario.activity["shifts"][0])
    service.clock.now -= timedelta(hours=1)
    more = service.edit_activity(
        scenario.activity, shifts=[{**shift, "roles": [*shift["roles"], GUEST_ROLE]}]
    ).json
    service.clock.now += timedelta(hours=1)
    _, other = shift_and_role_ids(more, role=1)
    scenario.check_in(scenario.people[0])
    path = f"/sign-ups/{scenario.sign_up_ids[0]}/move"
    refused = service.request("POST", path, {"role_id": other}, by=scenario.organiser_headers())
    assert (refused.status_code, problem_type(refused)) == (409, "gives-other")
