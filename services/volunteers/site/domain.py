"""Errors raised during initial set-up."""

from shared.refusal import Conflict, Forbidden


class AlreadySetUp(Conflict):
    """Raised when the installation has an administrator."""

    zh = "本系统已完成初始设置，已有系统管理员。"
    en = "This installation is already set up and has an administrator."


class SetupLinkInvalid(Forbidden):
    """Raised when a set-up link is unknown, revoked or expired."""

    zh = "此设置链接不完整、已过期或已被新链接取代。"
    en = "This set-up link is incomplete, has expired or was replaced by a newer one."
