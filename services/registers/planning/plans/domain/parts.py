"""Find the parts of a file: a covering notice, last year's review, and one or several plans.

A file titled 2030年工作总结 may go on to a heading 2031年工作计划. It then has two parts, a review
and a plan, so that last year's results need not be read as targets.

Below a schedule line such as 12月, 工作总结 is planned work and begins no review.
"""

import re
from collections.abc import Iterator, Sequence
from itertools import pairwise
from typing import Literal, TypedDict

from services.registers.planning.plans.domain.outline import MAX_TITLE_LENGTH, Block, Years
from services.registers.planning.plans.domain.outline_markers import leading_marker
from services.registers.planning.plans.domain.outline_text import fold, width_of, with_digit_years

PartKind = Literal["plan", "review", "notice"]
_MAX_PARTS = 30
_LOOK_AHEAD = 50
_MAX_HEADING_WIDTH = 100
_MAX_OPENING = 200  # characters between a title and the heading that names the same part
_END = r"(?: ?\([^()]{1,20}\))?[:。]?$"
_SAMPLE = "(?:篇|范文) ?[0-9一二三四五六七八九十]{1,2}[】)]?"
# The title of a plan or of a numbered sample: 2031年工作计划(草案) or 范文二, but not 计划生育服务.
_DOCUMENT = re.compile(
    rf"(?:计划|规划|要点|方案|(?i:\bplan(?: for)?))[ 0-9一二三四五六七八九十]*{_END}"
    rf"|{_SAMPLE}$|^[【(]?{_SAMPLE}[: ]"
)
# The ending of a heading that may look ahead: 明年工作思路 or 下一步打算, but not 工作总结.
_OUTLOOK = re.compile(f"(?:思路|打算|安排|任务|重点|工作|目标|设想|建议|部署|展望|方向){_END}")
# The ending of a heading that may look back: 工作总结 or 完成情况, but not 总结经验.
_REVIEW = re.compile(f"(?:总结|回顾|情况|成[绩效就]){_END}|(?i:^review of|in review$)")
_REPORT = re.compile("总结|回顾|报告|汇报|述职|(?i:report|review)")
# A further section of a review: 存在的问题 or 主要做法, but not 重点任务.
_STILL_REVIEW = re.compile("问题|不足|困难|体会|经验|成[绩效就]|做法|亮点")
# 二三年工作回顾 is dated, although its year has lost both 〇 and cannot be read.
_YEAR = re.compile(
    "20[0-9xX×_]{2}|二[〇○零][〇○零一二三四五六七八九]{2}|二[一二三四](?=年度?(?:工作|主要))"
)
# A heading that may look back or ahead: 2030年主要工作, but not 2030年工作计划.
_WORK_OF_YEAR = re.compile(f"(20[0-9]{{2}})年[^0-9]{{0,8}}(?:工作|做法|亮点){_END}")
_PAST = re.compile("回顾|去年|上半?年|过去|年来")
_AHEAD = re.compile("下一?步|下一?阶段|明年|来年|今后|未来|下半?年|新一年|今年")
# The verb that begins a piece of work: 制定明年工作计划, but not 明年工作计划.
_TASK = re.compile("制[定订]|做好|完成|开展|撰写|[上汇]报|报送|召开|落实|实施|谋划|总结|起草|研究")
# The end of a paragraph that announces a list: "做好以下工作:", but not "做好工作。".
_ANNOUNCES = re.compile("(?:以下|如下|下列)[^。]{0,12}[:。]$")


class Part(TypedDict):
    """The blocks from ``first`` to ``last``, as indexes, under the heading ``title``."""

    kind: PartKind
    title: str
    first: int
    last: int


