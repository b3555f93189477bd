"""Errors raised during initial set-up."""

import re
import unicodedata

from shared.refusal import Conflict, Forbidden, Invalid


class AlreadySetUp(Conflict):
    """Raised when the installation has an administrator."""

    zh = "本系统已完成初始设置，已有系统管理员。"
    en = "This installation is already set up and has an administrator."


class SetupLinkInvalid(Forbidden):
    """Raised when a set-up link is unknown, revoked or expired."""

    zh = "此设置链接不完整、已过期或已被新链接取代。"
    en = "This set-up link is incomplete, has expired or was replaced by a newer one."


class PoliceFilingUnreadable(Invalid):
    """Raised when a police filing number is incomplete, or is some other number."""

    zh = "请照备案信息完整填写：省份简称、“公网安备”和14位数字，如“浙公网安备33010602000000号”。"
    en = "Enter the whole number with its 14 digits, such as 浙公网安备33010602000000号."


def parse_police_filing(text: str) -> str:
    """Return the number as the police write it. Raises PoliceFilingUnreadable."""
    compact = "".join(unicodedata.normalize("NFKC", text).split())
    if match := re.fullmatch(r"([\u4e00-\u9fff]{1,3}公网安备[0-9]{14})号?", compact):
        return f"{match[1]}号"
    raise PoliceFilingUnreadable(field="police_filing")
