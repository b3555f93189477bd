"""A volunteer's calendar feed: time zone, updates, cancellations and its secret URL."""

from datetime import datetime
from typing import Any
from zoneinfo import ZoneInfo

from icalendar import Calendar

from services.activities.staffing.calendar_feed.domain import NoSuchCalendar
from tests.integration.activities.browsers import browser_for, form_posting_to
from tests.integration.activities.calendar_feed.feed_helpers import events, feed, feed_path
from tests.integration.activities.harness import ActivitiesService
from tests.integration.activities.samples import (
    shift_body,
    shift_fields,
    shift_id_of,
)


def fetch(service: ActivitiesService, path: str) -> tuple[int, str, str]:
    """Return the status, content type and text of the response."""
    response = browser_for(service).get(path, expect_errors=True)
    return response.status_int, response.content_type, response.text


def test_feed_needs_no_sign_in_and_uses_the_local_time_zone(service: ActivitiesService) -> None:
    volunteer_id, other = service.put_volunteer(), service.put_volunteer()
    activity = service.publish_activity(shifts=[shift_fields(service, places=2)])
    for person_id in (volunteer_id, other):
        service.sign_up(shift_id_of(activity), person_id)
    response = feed(service, feed_path(service, volunteer_id))
    assert response.content_type.startswith("text/calendar")
    file: Any = Calendar.from_ical(response.body)
    assert [str(zone["TZID"]) for zone in file.walk("VTIMEZONE")] == ["Asia/Shanghai"]
    assert b"TZOFFSETTO:+0800" in response.body
    assert (file["METHOD"], file["X-WR-TIMEZONE"]) == ("PUBLISH", "Asia/Shanghai")
    [event] = file.walk("VEVENT")
    assert b"DTSTART;TZID=Asia/Shanghai:20261123T100000" in response.body
    assert event["DTSTART"].dt == datetime(2026, 11, 23, 10, tzinfo=ZoneInfo("Asia/Shanghai"))
    assert (event["SUMMARY"], event["LOCATION"]) == (activity["title"], activity["address"])
    assert event["STATUS"] == "CONFIRMED"
    assert other not in response.text


def test_a_change_arrives_under_the_same_uid_with_a_higher_sequence(
    service: ActivitiesService,
) -> None:
    volunteer_id = service.put_volunteer()
    activity = service.publish_activity()
    service.sign_up(shift_id_of(activity), volunteer_id)
    path = feed_path(service, volunteer_id)
    [before] = events(service, path)
    shift = shift_body(activity["shifts"][0]) | {"end": service.from_now(hours=52).isoformat()}
    assert service.edit_activity(activity, shifts=[shift], address="人民公园").status_code == 200
    service.publish_and_consume()
    [after] = events(service, path)
    assert after["UID"] == before["UID"]
    assert after["SEQUENCE"] > before["SEQUENCE"]
    assert after["LAST-MODIFIED"].dt >= before["LAST-MODIFIED"].dt
    assert after["LOCATION"] == "人民公园"
    assert after["DTEND"].dt.hour == 13


def test_cancelled_or_withdrawn_shift_is_marked_cancelled(service: ActivitiesService) -> None:
    volunteer_id = service.put_volunteer()
    shifts = [shift_fields(service, hours) for hours in (49, 52)]
    kinds = [service.publish_activity(shifts=[shift]) for shift in shifts]
    for activity in kinds:
        service.sign_up(shift_id_of(activity), volunteer_id)
    path = feed_path(service, volunteer_id)
    before = events(service, path)
    service.post_action(kinds[0], "cancel", {"reason": "台风"})
    service.publish_and_consume()
    sign_ups = [row for row in service.sign_ups() if row["activity_id"] == kinds[1]["activity_id"]]
    page = browser_for(service, volunteer_id).get(f"/my/shifts/{sign_ups[0]['_id']}")
    form_posting_to(page, "/withdraw").submit()
    entries = events(service, path)
    assert [entry["STATUS"] for entry in entries] == ["CANCELLED"] * 2
    assert all(new["SEQUENCE"] > old["SEQUENCE"] for old, new in zip(before, entries, strict=True))
    assert "台风" in entries[0]["DESCRIPTION"]


def test_waitlisted_shift_is_tentative(service: ActivitiesService) -> None:
    activity = service.publish_activity()
    service.sign_up(shift_id_of(activity), service.put_volunteer())
    volunteer_id = service.put_volunteer()
    service.sign_up(shift_id_of(activity), volunteer_id)
    path = feed_path(service, volunteer_id)
    [event] = events(service, path)
    assert (event["STATUS"], event["SUMMARY"][:2]) == ("TENTATIVE", "候补")
    [english] = events(service, path + "&lang=en")
    assert english["SUMMARY"].startswith("Waitlist: ")


def test_unchanged_feed_gives_304(service: ActivitiesService) -> None:
    volunteer_id = service.put_volunteer()
    path = feed_path(service, volunteer_id)
    first = feed(service, path)
    again = browser_for(service).get(path, headers={"If-None-Match": first.headers["ETag"]})
    assert (again.status_int, again.body) == (304, b"")


def test_renewing_the_url_disables_the_old_one(service: ActivitiesService) -> None:
    volunteer_id = service.put_volunteer()
    old = feed_path(service, volunteer_id)
    form_posting_to(
        browser_for(service, volunteer_id).get("/my/shifts/calendar"), "/renew"
    ).submit()
    new = feed_path(service, volunteer_id)
    assert new != old
    browser_for(service).get(old, status=404)
    assert feed(service, new).status_int == 200


def test_wrong_key_or_departed_volunteer_gives_404(service: ActivitiesService) -> None:
    volunteer_id = service.put_volunteer()
    activity = service.publish_activity()
    service.sign_up(shift_id_of(activity), volunteer_id)
    path = feed_path(service, volunteer_id)
    key = path.partition("key=")[2]
    assert [event["SUMMARY"] for event in events(service, path)] == [activity["title"]]
    wrong = ("", "x", key[:-1], "A" * 48, key[:-2] + ("AA" if key[-2:] != "AA" else "BB"))
    nothing = (404, "text/plain", NoSuchCalendar().text("en"))
    for wrong_key in wrong:
        assert fetch(service, f"/my/shifts/calendar.ics?key={wrong_key}") == nothing, wrong_key
    service.put_volunteer(volunteer_id, status="left", revision=2)
    assert fetch(service, path) == nothing
