"""An organiser's messages to volunteers, by page and API, with a daily limit."""

from datetime import timedelta
from typing import Any

import pytest

from shared.office.group_messages import describe_sent_message
from tests.integration.activities.browsers import (
    browser_for,
    form_posting_to,
    main_text,
    organiser_browser,
)
from tests.integration.activities.harness import ActivitiesService
from tests.integration.activities.samples import (
    ORGANISER,
    problem_type,
    shift_fields,
    shift_id_of,
)
from tests.integration.activities.scenario import in_parallel

TEXT = "请在东门集合，带好雨具。"


@pytest.fixture
def activity(service: ActivitiesService) -> dict[str, Any]:
    """Two shifts; the first person is in both, the second waits for the first shift."""
    shifts = [shift_fields(service), shift_fields(service, hours=73, places=2)]
    activity = service.publish_activity(shifts=shifts)
    first, second = service.put_volunteers(2)
    for shift, person in ((0, first), (1, first), (0, second)):
        assert service.sign_up(shift_id_of(activity, shift), person).status_code == 201
    service.publish_events()
    return activity


def sent_messages(service: ActivitiesService) -> list[dict[str, Any]]:
    events = service.publish_events()
    return [e["data"] for e in events if e["type"] == "activities.message_sent"]


def send(service: ActivitiesService, activity: dict[str, Any], **body: Any) -> Any:
    path = f"/activities/{activity['activity_id']}/messages"
    return service.request("POST", path, {"text": TEXT} | body, by=service.organiser_headers())


def test_page_sends_one_message_per_volunteer(
    service: ActivitiesService, activity: dict[str, Any]
) -> None:
    browser = organiser_browser(service)
    page = browser.get(f"/organise/{activity['activity_id']}").click("^消息$")
    form = form_posting_to(page, "/message")
    form["text"] = TEXT
    for box in form.fields["statuses"]:
        box.checked = True
    sent = form.submit().follow()
    assert "消息已发给2人" in main_text(sent)
    assert TEXT in main_text(sent), "the page lists the sent message"
    data = sent_messages(service)
    assert sorted(payload["volunteer_id"] for payload in data) == sorted(service.put_volunteers(2))
    assert {payload["message"] for payload in data} == {TEXT}
    assert {payload["sender"] for payload in data} == {"王组织"}
    assert {payload["shift_id"] for payload in data} == {shift_id_of(activity)}, (
        "the volunteer's first shift"
    )
    form.submit().follow()
    assert sent_messages(service) == [], "resubmitting sends nothing"


def test_shift_and_status_filters_select_the_recipients(
    service: ActivitiesService, activity: dict[str, Any]
) -> None:
    second = shift_id_of(activity, 1)
    assert send(service, activity, shift_id=second).json["people"] == 1
    assert [payload["shift_id"] for payload in sent_messages(service)] == [second]
    waiting = send(service, activity, statuses=["waitlisted"]).json
    assert (waiting["people"], waiting["statuses"]) == (1, ["waitlisted"])
    nobody = send(service, activity, statuses=["applied"])
    assert (nobody.status_code, problem_type(nobody)) == (409, "nobody-to-tell")
    unknown = send(service, activity, shift_id="0" * 24)
    assert (unknown.status_code, problem_type(unknown)) == (422, "no-such-shift-here")


def test_daily_limit_resets_the_next_day(
    service: ActivitiesService, activity: dict[str, Any]
) -> None:
    most = service.activity_settings.messages_a_day
    responses = in_parallel(lambda _: send(service, activity).status_code, most + 2)
    assert responses.count(201) + responses.count(412) + responses.count(429) == most + 2
    while send(service, activity).status_code == 201:
        pass
    assert service.store.database["messages"].count_documents({}) == most
    refused = send(service, activity)
    assert (refused.status_code, problem_type(refused)) == (429, "too-many-messages")
    page = organiser_browser(service).get(f"/organise/{activity['activity_id']}/message")
    form = form_posting_to(page, "/message")
    form["text"] = TEXT
    error_page = form.submit(status=429)
    assert "今天已发完" in main_text(error_page)
    assert form_posting_to(error_page, "/message")["text"].value == TEXT
    service.clock.now += timedelta(days=1)
    assert send(service, activity).status_code == 201


@pytest.mark.parametrize("text", ["", "长" * 501])
def test_empty_or_too_long_text_is_refused(
    service: ActivitiesService, activity: dict[str, Any], text: str
) -> None:
    page = organiser_browser(service).get(f"/organise/{activity['activity_id']}/message")
    form = form_posting_to(page, "/message")
    form["text"] = text
    assert form.submit(status=422).html.find(id="e-text")
    assert sent_messages(service) == []


def test_drafts_and_outsiders_cannot_send_messages(
    service: ActivitiesService, activity: dict[str, Any]
) -> None:
    draft = send(service, service.create_draft())
    assert (draft.status_code, problem_type(draft)) == (409, "wrong-status")
    path = f"/organise/{activity['activity_id']}/message"
    browser_for(service, service.put_volunteer()).get(path, status=403)
    form = form_posting_to(browser_for(service, ORGANISER).get(path), "/message")
    form["text"] = TEXT
    assert "消息已发给" in main_text(form.submit().follow()), "the person in charge needs no role"


def test_a_message_counts_who_has_no_account_and_offers_its_text(service, activity):
    listed = service.put_volunteer(name="黄小燕", unclaimed=True)
    assert service.sign_up(shift_id_of(activity, 1), listed).status_code == 201
    page = organiser_browser(service).get(f"/organise/{activity['activity_id']}/message")
    form = form_posting_to(page, "/message")
    form["text"] = TEXT

    sent = form.submit().follow()

    assert "其中1人没有账号" in main_text(sent)
    assert sent.html.select_one("#sent [data-copy]")["data-copy"] == TEXT
    assert send(service, activity).json["unreachable"] == 1


def test_a_message_that_nobody_can_read_is_not_called_sent():
    assert "已发给" not in describe_sent_message(3, unreachable=3).zh
    assert "已发给3人" in describe_sent_message(3, unreachable=2).zh
