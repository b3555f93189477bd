"""Send a test message to the administrator or the WeCom group to check a channel's settings."""

from dataclasses import replace

from services.notifications.context import Context
from services.notifications.domain.channel_config import SecretLost
from services.notifications.domain.channels import GROUP, SMS, Channel
from services.notifications.domain.deliveries import OutgoingMessage
from services.notifications.domain.refusals import NoAddress, NotSetUp, NotTaken
from services.notifications.domain.sending_errors import PhoneLimitReached, TemplateTestFailed
from services.notifications.senders import Refused, ServerDown, TemporaryFailure
from services.notifications.senders.factory import create_sender
from services.notifications.settings import ChannelConfig, Sms
from shared.ids import command_id
from shared.keyring import KeyMissing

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
_SENT = {"zh": "已发送。", "en": "Sent."}
_SAMPLE_CODE = "000000"


def send_test(
    channel: Channel, volunteer_id: str, language: str, *, context: Context, only: str = ""
) -> str:
    """Send a test and return its recipient ("" for the group).

    An SMS test uses both templates, unless ``only`` is "notice" or "code". Raises NotSetUp,
    SecretLost, NoAddress, or NotTaken with the cause.
    """
    config = _settings(channel, context)
    to = _own_address(channel, volunteer_id, context)
    title, body = (_TEST_GROUP_MESSAGE if channel is GROUP else _TEST_EMAIL)[language]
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
    try:
        with create_sender(config).connect() as connection:
            connection.send(message)
    except ServerDown as error:
        raise error.user_error(reason=str(error)[:300]) from error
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
    if channel is GROUP:
        return ""
    if channel is SMS:
        to = context.store.phones.get_number(volunteer_id)
    else:
        person, _ = context.store.people.look_up([volunteer_id])[volunteer_id]
        to = person.email if person else None
    if not to:
        raise NoAddress
    return to
