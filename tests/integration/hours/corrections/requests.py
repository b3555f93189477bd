"""File, check and decide correction requests through the API."""

from typing import Any

from shared.contracts.envelope import Event
from shared.storage.outbox import unpack_events
from tests.integration.hours.access_matrix.callers import PATH, TOWN, VOLUNTEER
from tests.integration.hours.office_api import ACTIVITY, SHIFT, OfficeApi
from tests.unit.hours.attendances import at, attendance


def credit_attendance(office_api: OfficeApi) -> str:
    """Credit 10:00 to 11:00 of the 09:00 to 12:00 shift; return the journal id."""
    location: Any = {"volunteer_id": VOLUNTEER, "organisation_id": TOWN, "organisation_path": PATH}
    activity: Any = {"activity_id": ACTIVITY, "shift_id": SHIFT}
    office_api.service.credit(
        attendance("10:00", "11:00", ("09:00", "12:00"), **activity, **location)
    )
    return str(office_api.service.journals()[0]["_id"])


def request_correction(office_api: OfficeApi, *, by: Any = None, **more: Any) -> Any:
    """Request 09:00 to 12:00; ``more`` names the entry or shift, or other times."""
    body = {
        "check_in_at": at("09:00").isoformat(),
        "check_out_at": at("12:00").isoformat(),
        "text": "我九点就到了，签到时人太多",
        **more,
    }
    return office_api.request("POST", "corrections", body, by=by or office_api.volunteer)


def check(
    office_api: OfficeApi, key: str, finding: str = "名单上有她的签名", *, by: Any = None
) -> Any:
    body = {"finding": finding}
    return office_api.request("POST", f"corrections/{key}/check", body, by=by or office_api.checker)


def decide(
    office_api: OfficeApi, key: str, decision: str = "accept", *, by: Any = None, **more: Any
) -> Any:
    body = {"decision": decision, "reason": "名单属实", **more}
    return office_api.request(
        "POST", f"corrections/{key}/decide", body, by=by or office_api.approver
    )


def accepted(office_api: OfficeApi, **about: Any) -> dict[str, Any]:
    """File, check and accept a request."""
    key = request_correction(office_api, **about).json["correction_id"]
    assert check(office_api, key).status_code == 200
    response = decide(office_api, key)
    assert response.status_code == 200, response.json
    body: dict[str, Any] = response.json
    return body


def outbox_events(office_api: OfficeApi) -> list[tuple[str, Event]]:
    """Return the type and data of the requests' unpublished events."""
    rows = office_api.service.database["corrections"].find().sort("filed_at", 1)
    events = [event for row in rows for event in unpack_events(row["outbox"])]
    return [(event["type"].split(".")[1], event["data"]) for event in events]
