"""What happens to a whole series reaches each volunteer in one message, which lists her dates.

``join_all`` signs two people up for three weeks. ``messages`` returns (kind, number of dates).
"""

import pytest

from services.activities.core.sign_ups.operations import rescheduling
from services.activities.core.sign_ups.store.writer import SignUpWriter
from services.notifications.messages.domain.builders import build_message
from tests.integration.activities.courses.builders import publish_course
from tests.integration.activities.crashes import Killed, crash_after
from tests.integration.activities.publishing.series_builders import SeriesEditor
from tests.integration.activities.samples import TOWN, shift_body, shift_fields, shift_id_of
from tests.integration.activities.scenario import in_parallel


def join_all(service):
    series, people = SeriesEditor(service, organisation_id=TOWN), service.put_volunteers(2)
    for shift, person in zip(series.shifts(0), people, strict=True):
        service.request("POST", f"/shifts/{shift['shift_id']}/series/sign-ups", {}, by=person)
    service.publish_events()
    return series, people


def messages(service):
    built = [
        build_message(event, service.context.zone)
        for event in service.publish_and_consume()
        if "sign_up_id" in event["data"] and "summarised" not in event["data"]
    ]
    return [(row.kind.removeprefix("sign_up_"), row.texts["zh"].body.count("–")) for row in built]


def test_each_change_of_a_series_sends_one_message(service, webhook_copy, monkeypatch):
    monkeypatch.setattr(rescheduling, "BATCH_SIZE", 2)
    series, (person, _) = join_all(service)
    series.edit_series(address="文化礼堂")
    assert messages(service) == [("rescheduled", 3)] * 2
    for revision, status, kind in ((2, "suspended", "withdrawn"), (3, "active", "accepted")):
        service.put_volunteer(person, revision=revision, status=status)
        assert messages(service) == [(kind, 3)]
    for revision, status, kind in ((2, "closed", "cancelled"), (3, "active", "accepted")):
        service.put_organisation(TOWN, revision=revision, status=status)
        assert messages(service) == [(kind, 3)] * 2
    series.edit_series(qualifications=["急救"])
    assert messages(service) == [("eligibility_changed", 3)] * 2
    series.send("POST", "series/cancel", 1, reason="场地维修")
    assert messages(service) == [("cancelled", 2)] * 2


def test_weeks_that_change_differently_have_their_own_messages(service):
    series, _ = join_all(service)
    series.edit_series(address="文化礼堂")
    series.edit_week(2, address="村委会")
    assert sorted(messages(service)) == [("rescheduled", 1)] * 2 + [("rescheduled", 2)] * 2


def test_retimed_lessons_share_one_message(service):
    course = publish_course(service)
    service.sign_up(shift_id_of(course), service.put_volunteer())
    service.publish_events()
    shifts = [
        shift_body(shift)
        | {key: shift_fields(service, 50 + 24 * day)[key] for key in ("start", "end")}
        for day, shift in enumerate(course["shifts"])
    ]
    service.edit_activity(course, shifts=shifts)
    assert messages(service) == [("rescheduled", 3)]


def test_interrupted_and_concurrent_workers_send_one_message(service, monkeypatch):
    series, _ = join_all(service)
    series.send("POST", "series/cancel", reason="场地维修")

    def follow(week):
        rescheduling.reschedule_sign_ups(series.ids[week], context=service.context)

    with monkeypatch.context() as patch:
        crash_after(patch, SignUpWriter, "save_many", 1)
        with pytest.raises(Killed):
            follow(2)
    in_parallel(follow, 3)
    assert messages(service) == [("cancelled", 3)] * 2
