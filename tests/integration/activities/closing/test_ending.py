"""Ending an activity through the API, and undoing that.

In ``day``, 90 minutes of a two-hour shift have passed. Volunteer 0 is still checked in, volunteer 1
left after an hour, and volunteer 2 has not come.
"""

from datetime import timedelta
from functools import partial
from typing import Any

import pytest

from services.activities.core.attendance.operations.after_shift import (
    close_forgotten_check_ins,
    mark_no_shows,
)
from services.activities.core.closing.domain.ending import NotEndedByHand, VoidSinceEnding
from services.activities.core.closing.operations.ending import publish_absences
from services.activities.core.closing.store.endings import Endings
from shared.storage.mongo import Document
from tests.integration.activities.crashes import Killed, crash_after
from tests.integration.activities.harness import ActivitiesService
from tests.integration.activities.offline_roll_call.phone import Phone, outcomes
from tests.integration.activities.samples import COUNTY, PATHS, shift_fields, shift_id_of
from tests.integration.activities.scenario import ShiftScenario, in_parallel
from tests.integration.shared.retries import state

pytestmark = pytest.mark.usefixtures("webhook_copy")


@pytest.fixture
def day(service: ActivitiesService) -> ShiftScenario:
    scenario = ShiftScenario(service)
    scenario.check_in(scenario.people[0])
    scenario.check_in(scenario.people[1])
    scenario.advance(minutes=60)
    scenario.check_out(scenario.people[1])
    scenario.advance(minutes=30)
    service.publish_and_consume()
    return scenario


def post(day: ShiftScenario, step: str = "", by: Any = None, **body: Any) -> Any:
    path = f"/activities/{day.activity_id}/end{step}"
    return day.service.request("POST", path, body, by=by or day.organiser_headers())


def problem(response: Any) -> str:
    return str(response.json["type"]).rpartition("/")[2]


def published(day: ShiftScenario) -> list[tuple[str, Document]]:
    """Run the jobs that follow a shift, and return the events since the last call."""
    for job in (close_forgotten_check_ins, mark_no_shows, publish_absences):
        job(context=day.service.context)
    events = day.service.publish_and_consume()
    return [(event["type"].removeprefix("activities."), event["data"]) for event in events]


def attendances(events: list[tuple[str, Document]]) -> list[Document]:
    return [data for kind, data in events if kind == "attendance_recorded"]


def previewed_minutes(day: ShiftScenario, **options: Any) -> list[int]:
    lines = {line["sign_up_id"]: line for line in post(day, "/preview", **options).json["items"]}
    return [lines[key]["minutes"] for key in day.sign_up_ids]


def as_organiser(day: ShiftScenario, index: int) -> dict[str, str]:
    return day.service.bearer(day.people[index], [("organiser", PATHS[COUNTY])])


def test_early_ending_checks_out_closes_and_notifies_nobody(day: ShiftScenario) -> None:
    before = state(day.service.store.database)
    preview = post(day, "/preview").json
    assert state(day.service.store.database) == before
    assert (preview["people"], preview["minutes"], preview["absent"]) == (2, 150, 1)
    assert post(day, fingerprint=preview["fingerprint"]).json["status"] == "closed"
    events = published(day)
    assert sorted(kind for kind, _ in events) == [
        "activity_changed",
        "activity_closed",
        "attendance_recorded",
    ]
    assert day.row(0)["intervals"][0]["check_out_at"] == day.service.clock.now
    assert day.row(2)["status"] == "no_show"
    assert problem(post(day)) == "wrong-status"


def test_undo_reverses_once_and_a_second_ending_credits_once(day: ShiftScenario) -> None:
    planned_end = day.row()["end"]
    post(day)
    [first] = attendances(published(day))
    assert post(day, "/undo").json["status"] == "published"
    assert problem(post(day, "/undo")) == "no-ending-to-undo"
    events = published(day)
    [voided] = attendances(events)
    assert (voided["attendance_id"], voided["void"]) == (first["attendance_id"], True)
    assert {kind for kind, _ in events} == {"activity_changed", "attendance_recorded"}
    assert (day.row(2)["status"], day.row(2)["end"]) == ("accepted", planned_end)
    day.check_in(day.people[2])
    day.advance(minutes=10)
    assert post(day, "/preview").json["minutes"] == 100 + 60 + 10
    post(day)
    again = {data["volunteer_id"]: data for data in attendances(published(day))}
    assert again.keys() == {day.people[0], day.people[2]}
    assert again[day.people[0]]["check_in_at"] == first["check_in_at"]
    day.advance(hours=25)
    assert published(day) == []