def find_parts(blocks: Sequence[Block]) -> list[Part]:
    """Return the parts, which cover all blocks, or nothing if the text is a single plan.

    The result is also empty if no part is a plan, or if there are more than _MAX_PARTS. Each part's
    ``last`` is 0 until all the starts are known.
    """
    title = next((block.text for block in blocks[:4] if block.kind == "title"), blocks[0].text)
    parts = [Part(kind=_opening_kind(title), title=_label(title), first=0, last=0)]
    review_level = 0  # of the numbered heading that began the current review
    for at, block in enumerate(blocks):
        current = parts[-1]
        is_file_title = not block.marker and block.text == title and at < 4
        if block.is_run_in or block.rows or is_file_title:
            continue
        if 0 < block.level <= review_level and block.marker:
            # After 一、去年工作回顾, section 二、 begins the plan unless it also looks back.
            is_past = _STILL_REVIEW.search(block.text) or _is_review(_plain(block.text))
            kind: PartKind | None = None if is_past else "plan"
        else:
            kind = _kind_begun_at(blocks, at, current)
        if not kind:
            continue
        review_level = block.level if kind == "review" and block.marker else 0
        _begin_part(parts, kind, blocks, at)
    for part, following in pairwise(parts):
        part["last"] = following["first"] - 1
    parts[-1]["last"] = len(blocks) - 1
    has_plan = any(part["kind"] == "plan" for part in parts)
    return parts if has_plan and 1 < len(parts) <= _MAX_PARTS else []


def _begin_part(parts: list[Part], kind: PartKind, blocks: Sequence[Block], at: int) -> None:
    """Append a part. It absorbs the one before if that is only an opening, or both are reviews."""
    block = blocks[at]
    space = " " if block.marker[-1:].isalnum() else ""  # after 第一部分, but not after 一、
    part = Part(kind=kind, title=_label(block.marker + space + block.text), first=at, last=0)
    previous = parts[-1]
    are_both_reviews = kind == previous["kind"] == "review"
    if previous["kind"] != "notice" and (are_both_reviews or _is_opening(blocks, previous, at)):
        part["first"] = parts.pop()["first"]
    parts.append(part)


def dates_only_a_review(years: Years, blocks: Sequence[Block], parts: Sequence[Part]) -> bool:
    """Return whether the year comes from a title such as 2030年工作总结, and is not the plan's."""
    rest = blocks[years.source.block].text[years.source.start :]
    return any(part["kind"] == "review" for part in parts) and bool(_REPORT.search(rest[:12]))


def divide_range(parts: Sequence[Part], first: int, last: int) -> Iterator[tuple[int, int]]:
    """Yield the start and end of each piece of a range that lies in one part."""
    inside = (part["first"] for part in parts if first < part["first"] <= last)
    return pairwise([first, *inside, last + 1])


def standing_alone(blocks: Sequence[Block]) -> list[Block]:
    """Return a part's blocks as a plan of their own, with its title and introduction."""
    head, *body = blocks
    if body and _can_be_title(head, body):
        head = head._replace(kind="title", level=0)
        # The prose between the title and a first heading or number is the introduction.
        count = next((at for at, row in enumerate(body) if row.kind != "prose" or row.level), 0)
        if body[count].level:
            body[:count] = [block._replace(kind="introduction") for block in body[:count]]
    elif _ANNOUNCES.search(_plain(head.text)) and not head.marker:
        head = head._replace(kind="introduction", level=0)
    # Shift the levels so that the outermost remaining one is 1.
    depth = min((block.level for block in (head, *body) if block.level), default=1) - 1
    return [block._replace(level=max(block.level - depth, 0)) for block in (head, *body)]


def _can_be_title(head: Block, body: Sequence[Block]) -> bool:
    """Return whether a part's first block names all of it. 二、 does not if 三、 follows."""
    if head.marker and any(0 < block.level <= head.level for block in body):
        return False
    if head.kind == "title":
        return True
    text = _plain(head.text)
    names_part = bool(_DOCUMENT.search(text)) or _is_review(text) or _is_outlook(text)
    return _is_heading(text) and names_part


def _plain(text: str) -> str:
    return with_digit_years(fold(text))


def _label(text: str) -> str:
    return " ".join(text.split())[:MAX_TITLE_LENGTH]


def _opening_kind(title: str) -> PartKind:
    if title.endswith("通知"):
        return "notice"
    return "review" if _is_heading(_plain(title)) and _REPORT.search(title) else "plan"


def _kind_begun_at(blocks: Sequence[Block], at: int, current: Part) -> PartKind | None:
    """Return the kind of part that a block begins, or None if it continues the current one."""
    block = blocks[at]
    text = _plain(block.text)
    is_last = at + 1 == len(blocks)
    is_scheduled_work = at > 0 and blocks[at - 1].kind == "schedule"
    if is_last or is_scheduled_work:
        return None
    is_after_review = current["kind"] == "review"
    if is_after_review and not block.marker and _announces_plan(text):
        return None if _is_opening(blocks, current, at) else "plan"
    if not _is_heading(text):
        return None
    if _begins_review(blocks, at, text):
        return "review"
    if is_after_review:
        begins_plan = _ends_review(blocks, at, text, current)
    else:
        begins_plan = block.kind == "title" or _is_plan_title(blocks, at, text)
    return "plan" if begins_plan else None


