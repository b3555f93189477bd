"""Rules for WeChat template messages: which are sent, when, and in what form.

A *topic* is one template that the office chooses from WeChat's library. A template's field has a
name such as ``thing1``, which begins with its type.

A *part* is a value that we can supply: activity, time, place or hours. The office's settings
(``templates``) map each part to a field, for example
``{"reminder_template": "<id>", "reminder_activity": "thing1", "reminder_time": "time2"}``.
"""

import re
from collections.abc import Mapping
from datetime import datetime, time, timedelta, tzinfo
from typing import NamedTuple, NotRequired, TypedDict

from services.notifications.channels.domain.channels import SMS_KINDS
from services.notifications.messages.domain.formatting import format_duration
from shared.contracts.activity_fields import VISIT_ACTIVITY_ID
from shared.contracts.event import Event


class Topic(NamedTuple):
    name: str
    zh: str
    en: str
    parts: tuple[str, ...] = ("activity", "time", "place")

    @property
    def field_names(self) -> list[str]:
        """The names of the topic's settings."""
        return [f"{self.name}_{part}" for part in ("template", *self.parts)]


TOPICS = {
    "sign_up_reminded": Topic("reminder", "活动提醒", "Reminder"),
    "sign_up_moved_up": Topic("waitlist", "候补成功", "Place from the waitlist"),
    "sign_up_rescheduled": Topic("change", "活动变更", "Change"),
    "sign_up_cancelled": Topic("cancellation", "活动取消", "Cancellation"),
    "hours_credited": Topic("hours", "时长到账", "Hours credited", ("activity", "time", "hours")),
}
"""The only kinds that WeChat may carry. None may ever concern a case: families share phones."""

# The WeChat field types to which the office may map each part. A "thing" is a short free text.
FIELD_TYPES = {
    "activity": ("thing",),
    "time": ("time", "date", "thing", "character_string"),
    "place": ("thing",),
    "hours": ("thing", "number", "character_string"),
}
FALLBACK_KINDS = SMS_KINDS | {"sign_up_reminded"}
"""The kinds that go by SMS if WeChat fails. Credited hours are not worth a number's few SMS."""
# A later message of these kinds makes a waiting one about the same sign-up obsolete.
SUPERSEDING_KINDS = (
    *("sign_up_rescheduled", "sign_up_cancelled", "sign_up_withdrawn", "sign_up_declined"),
)
RETRY_WINDOW = timedelta(minutes=9)
"""WeChat recognises a repeated ``client_msg_id`` for ten minutes, so no attempt is made later."""

_THING_LENGTH = 20
_QUIET_FROM = time(21)
_QUIET_UNTIL = time(7)
_MIN_NOTICE = timedelta(hours=3)


class Details(TypedDict):
    """All that a template message can contain, and the page that it opens."""

    activity: str
    start: datetime
    place: str
    minutes: int
    path: str
    sign_up_id: str | None
    dates: NotRequired[int]  # of a series, from ``start`` on


def details_of(event: Event) -> Details | None:
    """Return the details to send, or None for an event that must stay out of WeChat."""
    kind = event["type"].split(".", 1)[1]
    data = event["data"]
    # VISIT_ACTIVITY_ID marks the hours of confidential family visits.
    if kind not in TOPICS or data["activity_id"] == VISIT_ACTIVITY_ID:
        return None
    is_credit = kind == "hours_credited"
    return Details(
        activity=data["activity_title"],
        start=datetime.fromisoformat(data["check_in_at" if is_credit else "start"]),
        place=data.get("address", ""),
        minutes=data.get("minutes", 0),
        path="/hours" if is_credit else "/my/shifts",
        sign_up_id=data.get("sign_up_id"),
        dates=1 + len(data.get("other_dates", ())),
    )


def template_of(topic: Topic, templates: Mapping[str, str]) -> str:
    """Return the topic's template ID, or "" if the office has chosen none."""
    return templates.get(f"{topic.name}_template", "")


def fill_template(
    topic: Topic, templates: Mapping[str, str], details: Details, language: str, zone: tzinfo
) -> dict[str, str]:
    """Return the values by field name, each in the form that its type allows."""
    names = {part: templates.get(f"{topic.name}_{part}") for part in topic.parts}
    return {
        # Without its digits, a field's name is its type: "time2" is a "time".
        name: _format(part, name.rstrip("0123456789"), details, language, zone)
        for part, name in names.items()
        if name
    }


def _format(part: str, field_type: str, details: Details, language: str, zone: tzinfo) -> str:
    if part == "time":
        separator = "/" if field_type == "character_string" else " "
        return f"{details['start'].astimezone(zone):%Y-%m-%d{separator}%H:%M}"
    if part == "hours" and field_type == "thing":
        return format_duration(details["minutes"], language)
    if part == "hours":
        return f"{round(details['minutes'] / 60, 2):g}"
    if part == "activity" and (dates := details.get("dates", 1)) > 1:
        prefix = f"共{dates}次：" if language == "zh" else f"{dates} dates: "
        return _shorten(prefix + details["activity"])
    return _shorten(details["activity"] if part == "activity" else details["place"])


def _shorten(text: str) -> str:
    """Fit text into a ``thing``, which takes no emoji or line break and cannot be empty."""
    # The pattern matches four-byte characters, and the joiner and selector used within emoji.
    text = " ".join(re.sub("[\U00010000-\U0010ffff\u200d\ufe0f]", "", text).split()) or "-"
    return text if len(text) <= _THING_LENGTH else f"{text[: _THING_LENGTH - 1]}…"


def quiet_until(kind: str, details: Details, now: datetime, zone: tzinfo) -> datetime | None:
    """Return the 07:00 until which a message waits at night, or None to send it now.

    A message about a shift that starts before 10:00 on that morning does not wait.
    """
    local = now.astimezone(zone)
    if _QUIET_UNTIL <= local.time() < _QUIET_FROM:
        return None
    day = local.date() + timedelta(days=local.time() >= _QUIET_FROM)
    morning = datetime.combine(day, _QUIET_UNTIL, zone)
    is_pressing = kind != "hours_credited" and details["start"] < morning + _MIN_NOTICE
    return None if is_pressing else morning
