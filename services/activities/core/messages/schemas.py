"""The input that both the pages and the API accept."""

from marshmallow import fields, validate

from services.activities.core.messages.domain import AUDIENCES, MAX_MESSAGE_LENGTH
from shared.web.schemas import Id, Input, Prose, Text


class MessageInput(Input):
    """A message. ``shift_id``, ``role`` and ``statuses`` narrow down the recipients."""

    text = Prose(required=True, max=MAX_MESSAGE_LENGTH)
    shift_id = Id(load_default=None, allow_none=True)
    role = Text(
        load_default=None,
        allow_none=True,
        max=50,
        metadata={"description": "Send only to volunteers in the role with this name."},
    )
    statuses = fields.List(
        fields.String(validate=validate.OneOf(AUDIENCES)),
        load_default=list(AUDIENCES),
        validate=validate.Length(min=1, max=len(AUDIENCES)),
    )
