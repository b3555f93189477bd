"""Start an activity as the caller, for the pages and the API."""

from services.activities.context import Context
from services.activities.core.programme.domain.records import Activity
from services.activities.on_site.start_now.operations import StartActivity, start_activity
from services.activities.on_site.start_now.schemas import ACTIVITY_FIELDS
from shared.json_types import JsonDict
from shared.web import current


def start_from_input(body: JsonDict, context: Context) -> Activity:
    """Start an activity from a loaded ``StartNowInput`` and return it."""
    values = {name: body[name] for name in ACTIVITY_FIELDS} | {"nature": body.get("nature")}
    message = StartActivity(values, body["end"], body["places"], current(), body.get("start"))
    return start_activity(message, context=context)
