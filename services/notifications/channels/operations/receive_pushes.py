"""Answer WeChat's check of the server address, and store the results that it pushes there.

The worker acts on the results: see send_wechat.py.
"""

import re
from collections.abc import Mapping

from services.notifications.channels.domain.wechat_pushes import (
    PushRejected,
    check_signature,
    parse_fields,
    read_result,
)
from services.notifications.channels.senders.wechat_cipher import decrypt
from services.notifications.context import Context
from services.notifications.settings import WeChat
from shared.security.keyring import KeyMissing
from shared.time.clock import system_clock  # WeChat signs the real time, even if ours is simulated


def answer_handshake(query: Mapping[str, str], *, context: Context) -> str:
    """Return the text that WeChat wants back. Raises PushRejected."""
    account = _get_account(context)
    challenge = query.get("echostr", "")
    check_signature(query, account.push_token, system_clock())
    if not re.fullmatch("[A-Za-z0-9_-]{1,128}", challenge):
        raise PushRejected("no challenge")
    _bind_signature(query, challenge.encode(), context)
    return challenge


def receive_push(query: Mapping[str, str], body: bytes, *, context: Context) -> None:
    """Store a template message's result and discard any other push. Raises PushRejected."""
    account = _get_account(context)
    if account.push_key:
        encrypted = parse_fields(body).get("Encrypt", "")
        check_signature(query, account.push_token, system_clock(), encrypted)
        body = decrypt(encrypted, account.push_key, account.app_id)
    else:
        check_signature(query, account.push_token, system_clock())
    result = read_result(parse_fields(body), account.id)
    if not account.push_key:
        _bind_signature(query, body, context)
    if result:
        context.store.wechat_pushes.add_result(result, context.clock())


def _get_account(context: Context) -> WeChat:
    try:
        account = context.store.sending.get_wechat()
    except KeyMissing:
        raise PushRejected("the token cannot be read") from None
    if not (account and account.push_token):
        raise PushRejected("not set up")
    return account


def _bind_signature(query: Mapping[str, str], content: bytes, context: Context) -> None:
    if not context.store.wechat_pushes.bind_signature(query["signature"], content, context.clock()):
        raise PushRejected("the signature was used for other content")
