"""Events published by the notifications service."""

from marshmallow import fields, validate

from shared.contracts.envelope import Contract, integer, text


class SendingChanged(Contract):
    """The office set up, changed or turned off a delivery channel: email, SMS or the WeCom bot."""

    type = "notifications.sending_changed"
    channel = fields.String(required=True, validate=validate.OneOf(("email", "sms", "group")))
    codes = fields.Boolean(
        required=True,
        metadata={"description": "Whether the channel can deliver password reset codes."},
    )
    by = text(metadata={"description": "Id of the editor, who could read the messages sent."})
    revision = integer()
