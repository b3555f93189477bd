"""What an activity belongs to, an item of the plan or a project, and the place it is held at."""

from collections.abc import Iterable, Mapping
from typing import Any

from shared.refusal import Invalid

Record = Mapping[str, Any]
TASK, PROJECT, PLACE = "task", "project", "place"


class UnknownCase(Invalid):
    """Raised for what is not there, is closed, or is another unit's."""

    zh = "没有这项工作、项目或阵地，或者它已经结束、不属于您的单位。"
    en = "There is no such plan item, project or place, or it is closed or another unit's."


def with_year(case: Record) -> Record:
    """An item of the plan that was told without ``year`` has it at the start of its title."""
    if case["kind"] != TASK or "year" in case:
        return case
    return {**case, "year": int(case["title"][:4]), "title": case["title"][5:]}


def called(case: Record) -> str:
    """What organisers choose it by: the same item may stand in the plan of each year."""
    return f"{case['year']} {case['title']}" if case["kind"] == TASK else str(case["title"])


def check_case(found: Record | None, kinds: Iterable[str], paths: Iterable[str], at: str) -> None:
    """It must be open, of one of ``kinds``, and stand above or below one of ``paths``; ``at``: the
    field that names it. Raises UnknownCase."""
    fits = found and found["status"] == "open" and found["kind"] in kinds
    home = found["organisation_path"] if found else ""
    if not fits or not any(home.startswith(one) or one.startswith(home) for one in paths):
        raise UnknownCase(field=at)


def held_at(place: Record, fields: Record, before: Record) -> dict[str, Any]:
    """``fields`` that name a place anew, with its address, point and radius wherever they say
    nothing else than the record did ``before``; a point is {latitude, longitude}."""
    found = dict(fields)
    if place["address"] and found.get("address", "") in ("", before.get("address", "")):
        found["address"] = place["address"]
    if on_earth := place["place"]:
        if not found.get("point") or found["point"] == in_degrees(before.get("point")):
            found["point"] = {name: on_earth[name] for name in ("latitude", "longitude")}
        check_in = found.get("check_in") or {"location": False, "radius": None}
        if check_in["radius"] in (None, before.get("check_in", {}).get("radius")):
            found["check_in"] = {**check_in, "radius": on_earth["radius"]}
    return found


def in_degrees(point: Record | None) -> dict[str, float] | None:
    if not point:
        return None
    longitude, latitude = point["coordinates"]
    return {"latitude": latitude, "longitude": longitude}
