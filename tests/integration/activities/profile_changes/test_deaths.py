"""A death is recorded during or just after a two-hour shift, in which 李000 is checked in."""

from datetime import timedelta

import pytest

from services.activities.core.attendance.operations.after_shift import close_forgotten_check_ins
from tests.integration.activities.harness import ActivitiesService
from tests.integration.activities.samples import shift_id_of
from tests.integration.activities.scenario import ShiftScenario

pytestmark = pytest.mark.usefixtures("webhook_copy")


@pytest.mark.parametrize("minutes", [60, 150], ids=["during the shift", "after its end"])
@pytest.mark.parametrize(("days_before", "is_void"), [(1, True), (0, False)])
def test_open_check_in_is_void_if_the_volunteer_died_on_an_earlier_day(
    service: ActivitiesService, minutes: int, days_before: int, is_void: bool
) -> None:
    scenario = ShiftScenario(service, people=1)
    scenario.check_in(scenario.people[0])
    died_on = (service.context.today - timedelta(days=days_before)).isoformat()
    scenario.advance(minutes=minutes)
    for _ in range(2):
        service.put_volunteer(
            scenario.people[0], revision=2, status="left", closed="deceased", died_on=died_on
        )
    scenario.advance(hours=3)
    close_forgotten_check_ins(context=service.context)
    assert [event["data"]["void"] for event in scenario.attendance_events()] == [is_void]
    assert ("first_in_at" not in scenario.row()) == is_void


@pytest.mark.parametrize(("status", "restored"), [("active", "accepted"), ("left", "withdrawn")])
def test_a_death_that_is_taken_back_restores_her_shifts_unless_she_has_left(
    service: ActivitiesService, status: str, restored: str
) -> None:
    volunteer_id = service.put_volunteer()
    service.sign_up(shift_id_of(service.publish_activity()), volunteer_id)
    service.put_volunteer(volunteer_id, revision=2, status="left", closed="deceased")
    service.publish_and_consume()

    service.put_volunteer(volunteer_id, revision=3, status=status, closed=None)
    service.put_volunteer(volunteer_id, revision=4, closed=None)

    [event] = service.publish_and_consume()
    assert event["type"] == f"activities.sign_up_{restored}"
    assert event["data"]["reopened_revision"] == 3
    assert service.sign_ups()[0]["status"] == restored
