"""Configure, test and turn off a channel.

A channel is a way of sending notifications. Its stored record holds the non-secret settings under
``said``.

That key is absent while the channel is off. GROUP is a WeCom group chat. It is compared by name,
because a branch's own group is another ``Channel`` of the same name. ``is_retry`` is true if the
record already holds this request's command id. ``require_live`` refuses to send from a restored
backup until it is confirmed as the live installation.
"""

from dataclasses import replace
from typing import Any

from services.notifications.channels.domain.channels import EMAIL, GROUP, SMS, WECHAT, Channel
from services.notifications.channels.domain.configuration import (
    LibraryMissing,
    NoAddress,
    NotSetUp,
    NotTaken,
    PhoneLimitReached,
    SecretLost,
    Secrets,
    SetOutside,
    TemplateTestFailed,
    group_secrets,
    mail_secrets,
    push_secrets,
    sms_secrets,
    wechat_secrets,
)
from services.notifications.channels.domain.deliveries import OutgoingMessage
from services.notifications.channels.operations.confirm_live import require_live
from services.notifications.channels.senders import Refused, ServerDown, TemporaryFailure
from services.notifications.channels.senders.factory import create_sender, has_sms_library
from services.notifications.channels.store.configuration import ChangeStamp
from services.notifications.context import Context
from services.notifications.settings import ChannelConfig, Sms
from shared.ids import command_id
from shared.security.keyring import KeyMissing
from shared.security.wechat_tickets import new_private_key
from shared.storage.mongo import Document
from shared.storage.repeats import is_retry

_TEST_EMAIL = {
    "zh": ("测试邮件", "收到此邮件，说明网站的邮件设置正确。"),
    "en": ("Test email", "The site's email settings are working."),
}
_TEST_GROUP_MESSAGE = {
    "zh": ("测试消息", "今后，新活动、改期和取消会自动发到本群。"),
    "en": (
        "Test message",
        "This group will be notified of new, rescheduled and cancelled activities.",
    ),
}
_TEMPLATES = {
    "notice": {"zh": "【通知模板】", "en": "[Notice template] "},
    "code": {"zh": "【验证码模板】", "en": "[Code template] "},
}
_SENT = {"zh": "已提交。", "en": "Submitted."}
_SAMPLE_CODE = "000000"


def configure_channel(
    channel: Channel, config: dict[str, Any], entered_secrets: Secrets, *, by: str, context: Context
) -> None:
    """Save a channel's settings; an empty secret keeps its stored value.

    The caller (``by``) must administer the channel. Raises SetOutside if environment variables
    configure the channel, LibraryMissing without the SMS SDK, SecretWanted if a secret is missing,
    TypeItAgain if a changed server needs the password again, and Changed on a concurrent edit.
    """
    sending = context.store.sending
    if sending.from_environment(channel):
        raise SetOutside
    if channel is SMS and not has_sms_library():
        raise LibraryMissing
    before = sending.get_record(channel)
    if is_retry(before):
        return
    stored = _stored_secrets(before, context)
    if channel is EMAIL:
        secrets = mail_secrets(before.get("said", {}), config, stored, **entered_secrets)
    elif channel is SMS:
        secrets = sms_secrets(stored, **entered_secrets)
    elif channel is WECHAT:
        config, secrets = _wechat_settings(before.get("said", {}), config, stored, entered_secrets)
    else:
        secrets = group_secrets(stored, **entered_secrets)
    sending.save(before, config, secrets, ChangeStamp(by, context.clock()))


def _wechat_settings(
    before: Document, config: Document, stored: Secrets, entered: Secrets
) -> tuple[Document, Secrets]:
    """Complete WeChat's settings. Without a ``push_mode``, the same account keeps its own.

    ``push_mode`` says how WeChat reports delivery results: "off", "plain" or "safe" (encrypted).
    """
    is_same = before.get("app_id") == config["app_id"]
    secrets = wechat_secrets(stored, entered["secret"], is_same_account=is_same)
    # This key signs the tickets that identify a WeChat user to the volunteers service. It is ours,
    # not WeChat's, so it stays when the account changes.
    secrets["ticket_key"] = stored.get("ticket_key") or new_private_key()
    mode = config.get("push_mode") or (is_same and before.get("push_mode")) or "off"
    token = entered.get("push_token", "")
    key = entered.get("push_key", "")
    secrets |= push_secrets(stored if is_same else {}, mode, token, key)
    return config | {"push_mode": mode}, secrets


