"""The jobs that close forgotten check-outs and mark no-shows.

``run_jobs`` returns (check-ins closed, no-shows marked). The jobs act once check-out has closed, an
hour after the shift. A ``ShiftScenario`` is a published activity with the volunteers ``people``
signed up, and the clock at the start of its shift (by default 10:00–12:00 on 2026-11-23).
``scenario.row(n)`` is volunteer n's stored sign-up.
"""

from typing import Any

import pytest

from services.activities.core.attendance.operations.after_shift import (
    close_forgotten_check_ins,
    mark_no_shows,
)
from tests.integration.activities.harness import ActivitiesService
from tests.integration.activities.samples import problem_type
from tests.integration.activities.scenario import ShiftScenario, in_parallel


def run_jobs(service: ActivitiesService, **overrides: Any) -> tuple[int, int]:
    arguments = {"context": service.context, **overrides}
    return close_forgotten_check_ins(**arguments), mark_no_shows(**arguments)


def test_jobs_close_forgotten_check_outs_and_mark_no_shows(service: ActivitiesService) -> None:
    scenario = ShiftScenario(service, people=5)
    for index in (0, 1, 2):
        scenario.check_in(scenario.people[index])
    scenario.advance(minutes=90)
    scenario.check_out(scenario.people[2])
    assert len(scenario.attendance_events()) == 1
    scenario.advance(minutes=89)  # a minute before check-out closes
    assert run_jobs(service) == (0, 0)
    scenario.advance(minutes=2)
    assert run_jobs(service, batch=1) == (2, 2)
    assert run_jobs(service, batch=1) == (0, 0)
    events = service.publish_events()
    forgotten = [e["data"] for e in events if e["type"] == "activities.attendance_recorded"]
    assert len(forgotten) == 2
    for data in forgotten:
        assert data["check_out_at"] == data["shift_end"]
        assert (data["checked_out_by"], data["recorded_by"]) == ("system", None)
    assert "forgotten_check_out" in scenario.row(0)["marks"]
    assert scenario.row(0)["open"] is None
    absent = [e["data"] for e in events if e["type"] == "activities.no_show_marked"]
    assert {data["sign_up_id"] for data in absent} == set(scenario.sign_up_ids[3:])
    assert [scenario.row(index)["status"] for index in range(5)] == ["accepted"] * 3 + [
        "no_show"
    ] * 2
    assert problem_type(scenario.scan("check-outs", scenario.people[0])) == "check-out-forgotten"
    assert problem_type(scenario.scan("check-ins", scenario.people[4])) == "too-late"


def test_only_accepted_volunteers_become_no_shows(service: ActivitiesService) -> None:
    scenario = ShiftScenario(service, people=5)
    for index, status in enumerate(("waitlisted", "withdrawn", "cancelled")):
        change = {"$set": {"status": status}}
        service.store.sign_ups.rows.update_one({"_id": scenario.sign_up_ids[index]}, change)
    scenario.check_in(scenario.people[4])
    scenario.advance(hours=4)
    assert run_jobs(service) == (1, 1)


def test_concurrent_workers_record_each_volunteer_once(service: ActivitiesService) -> None:
    scenario = ShiftScenario(service, people=30)
    for volunteer_id in scenario.people[:20]:
        scenario.check_in(volunteer_id)
    scenario.advance(hours=3, seconds=1)
    in_parallel(lambda _: run_jobs(service, batch=7), 4)
    events = service.publish_events()
    kinds = [event["type"] for event in events]
    assert kinds.count("activities.attendance_recorded") == 20
    assert kinds.count("activities.no_show_marked") == 10
    assert len({event["subject"] for event in events}) == 30


def test_automatic_check_out_can_be_corrected(service: ActivitiesService) -> None:
    scenario = ShiftScenario(service, people=1)
    scenario.check_in(scenario.people[0])
    scenario.advance(hours=4)
    run_jobs(service)
    attendance_id = scenario.row()["intervals"][0]["attendance_id"]
    body = {"check_out_at": "2026-11-23T11:00:00+08:00", "reason": "11点离开"}
    response = service.request(
        "POST", f"/attendances/{attendance_id}/correct", body, by=scenario.organiser_headers()
    )
    assert response.status_code == 200, response.json
    assert [event["data"]["revision"] for event in scenario.attendance_events()] == [1, 2]
    assert run_jobs(service) == (0, 0)


@pytest.mark.parametrize("index", ["open", "never_came"])
def test_job_indexes_exist(service: ActivitiesService, index: str) -> None:
    names = service.store.sign_ups.rows.index_information()
    assert index in names
