"""Reversing a batch takes along whatever has corrected its lines."""

from tests.integration.activities.back_entries.held_activity import (
    ALONE,
    Held,
    attendance_id,
    text,
)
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


def open_batch(held, by=None):
    return held.town.browser(by).get(f"/office/{held.batch}")


def test_the_dialog_announces_what_the_reversal_takes(town):
    held = Held(town)
    held.correct(edit(held, town.fang, check_out_at=at(28, 11).isoformat()))
    held.correct(held.seat(town.sun), reason="她确实来了")

    assert "3 people (3 lines, 6 h)" in text(open_batch(held), "main")

    # Lan's own hour stays when she reverses the batch.
    page = open_batch(held, town.appoint(town.lan))
    assert "2 people (2 lines, 5 h)" in text(page, "main")
    people = (town.mei, town.fang, town.lan, town.sun)
    before = sum(map(town.minutes, people))
    reverse(held, town.lan)
    assert before - sum(map(town.minutes, people)) == 5 * 60


def test_corrected_lines_count_in_the_heading_until_the_activity_is_voided(town):
    held = Held(town)
    held.correct(edit(held, town.lan, is_absent=True), end=at(28, 11))

    page = open_batch(held)

    assert "2 lines · 4 h · Not counted: 1" in text(page, "main")
    assert "2 people (2 lines, 4 h)" in text(page, "main")
    town.call(f"POST activities/{held.id}/void", reason="重复记录")
    page = open_batch(held)
    assert "0 lines · 0 min · Not counted: 3" in text(page, "main")
    assert "Reverse the batch" not in page


def test_a_persons_total_has_her_corrected_line(town):
    batch = town.submit(town.line(13, town.fang), town.line(16, town.fang), **ALONE)
    key = attendance_id(town, town.shift_ids[13], town.fang)
    line = {"attendance_id": key, "check_out_at": at(13, 10).isoformat()}
    shifts = [{"shift_id": town.shift_ids[13]}]
    town.call("POST attendances/corrections", shifts=shifts, lines=[line])

    page = town.browser().get(f"/office/{batch}")

    assert "2 shifts 3 h 30 min" in text(page, "main").partition("By person")[2]


def test_a_reversal_calls_nobody_absent(town):
    held = Held(town)
    reverse(held)
    browser = town.browser()

    overview = browser.get(held.url)

    assert not overview.html.select("#absent")
    assert text(overview, "#reversed").count("Record reversed") == 3
    for page in (
        browser.get(f"{held.url}?tab=people"),
        browser.get(f"/office/rosters?activity_id={held.id}"),
        town.browser(town.lan).get("/my/shifts?past=1"),
    ):
        assert "No attendance" in page
        assert "did not attend" not in page.text.lower()
    assert town.call(f"GET rosters?activity_id={held.id}&status=no_show")["items"] == []
    held.correct(edit(held, town.fang), reason="她确实来了")
    assert town.minutes(town.fang) == 180


def test_the_page_that_voids_counts_no_absent_woman(town):
    held = Held(town)
    held.correct(edit(held, town.lan, is_absent=True))

    page = text(town.browser().get(f"{held.url}/void"), "main")

    assert "People with attendance 2" in page
    assert town.lan.name not in page
