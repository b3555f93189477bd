"""Build the payload of an activity's events."""

import re
from datetime import UTC, datetime
from typing import Any, Final

from services.activities.core.programme.domain import courses, role_credits
from services.activities.core.programme.domain.records import Activity
from shared.contracts.activity_fields import DETAILS_IN_EVENTS
from shared.fields import field_values
from shared.parsing.personal_numbers import has_personal_number

_ACTIVITY_FIELDS: Final = (
    "title",
    "kind",
    "organisation_id",
    "organisation_path",
    "person_in_charge_id",
    "address",
    "status",
    "revision",
    "team_ids",
)
PUBLISHED_FIELDS: Final = frozenset(
    {
        *_ACTIVITY_FIELDS,
        *("shifts", "starts_at", "held_in", "head_counts", "point", "check_in", "place_id"),
        *("belongs_to", "results", "summary", "course", "duty_id", "staffed_shift_ids"),
        *("co_hosts", "series", "outside_plan", "nature"),
        *(field.name for field in DETAILS_IN_EVENTS),
    }
)
"""The fields from which the payload is built. The store refuses to write them without an event."""

_MAX_BYTES = 360  # 120 Chinese characters, or about as much in English
# A sentence's end with its closing quotes. A Latin stop needs a space after it, unlike in "3.5".
_SENTENCE_END = re.compile(r"(?:[。！？]+|[.!?]+(?=\s))[”’）)]*|$")
# A short line without sentence punctuation, such as "一、活动概况".
_HEADING = re.compile(r"[^。！？.!?，,]{0,30}$")
_LANDLINE = re.compile(r"\d(?:[ -]?\d){6}")  # seven digits, such as "841 2345"


def activity_data(activity: Activity, **extra: Any) -> dict[str, Any]:
    """Build an activity event payload (ActivityState) from the activity about to be saved.

    An imported past activity may have no shifts. ``held_at`` then dates it, and ``head_counts`` are
    the numbers of volunteers that its file stated. ``place`` is the coordinates, ``place_id`` the
    venue, and ``belongs_to`` the ids of plan items and projects.
    """
    if counts := activity.get("head_counts"):
        extra["head_counts"] = [{**row, "start": format_timestamp(row["start"])} for row in counts]
    # If no day is known, this has the first and last month or year, such as ["2024-03", "2024-05"].
    # The event dates the activity by the first.
    if periods := activity.get("held_in"):
        extra["held_in"] = periods[0]
    if excerpt := summary_excerpt(activity.get("summary") or ""):
        extra["summary_excerpt"] = excerpt
    if nature := activity.get("nature"):  # earlier migrations publish activities without one
        extra["nature"] = nature
    if co_hosts := activity.get("co_hosts"):
        extra["co_hosts"] = co_hosts
    if activity.get("outside_plan"):
        extra["outside_plan"] = True
    if series_id := activity.get("series"):
        extra["series_id"] = series_id
    # On a day of a standing duty, only the shifts that somebody attended count as held.
    if duty_id := activity.get("duty_id"):
        extra |= {"duty_id": duty_id, "staffed_shift_ids": activity.get("staffed_shift_ids", [])}
    # By shift id, {"gives": ["service", "training"]} or the like; {} if every role is service.
    credit_types = role_credits.credit_types_by_shift(activity["shifts"])
    return {
        "activity_id": activity["_id"],
        **{name: activity[name] for name in _ACTIVITY_FIELDS},
        "shifts": [
            {
                "shift_id": shift["shift_id"],
                "start": format_timestamp(shift["start"]),
                "end": format_timestamp(shift["end"]),
                **credit_types[shift["shift_id"]],
            }
            for shift in activity["shifts"]
            if shift["cancelled"] is None
        ],
        "held_at": None if activity["shifts"] else _timestamp_or_none(activity["starts_at"]),
        "place": location_data(activity),
        "place_id": activity.get("place_id"),
        "belongs_to": activity.get("belongs_to", []),
        "results": activity.get("results"),
        "course": courses.get_course_terms(activity),
        **field_values(DETAILS_IN_EVENTS, activity),
        **extra,
    }


def _timestamp_or_none(moment: datetime | None) -> str | None:
    return format_timestamp(moment) if moment else None


def location_data(activity: Activity) -> dict[str, Any] | None:
    """Return the activity's coordinates and check-in radius in metres, or None if unset."""
    if not (point := activity.get("point")):
        return None
    longitude, latitude = point["coordinates"]
    radius = activity["check_in"]["radius"]
    return {"latitude": float(latitude), "longitude": float(longitude), "radius": radius}


def format_timestamp(moment: datetime) -> str:
    """Format a time as RFC 3339 in UTC with milliseconds."""
    return moment.astimezone(UTC).isoformat(timespec="milliseconds")


def summary_excerpt(summary: str) -> str:
    """Return the first paragraph's opening sentences, whole and unchanged.

    Headings are skipped. The excerpt stops before anything that may be a phone or ID number.
    """
    lines = [line.strip() for line in summary.strip().splitlines()]
    only_line = lines[0] if len(lines) == 1 else ""
    paragraph = next((line for line in lines if not _HEADING.match(line)), only_line)
    excerpt = ""
    for end in _SENTENCE_END.finditer(paragraph):
        longer = paragraph[: end.end()]
        has_number = has_personal_number(longer) or _LANDLINE.search(longer)
        if has_number or len(longer.encode()) > _MAX_BYTES:
            break
        # Do not end inside a quotation or on a colon.
        if longer.count("“") == longer.count("”") and not longer.endswith((":", "：")):
            excerpt = longer
    return excerpt
