"""Staff enter that one woman came early or stayed on, and the others keep their times."""

import pytest

from tests.integration.activities.back_entries.held_activity import (
    ALONE,
    ROUTE,
    Held,
    attendance_id,
    text,
)
from tests.integration.activities.back_entries.overtime import MERGE, attend, last_journal
from tests.integration.activities.back_entries.town import SHIFT_MINUTES, at
from tests.simulation.county import Refused


def save_on_page(town, url, **fields):
    """Type into the correction form, read its preview, and save. Return the preview's headline."""
    form = town.browser().get(url).forms["correction"]
    for name, value in fields.items():
        form[name] = value
    page = form.submit("do", value="check")
    page.forms["correction"].submit("do", value="save", status=303)
    town.settle()
    return text(page, "#correction-effect strong")


def correct_check_in(town, person, **fields):
    journal = last_journal(town, person)
    line = {"attendance_id": journal["attendance_id"], **fields}
    return town.call(ROUTE, shifts=[{"shift_id": journal["shift_id"]}], lines=[line])["batch_id"]


def test_the_only_cadre_enters_that_one_woman_stayed_longer(town):
    held = Held(town)
    key = attendance_id(town, held.shift_id, town.fang)

    assert save_on_page(town, held.url, **{f"to.{key}": "13:00"}) == "1 person gains 1 h"

    assert (town.minutes(town.fang), town.minutes(town.lan), held.end()) == (240, 60, at(28, 12))
    town.verify()


def test_it_waits_for_a_colleague_who_sees_the_shifts_own_times(town):
    held = Held(town)
    approver = town.appoint(town.sun)
    key = attendance_id(town, held.shift_id, town.fang)

    batch_id = held.correct({"attendance_id": key, "check_in_at": at(28, 8).isoformat()})

    assert town.minutes(town.fang) == 180
    page = town.browser(approver).get(f"/office/back-entries/batches/{batch_id}")
    page.mustcontain("With time outside the shift")
    town.approve(f"back-entries/batches/{batch_id}", approver)
    assert town.minutes(town.fang) == 240


def test_a_later_departure_does_not_count_an_early_scan_and_its_undo_restores_both(town):
    attend(town, town.fang, at(31, 15, 10), at(31, 17, 20))
    town.county.wait_until(at(31, 19))
    scanned = last_journal(town, town.fang)
    assert town.minutes(town.fang) == 75

    batch_id = correct_check_in(town, town.fang, check_out_at=at(31, 18).isoformat())
    assert town.minutes(town.fang) == 135

    town.call(f"{ROUTE}/{batch_id}/undo")
    journal = last_journal(town, town.fang)
    assert all(journal[name] == scanned[name] for name in ("check_in_at", "check_out_at"))
    assert town.minutes(town.fang) == 75
    town.verify()


def test_a_late_check_out_can_be_counted_as_it_is(town):
    attend(town, town.fang, at(31, 16), at(31, 17, 40))
    journal = last_journal(town, town.fang)
    tick = {f"overtime.{journal['attendance_id']}": True}

    save_on_page(town, f"/organise/{journal['activity_id']}", **tick)

    assert town.minutes(town.fang) == 100


def test_the_added_minutes_rest_on_their_approver(town):
    attend(town, town.fang, at(31, 16), at(31, 17, 40))
    approver = town.appoint(town.lan)
    batch_id = correct_check_in(town, town.fang, has_overtime=True)
    town.approve(f"back-entries/batches/{batch_id}", approver)
    assert town.minutes(town.fang) == 100

    town.call(f"POST volunteers/{town.fang.id}/merge", into=approver.id, **MERGE)

    assert town.minutes(approver) == 60


def test_a_sheet_asks_before_it_takes_a_time_outside_the_shift(town):
    page = town.browser().get(f"/organise/held?shift_id={town.shift_ids[13]}")
    key = town.key(page, 13, town.fang.name)
    form = next(form for form in page.forms.values() if "reason" in form.fields)
    form[f"to.{key}"] = "12:30"
    form["reason"] = "已向到场的人核实"

    page = form.submit(status=422)
    page.mustcontain("If she did come early or stay on")
    form = next(form for form in page.forms.values() if "reason" in form.fields)
    form[f"sure.{key}"] = True
    form.submit(status=303)
    town.settle()

    assert (town.minutes(town.fang), town.minutes(town.mei)) == (210, 2 * SHIFT_MINUTES)
    town.verify()


def test_a_departure_late_at_night_is_not_taken_for_the_evening_before(town):
    held = Held(town)
    key = attendance_id(town, held.shift_id, town.fang)
    save_on_page(town, held.url, **{f"to.{key}": "23:30"})
    journals = town.county.db.hours["journals"].find({"volunteer_id": town.fang.id})
    assert max(row["check_out_at"] for row in journals) == at(28, 23, 30)


def test_times_far_from_the_shift_are_refused(town):
    for arrival, departure in ((at(13, 6), at(13, 10)), (at(13, 12), at(13, 13))):
        times = {"check_in_at": arrival.isoformat(), "check_out_at": departure.isoformat()}
        with pytest.raises(Refused):
            town.submit(town.line(13, town.fang, has_overtime=True, **times), **ALONE)
    assert town.minutes(town.fang) == 0