def _stands_apart(blocks: Sequence[Block], at: int) -> bool:
    """Return whether a heading has no number, and no numbering continues across it."""
    return not blocks[at].marker and _starts_afresh(blocks, at)


def _begins_review(blocks: Sequence[Block], at: int, text: str) -> bool:
    """Return whether a heading looks back, and is not just a later section of a plan."""
    if _names_last_years_work(blocks, at):
        return True
    if not _is_review(text):
        return False
    return _stands_apart(blocks, at) or not any(block.marker for block in blocks[:at])


def _ends_review(blocks: Sequence[Block], at: int, text: str, review: Part) -> bool:
    """Return whether a heading such as 明年工作打算 names a plan, at the review's outer level."""
    heading = blocks[at]
    if heading.marker and heading.level != 1:
        numbered = (block for block in blocks[review["first"] : at] if block.marker)
        if any(block.level < heading.level for block in numbered):
            return False
    return _is_outlook(text) or (_stands_apart(blocks, at) and bool(_DOCUMENT.search(text)))


def _is_plan_title(blocks: Sequence[Block], at: int, text: str) -> bool:
    """Recognise a further plan by its year, federation or number. 培训计划 alone is a section."""
    is_specific = _YEAR.search(text) or re.search(f"妇联|{_SAMPLE}", text)
    return bool(is_specific and _DOCUMENT.search(text)) and _stands_apart(blocks, at)


def _names_last_years_work(blocks: Sequence[Block], at: int) -> bool:
    """Return whether a text opens with 2030年主要工作, and only 2031 has such a heading later."""
    work = _WORK_OF_YEAR.search(_plain(blocks[at].text))
    if (
        not work
        or at > _LOOK_AHEAD
        or any(row.marker or "规划" in row.text[-12:] for row in blocks[:at])
    ):
        return False
    later = (_plain(block.text) for block in blocks[at + 1 :])
    headings = (text for text in later if _is_heading(text) and _is_outlook(text))
    return {year for text in headings for year in _YEAR.findall(text)} == {str(int(work[1]) + 1)}


def _is_heading(text: str) -> bool:
    is_sentence = re.search("[。;,].|;$", text) or _TASK.match(text)
    return width_of(text) <= _MAX_HEADING_WIDTH and not is_sentence


def _is_review(text: str) -> bool:
    return bool(_REVIEW.search(text) and (_YEAR.search(text) or _PAST.search(text)))


def _is_outlook(text: str) -> bool:
    is_dated = (_YEAR.search(text) or _AHEAD.search(text)) and not _PAST.search(text)
    return bool(is_dated and (_DOCUMENT.search(text) or _OUTLOOK.search(text)))


def _announces_plan(text: str) -> bool:
    """Return whether a paragraph leads into the plan: 2031年，我们将重点做好以下工作：."""
    is_dated = _YEAR.match(text) or _AHEAD.match(text)
    return bool(is_dated and _ANNOUNCES.search(text) and not re.search("了|汇报|总结", text[-20:]))


def _starts_afresh(blocks: Sequence[Block], at: int) -> bool:
    """Return whether the numbering below a block starts again, or there is none."""
    below = next((block for block in blocks[at + 1 : at + _LOOK_AHEAD] if block.marker), None)
    marker = below and leading_marker(below.marker + below.text)
    return not marker or marker.number == 1


def _is_opening(blocks: Sequence[Block], part: Part, end: int) -> bool:
    """Return whether a part has no more than a title and an introduction so far."""
    own = blocks[part["first"] : end]
    if any(block.marker or block.rows or block.kind == "schedule" for block in own):
        return False
    # One full sentence is content in a later part or a dated review. Only the file's general title
    # may have a short introduction and still be absorbed by the next part.
    if part["first"] or _is_review(_plain(part["title"])):
        return not any("。" in block.text for block in own)
    return sum(len(block.text) for block in own) <= _MAX_OPENING
