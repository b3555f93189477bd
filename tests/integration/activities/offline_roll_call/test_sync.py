"""Taps recorded offline are applied once, at the time they were made.

A ``Phone`` is an organiser's phone that has downloaded the roster. ``tap("in", 1)`` queues a
check-in of the volunteer with index 1 (by default 0), and ``send`` uploads the taps. ``outcomes``
gives "done", "repeated" or the name of the refusal for each tap. In the result, ``ahead`` is the
offset of the phone's clock and ``steady`` says that it did not change. ``scenario.row(n)`` is
volunteer n's stored sign-up for a shift that starts now.
"""

from datetime import timedelta

import pytest

from services.activities.core.attendance.operations.after_shift import (
    close_forgotten_check_ins,
    mark_no_shows,
)
from services.activities.on_site.offline_roll_call.domain.taps import Tap
from tests.integration.activities.harness import ActivitiesService
from tests.integration.activities.offline_roll_call.phone import Phone, outcomes
from tests.integration.activities.scenario import OTHER_ORGANISER, ShiftScenario, in_parallel
from tests.integration.shared.retries import state


def test_taps_keep_their_time_and_are_flagged_offline(service: ActivitiesService) -> None:
    scenario = ShiftScenario(service, people=2)
    phone, came = Phone(scenario), service.clock.now + timedelta(minutes=5)
    scenario.advance(minutes=5)
    phone.tap("in")
    phone.tap("in", 1)
    scenario.advance(minutes=90)
    phone.tap("out")
    scenario.advance(minutes=5)
    synced = phone.send()
    assert outcomes(synced) == ["done"] * 3
    assert (synced.ahead, synced.steady) == (timedelta(), True)
    [event] = scenario.attendance_events()
    data = event["data"]
    assert (data["checked_in_by"], data["checked_out_by"]) == ("offline", "offline")
    assert data["recorded_by"] == OTHER_ORGANISER
    assert scenario.row(0)["intervals"][0]["check_in_at"] == came
    assert scenario.row(0)["intervals"][0]["check_out_at"] == came + timedelta(minutes=90)
    assert scenario.row(1)["open"]["at"] == came
    assert "offline" in scenario.row(0)["marks"]


def test_syncing_twice_changes_nothing(service: ActivitiesService) -> None:
    scenario = ShiftScenario(service, people=2)
    phone = Phone(scenario)
    for action, person in (("in", 0), ("in", 1), ("out", 0)):
        scenario.advance(minutes=1)
        phone.tap(action, person)
    first = phone.send()
    before = state(service.store.database)
    scenario.advance(minutes=3)
    again = phone.send()
    assert outcomes(first) == outcomes(again) == ["done"] * 3
    assert [result.outcome.attendance for result in again.results] == [
        result.outcome.attendance for result in first.results
    ]
    assert state(service.store.database) == before


def test_concurrent_syncs_record_once(service: ActivitiesService) -> None:
    scenario = ShiftScenario(service, people=3)
    phone = Phone(scenario)
    for person in range(3):
        scenario.advance(minutes=1)
        phone.tap("in", person)
        phone.tap("out", person)
    for synced in in_parallel(lambda _: phone.send(), 5):
        assert set(outcomes(synced)) == {"done"}
    assert len(scenario.attendance_events()) == 3


def test_tap_does_not_replace_the_volunteers_own_check_in(service: ActivitiesService) -> None:
    scenario = ShiftScenario(service, people=2)
    phone = Phone(scenario)
    phone.tap("in")
    scenario.advance(minutes=5)
    own_check_in = scenario.check_in(scenario.people[0])
    synced = phone.send()
    assert outcomes(synced) == ["repeated"]
    assert synced.results[0].outcome.attendance == {
        **synced.results[0].outcome.attendance, "attendance_id": own_check_in["attendance_id"]
    }  # fmt: skip
    scenario.advance(minutes=30)
    scenario.check_out(scenario.people[0])
    assert outcomes(phone.send()) == ["LaterRecord"]
    assert len(scenario.row()["intervals"]) == 1


def test_tap_for_a_withdrawn_volunteer_is_refused(service: ActivitiesService) -> None:
    scenario = ShiftScenario(service, people=2)
    phone = Phone(scenario)
    phone.tap("in")
    service.store.sign_ups.rows.update_one(
        {"_id": scenario.sign_up_ids[0]}, {"$set": {"status": "withdrawn"}}
    )
    assert outcomes(phone.send()) == ["NotAccepted"]


