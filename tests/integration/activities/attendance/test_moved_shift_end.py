"""Extending a running shift adds no hours for a volunteer who forgets to check out.

``scenario.move(6)`` moves the shift's end to 6 hours after its original start, and ``hours_until``
converts a time to the same unit. ``moves`` lists successive ends, and ``closed`` is the expected
time of the automatic check-out.
"""

from collections.abc import Sequence
from datetime import datetime, timedelta
from typing import Any

import pytest

from services.activities.core.attendance.operations.after_shift import close_forgotten_check_ins
from services.activities.core.sign_ups.store.sign_ups import SignUps
from shared.storage.mongo import Document
from tests.integration.activities.harness import ActivitiesService
from tests.integration.activities.samples import COUNTY, PATHS, shift_body
from tests.integration.activities.scenario import ShiftScenario

pytestmark = pytest.mark.slow

LENGTH = 2.0


class MovableShift(ShiftScenario):
    """An activity whose only volunteer organises it too. Shift times are hours after ``start``."""

    def __init__(self, service: ActivitiesService) -> None:
        super().__init__(service, people=1, length=LENGTH)
        self.start = service.clock.now
        self.volunteer_id = self.people[0]
        self.headers = service.bearer(self.volunteer_id, [("organiser", PATHS[COUNTY])])

    def shift(self, hours: float) -> Document:
        """Return the shift with its end ``hours`` after the original start."""
        end = self.start + (self.service.from_now(hours=hours) - self.service.clock.now)
        return shift_body(self.activity["shifts"][0]) | {"end": end.isoformat()}

    def move(self, hours: float, **overrides: Any) -> None:
        """Edit the shift's end as the volunteer, and propagate it to the sign-up."""
        shift = self.shift(hours) | overrides
        response = self.service.request(
            "PATCH",
            f"/activities/{self.activity_id}",
            {"shifts": [shift]},
            by=self.headers,
            **{"If-Match": f'"{self.activity["revision"]}"'},
        )
        assert response.status_code == 200, response.json
        self.activity = dict(response.json or {})
        self.service.publish_and_consume()

    def auto_check_out(self) -> Document:
        """Run the automatic check-out a day later, and return its event data."""
        self.advance(days=1)
        assert close_forgotten_check_ins(context=self.service.context) == 1
        [event] = self.attendance_events()
        return dict(event["data"])

    def hours_until(self, moment: str) -> float:
        passed: timedelta = datetime.fromisoformat(moment) - self.start
        return passed / timedelta(hours=1)


@pytest.fixture
def scenario(service: ActivitiesService) -> MovableShift:
    """A two-hour shift, with the clock at its start."""
    return MovableShift(service)


@pytest.mark.parametrize(
    ("moves", "closed"),
    [([6], 2), ([4, 9], 2), ([1.5], 1.5), ([1.5, 6], 2), ([6, 1.5], 1.5), ([6, 2], 2)],
)
def test_a_forgotten_check_out_ends_no_later_than_the_end_at_check_in(
    scenario: MovableShift, moves: Sequence[float], closed: float
) -> None:
    scenario.check_in(scenario.volunteer_id)
    scenario.advance(hours=1)
    for hours in moves:
        scenario.move(hours)
    data = scenario.auto_check_out()
    assert scenario.hours_until(data["check_out_at"]) == closed
    assert scenario.hours_until(data["shift_end"]) == moves[-1]
    assert data["checked_out_by"] == "system"
    assert "forgotten_check_out" in scenario.row()["marks"]


def test_a_real_check_out_counts_to_the_new_end(scenario: MovableShift) -> None:
    scenario.check_in(scenario.volunteer_id)
    scenario.move(6)
    scenario.advance(hours=6)
    assert scenario.hours_until(scenario.check_out(scenario.volunteer_id)["check_out_at"]) == 6


def test_check_out_by_roll_call_counts_to_the_new_end(scenario: MovableShift) -> None:
    scenario.check_in(scenario.volunteer_id)
    scenario.move(6)
    scenario.advance(hours=5)
    assert (
        scenario.roll_call({"sign_up_id": scenario.sign_up_ids[0], "action": "out"}).status_code
        == 200
    )
    assert scenario.hours_until(scenario.attendance_events()[0]["data"]["check_out_at"]) == 5


def test_check_in_after_the_edit_uses_the_new_end(scenario: MovableShift) -> None:
    scenario.move(6)
    scenario.check_in(scenario.volunteer_id)
    assert scenario.hours_until(scenario.auto_check_out()["check_out_at"]) == 6


def test_each_check_in_uses_the_end_that_applied_at_its_time(scenario: MovableShift) -> None:
    scenario.check_in(scenario.volunteer_id)
    scenario.advance(minutes=10)
    scenario.move(4)
    scenario.check_out(scenario.volunteer_id)
    scenario.check_in(scenario.volunteer_id)
    scenario.move(6)
    assert len(scenario.attendance_events()) == 0  # the edit already published the first attendance
    assert scenario.hours_until(scenario.auto_check_out()["check_out_at"]) == 4


def test_check_in_before_the_edit_reaches_the_sign_up_keeps_the_old_end(
    scenario: MovableShift, monkeypatch: pytest.MonkeyPatch
) -> None:
    follow = SignUps.save_many

    def after_a_check_in(self: SignUps, *arguments: Any) -> int:
        if not scenario.row()["open"]:
            scenario.check_in(scenario.volunteer_id)
        return follow(self, *arguments)

    monkeypatch.setattr(SignUps, "save_many", after_a_check_in)
    scenario.move(6)
    assert scenario.hours_until(scenario.auto_check_out()["check_out_at"]) == 2


def test_postponing_a_shift_checks_out_early_arrivals(
    scenario: MovableShift,
) -> None:
    scenario.advance(minutes=-30)
    scenario.check_in(scenario.volunteer_id)
    scenario.advance(minutes=10)
    scenario.move(9, start=scenario.service.from_now(hours=5).isoformat())
    row = scenario.row()
    assert (row["open"], row["status"]) == (None, "accepted")
    assert scenario.hours_until(row["intervals"][0]["check_out_at"].isoformat()) == pytest.approx(
        -1 / 3
    )
    path = f"/sign-ups/{scenario.sign_up_ids[0]}/withdraw"
    assert scenario.service.request("POST", path, by=scenario.volunteer_id).status_code == 200, (
        "withdrawal works"
    )


def test_attendance_from_before_a_postponement_can_be_corrected(scenario: MovableShift) -> None:
    scenario.advance(minutes=-30)
    scenario.check_in(scenario.volunteer_id)
    scenario.advance(minutes=10)
    scenario.check_out(scenario.volunteer_id)
    scenario.move(9, start=scenario.service.from_now(hours=5).isoformat())
    scenario.advance(days=1)
    attendance_id = scenario.row()["intervals"][0]["attendance_id"]

    def correct(**body: Any) -> int:
        path = f"/attendances/{attendance_id}/correct"
        response = scenario.service.request(
            "POST", path, {"reason": "核实", **body}, by=scenario.organiser_headers()
        )
        return response.status_code

    assert correct(void=True) == 200
    original_end = scenario.row()["intervals"][0]["check_out_at"].isoformat()
    assert correct(check_out_at=original_end) == 200, "the original times can be restored"
    assert correct(check_out_at=(scenario.start + timedelta(hours=8)).isoformat()) == 200
    assert correct(check_in_at=(scenario.start - timedelta(hours=1)).isoformat()) == 409, (
        "out of range"
    )
    assert [event["data"]["void"] for event in scenario.attendance_events()][-3:] == [
        True,
        False,
        False,
    ]
