"""Find the parts of a file: a covering notice, last year's review, and one or several plans."""

import re
from collections.abc import Iterator, Sequence
from itertools import pairwise
from typing import Literal, TypedDict

from services.registers.plans.domain.outline import MAX_TITLE_LENGTH, Block, Years
from services.registers.plans.domain.outline_markers import leading_marker
from services.registers.plans.domain.outline_text import fold, width_of, with_digit_years

PartKind = Literal["plan", "review", "notice"]
_MAX_PARTS = 30
_LOOK_AHEAD = 50
_MAX_HEADING_WIDTH = 100
_MAX_OPENING = 200  # characters between a title and the heading that names the same part
_END = r"(?: ?\([^()]{1,20}\))?[:。]?$"
_SAMPLE = "(?:篇|范文) ?[0-9一二三四五六七八九十]{1,2}[】)]?"
_DOCUMENT = re.compile(
    rf"(?:计划|规划|要点|方案|(?i:\bplan(?: for)?))[ 0-9一二三四五六七八九十]*{_END}"
    rf"|{_SAMPLE}$|^[【(]?{_SAMPLE}[: ]"
)
_OUTLOOK = re.compile(f"(?:思路|打算|安排|任务|重点|工作|目标|设想|建议|部署|展望|方向){_END}")
_REVIEW = re.compile(f"(?:总结|回顾|情况|成[绩效就]){_END}|(?i:^review of|in review$)")
_REPORT = re.compile("总结|回顾|报告|汇报|述职|(?i:report|review)")
_STILL_REVIEW = re.compile("问题|不足|困难|体会|经验|成[绩效就]|做法|亮点")
# 二三年工作回顾 is dated, although its year has lost both 〇 and cannot be read.
_YEAR = re.compile(
    "20[0-9xX×_]{2}|二[〇○零][〇○零一二三四五六七八九]{2}|二[一二三四](?=年度?(?:工作|主要))"
)
_WORK_OF_YEAR = re.compile(f"(20[0-9]{{2}})年[^0-9]{{0,8}}(?:工作|做法|亮点){_END}")
_PAST = re.compile("回顾|去年|上半?年|过去|年来")
_AHEAD = re.compile("下一?步|下一?阶段|明年|来年|今后|未来|下半?年|新一年|今年")
_TASK = re.compile("制[定订]|做好|完成|开展|撰写|[上汇]报|报送|召开|落实|实施|谋划|总结|起草|研究")
_ANNOUNCES = re.compile("(?:以下|如下|下列)[^。]{0,12}[:。]$")


class Part(TypedDict):
    """The blocks from ``first`` to ``last``, as indexes, under the heading ``title``."""

    kind: PartKind
    title: str
    first: int
    last: int


def find_parts(blocks: Sequence[Block]) -> list[Part]:
    """Return the parts, which cover all blocks, or nothing if the text is a single plan."""
    title = next((block.text for block in blocks[:4] if block.kind == "title"), blocks[0].text)
    parts = [Part(kind=_opening_kind(title), title=_label(title), first=0, last=0)]
    review_level = 0  # of the numbered heading that began the current review
    for at, block in enumerate(blocks):
        current = parts[-1]
        if block.is_run_in or block.rows or (not block.marker and block.text == title and at < 4):
            continue
        if 0 < block.level <= review_level and block.marker:
            is_past = _STILL_REVIEW.search(block.text) or _is_review(_plain(block.text))
            kind: PartKind | None = None if is_past else "plan"
        else:
            kind = _kind_begun_at(blocks, at, current)
        if not kind:
            continue
        review_level = block.level if kind == "review" and block.marker else 0
        part = Part(
            kind=kind,
            title=_label(block.marker + " " * block.marker[-1:].isalnum() + block.text),
            first=at,
            last=0,
        )
        is_opening = kind == current["kind"] == "review" or _is_opening(blocks, current, at)
        if is_opening and current["kind"] != "notice":
            part["first"] = parts.pop()["first"]
        parts.append(part)
    for part, end in zip(parts, [*(part["first"] for part in parts[1:]), len(blocks)], strict=True):
        part["last"] = end - 1
    has_plan = any(part["kind"] == "plan" for part in parts)
    return parts if has_plan and 1 < len(parts) <= _MAX_PARTS else []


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
    text = _plain(head.text)
    has_peers = head.marker and any(0 < block.level <= head.level for block in body)
    is_named = _DOCUMENT.search(text) or _is_review(text) or _is_outlook(text)
    if body and not has_peers and (head.kind == "title" or (_is_heading(text) and is_named)):
        head = head._replace(kind="title", level=0)
        count = next((at for at, row in enumerate(body) if row.kind != "prose" or row.level), 0)
        if body[count].level:
            body[:count] = [block._replace(kind="introduction") for block in body[:count]]
    elif _ANNOUNCES.search(text) and not head.marker:
        head = head._replace(kind="introduction", level=0)
    depth = min((block.level for block in (head, *body) if block.level), default=1) - 1
    return [block._replace(level=max(block.level - depth, 0)) for block in (head, *body)]


def _plain(text: str) -> str:
    return with_digit_years(fold(text))


def _label(text: str) -> str:
    return " ".join(text.split())[:MAX_TITLE_LENGTH]


def _opening_kind(title: str) -> PartKind:
    if title.endswith("通知"):
        return "notice"
    return "review" if _is_heading(_plain(title)) and _REPORT.search(title) else "plan"


def _kind_begun_at(blocks: Sequence[Block], at: int, current: Part) -> PartKind | None:
    block = blocks[at]
    text = _plain(block.text)
    is_after_review = current["kind"] == "review"
    if at + 1 == len(blocks) or (at and blocks[at - 1].kind == "schedule"):
        return None
    if is_after_review and not block.marker and _announces_plan(text):
        return None if _is_opening(blocks, current, at) else "plan"
    if not _is_heading(text):
        return None
    is_apart = not block.marker and _starts_afresh(blocks, at)
    if _names_last_years_work(blocks, at):
        return "review"
    if _is_review(text) and (is_apart or not any(row.marker for row in blocks[:at])):
        return "review"
    if is_after_review:
        is_outer = not block.marker or block.level == 1
        is_outer = is_outer or all(
            row.level >= block.level for row in blocks[current["first"] : at] if row.marker
        )
        is_plan = _is_outlook(text) or (is_apart and _DOCUMENT.search(text))
        return "plan" if is_outer and is_plan else None
    is_named = _YEAR.search(text) or re.search(f"妇联|{_SAMPLE}", text)
    is_titled = is_apart and is_named and _DOCUMENT.search(text)
    return "plan" if is_titled or block.kind == "title" else None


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
    if part["first"] or _is_review(_plain(part["title"])):
        return not any("。" in block.text for block in own)
    return sum(len(block.text) for block in own) <= _MAX_OPENING