def _stored_secrets(before: Document, context: Context) -> Secrets:
    """Return the stored secrets, or {} if their key is missing and they must be re-entered."""
    try:
        return context.store.sending.secrets(before)
    except KeyMissing:
        return {}


def disable_channel(channel: Channel, *, by: str, context: Context) -> None:
    """Delete the channel's stored settings and secrets.

    The caller (``by``) must administer the channel. Raises SetOutside if environment variables
    configure the channel, and Changed on a concurrent edit.
    """
    sending = context.store.sending
    if sending.from_environment(channel):
        raise SetOutside
    before = sending.get_record(channel)
    if "said" in before and not is_retry(before):
        sending.disable(before, ChangeStamp(by, context.clock()))


def send_test(
    channel: Channel, volunteer_id: str, language: str, *, context: Context, only: str = ""
) -> str:
    """Send a test and return its recipient ("" for the group).

    An SMS test uses both templates, unless ``only`` is "notice" or "code". Raises NotSetUp,
    SendingHeld, SecretLost, NoAddress, or NotTaken with the cause.
    """
    require_live(context.store)
    config = _settings(channel, context)
    to = _own_address(channel, volunteer_id, context)
    title, body = (_TEST_GROUP_MESSAGE if channel.name == GROUP.name else _TEST_EMAIL)[language]
    message = OutgoingMessage(command_id(), to, title, f"{body}\n\n{context.url}", context.clock())
    if isinstance(config, Sms):
        _test_templates(config, message, language, only)
    else:
        _send(config, message)
    return to


def _test_templates(sms: Sms, notice: OutgoingMessage, language: str, only: str) -> None:
    """Try each template even if another fails, and report them separately."""
    messages = {"notice": notice}
    if sms.code_template:
        messages["code"] = replace(notice, code=_SAMPLE_CODE)
    if only and only not in messages:
        raise NotSetUp
    names = [only] if only else list(messages)
    errors = {}
    for name in names:
        try:
            _send(sms, messages[name])
        except NotTaken as error:
            errors[name] = error.text(language)
    if errors:
        results = (_TEMPLATES[name][language] + errors.get(name, _SENT[language]) for name in names)
        raise TemplateTestFailed(results=" ".join(results))


def _send(config: ChannelConfig, message: OutgoingMessage) -> None:
    """Send at once, and turn a failure into an error that the administrator can read.

    ``ServerDown`` carries that error's class as ``user_error``. ``NotTaken`` is the general "not
    accepted". For SMS, every temporary failure is a limit on the recipient's number.
    """
    try:
        with create_sender(config).connect() as connection:
            connection.send(message)
    except ServerDown as error:
        raise error.user_error(reason=str(error)[:300], **error.facts) from error
    except TemporaryFailure as error:
        error_type = PhoneLimitReached if isinstance(config, Sms) else NotTaken
        raise error_type(reason=str(error)[:300]) from error
    except Refused as error:
        raise NotTaken(reason=str(error)[:300]) from error


def _settings(channel: Channel, context: Context) -> ChannelConfig:
    try:
        config = context.store.sending.get_config(channel)
    except KeyMissing:
        raise SecretLost from None
    if config is None:
        raise NotSetUp
    return config


def _own_address(channel: Channel, volunteer_id: str, context: Context) -> str:
    if channel.name == GROUP.name:
        return ""
    if channel is SMS:
        to = context.store.phones.get_number(volunteer_id)
    else:
        person, _ = context.store.people.look_up([volunteer_id])[volunteer_id]
        to = person.email if person else None
    if not to:
        raise NoAddress
    return to
