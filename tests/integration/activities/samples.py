"""Sample ids, request bodies and event data, and helpers to read responses."""

from typing import Any

from shared.storage.mongo import Document

COUNTY, TOWN, OTHER = "c0" * 12, "c1" * 12, "c2" * 12
PATHS = {COUNTY: f"/{COUNTY}/", TOWN: f"/{COUNTY}/{TOWN}/", OTHER: f"/{OTHER}/"}
ORGANISER = "0a" * 12


def volunteer_state(volunteer_id: str, **overrides: Any) -> Document:
    """Return the data of a volunteer event."""
    return {
        "volunteer_id": volunteer_id,
        "number": f"KH{volunteer_id[-8:]}",
        "name": "李春梅",
        "pinyin": ["lichunmei"],
        "sex": "female",
        "birth_date": "1980-05-04",
        "phone": "+8613800138000",
        "email": None,
        "wants_email": False,
        "language": "zh",
        "status": "active",
        "organisation_id": TOWN,
        "organisation_path": PATHS[TOWN],
        "team_ids": [],
        "qualifications": [],
        "revision": 1,
        "change": "details",
    } | overrides


def activity_fields(service: Any, **overrides: Any) -> Document:
    """Return a body for POST /activities, with a two-hour shift that starts in 49 hours."""
    return {
        "title": "重阳节敬老",
        "kind": "敬老",
        "organisation_id": TOWN,
        "description": "陪老人聊天、打扫房间。",
        "risks": "无特殊风险。",
        "address": "文化广场1号",
        "shifts": [shift_fields(service)],
    } | overrides


def shift_fields(
    service: Any, hours: float = 49, length: float = 2, places: int = 1, **overrides: Any
) -> Document:
    """Return a shift that starts in ``hours`` and lasts ``length`` hours."""
    return {
        "start": service.from_now(hours=hours).isoformat(),
        "end": service.from_now(hours=hours + length).isoformat(),
        "roles": [{"name": "志愿者", "places": places}],
    } | overrides


def shift_and_role_ids(activity: Document, shift: int = 0, role: int = 0) -> tuple[str, str]:
    """Return (shift id, role id) from an activity response."""
    first = activity["shifts"][shift]
    return first["shift_id"], first["roles"][role]["role_id"]


def shift_id_of(activity: Document, shift: int = 0) -> str:
    """Return the id of the shift at this position in an activity response."""
    return shift_and_role_ids(activity, shift)[0]


def role_id_of(activity: Document, shift: int = 0, role: int = 0) -> str:
    """Return the id of the role at this position in an activity response."""
    return shift_and_role_ids(activity, shift, role)[1]


def shift_body(shift: dict[str, Any]) -> dict[str, Any]:
    """Convert a shift from a response into its form in an edit request."""
    roles = [{k: role[k] for k in ("role_id", "name", "places")} for role in shift["roles"]]
    times = {name: shift[name] for name in ("shift_id", "start", "end")}
    return times | {"roles": roles}


def problem_type(response: Any) -> str:
    """Return the problem type, such as "shift-full", checking that no placeholder is left."""
    assert response.mimetype == "application/problem+json", response.json
    assert "{" not in response.json["detail"]
    return str(response.json["type"]).removeprefix("/problems/")


def event_names(events: list[Any]) -> list[str]:
    """Return the event names without the service prefix."""
    return [event["type"].split(".")[1] for event in events]


def make_family(service, name="周秀兰"):
    child = {"birth_date": "2017-03-01"}
    return [
        service.put_volunteer(name=name),
        *(service.put_volunteer(name=n, **child) for n in ("大宝", "二宝")),
    ]


def past_activity_fields(service: Any, **overrides: Any) -> dict[str, Any]:
    """Return a body for logging a talk that was held yesterday."""
    times = {
        "start": service.from_now(hours=-26).isoformat(),
        "end": service.from_now(hours=-24).isoformat(),
    }
    fields = {"title": "普法讲座", "kind": "宣讲", "organisation_id": COUNTY, **times}
    return {**fields, "results": {"guests": 60, "goods": {"宣传册": 60}, "fen": 0}, **overrides}
