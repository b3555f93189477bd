"""Render sign-ups as an iCalendar file (RFC 5545) in the office's time zone."""

from collections.abc import Iterable
from datetime import UTC, date, datetime, timedelta
from functools import lru_cache
from zoneinfo import ZoneInfo

from icalendar import Calendar, Event, Timezone, vDuration, vText

from services.activities.core.sign_ups.domain.records import SignUp

_STATUS = {"accepted": "CONFIRMED", "no_show": "CONFIRMED"}
_TENTATIVE_STATUSES = ("applied", "waitlisted")
_FIRST = date(2024, 1, 1)
_LAST = date(2038, 1, 1)
_SEQUENCE_EPOCH = datetime(2024, 1, 1, tzinfo=UTC)  # SEQUENCE has 31 bits, which last until 2092
_REFRESH_INTERVAL = timedelta(hours=1)
_TITLE_PREFIXES = {"applied": ("待确认：", "Applied: "), "waitlisted": ("候补：", "Waitlist: ")}
_NAME = ("爱心计时·我的报名", "Kindhours: my shifts")


def calendar_file(
    rows: Iterable[SignUp], texts_since: datetime, zone: ZoneInfo, public_url: str, *, english: bool
) -> bytes:
    """Build the iCalendar file.

    Cancelled sign-ups stay in it as CANCELLED so that subscribed calendars remove them. A sign-up
    keeps its UID, and SEQUENCE increases with each change. ``texts_since`` is when any of the
    feed's texts last changed, which makes a calendar replace all its events.
    """
    calendar = Calendar()
    calendar.add("prodid", "-//Kindhours//My shifts//ZH")
    calendar.add("version", "2.0")
    calendar.add("method", "PUBLISH")
    calendar.add("x-wr-calname", vText(_NAME[english]))
    calendar.add("x-wr-timezone", vText(zone.key))
    calendar.add("refresh-interval", vDuration(_REFRESH_INTERVAL), parameters={"VALUE": "DURATION"})
    calendar.add("x-published-ttl", vDuration(_REFRESH_INTERVAL))
    calendar.add_component(_build_timezone(zone.key))
    for row in rows:
        calendar.add_component(_build_event(row, texts_since, zone, public_url, english=english))
    return bytes(calendar.to_ical())


def _build_event(
    row: SignUp, texts_since: datetime, zone: ZoneInfo, public_url: str, *, english: bool
) -> Event:
    status = row["status"]
    tentative = status in _TENTATIVE_STATUSES
    changed = _last_modified(row, texts_since)
    event = Event()
    event.add("uid", f"{row['_id']}@kindhours")
    # A subscriber may hold the revision plus 1: stay ahead of that. Seconds, unlike a counter,
    # also stay ahead of what was served before a backup was restored.
    seconds = max(1, int((texts_since - _SEQUENCE_EPOCH).total_seconds()))
    event.add("sequence", row["revision"] + 1 + seconds)
    event.add("dtstamp", changed)
    event.add("last-modified", changed)
    event.add("dtstart", row["start"].astimezone(zone))
    event.add("dtend", row["end"].astimezone(zone))
    event.add("summary", _TITLE_PREFIXES.get(status, ("", ""))[english] + row["activity_title"])
    event.add("location", row["address"])
    role = ("岗位：", "Role: ")[english] + row["role"]
    url = f"{public_url}/my/shifts/{row['_id']}"
    event.add("description", "\n".join(filter(None, (role, row["reason"], url))))
    event.add("url", url)
    event.add("status", "TENTATIVE" if tentative else _STATUS.get(status, "CANCELLED"))
    event.add("transp", "OPAQUE" if status in _STATUS else "TRANSPARENT")
    return event


def _last_modified(row: SignUp, texts_since: datetime) -> datetime:
    """Return when the event last changed, truncated to seconds as iCalendar requires."""
    last: datetime = max(texts_since, row["signed_up_at"], row.get("changed_at") or texts_since)
    return last.astimezone(UTC).replace(microsecond=0)


@lru_cache(maxsize=4)
def _build_timezone(name: str) -> Timezone:
    return Timezone.from_tzid(name, first_date=_FIRST, last_date=_LAST)
