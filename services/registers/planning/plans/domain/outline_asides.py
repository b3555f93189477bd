"""Recognise the text of a plan that names no work: reviews, principles, remarks and wishes."""

import re
from collections.abc import Sequence

from services.registers.planning.plans.domain.outline import (
    Block,
    Source,
)
from services.registers.planning.plans.domain.outline_frame import is_credit, is_greeting
from services.registers.planning.plans.domain.outline_markers import is_contents_line
from services.registers.planning.plans.domain.outline_targets import find_targets
from services.registers.planning.plans.domain.outline_text import (
    fold,
    mask_quotes,
    with_digit_years,
)

# A heading that looks back: 工作回顾 or 存在的问题, but not 重点工作.
_REVIEW = re.compile(
    "回顾|工作总结$|(?:主要|取得的?)(?:成[绩效就])|存在的?(?:问题|不足)|发展(?:基础|现状)|基本情况|背景"
    "|^(?:去年|上年|过去).{0,8}工作|(?i:^background|^review of)"
)
# A single year that begins a heading: 2025年工作, but not 2025年至2030年.
_YEAR_OF_SECTION = re.compile("(20[0-9]{2}) ?年(?![-~至—])")
# A heading of a section without work: 指导思想 or 基本原则, but not 主要任务.
PRINCIPLES = re.compile(
    "指导思想|指導思想|(?:总体|工作)(?:要求|思路)|(?:几点|有关)要求|基本原则|结束语"
    r"|^前\s*言|^目\s*录|^附\s*则|^附件[:：]$|(?i:^introduction|principles)"
)
# A line about the document, or left from a web page: 抄送 or 打印本页, but not 联系群众.
_REMARK = re.compile(
    r"总之|综上|特此|以上|附件|附表|抄[送报]|备?注:|联系(?:人|电话)"
    r"|\(此件|\[[0-9]|-? ?[0-9]{1,3} ?-?$"
    r"|【?(?:分享到|[上下]一[篇条]:|打印本页|关闭窗口|返回顶部|扫一扫|责任编辑|\(?共印)"
)
# A closing formula: 本计划自印发之日起实施 or 请遵照执行, but not 本计划包括三项工作.
CLOSING_FORMULA = re.compile(
    "本(?:实施|工作|行动)?(?:规划|计划|方案|要点|纲要|意见|办法|细则|通知)"
    "[^。]{0,30}(?:起(?:实施|施行|执行|生效)|解释)"
    "|未尽事宜|[此请]?[予以]?遵照执行|This plan (?:takes effect|comes into)"
)
# A closing wish or appeal: 让我们携手 or 为此而努力奋斗, but not 举办培训班.
_WISH = re.compile(
    "^(?:展望|各位|同志们|姐妹们|谢谢|在?新的一年|在?今后)|让我们|相信|一定[会能]|而.{0,4}奋斗|!$"
)


def find_reviews(blocks: Sequence[Block], first_year: int | None) -> set[int]:
    """Return the blocks of the sections that look back. They hold no items and no targets.

    做好工作总结 is work, not a review.
    """
    reviews = set()
    level = 0  # of the open review section, or 0 outside one
    for at, block in enumerate(blocks):
        if 0 < block.level <= level:
            level = 0
        is_short_heading = block.kind == "heading" and len(block.text) <= 20
        is_work = re.match("做好|开展|完成|搞好|进行", block.text)
        year = _YEAR_OF_SECTION.match(with_digit_years(block.text))
        is_past = _REVIEW.search(block.text) or (year and int(year[1]) < (first_year or 0))
        if not level and is_short_heading and not is_work and is_past:
            level = block.level
        if level:
            reviews.add(at)
    return reviews


def is_paragraph(block: Block) -> bool:
    return block.kind == "prose" and not (block.level or block.is_run_in)


def is_remark(block: Block) -> bool:
    """Return whether a paragraph is about the document, such as its list of copies."""
    return is_paragraph(block) and bool(_REMARK.match(fold(block.text)))


def find_closing_wishes(blocks: Sequence[Block]) -> int:
    """Return where the closing wishes begin, or else the number of blocks."""
    end = len(blocks)
    for at in range(len(blocks) - 1, 0, -1):
        block = blocks[at]
        text = mask_quotes(blocks[at].text)
        if block.kind in ("signature", "date") or is_remark(block):
            continue
        is_wish = is_paragraph(block) and blocks[at - 1].kind == "prose" and _WISH.search(text)
        if not is_wish or any(find_targets(Source(at, 0, block.text))):
            break
        end = at
    return end


def precedes_title(blocks: Sequence[Block], at: int) -> bool:
    """Return whether the title is still to come, as it is after a letterhead."""
    return any(block.kind == "title" for block in blocks[at : at + 4])


def can_be_work(block: Block) -> bool:
    """Check whether a paragraph can be an item."""
    if block.kind != "prose":
        return False
    text = fold(block.text)
    is_formula = CLOSING_FORMULA.match(text) or is_greeting(text) or is_credit(text)
    introduces_list = text.endswith(":")
    return not (_REMARK.match(text) or is_formula or is_contents_line(text) or introduces_list)
