"""Normalise and validate an activity's fields.

The fields are those of the stored activity (see ``records.Activity``). Shifts and roles may not
have ids yet.
"""

from collections.abc import Callable, Sequence
from datetime import timedelta
from typing import Any, cast

from services.activities.core.programme.domain import role_credits
from services.activities.core.programme.domain.records import (
    Activity,
    ActivityChanges,
    Record,
    Shift,
)
from shared.contracts.activity_fields import FIELDS_BY_NAME, with_defaults
from shared.refusal import Invalid


class EndBeforeStart(Invalid):
    zh = "结束时间必须晚于开始时间。"
    en = "The end must be after the start."


class ShiftTooLong(Invalid):
    zh = "一个场次最长{hours}小时，请检查日期；多天的活动请分成几个场次。"
    en = (
        "A shift cannot be longer than {hours} hours. Check the date, or split it into "
        "several shifts."
    )


class WindowTurned(Invalid):
    zh = "报名截止时间必须晚于报名开始时间。"
    en = "The sign-up window must close after it opens."


class AgesTurned(Invalid):
    zh = "最大年龄不能小于最小年龄。"
    en = "The maximum age cannot be below the minimum age."


class RoleTwice(Invalid):
    zh = "同一场次中岗位名称“{role}”重复。"
    en = "The role “{role}” appears twice in the same shift."


class MinimumTooHigh(Invalid):
    zh = "岗位“{role}”的最少人数不能超过名额。"
    en = "The minimum number of people for “{role}” cannot exceed its places."


class ShiftTwice(Invalid):
    zh = "同一场次或岗位被提交了两次。"
    en = "The same shift or role was submitted twice."


class NoPoint(Invalid):
    zh = "允许定位签到时，请填写活动地点的坐标和允许的半径（米）。"
    en = "To allow check-in by location, enter the coordinates and a radius in metres."


class TooFewForLocation(Invalid):
    zh = "定位签到只适用于不少于{people}个名额的大型活动。"
    en = "Check-in by location is for large activities with at least {people} places."


def normalise_activity(fields: Record, new_id: Callable[[], str]) -> Activity:
    """Prepare fields for storage: assign ids, sort the shifts and set the overall start and end."""
    composed = cast(Activity, dict(fields))  # validated by the input schema
    shifts = [_normalise_shift(shift, new_id) for shift in fields.get("shifts", ())]
    composed["shifts"] = sorted(shifts, key=lambda shift: (shift["start"], shift["shift_id"]))
    return composed | span(composed["shifts"])


def _normalise_shift(shift: Record, new_id: Callable[[], str]) -> Shift:
    normalised = {
        "shift_id": shift.get("shift_id") or new_id(),
        "start": shift["start"],
        "end": shift["end"],
        "cancelled": shift.get("cancelled"),
        **{name: shift[name] for name in ("cancelled_at", "origin") if shift.get(name)},
        "roles": [
            {"role_id": role.get("role_id") or new_id(), **role_without_id(role)}
            | ({"origin": role["origin"]} if role.get("origin") else {})
            for role in shift["roles"]
        ],
    }
    return cast(Shift, normalised)


def role_without_id(role: Record) -> dict[str, Any]:
    """Return a role's fields without its id, omitting an unset ``minimum``."""
    minimum = {"minimum": role["minimum"]} if role.get("minimum") else {}
    return {
        "name": role["name"],
        "places": role["places"],
        **minimum,
        # This adds ``gives`` ("training" or "nothing"), unless the role earns service hours.
        **role_credits.credit_type_field(role),
    }


def span(shifts: Sequence[Shift]) -> ActivityChanges:
    """Return ``starts_at`` and ``ends_at`` across the shifts that are not cancelled."""
    active_shifts = [shift for shift in shifts if shift["cancelled"] is None]
    return {
        "starts_at": min((shift["start"] for shift in active_shifts), default=None),
        "ends_at": max((shift["end"] for shift in active_shifts), default=None),
    }


def validate_activity(activity: Activity, longest_hours: int, location_people: int) -> None:
    """Raise an error for the first inconsistent field.

    ``location_people`` is the fewest places with which an activity may allow check-in by location.
    """
    opens = activity["opens_at"]
    closes = activity["closes_at"]
    if opens is not None and closes is not None and closes <= opens:
        raise WindowTurned(field="closes_at")
    youngest = activity["minimum_age"]
    oldest = activity["maximum_age"]
    if youngest is not None and oldest is not None and oldest < youngest:
        raise AgesTurned(field="maximum_age")
    for index, shift in enumerate(activity["shifts"]):
        _check_shift(shift, f"shifts.{index}", longest_hours)
    _check_ids(activity["shifts"])
    if activity["check_in"]["location"]:
        _check_location(activity, location_people)


def _check_shift(shift: Shift, field: str, longest_hours: int) -> None:
    if shift["end"] <= shift["start"]:
        raise EndBeforeStart(field=f"{field}.end")
    if shift["end"] - shift["start"] > timedelta(hours=longest_hours):
        raise ShiftTooLong(field=f"{field}.end", hours=longest_hours)
    names: set[str] = set()
    for index, role in enumerate(shift["roles"]):
        if role["name"] in names:
            raise RoleTwice(field=f"{field}.roles.{index}.name", role=role["name"])
        if (role.get("minimum") or 0) > role["places"]:
            raise MinimumTooHigh(field=f"{field}.roles.{index}.minimum", role=role["name"])
        names.add(role["name"])


def _check_ids(shifts: Sequence[Shift]) -> None:
    ids = [shift["shift_id"] for shift in shifts]
    ids += [role["role_id"] for shift in shifts for role in shift["roles"]]
    if len(set(ids)) != len(ids):
        raise ShiftTwice(field="shifts")


def _check_location(activity: Activity, location_people: int) -> None:
    if activity["point"] is None or activity["check_in"]["radius"] is None:
        raise NoPoint(field="check_in")
    places = sum(
        role["places"]
        for shift in activity["shifts"]
        if shift["cancelled"] is None
        for role in shift["roles"]
    )
    # Places are added up over all shifts. A draft without shifts is checked once it has some.
    if activity["shifts"] and places < location_people:
        raise TooFewForLocation(field="check_in", people=location_people)


def fields_for_copy(activity: Activity) -> dict[str, Any]:
    """Return the fields for a duplicate draft, without ids or a sign-up window."""
    fields = {
        name: value for name, value in with_defaults(activity).items() if name in FIELDS_BY_NAME
    }
    fields |= {"opens_at": None, "closes_at": None}
    fields["shifts"] = [
        {
            "start": shift["start"],
            "end": shift["end"],
            "roles": [role_without_id(role) for role in shift["roles"]],
        }
        for shift in activity["shifts"]
        if shift["cancelled"] is None
    ]
    return fields
