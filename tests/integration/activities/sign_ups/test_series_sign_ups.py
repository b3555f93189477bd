"""Signing up for a weekly series, leaving it, and its rota.

``series`` is (the first activity's id, the shift ids of four weeks), with three places a week. The
rota is the table of who comes on which date. ``make_family`` returns a guardian (周秀兰) and two
children. An event's ``dates`` is the number of dates that its one message covers. ORGANISER is the
activity's person in charge, who needs no role to manage it.
"""

import pytest

from tests.integration.activities.browsers import (
    browser_for,
    form_posting_to,
    main_text,
    organiser_browser,
)
from tests.integration.activities.samples import (
    ORGANISER,
    make_family,
    problem_type,
    shift_fields,
    shift_id_of,
)


@pytest.fixture
def series(service):
    activity = service.publish_activity(shifts=[shift_fields(service, places=3)])
    service.post_action(activity, "repeat", {"times": 3, "publish": True})
    dates = service.request("GET", f"/shifts/{shift_id_of(activity)}/series").json["items"]
    return activity["activity_id"], [date["shift_id"] for date in dates]


def statuses(response):
    return [date["status"] for date in response.json["items"]]


def test_family_gets_an_outcome_per_date_and_one_message_per_person_and_status(service, series):
    (activity_id, shifts), (guardian, *children) = series, make_family(service)
    service.sign_up(shifts[1], service.put_volunteer())
    clash = service.publish_activity(shifts=[shift_fields(service, 49 + 14 * 24)])
    service.sign_up(shift_id_of(clash), children[1])
    service.publish_events()
    path = f"/shifts/{shifts[0]}/series"
    response = service.request(
        "POST",
        f"{path}/sign-ups",
        {"child_ids": children},
        by=service.bearer(guardian, child_ids=children),
    )
    assert statuses(response) == ["accepted", "waitlisted", "refused", "accepted"]
    assert sorted(e["data"].get("dates", 1) for e in service.publish_events()) == [1] * 3 + [2] * 3
    assert service.store.places.rows.find_one({"shift_id": shifts[2]})["taken"] == 0
    rota = service.request("GET", f"/activities/{activity_id}/rota", by=ORGANISER).json
    assert [shift["taken"] for shift in rota["shifts"]] == [3, 1, 0, 3]
    export = service.request(
        "GET", f"/activities/{activity_id}/rota/export?format=csv", by=ORGANISER
    )
    assert "周秀兰,2,志愿者,志愿者 (候补),,志愿者" in export.text
    service.clock.advance(hours=48.9)
    response = service.request("POST", f"{path}/withdraw", by=guardian)
    assert statuses(response) == ["refused", "withdrawn", "withdrawn"]
    assert [event["data"]["dates"] for event in service.publish_events()] == [2] * 3


def test_sign_up_is_refused_for_a_date_outside_the_series_or_with_no_date_left(service, series):
    path, person = f"/shifts/{series[1][0]}/series/sign-ups", service.put_volunteer()
    body = {"shift_ids": [series[1][0], shift_id_of(service.publish_activity())]}
    assert problem_type(service.request("POST", path, body, by=person)) == "not-in-series"
    assert service.sign_ups() == []
    service.request("POST", path, {}, by=person)
    assert problem_type(service.request("POST", path, {}, by=person)) == "already-signed-up"


def test_the_rota_omits_weeks_that_the_caller_does_not_manage(service, series):
    week = service.store.activities.get_by_shift(series[1][1])
    service.edit_activity(
        {**week, "activity_id": week["_id"]}, person_in_charge_id=service.put_volunteer()
    )
    assert (
        len(service.request("GET", f"/activities/{series[0]}/rota", by=ORGANISER).json["shifts"])
        == 3
    )


def test_volunteer_chooses_dates_and_leaves_the_series_on_the_pages(service, series):
    activity_id, shifts = series
    browser = browser_for(service, service.put_volunteer())
    form = browser.get(f"/activities/{activity_id}").click("一次报名多周").forms["sign-up"]
    form["shift_ids"] = []
    page = form.submit(status=422)
    assert "至少选择一个日期" in main_text(page)
    form = page.forms["sign-up"]
    form["shift_ids"] = shifts[:3]
    assert main_text(form.submit()).count("已通过") == 3
    assert main_text(form.submit()).count("已通过") == 3
    page = browser.get(page.request.url)
    assert [box["value"] for box in page.html.select("[name=shift_ids]")] == shifts[3:]
    month = organiser_browser(service).get(f"/organise/{activity_id}").click(href="/rota$").follow()
    assert len(month.html.select(".seat.confirmed")) == 2  # the third week is in December
    first = min(service.sign_ups(), key=lambda row: row["start"])
    form_posting_to(browser.get(f"/my/shifts/{first['_id']}"), "/leave-series").submit()
    assert [row["status"] for row in service.sign_ups()] == ["withdrawn"] * 3
