"""A past activity or a confirmed month is corrected on its page, alone or with a second person."""

from unittest.mock import patch

import pytest

from services.activities.past.back_entries.operations import following
from services.activities.past.past_corrections.operations import saving
from shared.ids import new_id
from tests.integration.activities.back_entries.held_activity import (
    ALONE,
    ROUTE,
    Held,
    attendance_id,
    text,
)
from tests.integration.activities.back_entries.town import SHIFT_MINUTES, at
from tests.simulation.county import Refused
from tests.simulation.features.programme import build_shift, publish


def hours(town):
    """Return the minutes of Mei, Fang and Lan, without Mei's duty on the 11th."""
    return town.minutes(town.mei) - SHIFT_MINUTES, town.minutes(town.fang), town.minutes(town.lan)


def preview(page, **values):
    """Enter the values and press Save, which without the script first shows the effect."""
    form = page.forms["correction"]
    for name, value in values.items():
        form[name] = value
    return form.submit("do", value="save", expect_errors=True)


def save(town, page):
    response = page.forms["correction"].submit("do", value="save", status=303)
    town.settle()
    return response


def test_a_wrong_end_and_an_absence_are_previewed_saved_once_and_undone(town):
    held = Held(town)
    fang_id = attendance_id(town, held.shift_id, town.fang)
    journals = town.county.db.hours["journals"]
    ledger = list(journals.find({}, {"outbox": 0}))
    browser = town.browser()
    values = {f"end.{held.shift_id}": "11:00", f"absent.{fang_id}": True, "guests": "120"}

    shown = preview(browser.get(held.url), **values)

    assert "2 people lose 4 h in all" in text(shown, "#correction-effect")
    shown.mustcontain("Her own times; unchanged")
    assert hours(town) == (180, 180, 60)

    save(town, shown)
    save(town, shown)  # a double tap

    assert (hours(town), held.end()) == ((120, 0, 60), at(28, 11))
    assert town.county.db.activities["activities"].find_one(held.id)["results"]["guests"] == 120
    assert all(journals.find_one(row["_id"], {"outbox": 0}) == row for row in ledger)
    assert not town.messages("sign_up_rescheduled")
    town.verify()

    page = browser.get(held.url)
    undo = next(form for form in page.forms.values() if "undo" in form.fields)
    undo.submit(status=303)
    town.settle()

    assert (hours(town), held.end()) == ((180, 180, 60), at(28, 12))
    town.verify()


def test_under_a_county_the_earlier_hours_stand_until_a_second_person_decides(town):
    held = Held(town, town.cadre)
    colleague = town.appoint(town.sun)

    batch = f"back-entries/batches/{held.correct(end=at(28, 13))}"

    assert (hours(town), held.end()) == ((180, 180, 60), at(28, 12))
    assert town.minutes(town.cadre) == 180
    town.browser().get(held.url).mustcontain("The earlier hours count until then")
    town.browser(colleague).get(f"/office/{batch}").mustcontain("Correction: 普法宣传", "Before:")
    with pytest.raises(Refused):
        town.approve(batch, town.cadre, **ALONE)
    with pytest.raises(Refused, match="awaits approval"):
        held.correct(end=at(28, 11))
    with pytest.raises(Refused, match="times awaits approval"):
        town.submit(held.seat(colleague))

    town.approve(batch, colleague)

    assert (hours(town), held.end()) == ((240, 240, 60), at(28, 13))
    assert town.minutes(town.cadre) == 240
    with pytest.raises(Refused, match="correct the activity again"):
        town.call(f"POST {batch}/reverse", colleague, reason="有误")
    town.verify()


@pytest.mark.parametrize("decision", ["withdraw", "decline"])
def test_a_correction_that_is_not_approved_changes_nothing(town, decision):
    held = Held(town)
    colleague = town.appoint(town.sun)
    absent = {"attendance_id": attendance_id(town, held.shift_id, town.fang), "is_absent": True}
    route = f"POST back-entries/batches/{held.correct(absent, end=at(28, 11))}/{decision}"

    if decision == "withdraw":
        town.call(route)
    else:
        town.call(route, colleague, reason="与签到表不符")

    assert (hours(town), held.end()) == ((180, 180, 60), at(28, 12))
    town.approve(f"back-entries/batches/{held.correct(absent)}", colleague)
    assert hours(town) == (180, 0, 60)
    town.verify()


