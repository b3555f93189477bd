"""A name that is hidden after a calendar has fetched it leaves that calendar."""

import pytest

from tests.integration.activities.calendar_feed.feed_helpers import events, feed_path
from tests.integration.activities.samples import shift_fields, shift_id_of


@pytest.mark.parametrize("cause", ["left off", "a minor", "left off and erased"])
def test_calendar_replaces_an_event_whose_name_is_hidden_later(service, office, cause):
    reader = service.put_volunteer()
    named = service.put_volunteer(name="陈丽华")
    activity = service.publish_activity(
        title="陈丽华教剪纸", shifts=[shift_fields(service, places=2)]
    )
    for person in (reader, named):
        service.sign_up(shift_id_of(activity), person)
    path = feed_path(service, reader)
    [before] = events(service, path)
    assert "陈丽华" in before["SUMMARY"]

    if cause == "a minor":
        service.put_volunteer(named, name="陈丽华", birth_date=office.child_born, revision=2)
    else:
        office.leave_off(named)
    if cause == "left off and erased":
        office.erase(named)

    [after] = events(service, path)
    assert "陈丽华" not in after["SUMMARY"]
    assert after["UID"] == before["UID"]
    assert after["SEQUENCE"] > before["SEQUENCE"]
    assert after["DTSTAMP"].dt > before["DTSTAMP"].dt
    assert after["LAST-MODIFIED"].dt > before["LAST-MODIFIED"].dt


def test_sequence_rises_again_when_the_name_returns_and_then_rests(service, office):
    reader = service.put_volunteer()
    named = service.put_volunteer(name="陈丽华")
    service.sign_up(shift_id_of(service.publish_activity(title="陈丽华教剪纸")), reader)
    path = feed_path(service, reader)
    office.leave_off(named)
    [hidden] = events(service, path)
    office.leave_off(named, is_left_off=False)
    [shown] = events(service, path)
    service.clock.advance(hours=1)
    [unchanged] = events(service, path + "&lang=en")
    [sign_up] = service.sign_ups()
    served_by_earlier_releases = sign_up["revision"] + 1
    assert served_by_earlier_releases < hidden["SEQUENCE"] < shown["SEQUENCE"]
    assert unchanged["SEQUENCE"] == shown["SEQUENCE"]
