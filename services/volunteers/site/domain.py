"""Errors raised during initial set-up."""

from shared.refusal import Conflict, Forbidden, Invalid


class AlreadySetUp(Conflict):
    """Raised when the installation has an administrator."""

    zh = "本系统已完成初始设置，已有管理员。"
    en = "This installation is already set up and has an administrator."


class SetupLinkInvalid(Forbidden):
    """Raised when a set-up link is unknown, revoked or expired."""

    zh = "此设置链接不完整、已过期或已被新链接取代。"
    en = "This set-up link is incomplete, has expired or was replaced by a newer one."


class AdministratorTooYoung(Invalid):
    """Raised when the birth date is that of a child who needs a guardian."""

    zh = "管理员不能是儿童，请核对出生日期。"
    en = "An administrator cannot be a child. Check the date of birth."


class RequiredWithoutIdentity(Invalid):
    """Raised when birth date or sex is missing and no identity number supplies it."""

    zh = "未填写身份证号时，请填写出生日期和性别。"
    en = "Enter your date of birth and gender, or your ID number."
