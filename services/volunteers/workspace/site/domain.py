"""Errors raised during initial set-up."""

import re
import unicodedata

from shared.refusal import Conflict, Forbidden, Invalid


class AlreadySetUp(Conflict):
    zh = "本系统已完成初始设置，已有系统管理员。"
    en = "This installation is already set up and has an administrator."


class SetupLinkInvalid(Forbidden):
    zh = "此设置链接不完整、已过期或已被新链接取代。"
    en = "This set-up link is incomplete, has expired or was replaced by a newer one."


class PoliceFilingUnreadable(Invalid):
    """Raised when a police filing number is incomplete, or is some other number."""

    zh = "{cause_zh}，如“浙公网安备33010602000000号”。"
    en = "{cause_en}, as in 浙公网安备33010602000000号."


def parse_police_filing(text: str) -> str:
    """Return the number as the police write it. Raises PoliceFilingUnreadable."""
    compact = "".join(unicodedata.normalize("NFKC", text).split()).removesuffix("号")
    if not (match := re.fullmatch(r"[\u4e00-\u9fff]{1,3}公网安备([0-9]*)(.*)", compact)):
        zh = "开头应为省份简称和“公网安备”"
        en = "Start with the province's short name and 公网安备"
    elif match[2]:
        zh = "请删去连字符等多余内容，“公网安备”后只填数字和“号”"
        en = "Remove hyphens and other additions: only the digits and 号 follow 公网安备"
    elif (count := len(match[1])) != 14:
        zh = f"应有14位数字，现为{count}位"
        en = f"It needs 14 digits rather than {count}"
    else:
        return f"{compact}号"
    raise PoliceFilingUnreadable(field="police_filing", cause_zh=zh, cause_en=en)
