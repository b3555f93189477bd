"""Events published by the notifications service."""

from marshmallow import Schema, fields, validate

from shared.contracts.envelope import Contract, Instant, integer, text
from shared.contracts.volunteers import NotificationChoices
from shared.contracts.volunteers_privacy import DataReply


class WeChatAccount(Schema):
    id = text(metadata={"description": "Changes with the app ID, which voids all links."})
    app_id = text()
    public_key = text(metadata={"description": "Verifies sign-in tickets."})


class SendingChanged(Contract):
    """The office set up, changed or turned off a delivery channel: email, SMS, WeCom or WeChat."""

    type = "notifications.sending_changed"
    channel = fields.String(
        required=True, validate=validate.OneOf(("email", "sms", "group", "wechat"))
    )
    account = fields.Nested(
        WeChatAccount(),
        allow_none=True,
        metadata={"description": "For WeChat: the service account, or null if it is off."},
    )
    codes = fields.Boolean(
        required=True,
        metadata={"description": "Whether the channel can deliver password reset codes."},
    )
    by = text(metadata={"description": "Id of the editor, who could read the messages sent."})
    revision = integer()


class PreferencesChanged(Contract):
    """A person saved her notification settings. The highest ``revision`` holds."""

    type = "notifications.preferences_changed"
    volunteer_id = text()
    preferences = fields.Nested(NotificationChoices(), required=True)
    revision = integer()


class LiveConfirmed(Contract):
    """A restored copy was confirmed as the live installation, and sends messages from now on."""

    type = "notifications.live_confirmed"
    restore_id = text()
    by = text(metadata={"description": "Id of the administrator, or `operator` for a command."})
    at = Instant(required=True)


class AlertDeliveryChanged(Contract):
    """A danger alert to one desk member was submitted on a channel, arrived, or failed.

    The highest ``revision`` for a case, person and channel is current.
    """

    type = "notifications.alert_delivery_changed"
    case_id = text()
    volunteer_id = text()
    started = integer(metadata={"description": "The alert, as in `danger_reported`; otherwise 0."})
    channel = fields.String(required=True, validate=validate.OneOf(("email", "sms")))
    outcome = fields.String(
        required=True,
        validate=validate.OneOf(("sent", "failed", "off")),
        metadata={"description": "`sent`: the provider accepted it. `off`: no such channel."},
    )
    report = fields.String(
        validate=validate.OneOf(("delivered", "failed", "overdue")),
        metadata={
            "description": "The carrier's report on an accepted SMS; `overdue`: none came in time. "
            "The outcome is `failed` unless it was delivered."
        },
    )
    revision = integer()


class NotificationsDataProcessed(DataReply):
    """The notifications service completed its part of a data download or erasure."""

    type = "notifications.notifications_data_processed"
