"""The password reset code message. It bypasses the inbox, since the recipient cannot sign in."""

from datetime import datetime

from services.notifications.domain.messages import CodeMessage, Text
from shared.contracts.event import Event

_TEMPLATES = {
    "zh": (
        "验证码：{code}",
        "您正在重设密码，验证码是 {code}，10分钟内有效。非本人操作请勿理会，也不要告诉任何人。",
    ),
    "en": (
        "Your code: {code}",
        "Use the code {code} to reset your password within 10 minutes. Do not share it.",
    ),
}


def build_code_message(event: Event) -> CodeMessage:
    """Build the reset code message for the event's volunteer."""
    data, at = event["data"], datetime.fromisoformat(event["time"])
    texts = {
        language: Text(*(template.format(code=data["code"]) for template in templates))
        for language, templates in _TEMPLATES.items()
    }
    until = datetime.fromisoformat(data["until"])
    volunteer_id = data["volunteer_id"]
    return CodeMessage(
        event["id"], volunteer_id, "password_code", at, {}, texts, code=data["code"], until=until
    )
