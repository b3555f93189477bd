"""Limits and event data for messages from an organiser to an activity's volunteers."""

from typing import Any, Final

from services.activities.core.programme.domain.lifecycle import check_status
from services.activities.core.programme.domain.payloads import format_timestamp
from services.activities.core.programme.domain.records import Activity, Record
from services.activities.core.sign_ups.domain.payloads import origin_field
from services.activities.core.sign_ups.domain.records import SignUp
from shared.refusal import Conflict, Invalid, TooMany

MAX_MESSAGE_LENGTH = 500
MAX_RECIPIENTS = 20_000
AUDIENCES = ("accepted", "waitlisted", "applied")


class TooManyMessages(TooMany):
    zh = "每个活动一天最多发{most}条消息，今天已发完。请明天再发，或打电话联系。"
    en = (
        "This activity has reached its daily message limit ({most}). Try again tomorrow, or "
        "phone the volunteers."
    )


class NobodyToTell(Conflict):
    zh = "没有符合条件的报名者，消息没有发出。"
    en = "No volunteers match your selection, so the message was not sent."


class TooManyPeople(Conflict):
    zh = "一条消息最多发给{most}人，请按场次分别发送。"
    en = "A message can go to at most {most} people. Send it to one shift at a time."


class NoSuchShiftHere(Invalid):
    zh = "此活动没有这个场次。"
    en = "This activity has no such shift."


def check_can_message(activity: Activity, shift_id: str | None) -> None:
    """Raise WrongStatus for a draft or cancelled activity, NoSuchShiftHere for an unknown shift."""
    check_status(activity, "published", "ended", "closed")
    if shift_id and all(shift["shift_id"] != shift_id for shift in activity["shifts"]):
        raise NoSuchShiftHere(field="shift_id")


def message_data(message: Record, row: SignUp) -> dict[str, Any]:
    """Build the event payload for one recipient."""
    fields: Final = ("activity_id", "activity_title", "shift_id", "volunteer_id")
    return {
        "message_id": message["_id"],
        "sign_up_id": row["_id"],
        **{name: row[name] for name in fields},
        **origin_field(row),
        "start": format_timestamp(row["start"]),
        "end": format_timestamp(row["end"]),
        "message": message["text"],
        "sender": message["sender"],
    }
