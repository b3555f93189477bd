"""Why a test was not sent, where that is known: what is to be mended, in a sentence."""

from services.notifications.domain.refusals import NotTaken


class HostUnknown(NotTaken):
    zh = "没有发出去：找不到这台服务器，请检查服务器地址。"
    en = "It was not sent: there is no server of this name. Check the address."


class PortClosed(NotTaken):
    zh = "没有发出去：服务器不接受这个端口的连接，请检查端口。"
    en = "It was not sent: the server takes no connection at this port. Check the port."


class NoAnswer(NotTaken):
    zh = "没有发出去：服务器没有应答，请检查地址、端口和加密方式。"
    en = "It was not sent: the server does not answer. Check address, port and encryption."


class WrongSecurity(NotTaken):
    zh = "没有发出去：服务器不支持这种加密方式，请换一种，或检查端口。"
    en = "It was not sent: the server can't do this encryption. Choose another, or check the port."


class CertificateUnknown(NotTaken):
    zh = "没有发出去：服务器的证书不可信，或与服务器地址不符。"
    en = "It was not sent: the server's certificate is for another address, or not trusted."


class PasswordWrong(NotTaken):
    zh = "没有发出去：用户名或密码不对。QQ、163 等邮箱要填“授权码”，不是登录密码。"
    en = (
        "It was not sent: the user name or password is wrong. QQ, 163 and other providers need "
        "an authorisation code (授权码) from the mailbox settings, not your sign-in password."
    )


class QuotaReached(NotTaken):
    zh = "没有发出去：已达到邮箱服务商的发信上限，请稍后再试。待发的通知会自动重发。（{reason}）"
    en = (
        "It was not sent: the provider's sending limit is reached. Try again later; "
        "waiting notices are retried automatically. ({reason})"
    )


class SenderRefused(NotTaken):
    zh = "没有发出去：服务器不接受这个发件地址，请填与用户名相符的地址。"
    en = "It was not sent: the server refuses this sender. Write the user's own address."


class KeysWrong(NotTaken):
    zh = "没有发出去：SecretId 或 SecretKey 不对，或没有短信权限。"
    en = "It was not sent: SecretId or SecretKey are wrong, or may send no SMS."


class ApplicationWrong(NotTaken):
    zh = "没有发出去：短信应用 ID 不对。"
    en = "It was not sent: there is no such SMS application in this account."


class SignatureWrong(NotTaken):
    zh = "没有发出去：短信签名不对，或尚未审核通过。"
    en = "It was not sent: the signature is wrong, or not approved yet."


class TemplateWrong(NotTaken):
    zh = "没有发出去：正文模板编号不对、尚未审核通过，或变量个数不符。"
    en = "It was not sent: this text is not there, not approved, or has other variables."


class PhoneLimitReached(NotTaken):
    zh = "没有发出去：发往这个手机号的短信过于频繁，请稍后单独测试这个模板。（{reason}）"
    en = "It was not sent: too many SMS to this phone. Test this template alone later. ({reason})"


class TemplateTestFailed(NotTaken):
    """At least one SMS template failed; ``results`` has a translated sentence for each."""

    zh = en = "{results}"


class RobotUnknown(NotTaken):
    zh = "没有发出去：企业微信没有这个机器人。请在群里重新复制它的 Webhook 地址。"
    en = (
        "It was not sent: WeCom knows no such robot. Copy its webhook address from the group again."
    )


class GroupAway(NotTaken):
    zh = "没有发出去：连不上企业微信。请稍后再试，或请装系统的人检查服务器能否访问外网。"
    en = (
        "It was not sent: WeCom can't be reached. Try again later, or ask whoever installed the "
        "system whether it reaches the internet."
    )


class NothingLeft(NotTaken):
    zh = "没有发出去：短信套餐已用完，请到腾讯云购买。"
    en = "It was not sent: no SMS are left in this account. Buy some at Tencent Cloud."
