"""Shift reminders, messages to one role, and edits too small to notify.

``binds`` is the withdrawal deadline in minutes before the shift's ``start``, and ``when`` is the
expected time of a reminder set to 24 hours. ``run_reminders`` runs the job and returns the names of
the new events. By default a shift starts in 49 hours. ``verify`` is the operator's consistency
check.
"""

from datetime import UTC, datetime, timedelta
from zoneinfo import ZoneInfo

import pytest

from services.activities.core.sign_ups.domain.reminder_times import remind_at
from services.activities.core.sign_ups.operations.reminders import remind
from services.activities.core.sign_ups.store.changes import Change
from tests.integration.activities.harness import ActivitiesService
from tests.integration.activities.samples import (
    event_names,
    shift_body,
    shift_fields,
    shift_id_of,
)
from tests.integration.activities.scenario import ShiftScenario

ZONE = ZoneInfo("Asia/Shanghai")


def run_reminders(service: ActivitiesService) -> list[str]:
    remind(context=service.context)
    return event_names(service.publish_events())


@pytest.mark.parametrize(
    ("start", "binds", "when"),
    [
        (
            "2026-11-23 10:00",
            24 * 60,
            "2026-11-21 20:00",
        ),  # not at 22:00
        ("2026-11-23 19:00", 24 * 60, "2026-11-21 20:00"),  # not at 07:00
        ("2026-11-23 14:00", 60, "2026-11-22 14:00"),
        ("2026-11-23 14:00", 3 * 24 * 60, "2026-11-19 20:00"),
    ],
)
def test_reminder_comes_in_daytime_before_the_withdrawal_deadline(
    start: str, binds: int, when: str
) -> None:
    moment = datetime.strptime(start, "%Y-%m-%d %H:%M").replace(tzinfo=ZONE).astimezone(UTC)
    reminder_time = remind_at(moment, binds, 24 * 60, ZONE)
    assert reminder_time is not None
    assert f"{reminder_time.astimezone(ZONE):%Y-%m-%d %H:%M}" == when
    assert reminder_time <= moment - timedelta(minutes=binds)
    assert remind_at(moment, binds, 0, ZONE) is None


def test_volunteer_is_reminded_once(service: ActivitiesService) -> None:
    activity = service.publish_activity(withdrawal_minutes=60, bring="雨衣")
    service.sign_up(shift_id_of(activity), service.put_volunteer())
    service.publish_events()
    assert run_reminders(service) == []
    service.clock.now = service.from_now(hours=26)
    remind(context=service.context)
    [event] = service.publish_events()
    assert (event["type"], event["data"]["bring"]) == ("activities.sign_up_reminded", "雨衣")
    assert "withdraw_until" in event["data"]
    assert run_reminders(service) == []


def test_late_sign_up_gets_a_reminder_only_after_a_postponement(service: ActivitiesService) -> None:
    activity = service.publish_activity(withdrawal_minutes=60)
    service.clock.now = service.from_now(hours=30)
    service.sign_up(shift_id_of(activity), service.put_volunteer())
    service.publish_events()
    [row] = service.store.database["sign_ups"].find()
    assert run_reminders(service) == []
    assert list(service.store.database["sign_ups"].find()) == [row]  # the job has nothing to write
    shift = shift_body(activity["shifts"][0])
    later = {
        "start": service.from_now(days=5).isoformat(),
        "end": service.from_now(days=5.1).isoformat(),
    }
    service.edit_activity(activity, shifts=[shift | later])
    service.publish_and_consume()
    service.clock.now = service.from_now(days=4.5)
    assert run_reminders(service) == ["sign_up_reminded"]


@pytest.mark.parametrize(("before", "after", "due"), [(60, 1440, 12), (2880, 60, 26)])
def test_reminder_follows_the_deadline_but_is_not_repeated(service, before, after, due) -> None:
    activity = service.publish_activity(withdrawal_minutes=before)
    service.sign_up(shift_id_of(activity), service.put_volunteer())
    for minutes, hours, expected in ((after, due, ["sign_up_reminded"]), (30, 20, [])):
        activity = service.edit_activity(activity, withdrawal_minutes=minutes).json
        service.publish_and_consume()
        service.clock.advance(hours=hours)
        assert run_reminders(service) == expected


def test_reminder_sent_by_an_earlier_release_is_not_repeated(service: ActivitiesService) -> None:
    activity = service.publish_activity(withdrawal_minutes=60)
    service.sign_up(shift_id_of(activity), service.put_volunteer())
    service.clock.advance(hours=26)
    assert "sign_up_reminded" in run_reminders(service)
    service.store.sign_ups.annotate({}, {"$unset": {"reminded_for": ""}})
    service.edit_activity(activity, withdrawal_minutes=30)
    service.publish_and_consume()
    assert run_reminders(service) == []


def test_job_cannot_clear_a_reminder_that_has_just_been_moved(service: ActivitiesService) -> None:
    activity = service.publish_activity(withdrawal_minutes=1440)
    service.sign_up(shift_id_of(activity), service.put_volunteer())
    [read_by_job] = service.sign_ups()
    service.edit_activity(activity, withdrawal_minutes=60)
    service.publish_and_consume()
    assert not service.store.sign_ups.save(
        Change(read_by_job, {"remind_at": None}, service.clock.now)
    )


def test_no_reminder_overtakes_a_cancellation(service: ActivitiesService) -> None:
    activity = service.publish_activity(withdrawal_minutes=60)
    service.sign_up(shift_id_of(activity), service.put_volunteer())
    service.clock.advance(hours=26)
    service.post_action(activity, "cancel", {"reason": "台风"})
    service.publish_events()
    assert run_reminders(service) == ["sign_up_cancelled"]


def test_message_to_a_role_is_visible_to_later_sign_ups(service: ActivitiesService) -> None:
    roles = [{"name": "引导", "places": 3}, {"name": "打扫", "places": 3}]
    scenario = ShiftScenario(service, people=0, shifts=[shift_fields(service) | {"roles": roles}])
    guide, cleaner = (role["role_id"] for role in scenario.activity["shifts"][0]["roles"])
    first, second, later = service.put_volunteers(3)
    service.sign_up(scenario.shift_id, first, guide)
    service.sign_up(scenario.shift_id, second, cleaner)
    body = {"text": "请穿红马甲", "role": "引导"}
    path = f"/activities/{scenario.activity_id}/messages"
    sent = service.request("POST", path, body, by=scenario.organiser_headers())
    assert (sent.status_code, sent.json["people"], sent.json["role"]) == (201, 1, "引导")
    rows = [service.sign_up(scenario.shift_id, later, guide).json["sign_up_id"]]
    rows.append(next(row["_id"] for row in service.sign_ups() if row["volunteer_id"] == second))
    visible = [service.store.messages.list_for_sign_up(service.get_sign_up(row)) for row in rows]
    assert [[message["text"] for message in texts] for texts in visible] == [["请穿红马甲"], []]


def test_fixing_a_typo_in_the_title_notifies_nobody(service: ActivitiesService) -> None:
    activity = service.publish_activity(title="重阳节敬老服努")
    service.sign_up(shift_id_of(activity), service.put_volunteer())
    service.publish_events()
    corrected = service.edit_activity(activity, title="重阳节敬老服务").json
    assert event_names(service.publish_and_consume()) == ["activity_changed"]
    service.edit_activity(corrected, title="冬至包饺子")
    assert event_names(service.publish_and_consume()) == ["activity_changed", "sign_up_rescheduled"]
