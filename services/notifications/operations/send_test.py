"""Send a message to the person who asks, or to the group, to see whether it is taken."""

from dataclasses import replace

from services.notifications.context import Context
from services.notifications.domain.channels import GROUP, SMS, Channel
from services.notifications.domain.deliveries import Letter
from services.notifications.domain.refusals import NoAddress, NotSetUp, NotTaken
from services.notifications.domain.sending import SecretLost
from services.notifications.domain.troubles import PhoneLimitReached, TemplateTestFailed
from services.notifications.senders import NotNow, Refused, ServerDown
from services.notifications.senders.ways import way_by
from services.notifications.settings import Means, Sms
from services.notifications.store.sealing import KeyMissing
from shared.ids import command_id

_WORDS = {
    "zh": ("测试邮件", "收到这封邮件，说明网站的邮件设置是好的。"),
    "en": ("A test", "If you read this, the site can send e-mail."),
}
_TO_GROUP = {
    "zh": ("测试消息", "今后，新活动、改期和取消会自动发到本群。"),
    "en": ("A test", "From now on this group hears of new, moved and cancelled activities."),
}
_TEMPLATES = {
    "notice": {"zh": "【通知模板】", "en": "[Notice template] "},
    "code": {"zh": "【验证码模板】", "en": "[Code template] "},
}
_SENT = {"zh": "已发送。", "en": "It was sent."}
_SAMPLE_CODE = "000000"


def send_test(
    channel: Channel, volunteer_id: str, language: str, *, context: Context, only: str = ""
) -> str:
    """Send a test and return its recipient ("" for the group).

    An SMS test uses both templates, unless ``only`` is "notice" or "code". Raises NotSetUp,
    SecretLost, NoAddress, or NotTaken with the cause.
    """
    means = _settings(channel, context)
    to = _own_address(channel, volunteer_id, context)
    title, words = (_TO_GROUP if channel is GROUP else _WORDS)[language]
    letter = Letter(command_id(), to, title, f"{words}\n\n{context.url}", context.clock())
    if isinstance(means, Sms):
        _test_templates(means, letter, language, only)
    else:
        _send(means, letter)
    return to


def _test_templates(sms: Sms, notice: Letter, language: str, only: str) -> None:
    """Try each template even if another fails, and report them separately."""
    letters = {"notice": notice}
    if sms.code_template:
        letters["code"] = replace(notice, code=_SAMPLE_CODE)
    if only and only not in letters:
        raise NotSetUp
    names = [only] if only else list(letters)
    errors = {}
    for name in names:
        try:
            _send(sms, letters[name])
        except NotTaken as error:
            errors[name] = error.text(language)
    if errors:
        results = (_TEMPLATES[name][language] + errors.get(name, _SENT[language]) for name in names)
        raise TemplateTestFailed(results=" ".join(results))


def _send(means: Means, letter: Letter) -> None:
    try:
        with way_by(means).line() as line:
            line.send(letter)
    except ServerDown as error:
        raise error.why(reason=str(error)[:300]) from error
    except NotNow as error:
        why = PhoneLimitReached if isinstance(means, Sms) else NotTaken
        raise why(reason=str(error)[:300]) from error
    except Refused as error:
        raise NotTaken(reason=str(error)[:300]) from error


def _settings(channel: Channel, context: Context) -> Means:
    try:
        means = context.store.sending.means(channel)
    except KeyMissing:
        raise SecretLost from None
    if means is None:
        raise NotSetUp
    return means


def _own_address(channel: Channel, volunteer_id: str, context: Context) -> str:
    if channel is GROUP:
        return ""
    if channel is SMS:
        to = context.store.phones.of(volunteer_id)
    else:
        person, _ = context.store.people.look_up([volunteer_id])[volunteer_id]
        to = person.email if person else None
    if not to:
        raise NoAddress
    return to
