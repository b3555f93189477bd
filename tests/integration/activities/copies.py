"""A webhook receiver that keeps each record's highest revision, as the manual advises."""

from collections.abc import Iterable

from services.activities.core.sign_ups.domain.records import BACK_ENTRY
from services.activities.store import Store
from services.notifications.webhooks.domain.payloads import build_payload, topic_of
from shared.contracts.activities import ActivityRevised, AttendanceReassigned
from shared.contracts.activities_sign_ups import SignUpChanged
from shared.contracts.catalogue import SUBSCRIPTIONS
from shared.contracts.envelope import Event

WEBHOOK_ONLY = {ActivityRevised.type, AttendanceReassigned.type, SignUpChanged.type}
_SUBSCRIBED = {kind.type for kind in SUBSCRIPTIONS["notifications.queue_webhooks"]}


def list_payloads(events: Iterable[Event]) -> list[dict]:
    payloads = (build_payload(event) for event in events if event["type"] in _SUBSCRIBED)
    return [{"type": payload["type"], **payload["data"]} for payload in payloads if payload]


def assert_copy_agrees(events: Iterable[Event], store: Store) -> None:
    copy: dict[str, dict[str, dict]] = {"activity": {}, "sign_up": {}, "attendance": {}}
    for data in sorted(list_payloads(events), key=lambda data: data["revision"]):
        topic = topic_of(data["type"])
        records, key = copy[topic], data[f"{topic}_id"]
        assert records.get(key, {}).get("revision") != data["revision"], (records[key], data)
        records[key] = data
    for activity in store.activities.rows.find({"status": {"$ne": "draft"}}):
        state = {name: activity[name] for name in ("status", "organisation_id", "revision")}
        assert state.items() <= copy["activity"][activity["_id"]].items(), state
    for row in store.sign_ups.rows.find():
        status = row["status"].replace("applied", "received")
        state = {"type": f"sign_up.{status}", "organisation_id": row["organisation_id"]}
        assert state.items() <= copy["sign_up"].pop(row["_id"]).items(), state
        for interval in row["intervals"]:
            if interval["checked_in_by"] != BACK_ENTRY:
                state = {"sign_up_id": row["_id"], "void": interval["void"]}
                assert state.items() <= copy["attendance"][interval["attendance_id"]].items(), state
    assert {data["type"] for data in copy["sign_up"].values()} <= {"sign_up.withdrawn"}, "deleted"
