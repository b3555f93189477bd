"""The effect of cancelling an activity or a shift on its sign-ups.

``full_activity`` has 8 accepted and 2 waitlisted volunteers. A volunteer's ``busy`` list holds the
times for which she has a place. ``shift_fields(service, 49, 2, 3)`` is a shift that starts in 49
hours, lasts 2 and has 3 places. ``crash_after`` kills the consumer after call number ``after`` of
the store method ``moment``. ``come`` and ``cancel`` are minutes after the shift's start, and
``counted`` is the minutes credited.
"""

from datetime import datetime, timedelta

import pytest

from shared.storage.mongo import Document
from tests.integration.activities.crashes import Killed, crash_after
from tests.integration.activities.harness import ActivitiesService
from tests.integration.activities.samples import (
    event_names,
    problem_type,
    shift_fields,
    shift_id_of,
)
from tests.integration.activities.scenario import ShiftScenario


def test_cancellation_frees_all_volunteers_and_gives_the_reason(
    service: ActivitiesService, full_activity: Document
) -> None:
    response = service.post_action(full_activity, "cancel", {"reason": "台风"})
    assert (response.json["status"], response.json["reason"]) == ("cancelled", "台风")
    events = [e for e in service.publish_and_consume() if e["type"].endswith("sign_up_cancelled")]
    assert len({e["data"]["volunteer_id"] for e in events}) == len(events) == 10
    assert {e["data"]["reason"] for e in events} == {"台风"}
    assert {row["status"] for row in service.sign_ups()} == {"cancelled"}
    assert {len(p["busy"]) for p in service.store.people.rows.find()} == {0}
    counter = service.store.places.list_for_activities([full_activity["activity_id"]])[0]
    assert (counter["taken"], counter["waiting"]) == (0, 0)


@pytest.mark.parametrize("after", [1, 2, 3])
@pytest.mark.parametrize("moment", ["remove_busy_times", "save_many"])
def test_cancellation_resumes_after_a_crash(
    service: ActivitiesService,
    full_activity: Document,
    monkeypatch: pytest.MonkeyPatch,
    after: int,
    moment: str,
) -> None:
    service.post_action(full_activity, "cancel", {"reason": "台风"})
    events = service.publish_events()
    owner = (
        type(service.store.people)
        if moment == "remove_busy_times"
        else type(service.store.sign_ups)
    )
    with monkeypatch.context() as patch:
        crash_after(patch, owner, moment, after)
        with pytest.raises(Killed):
            service.consume(events)
    service.consume(events)
    service.consume(events)
    published = service.publish_events()
    assert event_names(published) == ["sign_up_cancelled"] * 10
    assert len({e["subject"] for e in published}) == 10
    assert {len(p["busy"]) for p in service.store.people.rows.find()} == {0}


@pytest.mark.parametrize("what", ["activity", "shift"])
@pytest.mark.parametrize(("come", "cancel", "counted"), [(-20, 10, 30), (0, 60, 60)])
def test_checked_in_volunteer_is_credited_until_the_cancellation(
    service: ActivitiesService, what: str, come: int, cancel: int, counted: int
) -> None:
    """She comes early or on time. test_cancelled_shifts.py cancels before the start."""
    scenario = ShiftScenario(service, people=3, length=4, shifts=None)
    start, (present, left, late) = service.clock.now, scenario.people
    scenario.advance(minutes=come)
    scenario.check_in(present)
    scenario.check_in(left)
    scenario.check_out(left)
    service.clock.now = start + timedelta(minutes=cancel)
    path = (
        f"/activities/{scenario.activity_id}"
        if what == "activity"
        else f"/shifts/{scenario.shift_id}"
    )
    response = service.request(
        "POST", f"{path}/cancel", {"reason": "停电"}, by=service.organiser_headers()
    )
    assert response.json["status"] == "cancelled"
    events = service.publish_events()
    service.clock.advance(minutes=5)  # the worker was slow
    service.consume([event for event in events if event["type"].endswith("_cancelled")])
    published = service.publish_events()
    cancelled = {
        e["data"]["volunteer_id"]: e["data"]
        for e in published
        if "reason" in e["data"] and e["type"].endswith("sign_up_cancelled")
    }
    assert set(cancelled) == {present, left, late}
    [presence] = [e["data"] for e in published if e["type"].endswith("attendance_recorded")]
    checked_in_at, checked_out_at = (
        datetime.fromisoformat(presence[n]) for n in ("check_in_at", "check_out_at")
    )
    assert (presence["volunteer_id"], checked_out_at - checked_in_at) == (
        present,
        timedelta(minutes=counted),
    )
    assert (presence["checked_out_by"], presence["reason"]) == ("system", "停电")
    assert cancelled[present]["left_at"] == presence["check_out_at"]
    assert "left_at" not in cancelled[late]
    other = service.publish_activity(shifts=[shift_fields(service, 0.1, 2)])
    assert service.sign_up(shift_id_of(other), present).json["status"] == "accepted", (
        "no clash remains"
    )