def test_a_new_date_moves_everyone_and_names_each_overlap(town):
    held = Held(town)
    town.submit(town.line(27, town.mei), town.line(27, town.fang), **ALONE)
    field = f"date.{held.shift_id}"

    refused = preview(town.browser().get(held.url), **{field: "2026-03-27"})

    assert refused.status_code == 422
    problems = [item.get_text() for item in refused.html.select("#trouble li")]
    assert sorted(problem[:2] for problem in problems) == ["林梅", "王芳"]
    assert all("From 09:00 to 11:30 this overlaps" in problem for problem in problems)

    save(town, preview(refused, **{field: "2026-03-26"}))

    assert hours(town) == (180 + SHIFT_MINUTES, 180 + SHIFT_MINUTES, 60)
    lan = town.county.db.activities["sign_ups"].find_one({"volunteer_id": town.lan.id})
    assert (lan["start"], lan["intervals"][-1]["check_out_at"]) == (at(26, 9), at(26, 10))
    town.verify()


@pytest.mark.parametrize(
    ("name", "value", "message"),
    [
        ("end", "08:00", "The end must be after the start"),
        ("end", "晚一点", "Enter a time"),
        ("start", "", "Enter a time"),
        ("start", "10:30", "Her times are outside the corrected shift"),
        ("date", "2026-04-02", "cannot be in the future"),
        ("date", "0001-01-01", "Enter a date"),
        ("date", "2024-03-01", "Only the last 366 days"),
    ],
)
def test_bad_times_are_named_and_nothing_is_stored(town, name, value, message):
    held = Held(town)
    refused = preview(town.browser().get(held.url), **{f"{name}.{held.shift_id}": value})

    assert message in text(refused, "#trouble")
    assert town.county.db.activities["attendance_batches"].count_documents({}) == 1


def test_a_page_that_was_left_open_does_not_take_back_a_colleagues_correction(town):
    held = Held(town)
    absent = {f"absent.{attendance_id(town, held.shift_id, town.fang)}": True}
    stale = preview(town.browser().get(held.url), **absent)
    held.correct(end=at(28, 11))

    refused = stale.forms["correction"].submit("do", value="save", status=409)

    refused.mustcontain("has just changed")
    assert refused.forms["correction"][f"end.{held.shift_id}"].value == "11:00"
    held.correct(end=at(28, 10, 30))
    assert hours(town) == (90, 90, 60)
    town.verify()


def test_a_line_whose_hours_were_reversed_meanwhile_is_not_credited(town):
    held = Held(town)
    colleague = town.appoint(town.sun)
    journal_id = f"{attendance_id(town, held.shift_id, town.fang)}-000"
    batch = f"back-entries/batches/{held.correct(end=at(28, 11))}"
    town.call(f"POST journals/{journal_id}/reverse", colleague, reason="本人未到")

    town.approve(batch, colleague)

    assert hours(town) == (120, 0, 60)
    town.verify()


def test_check_ins_stay_check_ins_and_wait_for_the_second_person(town):
    county = town.county
    shifts = [build_shift(at(31, 16))]
    activity = publish(county, town.cadre, county.organisation("East Town"), shifts=shifts)
    shift_id = activity["shifts"][0]["shift_id"]
    for person in (town.fang, town.lan):
        town.call(f"POST shifts/{shift_id}/sign-ups", person)
    for action, moment in (("in", at(31, 16)), ("out", at(31, 18))):
        county.wait_until(moment.replace(second=40))
        rows = [{"volunteer_id": person.id, "action": action} for person in (town.fang, town.lan)]
        town.call(f"POST shifts/{shift_id}/roll-call", rows=rows)
    county.wait_until(at(31, 20))
    colleague = town.appoint(town.sun)
    absent = {"attendance_id": attendance_id(town, shift_id, town.lan), "is_absent": True}
    shift = {"shift_id": shift_id, "end": at(31, 19).isoformat()}

    batch_id = town.call(ROUTE, shifts=[shift], lines=[absent])["batch_id"]
    assert hours(town) == (0, 120, 120)
    review = town.browser(colleague).get(f"/office/back-entries/batches/{batch_id}")
    assert "3 h" in [cell.get_text().strip() for cell in review.html.select("#lines td")]
    town.approve(f"back-entries/batches/{batch_id}", colleague)

    assert hours(town) == (0, 180, 0)
    assert not county.db.hours["accounts"].find_one(f"volunteer:{town.fang.id}").get("back_minutes")
    town.verify()

    undoing = town.call(f"{ROUTE}/{batch_id}/undo")
    town.approve(f"back-entries/batches/{undoing['batch_id']}", colleague)

    assert hours(town) == (0, 120, 120)
    rows = town.call(f"GET rosters?shift_id={shift_id}")["items"]
    assert [row["status"] for row in rows] == ["accepted", "accepted"]
    town.verify()


