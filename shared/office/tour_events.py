"""The guided tour's strip of events, which nginx gathers from the services' own records.

The tour follows one volunteer of the example data through an activity. The *strip* lists the events
that this causes, such as "Her time was credited", with the services that publish and consume them.

A service lists only the events of the tour's activity that concern that volunteer or
nobody, and of each only the type and time. The consumers come from the queues' bindings.
"""

from collections.abc import Callable
from datetime import datetime
from operator import itemgetter
from typing import NamedTuple, TypedDict

from bson import ObjectId
from flask import Response, abort, current_app, request

from shared.contracts import activities, activities_sign_ups, hours
from shared.contracts.catalogue import SERVICES, SUBSCRIPTIONS
from shared.contracts.event import Event
from shared.pages import Bilingual, fragment, t, zone
from shared.pages.gathering import contribute, gathered
from shared.pages.tour import require_tour
from shared.pages.tour_routes import TourPages
from shared.pages.words import day, now
from shared.storage import outbox
from shared.web import allow

TOPIC = "tour-events"
_SERVICE_LABELS = {
    "volunteers": Bilingual("志愿者", "volunteers"),
    "activities": Bilingual("活动", "activities"),
    "hours": Bilingual("时长", "hours"),
    "notifications": Bilingual("消息", "notifications"),
    "registers": Bilingual("台账", "registers"),
}
_LABELS = {
    activities.ActivityPublished.type: Bilingual("活动已发布", "The activity was published"),
    activities.ActivityChanged.type: Bilingual("活动已变更", "The activity changed"),
    activities.ActivityCancelled.type: Bilingual("活动已取消", "The activity was cancelled"),
    activities.ActivityClosed.type: Bilingual("活动已结项", "The activity was closed"),
    activities_sign_ups.SignUpAccepted.type: Bilingual(
        "她的报名已通过", "Her sign-up was accepted"
    ),
    activities_sign_ups.SignUpWithdrawn.type: Bilingual(
        "她已取消报名", "Her sign-up was withdrawn"
    ),
    activities.AttendanceRecorded.type: Bilingual("她的考勤已记录", "Her attendance was recorded"),
    hours.HoursCredited.type: Bilingual("她的时长已计入", "Her time was credited"),
    hours.HoursCorrected.type: Bilingual("她的时长已更正", "Her time was corrected"),
    hours.StarReached.type: Bilingual("她达到了新的星级", "She reached a star"),
}


class Subject(NamedTuple):
    """The tour's volunteer, activity and shift."""

    volunteer_id: str
    activity_id: str
    shift_id: str


class Line(TypedDict):
    """A line of the strip. ``type`` is empty for a record that is not itself an event."""

    time: str  # ISO 8601
    type: str
    text: str


def read_subject() -> Subject:
    """Return the subject of the current request, by default with the example's volunteer."""
    shift_id = request.args.get("shift", "")
    if not ObjectId.is_valid(shift_id):
        abort(404)
    volunteer_id = require_tour().accounts["volunteer"].volunteer_id
    volunteer_id = request.args.get("volunteer", volunteer_id)
    return Subject(volunteer_id, request.args.get("activity", ""), shift_id)


def list_published(subject: Subject) -> list[Event]:
    """Return the subject's events that this service has handed to the broker."""
    database = current_app.extensions["kindhours"].database
    since = ObjectId(subject.shift_id).generation_time  # ids follow the machine's clock
    events = [
        event
        for event in outbox.history(database, [*_LABELS.keys() - outbox.UNDATED], since)
        if event["data"].get("activity_id") == subject.activity_id
        and event["data"].get("volunteer_id", subject.volunteer_id) == subject.volunteer_id
    ]
    # A star belongs to the tour if it was reached at the instant of one of these credits.
    credits_ = {event["time"] for event in events if event["type"] == hours.HoursCredited.type}
    stars = outbox.history(database, [hours.StarReached.type]) if credits_ else ()
    return events + [
        star
        for star in stars
        if star["subject"] == subject.volunteer_id and star["time"] in credits_
    ]


def list_event_lines(subject: Subject) -> list[Line]:
    """Return a line for each of the subject's events that this service has published."""
    lines: list[Line] = []
    for event in list_published(subject):
        text = str(_LABELS[event["type"]])
        if event["type"] == activities.ActivityChanged.type:
            text = _describe_change(event["data"]["changes"]) or text
        lines.append({"time": event["time"], "type": event["type"], "text": text})
    return lines


def _describe_change(changes: list[str]) -> str:
    return t("活动已结束", "The activity ended") if "endings" in changes else ""


def part_pages(
    service: str, list_lines: Callable[[Subject], list[Line]] = list_event_lines
) -> TourPages:
    """Build a service's part of the strip, by default from its published events."""
    routes = TourPages("tour_events_part", __name__, url_prefix=f"/{service}/parts")

    @routes.get(f"/{TOPIC}")
    @allow("public")
    def contribute_lines() -> Response:
        return contribute(list_lines(read_subject()))

    return routes


def gathered_pages() -> TourPages:
    routes = TourPages("tour_events", __name__)

    @routes.get(f"/parts/gathered/{TOPIC}")
    @allow("public")
    def show_strip() -> Response:
        contributions, missing, _ = gathered()
        rows = [
            {
                **line,
                "service": _SERVICE_LABELS[service],
                "at": datetime.fromisoformat(line["time"]).astimezone(zone()),
                "is_today": day(datetime.fromisoformat(line["time"])) == day(now()),
                "consumers": [
                    _SERVICE_LABELS[name]
                    for name in _list_consumers(line["type"])
                    if name != service
                ],
            }
            for service, lines in contributions.items()
            for line in lines
        ]
        rows.sort(key=itemgetter("at"))
        silent = [_SERVICE_LABELS[service] for service in missing]
        return fragment("tour_events/strip.html", rows=rows[::-1], missing=silent)

    return routes


def _list_consumers(event_type: str) -> list[str]:
    """Return the services that have a queue for this type of event."""
    bound = {
        handler.partition(".")[0]
        for handler, contracts in SUBSCRIPTIONS.items()
        if any(contract.type == event_type for contract in contracts)
    }
    return [service for service in SERVICES if service in bound]
