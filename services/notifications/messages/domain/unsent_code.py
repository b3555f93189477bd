"""The message that explains why a code did not come by SMS.

It contains no code, because a code proves that its reader holds the phone. It mentions neither a
desk nor alerts, because others may read the mailbox.
"""

from datetime import datetime, tzinfo

from services.notifications.messages.domain.builders import Message, Text

CODE_NOT_SENT = "code_not_sent"
_TEXTS = {
    "zh": Text(
        "验证码短信未能发送",
        "您的手机号今天可接收的验证码短信已达上限，刚才申请的验证码没有发送。"
        "请用密码登录，或联系妇联干部，也可以明天再试。非本人操作请勿理会。",
    ),
    "en": Text(
        "Your code could not be sent by SMS",
        "Your number has reached today's limit for codes by SMS, so the code just requested was "
        "not sent. Sign in with your password, contact a coordinator or try again tomorrow. "
        "If you did not ask for a code, ignore this message.",
    ),
}


def build_unsent_code_message(volunteer_id: str, now: datetime, zone: tzinfo) -> Message:
    """Build the message. Its id is the same all day, so repeated requests flood no mailbox."""
    key = f"{CODE_NOT_SENT}/{now.astimezone(zone).date()}"
    return Message(key, volunteer_id, CODE_NOT_SENT, now, {}, _TEXTS)
