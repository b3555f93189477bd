"""Links from an activity to its plan items, projects and venue.

As cases, their kinds are "task", "project" and "place". The *lineage* of some organisations is the
ids of those at and above them, and of any merged into those.
"""

from collections.abc import Iterable
from typing import Any

from services.activities.core.programme.domain.records import (
    Activity,
    ActivityChanges,
    GeoPoint,
    Record,
)
from services.activities.core.replicas.domain import TASK
from shared.contracts.activity_fields import WITHHELD_ADDRESS
from shared.refusal import Invalid

PROJECT = "project"
PLACE = "place"


class UnknownCase(Invalid):
    zh = "该工作事项、项目或阵地不存在、已结束或不属于本单位。"
    en = (
        "This plan item, project or venue does not exist, is closed or belongs to another "
        "organisation."
    )


def case_label(case: Record) -> str:
    """Return the label shown to organisers. Plan items recur, so theirs includes the year."""
    return f"{case['year']} {case['title']}" if case["kind"] == TASK else str(case["title"])


def check_case(
    case: Record | None,
    kinds: Iterable[str],
    paths: Iterable[str],
    lineage: Iterable[str],
    field: str,
) -> None:
    """Check that the case is open, of one of ``kinds``, and under ``paths`` or in their lineage.

    ``field`` is the input field to blame. Raises UnknownCase.
    """
    if not (case and case["status"] == "open" and case["kind"] in kinds):
        raise UnknownCase(field=field)
    is_below = case["organisation_path"].startswith(tuple(paths))
    if not is_below and case["organisation_id"] not in lineage:
        raise UnknownCase(field=field)


def apply_venue(venue: Record, fields: Record, before: Activity) -> dict[str, Any]:
    """Copy a newly chosen venue's address, point and radius into ``fields``.

    Only values that are blank or unchanged from ``before`` are replaced. A point is {latitude,
    longitude}.
    """
    merged = dict(fields)
    if venue["address"] and merged.get("address", "") in ("", before.get("address", "")):
        merged["address"] = venue["address"]
    # A venue's ``place`` is {latitude, longitude, radius in metres}, or None.
    if location := venue["place"]:
        if not merged.get("point") or merged["point"] == to_coordinates(before.get("point")):
            merged["point"] = {name: location[name] for name in ("latitude", "longitude")}
        # ``check_in["location"]`` allows check-in by location. A venue never switches that on.
        check_in = merged.get("check_in") or {"location": False, "radius": None}
        if check_in["radius"] in (None, before.get("check_in", {}).get("radius")):
            merged["check_in"] = {**check_in, "radius": location["radius"]}
    return merged


def withheld_location() -> ActivityChanges:
    """Return the location of an activity at a shelter, whatever was typed."""
    return {
        "address": WITHHELD_ADDRESS,
        "point": None,
        "check_in": {"location": False, "radius": None},
    }


def to_coordinates(point: GeoPoint | None) -> dict[str, float] | None:
    if not point:
        return None
    longitude, latitude = point["coordinates"]
    return {"latitude": latitude, "longitude": longitude}
