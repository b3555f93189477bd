"""A month's attendance is confirmed on its rota, from the paper sheet."""

from webtest import Upload

from services.activities.past.back_entries.pages.sheet_view import (
    ShiftView,
    _count_minutes,
)
from tests.integration.activities.back_entries.town import (
    DUTY_DAYS,
    MONTH,
    SHIFT_MINUTES,
    at,
    photo,
)

REASON = "已对照签到表核对"


def open_form(town, person=None):
    page = town.browser(person).get(town.url)
    return page, page.forms["sheet-form"]


def errors(page):
    return [item.get_text(" ", strip=True) for item in page.html.select("#trouble li")]


def test_an_unrecorded_shift_waits_and_accuses_nobody(town):
    assert town.roster(13) == dict.fromkeys(("Mei", "Fang"), ("accepted", "unrecorded"))
    # On the 11th attendance was taken, so Fang is a no-show as she would be anywhere.
    assert town.roster(11)["Fang"] == ("no_show",)
    assert [row["volunteer_id"] for row in town.messages("no_show_marked")] == [town.fang.id]
    record = town.browser().get(f"/activities/parts/people/{town.mei.id}")
    assert "No-shows 0" in record.html.get_text(" ", strip=True)

    [task] = town.tasks("activities")
    assert task["title"] == "Confirm attendance: 妇女之家值班"
    assert "8 shifts are not recorded" in task["detail"]
    assert (task["due"][:10], task["urgency"]) == ("2026-03-27", "overdue")
    assert town.browser().get(task["href"]).location == town.url


def test_an_office_of_one_turns_a_month_with_exceptions_into_hours(town):
    page, form = open_form(town)
    form[f"came.{town.key(page, 13, '王芳')}"].checked = False
    form[f"by.{town.key(page, 16, '林梅')}"] = "赵兰"
    form[f"to.{town.key(page, 18, '王芳')}"] = "10:30"
    form[page.html.select("#sheet-form [name^='names.']")[-1]["name"]] = "孙桂香"
    form["sheet"] = [Upload("sheet.jpg", photo(), "image/jpeg")]
    form["reason"] = REASON
    assert town.minutes(town.fang) == 0

    response = submit_without_script(form)
    town.settle()

    assert "Attendances recorded: 17. The hours count up to the daily limit;" in response.follow()
    assert town.minutes(town.mei) == 8 * SHIFT_MINUTES  # one of them was scanned
    assert town.minutes(town.fang) == 7 * SHIFT_MINUTES + 90
    assert town.minutes(town.lan) == town.minutes(town.sun) == SHIFT_MINUTES
    assert town.roster(13)["Fang"] == ("no_show",)
    assert town.roster(16)["Mei"] == ("accepted", "handed_over")
    assert town.roster(16)["Lan"] == ("accepted", "back_entry")
    assert town.sessions() == [*DUTY_DAYS]
    assert town.tasks("activities") == []
    [decision] = town.call("GET sole-decisions/hours")["items"]
    assert decision["reason"] == REASON

    page, _ = open_form(town)
    assert "赵兰 for 林梅 · Recorded 2 h 30 min" in page.html.get_text(" ", strip=True)
    batch_page = page.click(href="/office/back-entries/batches/", index=0)
    assert batch_page.click("Sheet, file 1").body == photo()
    town.verify()


def submit_without_script(form):
    """Post the form again after each 307, as a browser does on its way through the photo upload."""
    response = form.submit()
    while response.status_int == 307:
        form.action = response.location
        response = form.submit()
    return response


def test_a_week_at_a_time_leaves_the_rest_waiting(town):
    page, form = open_form(town)
    form["week"] = ["2026-03-16"]
    form[f"later.{town.key(page, 20, '王芳')}"].checked = True
    form["reason"] = REASON
    form.submit(status=303)
    town.settle()

    assert town.minutes(town.fang) == 2 * SHIFT_MINUTES
    assert town.sessions() == [11, 16, 18, 20]
    town.county.wait_until(at(31, 16))
    assert town.roster(20)["Fang"] == ("accepted", "unrecorded")
    assert "6 shifts are not recorded" in town.tasks("activities")[0]["detail"]


def test_a_second_submission_of_the_same_month_credits_nothing(town):
    _, first = open_form(town)
    _, second = open_form(town)
    first["reason"] = second["reason"] = REASON
    first.submit(status=303)
    first.submit(status=303)  # a double click
    refused = second.submit(status=422)
    town.settle()

    assert len(errors(refused)) == 17
    assert "already recorded or submitted" in errors(refused)[0]
    assert town.minutes(town.fang) == len(DUTY_DAYS) * SHIFT_MINUTES
    assert len(town.call("GET back-entries/batches")["items"]) == 1


