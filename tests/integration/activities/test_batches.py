"""Requests that share a batch get the same results as if they had come one after another.

The service handles simultaneous sign-ups, check-ins or check-outs in one batch. ``post_together``
forces this, and returns the responses in the order of ``people``. ``position`` is the place on the
waitlist, and RESPONSES stores responses by idempotency key. A volunteer's ``busy`` list holds the
times for which she has a place. ``shift_fields(service, 49, 2, 3)`` is a shift that starts in 49
hours, lasts 2 and has 3 places. ``scenario.row(n)`` is volunteer n's stored sign-up.
"""

from functools import partial

from services.activities.core.attendance.store.attendance import Attendance
from services.activities.core.sign_ups.operations import placement, single_sign_up
from services.activities.core.sign_ups.store.bookings import Bookings
from shared.ids import id_from
from shared.storage.kernel import RESPONSES
from tests.integration.activities.samples import (
    problem_type,
    shift_and_role_ids,
    shift_fields,
    shift_id_of,
)
from tests.integration.activities.scenario import ShiftScenario, in_parallel
from tests.support.batches import in_one_batch


def post_together(service, key, path, body, people):
    """Post for each person in one batch. A request's idempotency key is its position."""
    requests = [
        partial(service.request, "POST", path, body, by=person, **{"Idempotency-Key": str(number)})
        for number, person in enumerate(people)
    ]
    return [future.result() for future in in_one_batch(service.store.batches, key, *requests)]


def sign_up_together(service, shift_id, people):
    return post_together(service, f"sign-up {shift_id}", f"/shifts/{shift_id}/sign-ups", {}, people)


def test_one_transaction_fills_the_places_then_the_waitlist(service, monkeypatch):
    shift_id, _ = shift_and_role_ids(
        service.publish_activity(shifts=[shift_fields(service, 49, 2, 2)])
    )
    first, clashing, second, third, fourth = service.put_volunteers(5)
    service.sign_up(shift_id_of(service.publish_activity(title="讲座")), clashing)
    flushes, flush = [], Bookings.flush
    monkeypatch.setattr(Bookings, "flush", lambda self: flushes.append(flush(self)))

    responses = sign_up_together(service, shift_id, [first, clashing, first, second, third, fourth])

    assert len(flushes) == 1
    assert [problem_type(responses.pop(1)), problem_type(responses.pop(1))] == [
        "times-overlap",
        "already-signed-up",
    ]
    assert [(response.json["status"], response.json["position"]) for response in responses] == [
        ("accepted", None),
        ("accepted", None),
        ("waitlisted", 1),
        ("waitlisted", 2),
    ]
    counter = service.store.places.rows.find_one({"shift_id": shift_id})
    assert (counter["taken"], counter["waiting"], counter["queued"]) == (2, 2, 2)
    busy = [len(service.store.people.get(key)["busy"]) for key in (first, clashing, second, third)]
    assert busy == [1, 1, 1, 0]


def test_a_retry_after_a_crash_finds_its_own_sign_up(service):
    shift_id, _ = shift_and_role_ids(service.publish_activity())
    people = service.put_volunteers(3)
    first = sign_up_together(service, shift_id, people)
    service.store.database[RESPONSES].delete_many({})
    again = sign_up_together(service, shift_id, people)
    assert [response.status_code for response in again] == [201] * 3
    assert [response.json for response in again] == [response.json for response in first]


def test_a_batch_of_refusals_writes_nothing(service):
    shift_id, _ = shift_and_role_ids(service.publish_activity())
    [person] = service.put_volunteers(1)
    service.sign_up(shift_id_of(service.publish_activity(title="讲座")), person)
    before = list(service.store.places.rows.find())
    responses = sign_up_together(service, shift_id, [person, person])
    assert [problem_type(response) for response in responses] == ["times-overlap"] * 2
    assert list(service.store.places.rows.find()) == before


def test_a_sign_up_that_cannot_be_stored_does_not_fail_the_others(service, monkeypatch):
    shift_id, _ = shift_and_role_ids(service.publish_activity())
    first, broken, last = service.put_volunteers(3)
    build = placement.build_sign_up

    def build_unstorable(*arguments):
        row = build(*arguments)
        return row | ({"remind_at": object()} if row["volunteer_id"] == broken else {})

    monkeypatch.setattr(single_sign_up, "build_sign_up", build_unstorable)
    responses = sign_up_together(service, shift_id, [first, broken, last])
    assert [response.status_code for response in responses] == [201, 500, 201]
    assert {row["volunteer_id"] for row in service.sign_ups()} == {first, last}


def test_valid_duplicate_and_refused_check_ins_in_one_batch_get_their_own_results(service):
    scenario = ShiftScenario(service, people=2)
    first, second = scenario.people
    people = [first, id_from("stranger"), first, second]
    responses = post_together(
        service, "check-in", "/check-ins", {"token": scenario.code()["url"]}, people
    )
    assert problem_type(responses.pop(1)) == "not-signed-up"
    stored = [scenario.row(index)["open"]["attendance_id"] for index in (0, 0, 1)]
    assert [response.json["attendance_id"] for response in responses] == stored
    assert scenario.row(0)["commands"] != scenario.row(1)["commands"]


def test_batch_of_check_outs_racing_a_roll_call_records_each_volunteer_once(service, monkeypatch):
    scenario = ShiftScenario(service, people=4)
    first, called, last, absent = scenario.people
    for person in (first, called, last):
        scenario.check_in(person)
    scenario.advance(minutes=30)
    write = Attendance.check_out

    def write_after_roll_call(self, calls):
        [roll_call] = in_parallel(
            lambda _: scenario.roll_call({"volunteer_id": called, "action": "out"}), 1
        )
        assert roll_call.json["done"] == 1
        return write(self, calls)

    monkeypatch.setattr(Attendance, "check_out", write_after_roll_call)
    people = [absent, first, called, first, last]
    body = {"token": scenario.code()["url"]}
    refused, *responses = post_together(service, "check-out", "/check-outs", body, people)
    assert problem_type(refused) == "not-checked-in"
    ways = [response.json["checked_out_by"] for response in responses]
    assert ways == ["qr", scenario.row(1)["intervals"][0]["checked_out_by"], "qr", "qr"]
    assert ways[1] != "qr"
    recorded = sorted(event["data"]["volunteer_id"] for event in scenario.attendance_events())
    assert recorded == sorted([first, called, last])
