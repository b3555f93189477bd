"""Build the caller's request to log a past activity, for the pages and the API."""

from collections.abc import Sequence
from typing import Any

from services.activities.past.past_activities.operations import LogPastActivity
from services.activities.past.past_activities.schemas import ACTIVITY_FIELDS
from shared.contracts.activity_fields import CLASS
from shared.web import current


def to_message(body: dict[str, Any], photos: Sequence[bytes] = ()) -> LogPastActivity:
    """Build the request from a loaded ``HeldInput``."""
    activity_fields = {name: body[name] for name in (*ACTIVITY_FIELDS, "co_hosts")}
    details = {name: body[name] for name in ("start", "end", "results", "summary", "closed")}
    activity_fields["nature"] = body.get("nature")
    is_training = body["trainee_ids"] is not None or body.get("nature") == CLASS
    return LogPastActivity(
        activity_fields, by=current(), photos=photos, is_training=is_training, **details
    )