def test_no_show_is_published_once_when_the_undo_expires(day: ShiftScenario) -> None:
    post(day)
    published(day)
    day.advance(hours=24)
    assert published(day) == []
    day.advance(seconds=1)
    [(kind, data)] = published(day)
    assert (kind, data["volunteer_id"]) == ("no_show_marked", day.people[2])
    assert published(day) == []
    assert problem(post(day, "/undo")) == "no-ending-to-undo"


def test_offline_taps_that_arrive_after_the_ending_count(day: ShiftScenario) -> None:
    phone = Phone(day)
    phone.tap("in", 2)
    day.advance(minutes=5)
    phone.tap("out", 0)
    left_at = day.service.clock.now
    day.advance(minutes=15)
    post(day)
    ended_at = day.service.clock.now
    published(day)
    day.advance(minutes=5)
    assert outcomes(phone.send()) == ["done", "done"]
    day.advance(hours=25)
    events = published(day)
    assert {kind for kind, _ in events} == {"attendance_recorded"}, "she was not absent"
    left = [day.row(index)["intervals"][-1]["check_out_at"] for index in (0, 2)]
    assert left == [left_at, ended_at]


def test_a_person_in_charge_without_a_role_ends_but_does_not_close(
    service: ActivitiesService,
) -> None:
    leader = service.put_volunteer()
    day = ShiftScenario(service, 1, person_in_charge_id=leader)
    day.check_in(day.people[0])
    day.advance(minutes=30)
    headers = service.bearer(leader)
    assert post(day, by=headers).json["status"] == "published"
    assert post(day).json["status"] == "closed"
    assert len(attendances(published(day))) == 1
    assert post(day, "/undo", by=headers).status_code == 403


def test_edits_are_previewed_and_undone(day: ShiftScenario) -> None:
    start = day.row()["start"]
    times = [
        {"sign_up_id": day.sign_up_ids[1], "absent": True},
        {
            "sign_up_id": day.sign_up_ids[2],
            "check_in_at": (start + timedelta(minutes=50)).isoformat(),
        },
    ]
    assert previewed_minutes(day, times=times) == [90, 0, 40]
    post(day, times=times)
    assert [day.row(index)["status"] for index in range(3)] == ["accepted", "no_show", "accepted"]
    post(day, "/undo")
    assert previewed_minutes(day) == [90, 60, 0]
    assert day.row(1)["status"] == "accepted"


def test_undo_keeps_a_later_correction_and_a_coordinators_reversal(day: ShiftScenario) -> None:
    day.check_in(day.people[2])
    day.advance(minutes=20)
    post(day)
    path = f"/attendances/{day.row(0)['intervals'][0]['attendance_id']}/correct"
    body = {"check_out_at": day.service.from_now(minutes=-30).isoformat(), "reason": "先走了"}
    assert day.service.request("POST", path, body, by=day.organiser_headers()).status_code == 200
    reversal = {"intervals.0.journal_id": "v-0000000003", "intervals.0.credited": 0}
    day.service.store.sign_ups.rows.update_one({"_id": day.sign_up_ids[2]}, {"$set": reversal})
    published(day)
    assert post(day, "/undo").status_code == 200
    assert attendances(published(day)) == []


def test_nobody_confirms_her_own_attendance(day: ShiftScenario) -> None:
    for index in (0, 2):
        own = {"sign_up_id": day.sign_up_ids[index], "check_in_at": day.row()["start"].isoformat()}
        assert problem(post(day, by=as_organiser(day, index), times=[own])) == "own-attendance"
    post(day, by=as_organiser(day, 0))
    [interval] = day.row(0)["intervals"]
    assert (interval["checked_out_by"], interval["recorded_by"]) == ("system", None)


@pytest.mark.parametrize(("is_her_ending", "minutes"), [(True, 110), (False, 90)])
def test_undoing_a_colleagues_ending_adds_nothing_to_ones_own_hours(
    day: ShiftScenario, is_her_ending: bool, minutes: int
) -> None:
    post(day, by=as_organiser(day, 0) if is_her_ending else None)
    post(day, "/undo", by=as_organiser(day, 0))
    day.advance(minutes=20)
    assert previewed_minutes(day, by=as_organiser(day, 0))[0] == minutes


