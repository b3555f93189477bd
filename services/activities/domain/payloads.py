"""Build event payloads and the fields that a sign-up copies from its activity and volunteer."""

from collections.abc import Iterable
from datetime import UTC, datetime, timedelta
from typing import Any, Final, cast

from services.activities.domain import courses, role_credits
from services.activities.domain.records import (
    Activity,
    Record,
    Role,
    Shift,
    SignUp,
    SignUpChanges,
    VolunteerReplica,
)
from services.activities.domain.summaries import summary_excerpt
from shared.contracts.activity_fields import ON_ROSTER as OF_ACTIVITY
from shared.contracts.volunteer_fields import ON_ROSTER as OF_PERSON
from shared.fields import Field, field_values

_SIGN_UP_FIELDS: Final = (
    "activity_id",
    "activity_title",
    "organisation_id",
    "organisation_path",
    "address",
    "shift_id",
    "role",
    "volunteer_id",
    "revision",
)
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


def fields_from_activity(
    activity: Activity, shift: Shift, role: Role, window: tuple[int, int]
) -> SignUpChanges:
    """Return the sign-up fields copied from the activity, shift and role.

    ``window`` is (minutes before the start that check-in opens, minutes after the end that
    check-out closes).
    """
    opens, closes = window
    return {
        "activity_id": activity["_id"],
        "activity_revision": activity["revision"],
        "shift_id": shift["shift_id"],
        "role_id": role["role_id"],
        "activity_title": activity["title"],
        "kind": activity["kind"],
        "address": activity["address"],
        "organisation_id": activity["organisation_id"],
        **organisation_fields(activity["organisation_path"]),
        "role": role["name"],
        **role_credits.credit_type_field(role),
        **_roster_fields(OF_ACTIVITY, activity),
        "start": shift["start"],
        "end": shift["end"],
        "opens_at": shift["start"] - timedelta(minutes=opens),
        "closes_at": shift["end"] + timedelta(minutes=closes),
        "withdrawal_minutes": activity["withdrawal_minutes"],
    }


def _roster_fields(fields: Iterable[Field], record: Record) -> SignUpChanges:
    """Return the values of the ``on_roster`` fields, whose names come from their definitions."""
    return cast(SignUpChanges, field_values(fields, record))


def organisation_fields(path: str) -> SignUpChanges:
    """Return an organisation's path, with the ids of its ancestors and itself."""
    return {"organisation_path": path, "organisation_ids": path.strip("/").split("/")}


def fields_from_volunteer(person: VolunteerReplica) -> SignUpChanges:
    """Return the sign-up fields copied from the volunteer."""
    return {
        "volunteer_id": person["_id"],
        "number": person["number"],
        "name": person["name"],
        "pinyin": list(person["pinyin"]),
        "name_key": (person["pinyin"] or [person["name"]])[0],
        "phone": person["phone"],
        "team_ids": list(person["team_ids"]),
        "person_organisation_path": person["organisation_path"],
        "person_revision": person["revision"],
        "identified": person.get("identified", True),
        **_roster_fields(OF_PERSON, person),
    }


def sign_up_data(row: SignUp, **extra: Any) -> dict[str, Any]:
    """Build a sign-up event payload (SignUpFact) from the row about to be saved."""
    return {
        "sign_up_id": row["_id"],
        **{name: row[name] for name in _SIGN_UP_FIELDS},
        "start": format_timestamp(row["start"]),
        "end": format_timestamp(row["end"]),
        **extra,
    }


def activity_data(activity: Activity, **extra: Any) -> dict[str, Any]:
    """Build an activity event payload (ActivityState) from the activity about to be saved."""
    if counts := activity.get("head_counts"):
        extra["head_counts"] = [{**row, "start": format_timestamp(row["start"])} for row in counts]
    if excerpt := summary_excerpt(activity.get("summary") or ""):
        extra["summary_excerpt"] = excerpt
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
