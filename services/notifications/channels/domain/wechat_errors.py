"""WeChat's error codes, explained to the administrator who sends a test."""

from urllib.parse import urlsplit

from shared.refusal import Conflict

BUSY = -1
STALE_TOKEN = (40001, 40014, 42001)
RECIPIENT_ERRORS = (40003, 43004, 43101)
"""The codes that concern one recipient and are no fault of the settings."""
# Temporary errors, after which the message is retried. 45011 is a rate limit.
PASSING_ERRORS = (BUSY, 45011)

_QUOTA = ("已达到微信的发送上限，请稍后再试。", "WeChat's quota is used up. Try again later.")
_SECRET = ("AppSecret 不正确，请重新填写。", "The app secret is wrong. Enter it again.")
_NOT_FOLLOWING = (
    "您还没有关注这个服务号，请先在微信里关注。",
    "You do not follow the service account. Follow it in WeChat first.",
)
_EXPLANATIONS = {
    BUSY: (
        "微信繁忙或无法连接。请稍后再试，或请运维人员检查服务器能否访问外网。",
        "WeChat is busy or out of reach. Try again later, or check the server's internet access.",
    ),
    40001: _SECRET,
    40003: (
        "微信绑定已失效，请解除后重新绑定。",
        "WeChat does not recognise your link. Unlink it and link it again.",
    ),
    40013: ("AppID 不正确。", "The app ID is wrong."),
    40037: ("模板 ID 不正确，或模板已删除。", "The template ID is wrong, or it was deleted."),
    40125: _SECRET,
    40164: (
        "请在微信公众平台把服务器的 IP 地址{address}加入“IP 白名单”。",
        "Add the server's IP address{address} to the account's IP allowlist in WeChat's console.",
    ),
    40243: (
        "AppSecret 已冻结，请在微信公众平台解冻。",
        "The app secret is frozen. Unfreeze it in WeChat's console.",
    ),
    40249: (
        "微信认为这条消息是营销内容，请换一个模板。",
        "WeChat took the message for advertising. Choose another template.",
    ),
    43004: _NOT_FOLLOWING,
    43101: _NOT_FOLLOWING,
    43116: ("这个模板已被微信限制，请换一个。", "WeChat restricted this template. Choose another."),
    45009: _QUOTA,
    45011: _QUOTA,
    47003: (
        "字段名与模板不符，请对照模板的“详细内容”填写每个字段。",
        "The field names do not match the template. Copy every one from its details.",
    ),
    48001: (
        "这个公众号没有模板消息权限，需要已认证的服务号。",
        "This account may not send template messages. It must be a verified service account.",
    ),
    89503: (
        "请公众号管理员在微信里允许本站发送消息，再试一次。",
        "The account's administrator must confirm this call in WeChat. Then try again.",
    ),
}
_UNKNOWN = ("微信拒绝了此次请求。", "WeChat did not accept it.")


def port_warning(public_url: str) -> tuple[str, str] | None:
    """Warn, in Chinese and English, if the site is not where WeChat expects one."""
    url = urlsplit(public_url)
    port = url.port or (443 if url.scheme == "https" else 80)
    if port == 443:
        return None
    return (
        f"本站使用 {port} 端口，微信登录和送达结果可能无法使用。请运维人员改用 443 端口的 HTTPS。",
        (
            f"This site uses port {port}, so WeChat's sign-in and delivery results may not work. "
            "Have it served by HTTPS on port 443."
        ),
    )


class WeChatError(Exception):
    """Raised when WeChat refuses a call, or with BUSY when its outcome is unknown.

    ``address`` is the server's IP address, if WeChat named it. ``cause`` says in Chinese and
    English why WeChat was out of reach, if that is known.
    """

    def __init__(self, code: int, address: str = "", cause: tuple[str, str] | None = None) -> None:
        super().__init__(cause[1] if cause else f"errcode {code}")
        self.code = code
        self.address = address
        self._cause = cause

    def explain(self, language: str) -> str:
        if self._cause:
            return self._cause[language != "zh"]
        text = _EXPLANATIONS.get(self.code, _UNKNOWN)[language != "zh"]
        address = f" {self.address}{' ' * (language == 'zh')}" if self.address else ""
        return text.format(address=address) + ("" if self.code == BUSY else f" ({self.code})")


class WechatTestFailed(Conflict):
    """Raised when a test fails; ``results`` are translated sentences."""

    zh = "发送失败：{results}"
    en = "Sending failed: {results}"


class WechatNotLinked(Conflict):
    zh = "AppID 和 AppSecret 正确。要收到测试消息，请先在微信里打开本站，在“我的资料”中绑定微信。"
    en = (
        "The app ID and secret work. To get a test message, open this site inside WeChat and "
        "link it under “My profile”."
    )


class NoWechatTemplate(Conflict):
    zh = "AppID 和 AppSecret 正确，可以用微信登录。要发送通知，请至少填写一个模板。"
    en = "The app ID and secret work, so WeChat can sign people in. For messages, add a template."