def test_trainees_follow_their_sessions_new_date(town):
    form = town.browser().get("/organise/held").forms["sheet-form"]
    typed = {"title": "家政培训", "day": "2026-03-28", "start": "09:00", "end": "11:00"}
    for name, value in (typed | {"kind": "培训", "people": "王芳", "nature": "class"}).items():
        form[name] = value
    form.submit(status=200).forms["sheet-form"].submit(status=303)
    town.settle()
    activity = town.county.db.activities["activities"].find_one({"title": "家政培训"})
    page = town.browser().get(f"/organise/{activity['_id']}")

    save(town, preview(page, **{f"date.{activity['shifts'][0]['shift_id']}": "2026-03-26"}))

    row = town.county.db.activities["sign_ups"].find_one({"activity_id": activity["_id"]})
    assert row["intervals"][0]["check_out_at"] == at(26, 11)
    assert town.minutes(town.fang) == 0
    town.verify()


def test_a_confirmed_month_is_corrected_on_its_page(town):
    town.submit(town.line(13, town.mei), town.line(13, town.fang), **ALONE)
    shift_id = town.shift_ids[13]
    page = town.browser().get(town.url)
    extras = page.html.select_one(f"#f-{shift_id} [name^='names.']")["name"]
    values = {
        f"absent.{attendance_id(town, shift_id, town.fang)}": True,
        f"to.{attendance_id(town, town.shift_ids[11], town.mei)}": "11:00",
        extras: "赵兰",
    }

    shown = preview(page, **values)
    refused = shown.forms["correction"].submit("do", value="save", status=422)
    refused.mustcontain("Say how you know who came")
    refused.forms["correction"]["reason"] = "已对照签到表核对"
    save(town, refused)

    assert hours(town) == (SHIFT_MINUTES - 30, 0, SHIFT_MINUTES)
    assert town.roster(13)["Fang"][0] == "no_show"
    town.verify()


def test_an_office_of_one_gives_a_reason_only_to_gain_hours_herself(town):
    held = Held(town, town.cadre)
    held.correct(end=at(28, 11))
    with pytest.raises(Refused, match="adds to your own hours"):
        held.correct(end=at(28, 13))
    assert town.minutes(town.cadre) == 120

    held.correct(end=at(28, 13), reason="活动延长到下午一点")

    assert town.minutes(town.cadre) == 240
    assert town.call("GET sole-decisions/hours")["items"][0]["reason"] == "活动延长到下午一点"
    town.verify()


def test_voiding_and_restoring_bring_back_only_the_corrected_hours(town):
    held = Held(town)
    absent = {"attendance_id": attendance_id(town, held.shift_id, town.fang), "is_absent": True}
    held.correct(absent, end=at(28, 11))

    town.call(f"POST activities/{held.id}/void", reason="重复登记")
    assert hours(town) == (0, 0, 0)
    town.call(f"POST activities/{held.id}/restore", reason="并未重复")

    assert hours(town) == (120, 0, 60)
    town.verify()


