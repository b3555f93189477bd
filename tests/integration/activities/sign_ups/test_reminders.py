"""Shift reminders, messages to one role, and edits too small to notify."""

from datetime import UTC, datetime, timedelta
from zoneinfo import ZoneInfo

import pytest

from services.activities.sign_ups.domain.reminder_times import remind_at
from services.activities.sign_ups.operations.reminders import remind
from tests.integration.activities.harness import Office
from tests.integration.activities.samples import ids, kept, kinds, shift_fields
from tests.integration.activities.scenario import Site

ZONE = ZoneInfo("Asia/Shanghai")


def told(office: Office) -> list[str]:
    remind(context=office.context)
    return kinds(office.publish_events())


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
def test_reminder_comes_in_daytime_before_the_withdrawal_deadline(start: str, binds: int, when: str) -> None:
    moment = datetime.strptime(start, "%Y-%m-%d %H:%M").replace(tzinfo=ZONE).astimezone(UTC)
    found = remind_at(moment, binds, 24 * 60, ZONE)
    assert found is not None
    assert f"{found.astimezone(ZONE):%Y-%m-%d %H:%M}" == when
    assert found <= moment - timedelta(minutes=binds)
    assert remind_at(moment, binds, 0, ZONE) is None


def test_volunteer_is_reminded_once(office: Office) -> None:
    activity = office.published(withdrawal_minutes=60, bring="雨衣")
    office.sign_up(ids(activity)[0], office.volunteer())
    office.publish_events()
    assert told(office) == []
    office.clock.now = office.at(hours=26)
    remind(context=office.context)
    [event] = office.publish_events()
    assert (event["type"], event["data"]["bring"]) == ("activities.sign_up_reminded", "雨衣")
    assert "withdraw_until" in event["data"]
    assert told(office) == []


def test_late_sign_up_gets_a_reminder_only_after_a_postponement(office: Office) -> None:
    activity = office.published(withdrawal_minutes=60)
    office.clock.now = office.at(hours=30)
    office.sign_up(ids(activity)[0], office.volunteer())
    office.publish_events()
    assert told(office) == []
    [row] = office.store.database["sign_ups"].find()
    assert (row["remind_at"], row["revision"]) == (None, 1)  # no fact, no revision: `verify`
    shift = kept(activity["shifts"][0])
    later = {"start": office.at(days=5).isoformat(), "end": office.at(days=5.1).isoformat()}
    office.change(activity, shifts=[shift | later])
    office.hear()
    office.clock.now = office.at(days=4.5)
    assert told(office) == ["sign_up_reminded"]


def test_message_to_a_role_is_visible_to_later_sign_ups(office: Office) -> None:
    roles = [{"name": "引导", "places": 3}, {"name": "打扫", "places": 3}]
    site = Site(office, people=0, shifts=[shift_fields(office) | {"roles": roles}])
    guide, cleaner = (role["role_id"] for role in site.activity["shifts"][0]["roles"])
    first, second, later = office.volunteers(3)
    office.sign_up(site.shift_id, first, guide)
    office.sign_up(site.shift_id, second, cleaner)
    body = {"text": "请穿红马甲", "role": "引导"}
    path = f"/activities/{site.activity_id}/messages"
    sent = office.ask("POST", path, body, by=site.chief())
    assert (sent.status_code, sent.json["people"], sent.json["role"]) == (201, 1, "引导")
    rows = [office.sign_up(site.shift_id, later, guide).json["sign_up_id"]]
    rows.append(next(row["_id"] for row in office.rows() if row["volunteer_id"] == second))
    shown = [office.store.messages.list_for_sign_up(office.row(row), 9) for row in rows]
    assert [[one["text"] for one in texts] for texts in shown] == [["请穿红马甲"], []]


def test_fixing_a_typo_in_the_title_notifies_nobody(office: Office) -> None:
    activity = office.published(title="重阳节敬老服努")
    office.sign_up(ids(activity)[0], office.volunteer())
    office.publish_events()
    mended = office.change(activity, title="重阳节敬老服务").json
    assert kinds(office.hear()) == ["activity_changed"]
    office.change(mended, title="冬至包饺子")
    assert kinds(office.hear()) == ["activity_changed", "sign_up_rescheduled"]
