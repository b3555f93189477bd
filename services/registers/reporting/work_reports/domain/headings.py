"""A plan's headings as the report uses them: only one that names a theme is repeated.

二、家庭教育 gives the theme 家庭教育. 三、2026年重点工作 gives none, because it consists only of
the generic words listed below.
"""

import re
from collections.abc import Iterable

from services.registers.planning.plans.domain.document import ITEM, TextBlock, visible

_NUMBERING = re.compile(
    r"^(?:[(（][一二三四五六七八九十\d]+[)）]|(?:[一二三四五六七八九十]+|\d+)(?:、|[.．](?!\d)))\s*(?=\S)"
)
_PART = re.compile(r"^第[一二三四五六七八九十\d]+(?:章|节|部分)[、：:]?\s*")
_QUALIFIERS = (
    r"\d{4}|[上下]半年|全年|今年|明年|年度|年|下一?步|主要|重点|具体|总体|基本|其他|有关|相关|各项"
    r"|发展|实施|推进|几点|的|[和及与、](?:措施)?"
)
_TASKS = r"工作|任务|目标|内容|要点|项目|活动|事项|打算|计划|举措|思路|重点"
_ARRANGEMENTS = (
    r"时间表?|进度|日程|安排|步骤|措施|保障|要求|分工|指导思想|原则|组织(?:领导|实施|保障)"
    r"|[-~～—至每第\d一二三四五六七八九十]*(?:月[份度]?|季度|阶段)"
)
_ENGLISH_TASKS = r"(?:main|key|major)?(?:work|tasks|priorities|goals|objectives)"
_ENGLISH_ARRANGEMENTS = r"schedule|timetable|timeline|measures|requirements"


def unnumbered(heading: str) -> str:
    """Drop the plan's own numbering, since the report numbers its sections."""
    return _NUMBERING.sub("", heading)


def theme_of(heading: str) -> str:
    """Return the unnumbered heading, or "" if it only gives the plan structure (时间安排)."""
    words = f"{_QUALIFIERS}|{_TASKS}|{_ARRANGEMENTS}|{_ENGLISH_TASKS}|{_ENGLISH_ARRANGEMENTS}"
    return "" if _consists_of(words, heading) else _wording(heading)


def is_list_of_tasks(heading: str) -> bool:
    """Check whether a heading only announces the work, like 重点工作. Its items are the themes."""
    words = f"{_QUALIFIERS}|{_TASKS}|{_ENGLISH_TASKS}"
    return bool(heading) and _consists_of(words, heading)


def subheadings(blocks: Iterable[TextBlock]) -> dict[str, str]:
    """Return by item id the second-level heading above it in a plan's text, if it names a theme."""
    # The headings that enclose the current block, outermost first. A heading is added only after
    # its own items are handled, so that it is not their theme.
    above: list[TextBlock] = []
    themes: dict[str, str] = {}
    for block in visible(blocks):
        if block["kind"] == "heading":
            above = [heading for heading in above if heading["level"] < block["level"]]
        # An ITEM block only holds the place of an item that the text does not mention.
        if above[1:] and block["item_ids"] and block["kind"] != ITEM:
            themes |= dict.fromkeys(block["item_ids"], theme_of(above[1]["text"]))
        if block["kind"] == "heading":
            above.append(block)
    return themes


def _wording(heading: str) -> str:
    return _PART.sub("", unnumbered(heading))


def _consists_of(words: str, heading: str) -> bool:
    """Return whether nothing is left of a heading once the pattern ``words`` is removed.

    The first matching alternative is removed, so a word must precede its own prefix: 年度 before
    年.
    """
    text = "".join(_wording(heading).lower().split()).rstrip("。：:")
    return not re.sub(words, "", text)
