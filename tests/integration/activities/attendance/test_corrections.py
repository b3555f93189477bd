"""An organiser corrects an attendance with a reason; earlier revisions are kept.

``correct`` acts as OTHER_ORGANISER, a county organiser who is not signed up, on the first
volunteer's attendance. ``scenario.row()`` is that volunteer's stored sign-up.
"""

from typing import Any

import pytest

from tests.integration.activities.harness import ActivitiesService
from tests.integration.activities.samples import COUNTY, problem_type
from tests.integration.activities.scenario import OTHER_ORGANISER, ShiftScenario, in_parallel
from tests.support.samples import sample


@pytest.fixture
def scenario(service: ActivitiesService) -> ShiftScenario:
    """The evening after a 10:00–12:00 shift that the first volunteer attended for 30 minutes."""
    scenario = ShiftScenario(service, people=2)
    scenario.check_in(scenario.people[0])
    scenario.advance(minutes=30)
    scenario.check_out(scenario.people[0])
    assert len(scenario.attendance_events()) == 1
    scenario.advance(hours=8)
    return scenario


def correct(
    scenario: ShiftScenario, body: Any, by: Any = None, attendance_id: str | None = None
) -> Any:
    target_id = attendance_id or scenario.row()["intervals"][0]["attendance_id"]
    return scenario.service.request(
        "POST", f"/attendances/{target_id}/correct", body, by=by or scenario.organiser_headers()
    )


TIMES = {"check_out_at": "2026-11-23T11:00:00+08:00", "reason": "手机没电 负责人证明到11点"}


def test_new_times_create_a_revision_and_an_event(scenario: ShiftScenario) -> None:
    response = correct(scenario, TIMES)
    assert response.status_code == 200, response.json
    assert (response.json["revision"], response.json["checked_out_by"]) == (2, "correction")
    assert response.json["check_out_at"] == "2026-11-23T03:00:00.000+00:00"
    [event] = scenario.attendance_events()
    assert (event["data"]["revision"], event["data"]["recorded_by"]) == (2, OTHER_ORGANISER)
    assert event["data"]["reason"] == TIMES["reason"]
    interval = scenario.row()["intervals"][0]
    assert interval["history"][0]["revision"] == 1
    assert "corrected" in scenario.row()["marks"]
    again = correct(scenario, TIMES)
    assert again.json == response.json
    assert scenario.attendance_events() == []


def test_voided_attendance_can_be_restored(scenario: ShiftScenario) -> None:
    assert correct(scenario, {"void": True, "reason": "认错人了"}).json["void"] is True
    assert correct(scenario, TIMES).json["void"] is False
    assert [event["data"]["void"] for event in scenario.attendance_events()] == [True, False]
    assert scenario.row()["intervals"][0]["revision"] == 3


def test_own_or_unauthorised_correction_is_refused(scenario: ShiftScenario) -> None:
    headers = scenario.service.bearer(scenario.people[0], [("organiser", f"/{COUNTY}/")])
    assert problem_type(correct(scenario, TIMES, by=headers)) == "own-attendance"
    assert correct(scenario, TIMES, by=scenario.people[1]).status_code == 403
    assert correct(scenario, TIMES, attendance_id="0" * 24).status_code == 404
    assert scenario.attendance_events() == []


@pytest.mark.parametrize(
    ("body", "expected", "status"),
    [
        ({"check_out_at": "2026-11-23T09:00:00+08:00"}, "check-out-before-check-in", 422),
        ({"check_out_at": "2026-11-23T14:30:00+08:00"}, "outside-shift", 409),
        ({"check_in_at": "2026-11-23T08:30:00+08:00"}, "outside-shift", 409),
        ({"check_out_at": "2026-11-23T11:00:00+08:00", "revision": 9}, "changed", 412),
    ],
)
def test_impossible_times_and_stale_revisions_are_refused(
    scenario: ShiftScenario, body: Any, expected: str, status: int
) -> None:
    response = correct(scenario, {"reason": "更正", **body})
    assert (problem_type(response), response.status_code) == (expected, status)
    assert scenario.attendance_events() == []


@pytest.mark.parametrize(
    "body",
    sample(
        [
            {},
            {"reason": "没有内容"},
            {"check_out_at": "2026-11-23T11:00:00+08:00"},
            {"check_out_at": "2026-11-23T11:00:00", "reason": "没有时区"},
            {"check_out_at": "下午三点", "reason": "不是时间"},
            {"check_out_at": {"$gt": ""}, "reason": "不是时间"},
            {"check_out_at": "2026-11-23T11:00:00+08:00", "void": True, "reason": "两样"},
            {"void": "true", "reason": "不是布尔"},
            {"void": True, "reason": " "},
            {"void": True, "reason": "好", "minutes": 60},
            {"void": True, "reason": "长" * 501},
        ],
        "invalid body",
    ),
)
def test_invalid_body_is_refused(scenario: ShiftScenario, body: Any) -> None:
    response = correct(scenario, body)
    assert response.status_code == 422, response.json
    assert response.json["errors"]


def test_concurrent_corrections_get_consecutive_revisions_or_412(scenario: ShiftScenario) -> None:
    app, headers = scenario.service.client.application, scenario.organiser_headers()
    attendance_id = scenario.row()["intervals"][0]["attendance_id"]

    def send(index: int) -> int:
        body = {"check_out_at": f"2026-11-23T11:{index:02}:00+08:00", "reason": "同时更正"}
        path = f"/api/v1/attendances/{attendance_id}/correct"
        return int(app.test_client().post(path, json=body, headers=headers).status_code)

    responses = in_parallel(send, 8)
    assert set(responses) <= {200, 412}
    revisions = sorted(event["data"]["revision"] for event in scenario.attendance_events())
    assert revisions == list(range(2, 2 + responses.count(200)))