def test_a_volunteers_waiting_request_does_not_count_beside_a_new_date(town):
    held = Held(town)
    request = town.call(
        "POST corrections",
        town.fang,
        journal_id=f"{attendance_id(town, held.shift_id, town.fang)}-000",
        check_in_at=at(28, 9).isoformat(),
        check_out_at=at(28, 11).isoformat(),
        text="我十一点就走了",
    )
    held.correct(start=at(26, 9), end=at(26, 12))
    route = f"POST corrections/{request['correction_id']}"
    town.call(f"{route}/check", finding="属实", **ALONE)

    with pytest.raises(Refused, match="already"):
        town.call(f"{route}/decide", decision="accept", reason="属实", **ALONE)

    assert town.minutes(town.fang) == 180


class Stopped(BaseException):
    """The end of a process, which no error handler sees."""


def test_a_stop_while_saving_or_applying_counts_every_minute_once(town):
    held = Held(town)
    with patch.object(saving, "update_sign_ups", side_effect=Stopped), pytest.raises(Stopped):
        held.correct(end=at(28, 11))
    town.settle()
    assert hours(town) == (180, 180, 60)

    with patch.object(following, "_follow") as follow:  # keep the decision's event back
        held.correct(end=at(28, 11))
    data, context, _ = follow.call_args.args
    events = [{"data": data}]
    with patch.object(following, "correct_roster", side_effect=Stopped), pytest.raises(Stopped):
        following.follow_batches(events, context=context)
    assert held.end() == at(28, 12)
    for _ in range(2):
        following.follow_batches(events, context=context)
    town.settle()

    assert (hours(town), held.end()) == ((120, 120, 60), at(28, 11))
    town.verify()


def test_the_preview_names_the_certificate_that_must_be_issued_again(town):
    held = Held(town)
    mei_id = attendance_id(town, held.shift_id, town.mei)
    certificate = {"_id": "1", "volunteer_id": town.mei.id, "attendances": [mei_id]}
    town.county.db.hours["certificates"].insert_one(certificate)
    seat = {"volunteer_id": town.mei.id, "shift_id": held.shift_id}
    town.county.db.hours["handover_lines"].insert_one(seat)
    browser = town.browser()
    path = f"/hours/parts/correction-consequences?ids={mei_id}"

    preview(browser.get(held.url), **{f"absent.{mei_id}": True}).mustcontain(path)

    browser.get(path).mustcontain(
        "1 certificate must be issued again: 林梅", "correction there: 林梅"
    )


def test_the_pages_that_cannot_correct_a_back_entry_lead_to_the_form(town):
    held = Held(town)
    mei_id = attendance_id(town, held.shift_id, town.mei)
    browser = town.browser()

    assert browser.get(f"/organise/attendances/{mei_id}").location == f"{held.url}#f-{mei_id}"
    assert browser.get(f"{held.url}/edit").location == f"{held.url}#correction"
    for url in (
        f"/office/hours/lines/{mei_id}-000",
        f"/office/{held.batch}",
        f"/organise/held?shift_id={held.shift_id}",
        *(f"{held.url}/{tab}" for tab in ("close", "void", "archive")),
    ):
        browser.get(url).mustcontain(f'href="{held.url}#')


def test_a_volunteer_gets_one_message_that_states_her_correction(town):
    held = Held(town)
    messages = town.county.db.notifications["messages"]
    earlier_ids = messages.distinct("_id")

    held.correct(end=at(28, 11, 30))

    [message] = messages.find({"volunteer_id": town.fang.id, "_id": {"$nin": earlier_ids}})
    assert "由3小时更正为2小时30分" in message["texts"]["zh"]["body"]
    town.verify()


def test_the_second_of_two_simultaneous_saves_links_to_the_first(town):
    held = Held(town)
    town.appoint(town.sun)
    shown = preview(town.browser().get(held.url), **{f"end.{held.shift_id}": "11:00"})
    save_correction = saving.save_correction

    def save_second(plan, differences, *, context):
        with patch.object(saving, "command_id", return_value=first_id):
            save_correction(plan, differences, context=context)
        return save_correction(plan, differences, context=context)

    first_id = new_id()
    with patch.object(saving, "save_correction", save_second):
        refused = shown.forms["correction"].submit("do", value="save", status=409)

    assert "awaits approval" in text(refused, "#trouble")
    refused.mustcontain(f"/office/back-entries/batches/{first_id}", no="save again")


