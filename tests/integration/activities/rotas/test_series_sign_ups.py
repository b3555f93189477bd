"""Signing up for a weekly series, leaving it, and its rota."""

import pytest

from tests.integration.activities.browsers import form_to, organiser, reader, words
from tests.integration.activities.samples import ORGANISER, ids, make_family, problem, shift_fields


@pytest.fixture
def series(office):
    activity = office.published(shifts=[shift_fields(office, places=3)])
    office.step(activity, "repeat", {"times": 3, "publish": True})
    dates = office.ask("GET", f"/shifts/{ids(activity)[0]}/series").json["items"]
    return activity["activity_id"], [date["shift_id"] for date in dates]


def statuses(response):
    return [date["status"] for date in response.json["items"]]


def test_each_date_has_an_outcome_and_each_status_one_message(office, series):
    (activity_id, shifts), (guardian, *children) = series, make_family(office)
    office.sign_up(shifts[1], office.volunteer())
    clash = office.published(shifts=[shift_fields(office, 49 + 14 * 24)])
    office.sign_up(ids(clash)[0], children[1])
    office.publish_events()
    path = f"/shifts/{shifts[0]}/series"
    response = office.ask(
        "POST",
        f"{path}/sign-ups",
        {"child_ids": children},
        by=office.bearer(guardian, child_ids=children),
    )
    assert statuses(response) == ["accepted", "waitlisted", "refused", "accepted"]
    assert sorted(e["data"].get("dates", 1) for e in office.publish_events()) == [1] * 3 + [2] * 3
    assert office.store.places.rows.find_one({"shift_id": shifts[2]})["taken"] == 0
    rota = office.ask("GET", f"/activities/{activity_id}/rota", by=ORGANISER).json
    assert [shift["taken"] for shift in rota["shifts"]] == [3, 1, 0, 3]
    export = office.ask("GET", f"/activities/{activity_id}/rota/export?format=csv", by=ORGANISER)
    assert "周秀兰,2,志愿者,志愿者 (候补),,志愿者" in export.text
    office.clock.advance(hours=48.9)
    response = office.ask("POST", f"{path}/withdraw", by=guardian)
    assert statuses(response) == ["refused", "withdrawn", "withdrawn"]
    assert [event["data"]["dates"] for event in office.publish_events()] == [2] * 3


def test_a_foreign_date_or_no_bookable_date_is_refused(office, series):
    path, person = f"/shifts/{series[1][0]}/series/sign-ups", office.volunteer()
    body = {"shift_ids": [series[1][0], ids(office.published())[0]]}
    assert problem(office.ask("POST", path, body, by=person)) == "not-in-series"
    assert office.rows() == []
    office.ask("POST", path, {}, by=person)
    assert problem(office.ask("POST", path, {}, by=person)) == "already-signed-up"


def test_the_rota_omits_weeks_that_the_caller_does_not_manage(office, series):
    week = office.store.activities.get_by_shift(series[1][1])
    office.change({**week, "activity_id": week["_id"]}, person_in_charge_id=office.volunteer())
    assert len(office.ask("GET", f"/activities/{series[0]}/rota", by=ORGANISER).json["shifts"]) == 3


def test_volunteer_chooses_dates_and_leaves_the_series_on_the_pages(office, series):
    activity_id, shifts = series
    browser = reader(office, office.volunteer())
    form = browser.get(f"/activities/{activity_id}").click("一次报名多周").forms["sign-up"]
    form["shift_ids"] = []
    page = form.submit(status=422)
    assert "至少选择一个日期" in words(page)
    form = page.forms["sign-up"]
    form["shift_ids"] = shifts[:3]
    assert words(form.submit()).count("已录取") == 3
    assert words(form.submit()).count("已录取") == 3
    page = browser.get(page.request.url)
    assert [box["value"] for box in page.html.select("[name=shift_ids]")] == shifts[3:]
    assert words(organiser(office).get(f"/organise/{activity_id}").click("排班表")).count("✓") == 3
    first = min(office.rows(), key=lambda row: row["start"])
    form_to(browser.get(f"/my/shifts/{first['_id']}"), "/leave-series").submit()
    assert [row["status"] for row in office.rows()] == ["withdrawn"] * 3
