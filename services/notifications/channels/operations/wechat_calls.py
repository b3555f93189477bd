"""The calls to WeChat that a web process makes: a test, and the exchange of a sign-in code.

WeChat sends a user back to us with a one-time code, which we exchange for her openid. The openid
reaches the volunteers service in a signed ticket; see shared/security/wechat_tickets.py.
"""

from dataclasses import replace
from threading import BoundedSemaphore

from services.notifications.channels.domain.configuration import NotSetUp, SecretLost
from services.notifications.channels.domain.wechat import (
    TOPICS,
    Details,
    fill_template,
    template_of,
)
from services.notifications.channels.domain.wechat_errors import (
    PASSING_ERRORS,
    RECIPIENT_ERRORS,
    NoWechatTemplate,
    WeChatError,
    WechatNotLinked,
    WechatTestFailed,
)
from services.notifications.channels.operations.confirm_live import require_live
from services.notifications.channels.senders.wechat import WeChatClient
from services.notifications.context import Context
from shared.ids import command_id, id_from
from shared.observability.logs import logger
from shared.security.keyring import KeyMissing
from shared.security.wechat_tickets import Ticket, sign_ticket

# Concurrent exchanges are limited, so that a slow WeChat cannot occupy every web thread.
MAX_EXCHANGES = 6  # of a process's 16 threads
_EXCHANGE_SECONDS = 3.0
_SLOT_SECONDS = 0.3
_exchanges = BoundedSemaphore(MAX_EXCHANGES)

_TEST_TEXT = {"zh": "测试消息", "en": "Test message"}
_SENT = {"zh": "已提交。", "en": "Submitted."}


def issue_ticket(code: str, state: str, *, context: Context) -> str | None:
    """Return a code's signed ticket; None if WeChat is slow, refuses or names no real user."""
    try:
        account = context.store.sending.get_wechat()
    except KeyMissing:
        account = None
    if account is None or not _exchanges.acquire(timeout=_SLOT_SECONDS):
        return None
    try:
        seconds = min(account.timeout_seconds, _EXCHANGE_SECONDS)
        open_id = WeChatClient(replace(account, timeout_seconds=seconds)).identify(code)
    except WeChatError as error:
        logger().warning("wechat_code_refused", reason=str(error))
        return None
    finally:
        _exchanges.release()
    return sign_ticket(Ticket(state, open_id), account.ticket_key) if open_id else None


def send_wechat_test(volunteer_id: str, language: str, *, context: Context) -> None:
    """Check the credentials, then send the administrator one message for each template.

    Raises NotSetUp, SendingHeld, SecretLost, WechatTestFailed, NoWechatTemplate, WechatNotLinked.
    """
    try:
        account = context.store.sending.get_wechat()
    except KeyMissing:
        raise SecretLost from None
    if account is None:
        raise NotSetUp
    require_live(context.store)
    client = WeChatClient(account)
    now = context.clock()
    try:
        client.get_token(now)
    except WeChatError as error:
        raise WechatTestFailed(results=error.explain(language)) from None
    topics = [topic for topic in TOPICS.values() if template_of(topic, account.templates)]
    if not topics:
        raise NoWechatTemplate
    open_id = context.store.wechat_links.open_ids([volunteer_id], account.id).get(volunteer_id)
    if open_id is None:
        raise WechatNotLinked
    text = _TEST_TEXT[language]
    test_id = command_id()
    sample = Details(activity=text, start=now, place=text, minutes=90, path="/", sign_up_id=None)
    errors = {}
    for topic in topics:
        try:
            client.send(
                open_id,
                template_of(topic, account.templates),
                fill_template(topic, account.templates, sample, language, context.zone),
                url=context.url,
                message_id=id_from(test_id, topic.name),
                now=now,
            )
        except WeChatError as error:
            if error.code in (*PASSING_ERRORS, *RECIPIENT_ERRORS):  # the others would fail alike
                raise WechatTestFailed(results=error.explain(language)) from None
            errors[topic] = error.explain(language)
    if errors:
        results = (
            (f"【{topic.zh}】" if language == "zh" else f"[{topic.en}] ")
            + errors.get(topic, _SENT[language])
            for topic in topics
        )
        raise WechatTestFailed(results=" ".join(results))
