"""Create the sender for a channel's settings."""

from importlib.util import find_spec

from services.notifications.channels.senders import ReportSource, Sender
from services.notifications.channels.senders.mail import SmtpSender
from services.notifications.settings import ChannelConfig, Mail, Sms


def has_sms_library() -> bool:
    """Check whether the Tencent Cloud SDK is installed."""
    return find_spec("tencentcloud") is not None


def create_sender(config: ChannelConfig) -> Sender:
    """Create the matching sender. Raises ImportError for SMS if the SDK is missing."""
    if isinstance(config, Mail):
        return SmtpSender(config)
    # Imported on first use: their HTTP client takes 5 MB.
    from services.notifications.channels.senders.group import WeComSender
    from services.notifications.channels.senders.sms import SmsSender

    return SmsSender(config) if isinstance(config, Sms) else WeComSender(config)


def create_report_source(config: Sms) -> ReportSource:
    """Create the client for delivery reports. Raises ImportError if the SDK is missing."""
    from services.notifications.channels.senders.sms import SmsSender

    return SmsSender(config)
