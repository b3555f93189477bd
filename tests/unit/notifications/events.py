"""Events as the other services publish them, checked against their contracts."""

from datetime import UTC, datetime
from typing import Any

from shared.contracts import activities_sign_ups, hours
from shared.contracts.catalogue import CONTRACTS, SUBSCRIPTIONS
from shared.contracts.envelope import Contract, Event, new_event
from tests.contracts.examples import EXAMPLES

AT = datetime(2026, 11, 20, 2, 0, tzinfo=UTC)
ID = "0123456789abcdef01234567"
KINDS = SUBSCRIPTIONS["notifications.tell_volunteer"]

_HOURS = {"check_out_at": "2026-11-21T02:35:00.000+00:00", "minutes": 125}
_OVERRIDES: dict[type[Contract], dict[str, Any]] = {
    activities_sign_ups.SignUpWaitlisted: {"position": 4},
    activities_sign_ups.SignUpRescheduled: {"changes": ["address", "shifts"]},
    activities_sign_ups.SignUpCancelled: {"reason": "台风。"},
    hours.HoursCredited: _HOURS,
    hours.HoursCorrected: {**_HOURS, "minutes_before": 180},
}


def event(contract: type[Contract], *, event_id: str = ID, at: datetime = AT, **data: Any) -> Event:
    """Build an event of this contract; ``data`` overrides the example's fields."""
    fields = {**EXAMPLES[contract.type], **_OVERRIDES.get(contract, {}), **data}
    schema = CONTRACTS[contract.type]
    return new_event(schema, "subject", fields, event_id=event_id, at=at, request_id="r1")
