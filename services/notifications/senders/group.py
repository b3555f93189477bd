"""Words for a group, by the webhook of a WeCom group robot.

https://developer.work.weixin.qq.com/document/path/91770
"""

from collections.abc import Iterator
from contextlib import contextmanager

import requests

from services.notifications.domain.deliveries import Letter
from services.notifications.domain.refusals import NotTaken
from services.notifications.domain.troubles import GroupAway, RobotUnknown
from services.notifications.senders import Refused, ServerDown
from services.notifications.settings import Group

LONGEST_BYTES = 2048
_NO_ROBOT = 93000
# Of the documented errors, those of this one message: what it says is not taken. All others (busy,
# too many a minute, an address that is none) would meet the next message too.
_FOR_GOOD = frozenset({40008, 40035, 40058, 44004, 45002})


class Robot:
    """The way to the group, and its line: each message is a request of its own."""

    def __init__(self, group: Group) -> None:
        self._group = group

    @contextmanager
    def line(self) -> Iterator["Robot"]:
        """There is nothing to open."""
        yield self

    def send(self, letter: Letter) -> None:
        """Raises Refused or ServerDown; neither names the address, which holds the key."""
        words = _cut(f"{letter.subject}\n{letter.body}")
        try:
            answer = requests.post(
                self._group.address,
                params={"key": self._group.key},
                json={"msgtype": "text", "text": {"content": words}},
                timeout=self._group.timeout_seconds,
                allow_redirects=False,
            )
            status = answer.status_code
            code = answer.json()["errcode"] if status == 200 else f"HTTP {status}"
        except requests.RequestException as trouble:
            raise ServerDown(type(trouble).__name__, GroupAway) from None
        except (KeyError, TypeError) as trouble:
            raise ServerDown("an answer that is none of theirs") from trouble
        if code in _FOR_GOOD:
            raise Refused(f"errcode {code}")
        if code != 0:
            raise ServerDown(f"errcode {code}", RobotUnknown if code == _NO_ROBOT else NotTaken)


def _cut(words: str) -> str:
    """At most what the robot takes, and no half letter."""
    return words.encode()[:LONGEST_BYTES].decode("utf-8", "ignore")
