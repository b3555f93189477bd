"""Webhooks and calendars follow the changes of which nobody is notified."""

import pytest

from services.activities.core.attendance.operations.after_shift import mark_no_shows
from services.activities.core.closing.operations.closing import end_activities
from services.activities.core.closing.operations.ending import publish_absences
from services.activities.store.format import STEPS
from services.activities.store.migrations import skip_reused_revisions
from tests.integration.activities.calendar_feed.feed_helpers import events, feed_path
from tests.integration.activities.copies import assert_copy_agrees, list_payloads
from tests.integration.activities.samples import (
    ORGANISER,
    OTHER,
    PATHS,
    TOWN,
    event_names,
    shift_body,
    shift_id_of,
)
from tests.integration.activities.sign_ups.shift_story import ShiftStory
from tests.support.migrations import check_migration

pytestmark = pytest.mark.usefixtures("webhook_copy")


@pytest.fixture
def story(service):
    return ShiftStory(service)


@pytest.fixture
def person(service, story):
    volunteer_id = service.put_volunteer()
    story.join(volunteer_id)
    service.publish_events()
    return volunteer_id


def sign_up_webhooks(service):
    service.publish_events()
    types = (payload["type"].partition(".") for payload in list_payloads(service.published))
    return [status for topic, _, status in types if topic == "sign_up"]


def test_a_move_reaches_webhooks_and_the_calendar_with_one_message(service, story, person):
    path = feed_path(service, person)
    [before] = events(service, path)
    story.act(person, "move", ORGANISER, shift_id=shift_id_of(story.activity, 1))
    assert event_names(service.publish_events()) == ["sign_up_rescheduled"]
    assert sign_up_webhooks(service) == ["accepted", "withdrawn", "accepted"]
    old, new = events(service, path)
    assert (old["STATUS"], new["STATUS"]) == ("CANCELLED", "CONFIRMED")
    assert old["SEQUENCE"] > before["SEQUENCE"]


def test_a_corrected_title_reaches_only_the_calendar(service, story, person):
    path = feed_path(service, person)
    [before] = events(service, path)
    service.edit_activity(story.activity, title=story.activity["title"] + "！")
    assert event_names(service.publish_and_consume()) == ["activity_changed"]
    assert events(service, path)[0]["SEQUENCE"] > before["SEQUENCE"]
    assert sign_up_webhooks(service) == ["accepted"]


def test_an_undone_removal_has_the_shifts_present_time(service, story, person):
    story.act(person, "decline", ORGANISER)
    shifts, end = [*map(shift_body, story.activity["shifts"])], service.from_now(hours=55)
    shifts[0]["end"] = end.isoformat()
    service.edit_activity(story.activity, shifts=shifts, address="人民公园")
    service.publish_and_consume()
    assert story.act(person, "accept", ORGANISER).status_code == 200
    [entry] = events(service, feed_path(service, person))
    assert (entry["DTEND"].dt, entry["LOCATION"]) == (end, "人民公园")
    assert [busy["end"] for busy in service.store.people.require(person)["busy"]] == [end]


def test_revisions_keep_rising_when_a_merge_deletes_and_recreates_an_id(service, story, person):
    kept, before = service.put_volunteer(), story.row(person)["revision"]
    story.merge(person, kept)
    story.undo(person, kept)
    assert story.row(person)["revision"] > before
    assert story.join(kept).status_code == 201


def test_attendance_follows_a_merge_its_undo_and_a_later_voiding(service, story, person):
    kept, row = service.put_volunteer(), story.row(person)
    for action, service.clock.now in (("in", row["start"]), ("out", row["end"])):
        body = {"rows": [{"sign_up_id": row["_id"], "action": action}]}
        service.request("POST", f"/shifts/{story.shift_id}/roll-call", body, by=ORGANISER)
    story.merge(person, kept)
    service.publish_events()
    assert_copy_agrees(service.published, service.store)
    story.undo(person, kept)
    service.clock.now = service.from_now(days=1)
    coordinator = service.bearer(ORGANISER, [("coordinator", PATHS[TOWN])])
    service.request("POST", f"{story.path}/void", {"reason": "重复登记"}, by=coordinator)
    service.publish_and_consume()
    sent = [data for data in list_payloads(service.published) if "void" in data]
    assert [(data["volunteer_id"], data["revision"]) for data in sent] == [
        (person, 1),
        (kept, 2),
        (person, 3),
        (person, 4),
    ]


def test_an_endings_no_show_is_sent_at_once_and_notified_later(service, story, person):
    service.clock.now = story.row(person)["start"]
    rows = [{"volunteer_id": service.put_volunteer(), "action": "in", "walk_in": True}]
    roll_call = f"/shifts/{story.shift_id}/roll-call"
    service.request("POST", roll_call, {"rows": rows}, by=service.organiser_headers())
    accepted = sign_up_webhooks(service)
    service.clock.now = story.row(person)["end"]
    assert (
        service.post_action(story.activity, "end", {"shift_id": story.shift_id}).status_code == 200
    )
    assert sign_up_webhooks(service) == [*accepted, "no_show"]
    service.clock.now = service.from_now(days=3)
    for job in (publish_absences, mark_no_shows, end_activities):
        job(context=service.context)
    assert event_names(service.publish_events()) == ["no_show_marked"]
    assert sign_up_webhooks(service) == [*accepted, "no_show"]


def test_a_village_merger_names_the_previous_organisation(service, story, person):
    path = f"{PATHS[OTHER]}{TOWN}/"
    service.put_organisation(TOWN, status="closed", successor_id=OTHER, path=path, revision=2)
    assert event_names(service.publish_and_consume()) == ["activity_changed"]
    moved = [event["data"] for event in service.published[-2:]]
    assert [(data["organisation_id"], data["previous_organisation_path"]) for data in moved] == [
        (OTHER, path)
    ] * 2


def test_upgrade_skips_the_revisions_that_earlier_merges_forgot(make_database):
    [step] = [step for step in STEPS if step.work is skip_reused_revisions]
    before = {
        "merged_sign_ups": [{"_id": "s1", "volunteer_id": "v1"}],
        "sign_ups": [{"_id": "s1", "revision": 1}, {"_id": "s2", "revision": 1}],
        "people": [{"_id": "v1"}],
    }
    after = check_migration(make_database("activities"), step, before)
    assert [row["revision"] for row in after["sign_ups"]] == [1000, 1]
    assert after["people"] == [{"_id": "v1", "deleted_sign_up_revision": 1000}]
