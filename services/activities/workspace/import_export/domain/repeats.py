"""Decide whether imported rows describe an activity that is stored already.

A list's key (its number for the activity, or else title and start) does not identify an activity:
registers restart their numbers, and villages hold the same activity on one day. So an imported
activity's id derives from its key and its content, and stays when the activity is edited.

For example, number 17 was imported, and a later file has a number 17 too. If its filled cells
agree, it is a repeat. With another title it is a new activity. If only a detail such as the
description differs, ActivityDiffers is raised.

A repeat is skipped. A past activity is imported as an archive: it is closed and was never
published. If only its month or year is known, ``held_in`` has the first and last, such as
["2024-03", "2024-05"], and ``starts_at`` is the beginning of the first. ``head_counts`` are the
numbers of volunteers that the rows state, as [{start, count}].
"""

import json
from collections.abc import Mapping
from datetime import datetime, timedelta
from typing import Any, NamedTuple

from services.activities.core.programme.domain.records import Activity, Record, required
from shared.refusal import Conflict

# The fields that are compared, with their Chinese and English names for the error.
_LABELS = {
    "title": ("名称", "title"),
    "starts_at": ("日期", "date"),
    "ends_at": ("结束日期", "end date"),
    "day_part": ("时段", "time of day"),
    "organisation_id": ("组织单位", "organisation"),
    "kind": ("类别", "kind"),
    "address": ("地点", "address"),
    "description": ("内容", "description"),
    "risks": ("风险提示", "risks"),
    "contact": ("联系电话", "contact"),
    "shifts": ("场次、岗位或人数", "shifts, roles or places"),
    "head_counts": ("志愿者人数", "number of volunteers"),
    "results": ("受益人数、物资或金额", "people reached, goods or aid"),
    "summary": ("总结", "summary"),
    "minimum_age": ("最小年龄", "minimum age"),
    "maximum_age": ("最大年龄", "maximum age"),
    "qualifications": ("所需资格", "qualifications"),
}
# The values that say which activity is meant, as opposed to its details.
_SUBJECT = {"title", "starts_at", "day_part", "organisation_id", "address"}
_MAX_RESCHEDULING = timedelta(days=180)  # further apart is another year's activity


class _ShiftRole(NamedTuple):
    start: datetime
    end: datetime
    name: str
    places: int
    gives: str | None


class ActivityDiffers(Conflict):
    zh = (
        "系统中已有“{title}”，但{zh}与此行不同。如需更正，请在该活动的页面修改；"
        "如是另一场活动，请给此行填写另一个编号。"
    )
    en = (
        "“{title}” is already in the system, but this row differs in: {en}. To correct it, edit "
        "the activity. If this is another activity, give the row another Id."
    )


def fingerprint(given: Record) -> str:
    """Serialise what the rows say, without blank values or any that depend on today's date.

    Stored ids derive from this text, so a change to it stops exact repeats from matching by id.
    """
    stated = {name: value for name, value in given.items() if value not in ("", [], False)}
    # The shifts or ``held_in`` already state the dates, and an unfinished month ends "now".
    dated = ["starts_at", "ends_at"] if given["shifts"] or "held_in" in given else []
    for name in ("status", "ended_at", *dated):
        stated.pop(name, None)
    return json.dumps(stated, sort_keys=True, default=datetime.timestamp)


def is_repeat(new: Activity, stored: Activity, *, has_unique_key: bool) -> bool:
    """Compare a new activity with a stored one of the same key, but not of the same fingerprint.

    ``has_unique_key`` is for Kindhours' own exports, in which one key always means one activity.
    Raises ActivityDiffers if both seem to be one activity with conflicting details.
    """
    differing = {name for name in _LABELS if _differs(name, new, stored)}
    if has_unique_key:  # an export names organisations relative to the one that it came from
        differing.discard("organisation_id")
    if not differing:
        return True
    # A planned activity with another date or address has probably been moved. That is reported as a
    # conflict, whereas a past one on another date is imported as a new activity.
    is_rescheduled = new["status"] == "draft" and _is_near(new, stored)
    subject = _SUBJECT - ({"starts_at", "address"} if is_rescheduled else set())
    if has_unique_key or subject.isdisjoint(differing):
        raise _difference(stored, differing)
    return False


def _difference(stored: Activity, differing: set[str]) -> ActivityDiffers:
    zh, en = zip(*(words for name, words in _LABELS.items() if name in differing), strict=True)
    return ActivityDiffers(field="title", title=stored["title"], zh="、".join(zh), en="; ".join(en))


def _is_near(new: Activity, stored: Activity) -> bool:
    start = stored["starts_at"]
    is_same_host = not _differs("organisation_id", new, stored)
    return is_same_host and (
        not start or abs(required(new["starts_at"]) - start) <= _MAX_RESCHEDULING
    )


def _differs(name: str, new: Mapping[str, Any], stored: Mapping[str, Any]) -> bool:
    """Compare one value. The rows may leave it blank, or list only some of the shifts."""
    value = new.get(name)
    if not value:
        return False
    match name:
        case "starts_at":
            times = [stored["starts_at"], *(shift["start"] for shift in stored["shifts"])]
            starts = [_to_minute(time) for time in times if time]
            return (
                _to_minute(value) not in starts
                or new.get("held_in", [""])[0] != stored.get("held_in", [""])[0]
            )
        case "ends_at":
            if "held_in" in new:
                return bool(new["held_in"] != stored.get("held_in"))
            # Shifts are compared separately. An earlier end may only mean fewer rows.
            return not new["shifts"] and (not stored[name] or value > stored[name])
        case "organisation_id":
            # ``handed_over_from`` is the organisation that had the activity before a merger.
            return value not in (stored[name], stored.get("handed_over_from"))
        case "shifts":
            # An activity that was logged after the event has 0 places. Its exported row is read
            # with a place for each volunteer who came.
            roles = _roles(stored)
            return any(roles.isdisjoint((role, role._replace(places=0))) for role in _roles(new))
        case "head_counts":  # an export gives the attendance of an activity that was held here
            return name in stored and not _counts(new) <= _counts(stored)
    return bool(value != stored.get(name))


def _to_minute(time: datetime) -> datetime:
    """Drop the seconds, which the API accepts and a spreadsheet does not show."""
    return time.replace(second=0, microsecond=0)


def _roles(activity: Record) -> set[_ShiftRole]:
    return {
        _ShiftRole(
            start=_to_minute(shift["start"]),
            end=_to_minute(shift["end"]),
            name=role["name"],
            places=role["places"],
            gives=role.get("gives"),
        )
        for shift in activity["shifts"]
        for role in shift["roles"]
    }


def _counts(activity: Record) -> set[tuple[datetime, int]]:
    sessions = activity["head_counts"]
    return {
        (start, sum(session["count"] for session in sessions if session["start"] == start))
        for start in {session["start"] for session in sessions}
    }
