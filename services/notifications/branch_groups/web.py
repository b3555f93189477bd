"""Save a branch's group bot as the caller, for the pages and the API."""

from services.notifications.channels.domain.channels import Channel
from services.notifications.channels.operations.configure import configure_channel
from services.notifications.context import Context
from shared.json_types import JsonDict
from shared.web import current


def save_group(channel: Channel, values: JsonDict, context: Context) -> None:
    secrets = {"key": values.pop("key")}
    configure_channel(channel, values, secrets, by=current().volunteer_id, context=context)
