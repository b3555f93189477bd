"""Domain errors of the notifications service."""

from shared.refusal import Conflict, NotFound


class MessageNotFound(NotFound):
    """Raised when there is no such message in this person's inbox."""

    zh = "没有找到这条消息。"
    en = "This message could not be found."


class NotSetUp(Conflict):
    """Raised when the channel is not configured."""

    zh = "该通知渠道尚未设置，无法发送。"
    en = "This channel has not been set up, so messages cannot be sent."


class NoAddress(Conflict):
    """Raised when the user requesting a test has no address for the channel."""

    zh = "您的资料里还没有邮箱或手机号，请先在“我的资料”中填写。"
    en = "Add your email address or phone number in “My profile” first."


class NotTaken(Conflict):
    """Raised when the server rejects a test message; quotes its reply for the administrator."""

    zh = "发送失败。服务器返回：{reason}"
    en = "Sending failed. The server replied: {reason}"