def test_a_refused_ending_writes_nothing(day: ShiftScenario) -> None:
    fingerprint, now = post(day, "/preview").json["fingerprint"], day.service.clock.now
    day.check_out(day.people[0])
    absent = {"sign_up_id": day.sign_up_ids[2], "check_out_at": now.isoformat()}
    before = state(day.service.store.database)
    cases: list[tuple[Document, str]] = [
        ({"fingerprint": fingerprint}, "preview-outdated"),
        ({"at": (now + timedelta(minutes=1)).isoformat()}, "end-outside-shift"),
        ({"at": day.row()["start"].isoformat()}, "end-outside-shift"),
        ({"shift_id": "0" * 24}, "no-such-shift"),
        ({"times": [{"sign_up_id": "0" * 24, "absent": True}]}, "not-expected"),
        ({"times": [absent]}, "arrival-missing"),
    ]
    for body, expected in cases:
        assert problem(post(day, **body)) == expected
    assert state(day.service.store.database) == before


def test_a_later_shift_goes_ahead(service: ActivitiesService) -> None:
    day = ShiftScenario(service, 1, shifts=[shift_fields(service), shift_fields(service, 73)])
    day.check_in(day.people[0])
    day.advance(minutes=30)
    assert problem(post(day, shift_id=shift_id_of(day.activity, 1))) == "not-started"
    ended = post(day).json
    assert ended["status"] == "published"
    assert ended["shifts"][1]["end"] == day.activity["shifts"][1]["end"]
    assert problem(post(day)) == "already-ended"
    assert {row["status"] for row in service.sign_ups()} == {"accepted"}


def test_of_several_people_at_once_one_ends_and_one_undoes(day: ShiftScenario) -> None:
    application, headers = day.service.client.application, day.organiser_headers()
    for step in ("end", "end/undo"):
        path = f"/api/v1/activities/{day.activity_id}/{step}"

        def send(_: int, path: str = path) -> int:
            return int(application.test_client().post(path, json={}, headers=headers).status_code)

        assert sorted(in_parallel(send, 3)) == [200, 409, 409]
        assert len(attendances(published(day))) == 1


def test_a_restart_in_the_middle_leaves_nothing_half_done(
    day: ShiftScenario, monkeypatch: pytest.MonkeyPatch
) -> None:
    for step in ("", "/undo"):
        before = state(day.service.store.database)
        crash_after(monkeypatch, Endings, "list_with_other_end", 1)
        with pytest.raises(Killed):
            post(day, step)
        monkeypatch.undo()
        assert state(day.service.store.database) == before
        assert post(day, step).status_code == 200
        assert len(attendances(published(day))) == 1


def test_an_edit_with_an_invalid_id_is_refused(day: ShiftScenario) -> None:
    assert post(day, "/preview", times=[{"sign_up_id": "", "absent": True}]).status_code == 422


@pytest.mark.parametrize("is_job_first", [False, True])
def test_ending_that_meets_the_no_show_job_notifies_once(
    day: ShiftScenario, monkeypatch: pytest.MonkeyPatch, is_job_first: bool
) -> None:
    """The one that is first writes between the other's read and its write."""
    day.advance(hours=2)
    store, steps = (
        day.service.store,
        [lambda: post(day), partial(mark_no_shows, context=day.service.context)],
    )
    owner, name = store.attendance, "list_no_shows"
    if is_job_first:
        steps.reverse()
        owner, name = store.endings, "list_expected"
    read = getattr(owner, name)

    def read_and_be_overtaken(*args: Any) -> Any:
        rows = read(*args)
        if steps:
            steps.pop()()
        return rows

    monkeypatch.setattr(owner, name, read_and_be_overtaken)
    steps.pop()()
    events = published(day)
    day.advance(hours=25)
    kinds = [kind for kind, _ in events + published(day)]
    assert (kinds.count("activity_closed"), kinds.count("no_show_marked")) == (1, 1)


def test_an_ending_can_be_undone_once_a_voiding_is_taken_back(day: ShiftScenario) -> None:
    coordinator = day.service.bearer("0f" * 12, [("coordinator", PATHS[COUNTY])])

    def decide(action: str) -> None:
        path = f"/activities/{day.activity_id}/{action}"
        response = day.service.request("POST", path, {"reason": "误操作"}, by=coordinator)
        assert response.status_code == 200

    assert post(day, "/undo").json["detail"] == NotEndedByHand.zh
    post(day)
    decide("void")
    published(day)
    refused = post(day, "/undo")
    assert (problem(refused), refused.json["detail"]) == ("no-ending-to-undo", VoidSinceEnding.zh)
    decide("restore")
    published(day)

    assert post(day, "/undo").status_code == 200

    assert day.row(0)["open"] is not None
    assert [data["void"] for data in attendances(published(day))] == [True]