def test_faulty_lines_are_named_and_the_other_marks_are_kept(town):
    town.call(f"POST volunteers/{town.sun.id}/suspend", reason="待核实")
    town.call(f"POST volunteers/{town.lan.id}/death", died_on="2026-03-14")
    page, form = open_form(town)
    absent, late, early = (town.key(page, day, "王芳") for day in (13, 23, 25))
    form[f"came.{absent}"].checked = False
    form[f"by.{town.key(page, 16, '林梅')}"] = "赵兰"
    form[f"by.{town.key(page, 18, '林梅')}"] = "孙桂香"
    form[f"by.{town.key(page, 20, '林梅')}"] = "王芳"
    form[f"to.{late}"] = "12:00"
    form[f"from.{early}"] = "九点多"
    form["reason"] = REASON

    refused = form.submit(status=422)

    expected = ("died on 14 Mar 2026", "is suspended", "already on this shift", "09:00 to 11:30")
    assert len(errors(refused)) == 5
    for text, error in zip((*expected, "Enter a time"), errors(refused), strict=True):
        assert text in error
    assert town.county.db.activities["attendance_batches"].count_documents({}) == 0
    form = refused.forms["sheet-form"]
    assert not form[f"came.{absent}"].checked
    assert (form[f"to.{late}"].value, form["reason"].value) == ("12:00", REASON)

    for day in (16, 20):
        form[f"by.{town.key(page, day, '林梅')}"] = ""
    form[f"to.{late}"] = form[f"from.{early}"] = ""
    form[refused.html.select_one("input[name^='sure.']")["name"]].checked = True
    form.submit(status=303)
    town.settle()
    assert town.minutes(town.sun) == SHIFT_MINUTES


def test_an_unknown_stand_in_is_a_question_and_is_registered_once(town):
    page, form = open_form(town)
    for day in (16, 23):
        form[f"by.{town.key(page, day, '林梅')}"] = "钱小红"
    form["reason"] = REASON

    asked = form.submit(status=422)
    form = asked.forms["sheet-form"]
    for choice in asked.html.select("input[type=radio][value=new]"):
        form[choice["name"]] = "new"
    form.submit(status=303)
    town.settle()

    [person] = town.county.db.volunteers["people"].find({"name": "钱小红"})
    account = town.county.db.hours["accounts"].find_one({"_id": f"volunteer:{person['_id']}"})
    assert account["minutes"] == 2 * SHIFT_MINUTES
    town.verify()


def test_a_withdrawn_batch_returns_to_the_form_with_its_marks(town):
    town.appoint(town.sun)
    page, form = open_form(town)
    absent, replaced = town.key(page, 13, "王芳"), town.key(page, 16, "林梅")
    form[f"came.{absent}"].checked = False
    form[f"by.{replaced}"] = "赵兰"
    form[f"to.{replaced}"] = "11:00"
    assert "Add a photo of the sign-in sheet" in errors(form.submit(status=422))[0]
    form["reason"] = "签到表遗失"
    page = form.submit().follow()
    town.settle()
    assert "Awaiting approval" in page
    assert not page.html.select(".mark.open")
    assert town.tasks("activities") == []

    batch_page = open_form(town)[0].click(href="/office/back-entries/batches/", index=0)
    next(form for form in batch_page.forms.values() if "withdraw" in form.text).submit(status=303)
    town.settle()

    _, form = open_form(town)
    assert not form[f"came.{absent}"].checked
    assert (form[f"by.{replaced}"].value, form[f"to.{replaced}"].value) == ("赵兰", "11:00")
    assert town.roster(13)["Fang"] == ("accepted", "unrecorded")
    assert len(town.messages("no_show_marked")) == 1  # only that of the 11th


def test_the_wall_sheet_has_the_order_of_the_page_and_leaves_names_off(town):
    body = {"volunteer_id": town.mei.id, "is_named": False}
    town.call(f"POST schedule/duties/{town.duty_id}/months/{MONTH}/sheet-names", **body)
    page, _ = open_form(town)

    sheet = page.click("Print sign-in sheet")

    printed = [row.find("td").get_text(strip=True) for row in sheet.html.select("tbody tr")]
    planned = ["王芳", f"Volunteer …{town.mei.number[-3:]}"] * len(DUTY_DAYS)
    assert printed == [*planned, "", "", ""]
    listed = [name.get_text() for name in page.html.select(".mark:not(.extra) span")]
    assert listed == ["王芳", "林梅"] * len(DUTY_DAYS)
    assert "林梅" not in sheet.html.select_one("main").get_text()


def test_somebody_extra_is_not_ticked_again_after_a_reversal(town):
    lines = (town.line(13, town.fang), town.line(13, town.lan))
    batch = town.submit(*lines, alone_reason=REASON)
    town.call(f"POST {batch}/reverse", reason="登记有误")

    page, form = open_form(town)

    assert form[f"came.{town.key(page, 13, '王芳')}"].checked
    assert not form[f"came.{town.key(page, 13, '赵兰')}"].checked
    assert "赵兰 Reversed" in page.html.get_text(" ", strip=True)


def test_a_departure_at_the_end_of_a_24_hour_shift_counts_the_whole_shift():
    shift = ShiftView("key", at(13, 8), at(14, 8), "", True, "time", [], [], [], "")

    assert _count_minutes(shift, "08:00", "08:00") == 24 * 60
    assert _count_minutes(shift._replace(end=at(13, 12)), "08:00", "08:00") == 0
