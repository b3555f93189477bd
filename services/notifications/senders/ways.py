"""Create the sender for a channel's settings."""

from importlib.util import find_spec

from services.notifications.senders import Way
from services.notifications.senders.group import Robot
from services.notifications.senders.mail import Post
from services.notifications.senders.sms import Texting
from services.notifications.settings import Mail, Means, Sms


def can_text() -> bool:
    """Check whether the Tencent Cloud SDK is installed."""
    return find_spec("tencentcloud") is not None


def way_by(config: Means) -> Way:
    """Create the matching sender. Raises ImportError for SMS if the SDK is missing."""
    if isinstance(config, Mail):
        return Post(config)
    return Texting(config) if isinstance(config, Sms) else Robot(config)
