"""Rules for configuring a channel, and errors that explain why a test message failed.

Stored secrets are never displayed, so a secret that is left empty in the form keeps its value.
``NotTaken`` and its subclasses mean that the provider did not accept a message.
"""

from collections.abc import Mapping

from shared.refusal import Conflict, Invalid, NotFound

ConfigValues = Mapping[str, object]
Secrets = dict[str, str]
"""Secret values by setting name."""


class SetOutside(Conflict):
    zh = "该项已由运维人员通过环境变量设置，不能在此修改。"
    en = "This is set by environment variables on the server and cannot be changed here."


class SecretWanted(Invalid):
    """Raised when a required secret is neither entered nor stored."""

    zh = "必填，请填写。"
    en = "This field is required."


class PushModeWanted(Invalid):
    zh = "请选择“送达结果的加解密方式”。如果填写了 EncodingAESKey，须选“安全模式”。"
    en = "Choose a mode to use the token, and safe mode to use the EncodingAESKey."


class TypeItAgain(Invalid):
    """Raised when the stored password would be sent over a connection it was not entered for."""

    zh = "服务器、端口或加密方式已更改，请重新填写密码。"
    en = "The server, port or encryption changed: enter the password again."


class SecretLost(Conflict):
    zh = "保存的密码或密钥已无法读取（系统的 SENDING_KEYS 已更换），请全部重新填写。"
    en = (
        "The saved credentials cannot be read because SENDING_KEYS has changed. Enter "
        "them all again."
    )


class LibraryMissing(Conflict):
    zh = "未安装短信组件，请联系运维人员安装 kindhours[sms]。"
    en = "The SMS library is not installed. Ask your IT support to install kindhours[sms]."


def mail_secrets(
    before: ConfigValues, config: ConfigValues, stored: Secrets, password: str
) -> Secrets:
    """Return the SMTP password to store: the entered one, else the stored one; "" without a user.

    Raises SecretWanted, TypeItAgain.
    """
    if not config["user"]:
        return {"password": ""}
    server_changed = any(before.get(name) != config[name] for name in ("host", "port", "security"))
    if server_changed and not password and stored.get("password"):
        raise TypeItAgain(field="password")
    return _merge_secrets({"password": password}, stored)


def sms_secrets(stored: Secrets, secret_id: str, secret_key: str) -> Secrets:
    """Return the SMS credentials to store. Raises SecretWanted."""
    return _merge_secrets({"secret_id": secret_id, "secret_key": secret_key}, stored)


def parse_bot_key(url_or_key: str) -> str:
    """Extract a WeCom bot's key from its webhook URL. A bare key is accepted too."""
    return url_or_key.rpartition("key=")[2].strip()


def group_secrets(stored: Secrets, key: str) -> Secrets:
    """Return the WeCom bot key to store. Raises SecretWanted."""
    return _merge_secrets({"key": parse_bot_key(key)}, stored)


def wechat_secrets(stored: Secrets, secret: str, *, is_same_account: bool) -> Secrets:
    """Return the app secret to store; another account's is of no use. Raises SecretWanted."""
    return _merge_secrets({"secret": secret}, stored if is_same_account else {})


def push_secrets(stored: Secrets, mode: str, token: str, key: str) -> Secrets:
    """Return the secrets that this mode of WeChat's pushes needs.

    Raises SecretWanted, or PushModeWanted rather than discard what was entered.

    A push is a delivery result that WeChat posts to us. The mode "plain" needs the token that signs
    it, "safe" also needs the key that encrypts it, and "off" needs neither.
    """
    if (key and mode != "safe") or (token and mode == "off"):
        raise PushModeWanted(field="push_mode")
    if mode == "off":
        return {}
    return _merge_secrets(
        {"push_token": token} | ({"push_key": key} if mode == "safe" else {}), stored
    )


def _merge_secrets(entered: Secrets, stored: Secrets) -> Secrets:
    merged = {name: value or stored.get(name, "") for name, value in entered.items()}
    for name, value in merged.items():
        if not value:
            raise SecretWanted(field=name)
    return merged


class MessageNotFound(NotFound):
    """Raised when there is no such message in this person's inbox."""

    zh = "没有找到这条消息。"
    en = "This message could not be found."


class SendingHeld(Conflict):
    """Raised for a test message while a restored copy is not confirmed as live."""

    zh = "本系统由备份恢复，确认为正式系统之前不对外发送任何消息。"
    en = "This restored copy sends nothing until it is confirmed as the live installation."


class NotSetUp(Conflict):
    zh = "该通知渠道尚未设置，无法发送。"
    en = "This channel has not been set up, so messages cannot be sent."


class NoAddress(Conflict):
    zh = "您的资料里还没有邮箱或手机号，请先在“我的资料”中填写。"
    en = "Add your email address or phone number in “My profile” first."


class NotTaken(Conflict):
    """Raised when the server rejects a test message; quotes its reply for the administrator."""

    zh = "发送失败。服务器返回：{reason}"
    en = "Sending failed. The server replied: {reason}"


class HostUnknown(NotTaken):
    zh = "发送失败：找不到这台服务器，请检查服务器地址。"
    en = "Sending failed: the server could not be found. Check the address."


class PortClosed(NotTaken):
    zh = "发送失败：服务器不接受这个端口的连接，请检查端口。"
    en = "Sending failed: the server refused the connection. Check the port."


class NoAnswer(NotTaken):
    zh = "发送失败：服务器没有应答，请检查地址、端口和加密方式。"
    en = "Sending failed: the server did not respond. Check the address, port and encryption."


class NoWayOut(NotTaken):
    """Raised when the outgoing proxy or a certificate fails; ``zh`` and ``en`` name the cause."""

    zh = "发送失败，请转告运维人员：{zh}"
    en = "Sending failed. Tell your IT support: {en}"


class WrongSecurity(NotTaken):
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
    zh = "发送失败：SecretId 或 SecretKey 不正确，或没有短信权限。"
    en = "Sending failed: the SecretId or SecretKey is incorrect or has no SMS permission."


class ApplicationWrong(NotTaken):
    zh = "发送失败：短信应用 ID 不正确。"
    en = "Sending failed: the SMS application ID is incorrect."


class SignatureWrong(NotTaken):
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
    zh = "发送失败：企业微信群机器人不存在，请在群中重新复制 Webhook 地址。"
    en = "Sending failed: the WeCom bot was not found. Copy its webhook URL from the group again."


class GroupAway(NotTaken):
    zh = "发送失败：无法连接企业微信。请稍后再试，或请运维人员检查服务器能否访问外网。"
    en = (
        "Sending failed: WeCom cannot be reached. Try again later, or ask your IT "
        "support to check the server's internet access."
    )


class NothingLeft(NotTaken):
    zh = "发送失败：短信套餐已用完，请到腾讯云购买。"
    en = "Sending failed: your SMS allowance has run out. Buy more from Tencent Cloud."
