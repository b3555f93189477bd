"""The short form that starts an activity at once."""

from datetime import datetime, timedelta
from typing import Any

import pytest

from services.activities.core.programme.domain.staffing import count_needed
from tests.integration.activities.browsers import main_text, organiser_browser
from tests.integration.activities.harness import ActivitiesService


def filled_form(service: ActivitiesService, **fields: str) -> Any:
    form = organiser_browser(service).get("/organise/now").forms["start-form"]
    for name, value in ({"title": "便民服务", "address": "广场"} | fields).items():
        form[name] = value
    return form


def test_two_fields_start_one_activity_that_recruits_nobody(service: ActivitiesService) -> None:
    form = filled_form(service)
    locations = {form.submit(status=303).location for _ in range(2)}
    [activity] = service.store.activities.rows.find()
    [shift] = activity["shifts"]
    assert [url.rpartition("/")[2] for url in locations] == [shift["shift_id"]]
    assert (activity["status"], shift["start"]) == ("published", service.clock.now)
    assert activity["kind"] == "志愿服务"
    english = organiser_browser(service, "en")
    assert english.get("/organise/now").html.find(id="f-kind")["value"] == "Volunteer service"
    assert english.get("/organise/held").html.find(id="f-kind")["value"] == "Volunteer service"
    assert count_needed(shift["roles"][0]) == 1  # its 50 places are a ceiling
    assert [event["type"] for event in service.publish_events()] == ["activities.activity_changed"]
    assert service.sign_up(shift["shift_id"], service.put_volunteer()).status_code == 409


def test_pasted_list_goes_on_to_its_preview(service: ActivitiesService) -> None:
    service.put_volunteer(name="王秀英")
    form = filled_form(service, people="#接龙\n1. 王秀英")
    started = form.submit(status=307)
    preview = started.test_app.post(started.location, form.submit_fields())
    assert "加入这1人" in preview.text
    assert not preview.forms["rows"]["here"].checked
    assert service.sign_ups() == []


@pytest.mark.parametrize(
    ("field", "text"),
    [
        ("address", " "),
        ("end", "2020-01-01T09:00"),
        ("end", "2090-01-01T09:00"),
        ("places", "0"),
        ("start", "七点多"),
        ("start", "23:59"),
    ],
)
def test_invalid_field_is_named_and_the_list_is_kept(
    service: ActivitiesService, field: str, text: str
) -> None:
    refused = filled_form(service, people="1. 王秀英", **{field: text}).submit(status=422)
    assert refused.html.find(id=f"e-{field}"), main_text(refused)
    assert refused.forms["start-form"]["people"].value == "1. 王秀英"
    assert service.store.activities.rows.count_documents({}) == 0


def local(service: ActivitiesService, **offset: int) -> datetime:
    moment: datetime = service.clock.now + timedelta(**offset)
    return moment.astimezone(service.activity_settings.zone)


def test_an_earlier_start_is_credited_and_shown_as_entered_later(
    service: ActivitiesService,
) -> None:
    began = local(service, minutes=-73)
    form = filled_form(service, start=f"{began:%H:%M}")
    day_url = form.submit(status=303).location
    [activity] = service.store.activities.rows.find()
    assert (activity["starts_at"], activity["published_at"]) == (began, service.clock.now)
    page = end_page_with_one_tick(service, day_url)
    assert f"{local(service):%H:%M} 才录入系统" in main_text(page)
    assert "1人 · 1小时13分" in main_text(page)
    assert page.html.find(id="from-start")
    page.forms["end-form"].submit("do", value="end", status=303)
    [row] = service.sign_ups()
    assert row["intervals"][0]["check_in_at"] == began


def test_a_tick_long_after_the_entry_counts_from_the_tick(service: ActivitiesService) -> None:
    form = filled_form(service, start=f"{local(service, minutes=-73):%H:%M}")
    day_url = form.submit(status=303).location
    service.clock.now += timedelta(minutes=20)
    page = end_page_with_one_tick(service, day_url)
    assert "1人 · 0分钟" in main_text(page)
    page.forms["end-form"].get("from_start", index=1).checked = True
    assert "1人 · 1小时33分" in main_text(page.forms["end-form"].submit())


def test_the_ending_shows_the_remark_of_a_pasted_line(service: ActivitiesService) -> None:
    service.put_volunteer(name="王秀英")
    form = filled_form(service, people="1. 王秀英（晚到10分钟）")
    started = form.submit(status=307)
    review = started.test_app.post(started.location, form.submit_fields()).forms["rows"]
    review["here"] = True
    review.submit(status=303)
    [activity] = service.store.activities.rows.find()
    service.clock.now += timedelta(hours=1)
    page = organiser_browser(service).get(f"/organise/{activity['_id']}/close")
    assert "备注：晚到10分钟" in main_text(page)


def test_an_ending_without_hours_names_the_start_and_the_way_out(
    service: ActivitiesService,
) -> None:
    day_url = filled_form(service).submit(status=303).location
    service.clock.now += timedelta(seconds=20)
    notice = end_page_with_one_tick(service, day_url).html.find(id="before-start")
    assert f"{local(service):%H:%M}" in notice.text
    assert "实际开始时间" in notice.text
    assert notice.find("a", href="/organise/held?shift_id=")


def end_page_with_one_tick(service: ActivitiesService, day_url: str) -> Any:
    browser = organiser_browser(service)
    [activity] = service.store.activities.rows.find()
    row = {"action": "in", "walk_in": "on", "volunteer_id": service.put_volunteer()}
    row |= {"csrf": browser.get(day_url).forms["box"]["csrf"].value}
    browser.post(f"{day_url}/roll", row, status=303)
    return browser.get(f"/organise/{activity['_id']}/close")


@pytest.mark.parametrize("hours", [(-2, -1), (-5, 1)])
def test_work_that_is_over_or_began_long_ago_leads_to_the_form_for_it(
    service: ActivitiesService, hours: tuple[int, int]
) -> None:
    start, end = (local(service, hours=offset) for offset in hours)
    form = filled_form(service, start=f"{start:%H:%M}", end=f"{end:%Y-%m-%dT%H:%M}")
    assert form.submit(status=307).location == "/organise/held?from=now"
