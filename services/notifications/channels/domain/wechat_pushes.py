"""Authenticate and read what WeChat pushes to the service account's server address.

In *safe* mode the body is encrypted and the signature covers it. In *plain* mode the signature
covers only the time and a nonce, so the caller must accept each signature for one body only.
"""

import hashlib
import hmac
import re
from collections.abc import Mapping
from datetime import datetime, timedelta
from typing import NamedTuple
from xml.parsers import expat

PUSH_PATH = "/messages/wechat/events"
PUSH_MODES = ("off", "safe", "plain")
MAX_PUSH_BYTES = 32 * 1024
MAX_PUSH_AGE = timedelta(minutes=5)


class PushRejected(Exception):
    """Raised when a request is not a fresh, well-formed push from WeChat."""


class SendResult(NamedTuple):
    """The outcome of a template message. ``key`` is its ``result_key``."""

    key: str
    status: str

    @property
    def is_delivered(self) -> bool:
        return self.status == "success"

    @property
    def is_blocked(self) -> bool:
        """Whether the recipient has turned the account's messages off, which is no fault."""
        return "user block" in self.status


def result_key(account_id: str, open_id: str, message_id: str) -> str:
    """Identify a message by WeChat's ``msgid`` and its recipient. A result must name both."""
    return hashlib.sha256(f"{account_id} {open_id} {message_id}".encode()).hexdigest()


def check_signature(
    query: Mapping[str, str], token: str, now: datetime, encrypted: str | None = None
) -> None:
    """Check the request's signature and its time. Raises PushRejected.

    ``token`` is the secret shared with WeChat. ``encrypted`` is the ciphertext in safe mode, and
    None in plain mode.
    """
    timestamp = query.get("timestamp", "")
    signed = "".join(sorted((token, timestamp, query.get("nonce", ""), encrypted or "")))
    expected = hashlib.sha1(signed.encode()).hexdigest()  # noqa: S324 - WeChat prescribes it
    given = query.get("signature" if encrypted is None else "msg_signature", "")
    if not hmac.compare_digest(expected.encode(), given.encode()):
        raise PushRejected("wrong signature")
    is_time = re.fullmatch("[0-9]{1,12}", timestamp)
    if not is_time or abs(now.timestamp() - int(timestamp)) > MAX_PUSH_AGE.total_seconds():
        raise PushRejected("stale")


def parse_fields(body: bytes) -> dict[str, str]:
    """Return the texts of the root's children. Raises PushRejected, also for any DTD or entity."""
    fields: dict[str, str] = {}
    path: list[str] = []

    def reject_doctype(*_: object) -> None:
        raise PushRejected("document type")

    def add_text(text: str) -> None:
        if len(path) == 2:
            fields[path[1]] = fields.get(path[1], "") + text

    parser = expat.ParserCreate("utf-8")
    parser.StartDoctypeDeclHandler = reject_doctype
    parser.StartElementHandler = lambda name, _: path.append(name)
    parser.EndElementHandler = lambda _: path.pop()
    parser.CharacterDataHandler = add_text
    try:
        parser.Parse(body, True)
    except expat.ExpatError:
        raise PushRejected("not XML") from None
    return {name: text.strip() for name, text in fields.items()}


def read_result(fields: Mapping[str, str], account_id: str) -> SendResult | None:
    """Return the result in a push, or None if the push is about something else."""
    if "MsgType" not in fields:
        raise PushRejected("no readable message: is the mode the same in WeChat's console?")
    if (fields["MsgType"], fields.get("Event")) != ("event", "TEMPLATESENDJOBFINISH"):
        return None
    # WeChat sends the result in the recipient's name, so FromUserName is the recipient.
    open_id, message_id, status = (
        fields.get(name, "") for name in ("FromUserName", "MsgID", "Status")
    )
    if not (open_id and message_id and re.fullmatch("success|failed.{0,100}", status)):
        raise PushRejected("incomplete result")
    return SendResult(result_key(account_id, open_id, message_id), status)
