"""Build the public payload of an internal event.

Every field is listed here, so nothing that a contract gains can leak. docs/api/webhooks.md promises
these types and fields: add to them, but never rename or remove one.
"""

import json
from typing import Literal, TypedDict, get_args

from shared.contracts.activity_fields import VISIT_ACTIVITY_ID
from shared.contracts.event import Event
from shared.json_types import JsonDict

Topic = Literal["activity", "sign_up", "attendance", "hours"]
"""A subscription topic: the part of a payload's type before the dot."""
TOPICS: tuple[Topic, ...] = get_args(Topic)
TEST_TYPE = "webhook.test"
RESTORED_TYPE = "installation.restored"
"""Sent to every endpoint, whatever its topics."""
_TYPES = {
    "activity_published": "activity.published",
    "activity_changed": "activity.changed",
    "activity_revised": "activity.changed",
    "activity_cancelled": "activity.cancelled",
    "activity_closed": "activity.closed",
    "sign_up_received": "sign_up.received",
    "sign_up_accepted": "sign_up.accepted",
    "sign_up_moved_up": "sign_up.accepted",
    "sign_up_waitlisted": "sign_up.waitlisted",
    "sign_up_declined": "sign_up.declined",
    "sign_up_withdrawn": "sign_up.withdrawn",
    "sign_up_cancelled": "sign_up.cancelled",
    "no_show_marked": "sign_up.no_show",
    "attendance_recorded": "attendance.recorded",
    "attendance_reassigned": "attendance.recorded",
    "hours_credited": "hours.credited",
    "hours_corrected": "hours.corrected",
}
_SHIFT = ("volunteer_id", "activity_id", "shift_id", "organisation_id")
_COPIED_FIELDS = {
    "activity": ("activity_id", "organisation_id", "status", "revision"),
    "sign_up": ("sign_up_id", *_SHIFT, "revision"),
    "attendance": ("attendance_id", "sign_up_id", *_SHIFT, "void", "revision"),
    "hours": ("attendance_id", "journal_id", *_SHIFT, "minutes"),
}
_FIELD_TYPES = {"void": "boolean"} | dict.fromkeys(
    ("revision", "minutes", "shift_count"), "integer"
)


class Payload(TypedDict):
    type: str
    timestamp: str
    data: JsonDict


def topic_of(payload_type: str) -> str:
    return payload_type.partition(".")[0]


def build_payload(event: Event) -> Payload | None:
    """Return the payload, or None for a family visit, a draft or an imported past activity.

    A sign-up that keeps its status, role and organisation has none either.
    """
    source = event["data"]
    is_private = source["activity_id"] == VISIT_ACTIVITY_ID or source.get("status") == "draft"
    if is_private or source.get("imported") or source.get("same_place"):
        return None
    payload_type = _choose_type(event)
    topic = topic_of(payload_type)
    data = {name: source[name] for name in _COPIED_FIELDS[topic]}
    if topic == "hours":
        # An attendance's journal ids end in a counter from 0, so "…-002" is revision 3.
        data["revision"] = int(source["journal_id"].rpartition("-")[2]) + 1
    elif topic == "attendance":
        # Each move to another profile also counts as a revision.
        data["revision"] += source.get("reassignments", 0)
    elif topic == "sign_up":
        # One event can cover several lessons of a course, or several dates of a series.
        data["shift_count"] = source.get("lessons") or source.get("dates") or 1
    return {"type": payload_type, "timestamp": event["time"], "data": data}


def _choose_type(event: Event) -> str:
    """Return the public type. A sign-up event's explicit ``status`` overrides its name.

    An event has that field only if its name does not imply the status. Events that always have it
    need no entry in ``_TYPES``.
    """
    if "sign_up_id" in event["data"] and (status := event["data"].get("status")):
        return "sign_up.received" if status == "applied" else f"sign_up.{status}"
    return _TYPES[event["type"].partition(".")[2]]


def payload_schemas() -> dict[str, JsonDict]:
    """Return the JSON schema of each topic's payloads, and of the others, for the API reference."""
    fields = {
        **_COPIED_FIELDS,
        "sign_up": (*_COPIED_FIELDS["sign_up"], "shift_count"),
        "hours": (*_COPIED_FIELDS["hours"], "revision"),
        topic_of(TEST_TYPE): ("test_id", "endpoint_id"),
        topic_of(RESTORED_TYPE): ("restore_id", "restored_to"),
    }
    types = dict.fromkeys([*_TYPES.values(), TEST_TYPE, RESTORED_TYPE])
    return {
        topic: _object(
            type={"type": "string", "enum": [name for name in types if topic_of(name) == topic]},
            timestamp={"type": "string", "format": "date-time"},
            data=_object(**{name: {"type": _FIELD_TYPES.get(name, "string")} for name in names}),
        )
        for topic, names in fields.items()
    }


def _object(**properties: JsonDict) -> JsonDict:
    return {"type": "object", "properties": properties, "required": [*properties]}


def encode(payload: Payload) -> bytes:
    """Return the bytes to sign and send, which are the same at each attempt."""
    return json.dumps(payload, separators=(",", ":")).encode()
