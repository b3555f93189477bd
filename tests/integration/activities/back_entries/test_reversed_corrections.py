"""Reversing a batch takes along whatever has corrected its lines."""

from tests.integration.activities.back_entries.held_activity import ALONE, Held, attendance_id
from tests.integration.activities.back_entries.town import at


def edit(held, person, **fields):
    return {"attendance_id": attendance_id(held.town, held.shift_id, person), **fields}


def reverse(held, by=None):
    held.town.call(f"POST {held.batch}/reverse", by, reason="拿错了签到表")


def status_of(town, batch_id):
    return town.call(f"GET back-entries/batches/{batch_id}")["status"]


def test_corrections_of_corrections_go_with_the_batch(town):
    held = Held(town)
    for hour in (11, 10):
        batch_id = held.correct(edit(held, town.fang, check_out_at=at(28, hour).isoformat()))
    assert town.minutes(town.fang) == 60

    reverse(held)

    assert (town.minutes(town.fang), town.minutes(town.lan)) == (0, 0)
    assert status_of(town, batch_id) == "reversed"
    town.verify()
    town.submit(held.seat(town.fang), **ALONE)
    assert town.minutes(town.fang) == 180


def test_a_restored_attendance_goes_and_an_added_person_stays(town):
    held = Held(town)
    held.correct(edit(held, town.fang, is_absent=True))
    batch_id = held.correct(edit(held, town.fang), held.seat(town.sun), reason="她们确实来了")
    assert (town.minutes(town.fang), town.minutes(town.sun)) == (180, 180)

    reverse(held)

    assert (town.minutes(town.fang), town.minutes(town.sun)) == (0, 180)
    assert status_of(town, batch_id) == "approved"
    town.verify()


def test_a_waiting_correction_is_withdrawn(town):
    held = Held(town)
    colleague = town.appoint(town.sun)
    batch_id = held.correct(edit(held, town.lan, check_out_at=at(28, 11).isoformat()))

    reverse(held, colleague)

    assert (status_of(town, batch_id), town.minutes(town.lan)) == ("withdrawn", 0)
    town.verify()
