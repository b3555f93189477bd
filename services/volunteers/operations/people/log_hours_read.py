"""Add staff reads of people's hours to the access log."""

from collections.abc import Iterable
from datetime import datetime

from services.volunteers.context import Context
from shared.contracts.envelope import Event


def log_hours_read(events: Iterable[Event], *, context: Context) -> None:
    """Store each event under its own id, so that a redelivery adds nothing."""
    for event in events:
        data, at = event["data"], datetime.fromisoformat(event["time"])
        context.store.accesses.record_once(
            event["id"], data["reader_id"], data["volunteer_ids"], "hours", at
        )