def test_the_review_page_says_only_what_is_true_of_a_correction(town):
    held = Held(town)
    colleague = town.appoint(town.sun)
    batch = f"back-entries/batches/{held.correct(end=at(28, 11))}"
    browser = town.browser(colleague)
    browser.get(f"/office/{batch}").mustcontain("gave no reason", "The earlier hours count")

    town.approve(batch, colleague)

    browser.get(f"/office/{batch}").mustcontain(no="The earlier hours count")


def test_an_office_of_one_needs_no_reason_to_move_her_own_hours_to_another_date(town):
    held = Held(town, town.cadre)

    held.correct(start=at(26, 9), end=at(26, 12))

    assert (held.end(), town.minutes(town.cadre)) == (at(26, 12), 180)
    with pytest.raises(Refused, match="adds to your own hours"):
        held.correct(start=at(24, 9), end=at(24, 13))


def test_a_date_on_which_more_of_her_own_time_counts_needs_a_reason(town):
    held = Held(town, town.cadre)
    activity = log_activity(town, at(28, 13), at(28, 20))
    town.submit({"shift_id": activity["shift_id"], "volunteer_id": town.cadre.id}, **ALONE)
    assert town.minutes(town.cadre) == 480  # the daily limit

    with pytest.raises(Refused, match="adds to your own hours"):
        held.correct(start=at(26, 9), end=at(26, 12))


def log_activity(town, start, end, **fields):
    """Log a past activity, and return its shift."""
    times = {"start": start.isoformat(), "end": end.isoformat()}
    host_id = town.county.organisation("East Town").id
    fields |= {"title": "家政服务", "kind": "培训", "organisation_id": host_id, **times}
    return town.call("POST activities/held", **fields)["shifts"][0]


def move_session(town, session, start, end, by=None):
    shift = {"shift_id": session["shift_id"], "start": start.isoformat(), "end": end.isoformat()}
    return town.call(ROUTE, by, shifts=[shift])


def test_a_session_cannot_move_to_a_day_after_a_trainees_death(town):
    session = log_activity(town, at(20, 9), at(20, 11), trainee_ids=[town.lan.id])
    town.call(f"POST volunteers/{town.lan.id}/death", died_on="2026-03-22")

    with pytest.raises(Refused, match="died on 22 Mar 2026"):
        move_session(town, session, at(23, 9), at(23, 11))

    assert move_session(town, session, at(22, 9), at(22, 11))["status"] == "approved"


def test_a_session_cannot_move_onto_a_trainees_service(town):
    Held(town)
    session = log_activity(town, at(20, 9), at(20, 11), trainee_ids=[town.lan.id])

    with pytest.raises(Refused, match="overlaps another shift of the trainee"):
        move_session(town, session, at(28, 9), at(28, 11))

    assert move_session(town, session, at(28, 10), at(28, 12))["status"] == "approved"


def test_a_trainee_does_not_lengthen_her_own_training_alone(town):
    colleague = town.appoint(town.lan)
    session = log_activity(town, at(20, 9), at(20, 11), trainee_ids=[colleague.id])

    assert move_session(town, session, at(21, 9), at(21, 11), colleague)["status"] == "approved"
    batch_id = move_session(town, session, at(21, 9), at(21, 15), colleague)["batch_id"]

    sign_ups = town.county.db.activities["sign_ups"]
    assert sign_ups.find_one({"shift_id": session["shift_id"]})["end"] == at(21, 11)
    town.approve(f"back-entries/batches/{batch_id}", town.cadre)
    assert sign_ups.find_one({"shift_id": session["shift_id"]})["end"] == at(21, 15)


def test_an_attendance_that_a_correction_cannot_name_is_not_called_changed(town):
    session = log_activity(town, at(20, 9), at(20, 11), trainee_ids=[town.lan.id])
    messages = {
        attendance_id(town, session["shift_id"], town.lan): "attendance of a trainee",
        attendance_id(town, town.shift_ids[11], town.mei): "None of the listed shifts",
    }
    for key, message in messages.items():
        lines = [{"attendance_id": key, "is_absent": True}]
        with pytest.raises(Refused, match=message):
            town.call(ROUTE, shifts=[{"shift_id": session["shift_id"]}], lines=lines)
