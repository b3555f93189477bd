"""What the office may set up to send by, and when a secret is to be typed again."""

from collections.abc import Mapping

from shared.refusal import Conflict, Invalid

Words = Mapping[str, object]
Secrets = dict[str, str]
"""By their names in the settings."""


class SetOutside(Conflict):
    """Raised when the environment sets it: that goes first."""

    zh = "这一项由装系统的人在环境变量中设置，不能在这里修改。"
    en = "Whoever installed the system has set this in its environment; it can't be changed here."


class SecretWanted(Invalid):
    """Raised when a secret is neither typed nor known."""

    zh = "必填，请填写。"
    en = "Please fill this in."


class TypeItAgain(Invalid):
    """Raised when the stored password would be sent over a connection it was not entered for."""

    zh = "服务器、端口或加密方式已更改，请重新填写密码。"
    en = "The server, port or encryption changed: enter the password again."


class SecretLost(Conflict):
    """Raised when the key is gone that the secrets were sealed with."""

    zh = "保存的密码或密钥已无法读取（系统的 SENDING_KEYS 换过了），请全部重新填写。"
    en = (
        "The secrets kept here can't be read: the SENDING_KEYS of the system are others now. Type "
        "all of them again."
    )


class LibraryMissing(Conflict):
    """Raised where Kindhours was installed without the vendor's library."""

    zh = "这里没有安装短信组件。请装系统的人安装 kindhours[sms]。"
    en = "SMS need a library that is not here. Ask whoever installed the system for kindhours[sms]."


def mail_secrets(before: Words, said: Words, known: Secrets, password: str) -> Secrets:
    """The password from now on: what is typed, else the one that is known. None without a user.

    Raises SecretWanted, TypeItAgain.
    """
    if not said["user"]:
        return {"password": ""}
    moved = any(before.get(name) != said[name] for name in ("host", "port", "security"))
    if moved and not password and known.get("password"):
        raise TypeItAgain(field="password")
    return _whole({"password": password}, known)


def sms_secrets(known: Secrets, secret_id: str, secret_key: str) -> Secrets:
    """The same of the vendor's two. Raises SecretWanted."""
    return _whole({"secret_id": secret_id, "secret_key": secret_key}, known)


def robot_key(typed: str) -> str:
    """Of a group's robot, from its whole address as it is copied, or from the key alone."""
    return typed.rpartition("key=")[2].strip()


def group_secrets(known: Secrets, key: str) -> Secrets:
    """Its key. Raises SecretWanted."""
    return _whole({"key": robot_key(key)}, known)


def _whole(typed: Secrets, known: Secrets) -> Secrets:
    whole = {name: value or known.get(name, "") for name, value in typed.items()}
    for name, value in whole.items():
        if not value:
            raise SecretWanted(field=name)
    return whole
