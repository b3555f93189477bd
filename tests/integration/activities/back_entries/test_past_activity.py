"""An activity that has taken place is recorded in one form, with its pasted names."""

import pytest
from webtest import Upload

from tests.integration.activities.back_entries.town import SHIFT_MINUTES, at, photo
from tests.simulation.features.programme import build_shift, publish

GROUP_NOTE = "#接龙\n今天上午清扫河道\n1. 林梅\n2. 王方\n3. 钱小红\n4. 赵兰 临时有事不来了"


def answer(page, form, text, choice):
    """Choose an option of the pasted line that has this text."""
    group = page.html.select_one(f"[role=radiogroup][aria-label*='{text}']")
    option = next(label for label in group.select("label") if choice in label.get_text())
    form[option.input["name"]] = option.input["value"]


def test_this_mornings_activity_is_recorded_from_start_now(town):
    start_form = town.browser().get("/organise/now").forms["start-form"]
    typed = {"title": "清扫河道", "address": "河东岸", "people": GROUP_NOTE, "start": "08:30"}
    for name, value in typed.items():
        start_form[name] = value
    start_form.action = start_form.submit(status=307).location
    page = start_form.submit()

    form = page.forms["sheet-form"]
    assert {name: form[name].value for name in typed} == typed
    assert form["end"].value == ""
    form["end"] = "10:30"
    form["guests"] = "40人"
    form["reason"] = "按接龙登记，本人在场"
    refused = form.submit(status=422)
    assert len(refused.html.select("#trouble li")) == 2
    assert town.county.db.activities["activities"].count_documents({"title": "清扫河道"}) == 0

    form = refused.forms["sheet-form"]
    answer(refused, form, "王方", "王芳")
    answer(refused, form, "赵兰", "Skip")
    form["photo"] = [Upload("river.jpg", photo("blue"), "image/jpeg")]
    form.submit(status=303)
    response = form.submit(status=303)  # a double click
    town.settle()

    assert len(response.follow().html.select(".mark.attended")) == 3
    assert (town.minutes(town.fang), town.minutes(town.lan)) == (120, 0)
    [activity] = town.county.db.activities["activities"].find({"title": "清扫河道"})
    assert activity["results"]["guests"] == 40
    town.browser().get("/organise/past").mustcontain("3 attended", no="No volunteers recruited")
    assert town.county.db.activities["photos"].count_documents({}) == 1
    town.verify()


def test_pasted_names_are_shown_before_they_are_recorded(town):
    form = town.browser().get("/organise/held").forms["sheet-form"]
    typed = {"title": "清扫河道", "start": "08:30", "end": "10:30", "people": "钱小红"}
    for name, value in (typed | {"reason": "本人在场"}).items():
        form[name] = value

    shown = form.submit(status=200)

    assert "Not submitted yet" in shown
    assert shown.html.select_one("#adults b").text == "钱小红"
    assert town.county.db.activities["people"].count_documents({"name": "钱小红"}) == 0
    shown.forms["sheet-form"].submit(status=303)
    assert town.county.db.activities["people"].count_documents({"name": "钱小红"}) == 1


def test_one_person_is_added_to_a_past_shift(town):
    browser = town.browser()
    chooser = browser.get(f"/organise/held?shift_id=&number={town.lan.number}")
    page = browser.get(chooser.html.select_one(f"main a[href$='{town.shift_ids[13]}']")["href"])

    form = page.forms["sheet-form"]
    form[page.html.select_one("input[name^='from.']")["name"]] = "10:00"
    form["reason"] = "手机没电"
    form.submit(status=303)
    town.settle()

    assert town.minutes(town.lan) == 90
    assert town.roster(13)["Fang"] == ("accepted", "unrecorded")


def test_a_pasted_list_skips_those_who_scanned_and_leaves_a_no_show_alone(town):
    form = town.browser().get(f"/organise/held?shift_id={town.shift_ids[11]}").forms["sheet-form"]
    form["people"] = "林梅、赵兰"
    form["reason"] = "按接龙登记"

    form.submit(status=200).forms["sheet-form"].submit(status=303)
    town.settle()

    assert [town.minutes(person) for person in (town.mei, town.lan)] == [SHIFT_MINUTES] * 2
    assert town.roster(11)["Fang"] == ("no_show",)


@pytest.mark.parametrize("is_alone", [True, False])
def test_the_link_to_her_own_hours_leads_to_a_form_that_accepts_them(town, is_alone):
    if not is_alone:
        town.appoint(town.sun)
    link = f"/organise/held?shift_id={town.shift_ids[11]}&number={town.cadre.number}"
    form = town.browser().get(link).forms["sheet-form"]
    form["reason"] = "我本人带队，全程在场"

    response = form.submit()
    if response.status_int == 200:  # the name is shown as it was read
        response.forms["sheet-form"].submit(status=303)
    town.settle()

    assert town.minutes(town.cadre) == (SHIFT_MINUTES if is_alone else 0)
    [batch] = town.call("GET back-entries/batches")["items"]
    assert batch["status"] == ("approved" if is_alone else "filed")


def test_a_woman_from_elsewhere_is_offered_only_if_she_has_served_here(town):
    county = town.county
    west = county.organisation("West Town")
    town.call("POST grants", volunteer_id=town.sun.id, role="organiser", organisation_id=west.id)
    county.expire_tokens()
    times = {"start": at(30, 14).isoformat(), "end": at(30, 15).isoformat()}
    fields = {"title": "普法宣传", "kind": "宣传", "organisation_id": west.id, **times}
    [shift] = town.call("POST activities/held", **fields)["shifts"]

    def offered_ids():
        form = town.browser(town.sun).get("/organise/held").forms["sheet-form"]
        form["people"] = town.fang.name
        page = form.submit("do", value="check")
        return {box["value"] for box in page.html.select("#pasted-names input[type=radio]")}

    assert town.fang.id not in offered_ids()
    town.submit(
        {"shift_id": shift["shift_id"], "volunteer_id": town.fang.id}, alone_reason="只有我"
    )
    assert town.fang.id in offered_ids()


def test_the_chooser_lists_recent_shifts_of_an_activity_that_began_long_ago(town):
    county = town.county
    shifts = [build_shift(county.from_now(days=days)) for days in (1, 70)]
    activity = publish(county, town.cadre, county.organisation("East Town"), shifts=shifts)
    county.wait_until(county.from_now(days=71))

    page = town.browser().get("/organise/held?shift_id=")

    listed = [link["href"] for link in page.html.select("main .item-title")]
    assert listed == [f"/organise/held?shift_id={activity['shifts'][1]['shift_id']}"]


def test_a_photo_of_the_activity_is_proof_that_the_approver_can_open(town):
    colleague = town.appoint(town.lan)
    form = town.browser().get("/organise/held").forms["sheet-form"]
    typed = {"title": "包饺子", "day": "2026-03-28", "start": "09:00", "end": "11:00"}
    for name, value in (typed | {"address": "敬老院", "people": "林梅"}).items():
        form[name] = value
    form = form.submit(status=200).forms["sheet-form"]
    form.submit(status=422).mustcontain("Add a photo")

    form["photo"] = [Upload("dumplings.jpg", photo(), "image/jpeg")]
    form.submit(status=303)
    town.settle()

    batch = (
        f"back-entries/batches/{town.county.db.activities['attendance_batches'].find_one()['_id']}"
    )
    review = town.browser(colleague).get(f"/office/{batch}")
    assert review.click("View the activity.*s photos").html.select("main img")
    town.approve(batch, colleague)
    assert town.minutes(town.mei) == SHIFT_MINUTES + 120
