"""The refusals of this service."""

from shared.refusal import Conflict, NotFound


class MessageNotFound(NotFound):
    """Raised when there is no such message in this person's inbox."""

    zh = "没有找到这条消息。"
    en = "There is no such message in your inbox."


class NotSetUp(Conflict):
    """Raised when there is no server to send by."""

    zh = "还没有设置，无法发送。"
    en = "This is not set up, so nothing can be sent."


class NoAddress(Conflict):
    """Raised when the person who asks for a test can't be reached that way."""

    zh = "您的资料里还没有邮箱或手机号，请先在“我的资料”中填写。"
    en = "Your own record has no such address. Write it under “My record” first."


class NotTaken(Conflict):
    """Raised when the server refuses a test; its own words say most to who has set it up."""

    zh = "没有发出去。服务器的回答：{reason}"
    en = "It was not sent. What the server said: {reason}"
