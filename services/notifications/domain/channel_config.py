"""Rules and errors for configuring a channel, including when a secret must be re-entered."""

from collections.abc import Mapping

from shared.refusal import Conflict, Invalid

ConfigValues = Mapping[str, object]
Secrets = dict[str, str]
"""Secret values by setting name."""


class SetOutside(Conflict):
    """Raised when the channel is configured by environment variables, which take precedence."""

    zh = "该项已由运维人员通过环境变量设置，不能在此修改。"
    en = "This is set by environment variables on the server and cannot be changed here."


class SecretWanted(Invalid):
    """Raised when a required secret is neither entered nor stored."""

    zh = "必填，请填写。"
    en = "This field is required."


class TypeItAgain(Invalid):
    """Raised when the stored password would be sent over a connection it was not entered for."""

    zh = "服务器、端口或加密方式已更改，请重新填写密码。"
    en = "The server, port or encryption changed: enter the password again."


class SecretLost(Conflict):
    """Raised when the key that encrypted the stored secrets is missing."""

    zh = "保存的密码或密钥已无法读取（系统的 SENDING_KEYS 已更换），请全部重新填写。"
    en = (
        "The saved credentials cannot be read because SENDING_KEYS has changed. Enter "
        "them all again."
    )


class LibraryMissing(Conflict):
    """Raised when the SMS provider's library is not installed."""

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


def _merge_secrets(entered: Secrets, stored: Secrets) -> Secrets:
    merged = {name: value or stored.get(name, "") for name, value in entered.items()}
    for name, value in merged.items():
        if not value:
            raise SecretWanted(field=name)
    return merged
