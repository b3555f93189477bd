"""Errors that explain why a test message failed and how to fix the channel's settings.

All extend ``NotTaken``, the error for a message that the provider did not accept.
"""

from services.notifications.domain.refusals import NotTaken


class HostUnknown(NotTaken):
    zh = "发送失败：找不到这台服务器，请检查服务器地址。"
    en = "Sending failed: the server could not be found. Check the address."


class PortClosed(NotTaken):
    zh = "发送失败：服务器不接受这个端口的连接，请检查端口。"
    en = "Sending failed: the server refused the connection. Check the port."


class NoAnswer(NotTaken):
    """Raised when the server does not respond."""

    zh = "发送失败：服务器没有应答，请检查地址、端口和加密方式。"
    en = "Sending failed: the server did not respond. Check the address, port and encryption."


class WrongSecurity(NotTaken):
    """Raised when the mail server does not support the selected TLS mode."""

    zh = "发送失败：服务器不支持这种加密方式，请换一种，或检查端口。"
    en = (
        "Sending failed: the server does not support this encryption. Choose another, or "
        "check the port."
    )


class CertificateUnknown(NotTaken):
    zh = "发送失败：服务器的证书不可信，或与服务器地址不符。"
    en = "Sending failed: the server's certificate is not trusted or does not match its address."


class PasswordWrong(NotTaken):
    zh = "发送失败：用户名或密码不正确。QQ、163 等邮箱要填“授权码”，不是登录密码。"
    en = (
        "Sending failed: the user name or password is wrong. QQ, 163 and other providers need "
        "an authorisation code (授权码) from the mailbox settings, not your sign-in password."
    )


class QuotaReached(NotTaken):
    zh = "发送失败：已达到邮箱服务商的发信上限，请稍后再试。待发的通知会自动重发。（{reason}）"
    en = (
        "Sending failed: the provider's sending limit is reached. Try again later; "
        "waiting notices are retried automatically. ({reason})"
    )


class SenderRefused(NotTaken):
    zh = "发送失败：服务器不接受这个发件地址，请填与用户名相符的地址。"
    en = (
        "Sending failed: the server rejected the sender. Enter the address that matches the "
        "user name."
    )


class KeysWrong(NotTaken):
    """Raised when the SMS provider rejects the API credentials."""

    zh = "发送失败：SecretId 或 SecretKey 不正确，或没有短信权限。"
    en = "Sending failed: the SecretId or SecretKey is incorrect or has no SMS permission."


class ApplicationWrong(NotTaken):
    """Raised when the SMS application ID is invalid."""

    zh = "发送失败：短信应用 ID 不正确。"
    en = "Sending failed: the SMS application ID is incorrect."


class SignatureWrong(NotTaken):
    """Raised when the SMS sender name is unknown or not approved."""

    zh = "发送失败：短信签名不正确，或尚未审核通过。"
    en = "Sending failed: the signature is wrong, or not approved yet."


class TemplateWrong(NotTaken):
    zh = "发送失败：正文模板编号不正确、尚未审核通过，或变量个数不符。"
    en = (
        "Sending failed: the template does not exist, is not approved or has the wrong "
        "number of variables."
    )


class PhoneLimitReached(NotTaken):
    zh = "发送失败：发往这个手机号的短信过于频繁，请稍后单独测试这个模板。（{reason}）"
    en = "Sending failed: too many SMS to this phone. Test this template alone later. ({reason})"


class TemplateTestFailed(NotTaken):
    """At least one SMS template failed; ``results`` has a translated sentence for each."""

    zh = en = "{results}"


class RobotUnknown(NotTaken):
    """Raised when WeCom does not recognise the bot's webhook key."""

    zh = "发送失败：企业微信群机器人不存在，请在群中重新复制 Webhook 地址。"
    en = "Sending failed: the WeCom bot was not found. Copy its webhook URL from the group again."


class GroupAway(NotTaken):
    """Raised when WeCom cannot be reached."""

    zh = "发送失败：无法连接企业微信。请稍后再试，或请运维人员检查服务器能否访问外网。"
    en = (
        "Sending failed: WeCom cannot be reached. Try again later, or ask your IT "
        "support to check the server's internet access."
    )


class NothingLeft(NotTaken):
    """Raised when the prepaid SMS allowance is used up."""

    zh = "发送失败：短信套餐已用完，请到腾讯云购买。"
    en = "Sending failed: your SMS allowance has run out. Buy more from Tencent Cloud."