@pytest.mark.parametrize("hours", [-1, 1, 26])
def test_constant_clock_offset_is_corrected(service: ActivitiesService, hours: int) -> None:
    scenario = ShiftScenario(service, people=1)
    phone, came = Phone(scenario, clock_offset=timedelta(hours=hours)), service.clock.now
    phone.tap("in")
    scenario.advance(minutes=60)
    phone.tap("out")
    synced = phone.send()
    assert (outcomes(synced), synced.steady) == (["done", "done"], True)
    assert synced.ahead == timedelta(hours=hours)
    assert scenario.row()["intervals"][0]["check_in_at"] == came
    assert scenario.row()["intervals"][0]["check_out_at"] == came + timedelta(hours=1)


def test_changing_the_phone_clock_never_adds_minutes(service: ActivitiesService) -> None:
    scenario = ShiftScenario(service, people=1, length=4)
    phone, came = Phone(scenario), service.clock.now
    scenario.advance(minutes=60)
    phone.tap("in")
    phone.clock_offset = timedelta(hours=1)
    scenario.advance(minutes=30)
    phone.tap("out")  # the phone shows 2:30 after the start
    scenario.advance(minutes=60)
    synced = phone.send()
    assert (outcomes(synced), synced.steady) == (["done", "done"], False)
    [interval] = scenario.row()["intervals"]
    assert interval["check_in_at"] >= came + timedelta(minutes=60)
    assert interval["check_out_at"] <= came + timedelta(minutes=90)


def test_taps_outside_the_allowed_times_are_refused(service: ActivitiesService) -> None:
    scenario = ShiftScenario(service, people=3)
    service.clock.now -= timedelta(hours=2)
    phone = Phone(scenario)
    phone.tap("in")  # check-in is not open
    scenario.advance(hours=1, minutes=30)
    early = Tap("e" * 24, "in", phone.prepared_at - timedelta(minutes=1), scenario.sign_up_ids[1])
    later = Tap("f" * 24, "in", phone.now + timedelta(minutes=1), scenario.sign_up_ids[1])
    assert outcomes(phone.send(*phone.taps, early, later)) == [
        "TooEarly", "TapBeforeRoster", "TapAfterSending",
    ]  # fmt: skip
    scenario.advance(hours=2, minutes=31)
    phone.tap("in", 2)  # the shift is over
    assert outcomes(phone.send(phone.taps[-1])) == ["TooLate"]


def test_late_sync_corrects_no_shows_and_automatic_check_outs(service: ActivitiesService) -> None:
    scenario = ShiftScenario(service, people=3)
    scenario.check_in(scenario.people[1])
    phone = Phone(scenario)
    scenario.advance(minutes=10)
    phone.tap("in", 0)
    scenario.advance(minutes=60)
    phone.tap("out", 0)
    phone.tap("out", 1)
    left = service.clock.now
    scenario.advance(hours=5)
    arguments = {"context": service.context}
    assert (close_forgotten_check_ins(**arguments), mark_no_shows(**arguments)) == (1, 2)
    assert outcomes(phone.send()) == ["done"] * 3
    assert [scenario.row(index)["intervals"][-1]["check_out_at"] for index in (0, 1)] == [
        left,
        left,
    ]
    assert [scenario.row(index)["intervals"][-1]["revision"] for index in (0, 1)] == [1, 2]
    assert [scenario.row(index)["status"] for index in range(3)] == [
        "accepted",
        "accepted",
        "no_show",
    ]
    before = state(service.store.database)
    assert outcomes(phone.send()) == ["done"] * 3
    assert state(service.store.database) == before


def test_sync_more_than_a_day_later_is_refused(service: ActivitiesService) -> None:
    scenario = ShiftScenario(service, people=1)
    phone = Phone(scenario)
    phone.tap("in")
    service.put_volunteer("0e" * 12, number="KHWALK")
    phone.tap("in", None, number="KHWALK", walk_in=True)
    scenario.advance(hours=27)
    assert outcomes(phone.send()) == ["SentTooLate"] * 2
    assert service.store.sign_ups.rows.count_documents({}) == 1
