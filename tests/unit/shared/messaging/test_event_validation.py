"""A received event is validated against its contract."""

from datetime import UTC, datetime

from shared.contracts.catalogue import CONTRACTS
from shared.contracts.envelope import Event, new_event
from shared.ids import new_id
from shared.messaging.batch import validate_event

NAME = "notifications.tell_volunteer"


def star_event() -> Event:
    data = {"volunteer_id": "v", "star": 1, "minutes": 6000}
    at = datetime(2026, 11, 22, tzinfo=UTC)
    contract = CONTRACTS["hours.star_reached"]
    return new_event(contract, "v", data, event_id=new_id(), at=at, request_id="r")


def test_an_event_that_breaks_its_contract_is_detected_on_receipt() -> None:
    event = star_event()
    assert validate_event(NAME, event).fault is None
    event["data"]["star"] = "one"
    assert "star" in str(validate_event(NAME, event).fault)
    assert validate_event(NAME, "no event").fault == "not an event: no id"  # type: ignore[arg-type]
