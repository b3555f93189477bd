"""Send group messages through a WeCom bot's webhook.

https://developer.work.weixin.qq.com/document/path/91770
"""

from collections.abc import Iterator
from contextlib import contextmanager

from services.notifications.channels.domain.configuration import GroupAway, NotTaken, RobotUnknown
from services.notifications.channels.domain.deliveries import OutgoingMessage
from services.notifications.channels.senders import Refused, ServerDown, no_way_out
from services.notifications.settings import Group
from shared.outgoing import http

MAX_BYTES = 2048
_UNKNOWN_BOT = 93000
# Error codes that reject this message's content. All others (busy, rate limit, invalid URL) would
# affect the next message too.
_PERMANENT_ERRORS = frozenset({40008, 40035, 40058, 44004, 45002})


class WeComSender:
    """The WeCom sender. It acts as its own connection, since each message is one request."""

    def __init__(self, group: Group) -> None:
        self._group = group

    @contextmanager
    def connect(self) -> Iterator["WeComSender"]:
        """Yield the sender itself; there is no connection to open."""
        yield self

    def send(self, outgoing: OutgoingMessage) -> None:
        """Post a message. Raises Refused or ServerDown, without the URL, which contains the key."""
        text = _truncate(f"{outgoing.subject}\n{outgoing.body}")
        try:
            with http.session() as client:
                response = client.post(
                    self._group.address,
                    params={"key": self._group.key},
                    json={"msgtype": "text", "text": {"content": text}},
                    timeout=self._group.timeout_seconds,
                    allow_redirects=False,
                )
            status = response.status_code
            code = response.json()["errcode"] if status == 200 else f"HTTP {status}"
        except OSError as error:
            raise no_way_out(error) or ServerDown(type(error).__name__, GroupAway) from None
        except (KeyError, TypeError) as error:
            raise ServerDown("unexpected response format") from error
        if code in _PERMANENT_ERRORS:
            raise Refused(f"errcode {code}")
        if code != 0:
            raise ServerDown(f"errcode {code}", RobotUnknown if code == _UNKNOWN_BOT else NotTaken)


def _truncate(text: str) -> str:
    """Truncate text to the bot's byte limit without splitting a character."""
    return text.encode()[:MAX_BYTES].decode("utf-8", "ignore")
