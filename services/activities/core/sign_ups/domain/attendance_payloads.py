"""Build the payload of the event that reports a completed attendance to the hours service."""

from typing import Any, Final

from services.activities.core.programme.domain.payloads import format_timestamp
from services.activities.core.programme.domain.role_credits import get_credit_type
from services.activities.core.sign_ups.domain.intervals import key_used
from services.activities.core.sign_ups.domain.records import (
    Interval,
    OpenCheckIn,
    SignUp,
)
from services.activities.core.sign_ups.domain.witnesses import (
    all_recorders,
    get_witnesses,
    list_witness_ids,
)

_DEVICE_FIELDS: Final = ("device", "distance")


def attendance_data(row: SignUp, interval: Interval) -> dict[str, Any]:
    """Build the ``attendance_recorded`` event payload for an interval."""
    data: dict[str, Any] = {
        "attendance_id": interval["attendance_id"],
        "sign_up_id": row["_id"],
        "activity_id": row["activity_id"],
        "activity_title": row["activity_title"],
        "kind": row["kind"],
        "organisation_id": row["organisation_id"],
        "organisation_path": row["organisation_path"],
        "shift_id": row["shift_id"],
        "role": row["role"],
        "volunteer_id": row["volunteer_id"],
        "shift_start": format_timestamp(row["start"]),
        "shift_end": format_timestamp(row["end"]),
        "check_in_at": format_timestamp(interval["check_in_at"]),
        "check_out_at": format_timestamp(interval["check_out_at"]),
        "checked_in_by": interval["checked_in_by"],
        "checked_out_by": interval["checked_out_by"],
        "recorded_by": interval["recorded_by"],
        **key_used(interval.get("api_key")),
        "reason": interval["reason"],
        "void": interval["void"],
        "revision": interval["revision"],
        "gives": get_credit_type(row),
        "team_ids": row["team_ids"],
        "witness_ids": list_witness_ids(interval),
    }
    if earlier := get_witnesses(interval)["earlier"]:
        data["earlier_testimonies"] = [
            {
                "start": format_timestamp(testimony["start"]),
                "end": format_timestamp(testimony["end"]),
                "witness_ids": testimony["witness_ids"],
            }
            for testimony in earlier
        ]
    if interval.get("has_overtime"):
        data["has_overtime"] = True
    if others := [key for key in all_recorders(interval) if key != interval["recorded_by"]]:
        data["also_recorded_by"] = others
    # False means that only the person's name is known. A missing key means True.
    if row.get("identified") is False:
        data["identified"] = False
    if origin := row.get("attendance_origins", {}).get(interval["attendance_id"]):
        data["merged_from"] = origin
    # How often merges and their undos have moved this attendance between profiles.
    if "reassignments" in row:
        data["reassignments"] = row["reassignments"].get(interval["attendance_id"], 0)
    return data


def get_device_data(opened: OpenCheckIn) -> dict[str, Any]:
    """Return the device and distance stored with an open check-in.

    They are published once, when the interval closes, and then discarded by this service.
    """
    return {name: opened[name] for name in _DEVICE_FIELDS if name in opened}
