"""Events published by the notifications service."""

from marshmallow import fields, validate

from shared.contracts.envelope import Contract, integer, text
from shared.contracts.volunteers_privacy import DataReply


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


class NotificationsDataProcessed(DataReply):
    """The notifications service completed its part of a data download or erasure."""

    type = "notifications.notifications_data_processed"