def test_check_out_after_cancellation_returns_the_automatic_check_out(
    service: ActivitiesService,
) -> None:
    scenario = ShiftScenario(service, people=2)
    scenario.check_in(scenario.people[0])
    scenario.advance(minutes=20)
    token = {"token": scenario.code()["url"]}
    service.post_action(scenario.activity, "cancel", {"reason": "停电"})
    service.publish_and_consume()
    scenario.advance(seconds=20)
    out = service.request("POST", "/check-outs", token, by=scenario.people[0])
    assert (out.status_code, out.json["checked_out_by"]) == (200, "system")
    assert (
        problem_type(service.request("POST", "/check-ins", token, by=scenario.people[0]))
        == "shift-cancelled"
    )


def test_cancellation_spares_a_finished_shift(service: ActivitiesService) -> None:
    scenario = ShiftScenario(
        service, people=2, shifts=[shift_fields(service, 49, 2, 2), shift_fields(service, 73, 2, 2)]
    )
    scenario.check_in(scenario.people[0])
    scenario.advance(hours=2)
    scenario.check_out(scenario.people[0])
    scenario.advance(minutes=10)
    service.publish_events()
    service.request(
        "POST",
        f"/activities/{scenario.activity_id}/cancel",
        {"reason": "停电"},
        by=service.organiser_headers(),
    )
    assert event_names(service.publish_and_consume()) == [
        "activity_cancelled",
        *["sign_up_cancelled"] * 2,
    ]
    assert [scenario.row(index)["status"] for index in (0, 1)] == ["accepted"] * 2


def test_cancelling_one_shift_leaves_the_others(service: ActivitiesService) -> None:
    activity = service.publish_activity(
        shifts=[shift_fields(service, 49, 2), shift_fields(service, 73, 2)]
    )
    person = service.put_volunteer()
    rows = [service.sign_up(shift_id_of(activity, n), person).json["sign_up_id"] for n in (0, 1)]
    service.publish_events()
    path = f"/shifts/{shift_id_of(activity)}/cancel"
    response = service.request("POST", path, {"reason": "停电"}, by=service.organiser_headers())
    assert [s["cancelled"] for s in response.json["shifts"]] == ["停电", None]
    assert response.json["starts_at"] == activity["shifts"][1]["start"]
    assert event_names(service.publish_and_consume()) == ["activity_changed", "sign_up_cancelled"]
    assert [service.get_sign_up(r)["status"] for r in rows] == ["cancelled", "accepted"]
    assert service.sign_up(shift_id_of(activity), service.put_volunteer()).status_code == 409
    last = service.request(
        "POST",
        f"/shifts/{shift_id_of(activity, 1)}/cancel",
        {"reason": "停电"},
        by=service.organiser_headers(),
    )
    assert last.json["status"] == "cancelled"
