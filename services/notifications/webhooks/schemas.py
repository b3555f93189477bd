"""The input that both the pages and the API accept."""

from typing import get_args

from marshmallow import fields, validate

from services.notifications.webhooks.domain.payloads import TOPICS
from services.notifications.webhooks.domain.records import DeliveryState
from shared.web.schemas import CursorArgs, Id, Input, Prose, Text

STATES = validate.OneOf(get_args(DeliveryState))


class WebhookInput(Input):
    """A new endpoint."""

    name = Prose(required=True, max=60)
    url = Text(required=True, max=500)
    organisation_id = Id(required=True)
    topics = fields.List(
        fields.String(validate=validate.OneOf(TOPICS)),
        required=True,
        validate=validate.Length(min=1, max=len(TOPICS)),
    )


class WebhookDeliveryQuery(CursorArgs):
    state = fields.String(load_default=None, validate=STATES)
