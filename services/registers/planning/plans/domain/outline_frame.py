"""Recognise what surrounds a plan's body: cover note, title, contents, addressee and signature.

Lines come in as ``Paragraph``, and those that are recognised go out as ``Block``. Most patterns see
text after ``fold``, so they have half-width digits and punctuation. In widths, a Chinese character
counts twice.
"""

import re
from collections.abc import Sequence

from services.registers.planning.plans.domain.outline import Block, BlockKind, Paragraph
from services.registers.planning.plans.domain.outline_dates import is_schedule
from services.registers.planning.plans.domain.outline_markers import leading_marker
from services.registers.planning.plans.domain.outline_text import fold, is_page_number, width_of

# A word that makes a line a title: 2026年工作要点 or 明年工作打算, but not 青山镇妇联.
_PLAN_WORD = re.compile(
    r"计划|計劃|规划|規劃|要点|方案|安排|思路|纲要|通知|(?:打算|设想|讲话|工作报告)$"
    r"|(?i:\bplan\b|programme)"
)
# A line above the title: 附件1 or 青山镇妇联文件 or 青妇〔2026〕5号, but not 工作计划.
_LETTERHEAD = re.compile(
    r"^附件? ?[0-9一二三四五]{0,2}:?$|文件$|[〕\])] ?第?[0-9]{1,4} ?号$|首页 ?[>＞/]"
)
_SUBTITLE = re.compile(r"\([^()]{2,30}\)|--.{2,40}")
# A title that shares its line with the text: "2026年工作计划 今年", but not 2026年工作计划如下.
_RUN_IN_TITLE = re.compile(
    r"[^,。;:]{2,40}?(?:工作(?:计划|要点|打算)|规划|实施方案)"
    r"(?: ?\([^()]{2,20}\))?(?![,。;:、》”的如])"
)
# The addressee of a notice or a letter: "各乡镇妇联:" or "Dear colleagues,", but not "工作目标:".
_ADDRESSEE = re.compile(
    r"(?:各[^。:]{1,80}|[^。:,]{1,20}(?:妇联|联合会|党委|政府|单位)):|(?:To:?|Dear) [^.]{1,60}[:,]$"
)
# The greeting of a speech: "各位委员:" or 大家下午好!, but not "各位委员要带头走访。".
_GREETING = re.compile(
    r"(?:(?:各位|尊敬的|亲爱的)[^。:!]{1,40}|[^。:!]{0,30}们)[:!]|(?:各位.{2,3}|..们),?$|大家.{0,2}好[!。]"
)
_BYLINE = re.compile(  # what a web page or a speech puts below its title
    r"(?:发[布表文]|更新|成文)(?:时间|日期|单位|机构) ?:"
    r"|(?:来源|作者|编辑|字[体号]|[汇报发][报告言]人) ?:"
    r"|(?:浏览|点击|阅读|访问).{0,2}:|^(?:时间|日期) ?: ?20[0-9]{2}[-/.]|^\(.*\)$|^--"
    r"|(?:主席|主任|书记)[ :]+[一-鿿 xX×]{2,4}$"
)
_CREDIT = re.compile(  # 江南网记者 韩梅; (通讯员 李红 王芳); 文/图 韩梅; but not 记者走基层活动
    r"[(【]?(?:[^ 。,;:]{0,12}(?:记者|通讯员|实习生)[ :]+"
    r"|(?:文|图|文/图|图/文|摄影|撰稿|供稿)[ :/]+)"
    r"[一-鿿]{2,4}(?:[ 、,/]+[一-鿿]{1,4}){0,6}[)】]?"
)
_MAX_BYLINES = 6
_ANNOUNCES = re.compile("如下|以下|下列")
# x, _ and × are a template's blanks, as in 20xx年x月.
_DATE = (
    r"(?:(?:[12][0-9xX_×]{3}|二[〇○零O0一二三四五六七八九]{3}) ?年"
    r" ?[0-9元一二三四五六七八九十xX×]{1,2} ?月"
    r"(?: ?[0-9一二三四五六七八九十xX×]{1,3} ?日)?|20[0-9]{2}[-./][0-9]{1,2}[-./][0-9]{1,2}"
    r"|(?:[0-9]{1,2} )?[A-Z][a-z]{2,8} (?:[0-9]{1,2}, )?20[0-9]{2})"
)
_OFFICE = (
    r"[^。,;:!?.]{0,40}?(?:妇联|婦聯|联合会|委员会|妇代会|妇委会|妇儿工委|办公室|居委会|村委会"
    r"|Federation|Committee|Association)(?:\([盖公]?章\))?"
)
# The date below a signature: 2026年1月5日 or 二〇二六年一月 or "5 January 2026", but not 1月5日.
_DATE_LINE = re.compile(_DATE)
# A signing office: 青山镇妇联(盖章), but not 妇联工作.
_OFFICE_LINE = re.compile(_OFFICE)
_OTHER_OFFICE = re.compile(  # which counts only above a date
    r"[^。,;:!?.、]{1,24}(?:社区|街道|支部|[团党工]委|政府|中心|小学|中学|[一二三四五附]中|[村镇乡校会局厅])"
)
# The sentence with which a notice issues a plan: 现将……印发给你们.
_COVER_NOTE = re.compile("[印转下]发给?你们|现予印发")
_CONTENTS = re.compile(r"目\s*录")
# A signature and date that end a paragraph: "特此通知。青山镇妇联 2026年1月5日".
_SIGNED = re.compile(rf"(?:^|(?<=。)) *({_OFFICE})\s*({_DATE})$")
_AFTERWORD = re.compile(r"附件|附表|抄送|抄报|\(此件|\[[0-9]")


def split_cover(paragraphs: Sequence[Paragraph]) -> tuple[list[Block], list[Paragraph]]:
    """Return the blocks of a notice that issues the plan below it, and the plan's paragraphs."""
    note = next((at for at, line in enumerate(paragraphs[:8]) if _COVER_NOTE.search(line.text)), -1)
    if note < 0:
        return [], list(paragraphs)
    # The cover ends where the plan's own title begins, within a few lines of the note.
    for end in range(note + 1, note + 8):
        lines = paragraphs[end : end + 4]
        if not lines or leading_marker(lines[0].text) or lines[0].rows:
            break
        is_signed = _is_office(lines[0]) and any(map(_is_date, lines))
        is_still_cover = is_signed or _is_date(lines[0]) or _is_aside(lines[0])
        if not is_still_cover and _count_title_lines(lines):
            blocks, rest = split_opening(paragraphs[:end])
            for part in recognise_closing(rest):
                if isinstance(part, Block):
                    blocks.append(part)
                else:
                    kind: BlockKind = "prose" if _is_aside(part) else "introduction"
                    blocks.append(Block("table" if part.rows else kind, part.text, rows=part.rows))
            return blocks, list(paragraphs[end:])
    return [], list(paragraphs)


def split_opening(paragraphs: Sequence[Paragraph]) -> tuple[list[Block], list[Paragraph]]:
    """Return the blocks that precede the introduction, and the remaining paragraphs."""
    rest = list(paragraphs)
    blocks = []
    while rest and len(rest[0].text) < 40 and _LETTERHEAD.search(fold(rest[0].text)):
        blocks.append(Block("prose", rest.pop(0).text))
    if count := _count_title_lines(rest[:4]):
        blocks.append(Block("title", "\n".join(line.text for line in rest[:count])))
        del rest[:count]
    elif rest and not leading_marker(rest[0].text):
        title = _RUN_IN_TITLE.match(fold(rest[0].text[:80]))
        # 根据……制定工作计划 is a sentence of the introduction, and not a title.
        if title and not re.search("^[为根按现]|制定|制订", title[0]):
            blocks.append(Block("title", _take(rest, title.end())))
    if blocks and rest[1:] and rest[0].text.endswith("日") and _is_date(rest[0]):
        blocks.append(Block("date", rest.pop(0).text))
    count = _count_bylines(rest[:_MAX_BYLINES], blocks)
    count += _count_contents_lines(rest[count:])
    # Bylines and contents have no kind of their own. As introduction, they yield no items.
    blocks += [Block("introduction", line.text) for line in rest[:count]]
    del rest[:count]
    if rest and (length := _addressee_length(rest[0])):
        blocks.append(Block("addressee", _take(rest, length)))
    return blocks, rest


def is_greeting(text: str) -> bool:
    """Return whether a line only addresses the audience: 各位委员、姐妹们：."""
    return bool(_GREETING.fullmatch(fold(text[:60])))


def is_credit(text: str) -> bool:
    """Return whether a line only names the reporters of a news item."""
    return bool(_CREDIT.fullmatch(fold(text[:60])))


def _addressee_length(line: Paragraph) -> int:
    """Return the length of the addressee or greeting that opens a line, or 0.

    >>> _addressee_length(Paragraph("各乡镇妇联：现将计划印发给你们。"))
    6
    >>> _addressee_length(Paragraph("各项工作安排如下："))
    0
    """
    text = fold(line.text[:100])
    match = _ADDRESSEE.match(text) or _GREETING.match(text)
    if not match:
        return 0
    if _ANNOUNCES.search(match[0]) or _BYLINE.search(match[0]) or leading_marker(match[0]):
        return 0
    return match.end()


def _count_bylines(lines: Sequence[Paragraph], above: Sequence[Block]) -> int:
    """Count the lines that say who wrote a plan and when. Any line before its greeting does."""
    count = 0
    for at, line in enumerate(lines):
        text = fold(line.text)
        if _addressee_length(line):
            return at
        is_day = text.rstrip(")").endswith("日") and _DATE_LINE.search(text)
        if line.rows or "。" in text or leading_marker(text) or (is_schedule(text) and not is_day):
            break
        is_repeated = any(line.text in block.text for block in above) and _PLAN_WORD.search(text)
        is_byline = _BYLINE.search(text) or _LETTERHEAD.search(text) or _is_office(line)
        # Count only an unbroken run from the top, but read on in case a greeting follows.
        if at == count and (is_repeated or is_byline or is_credit(text) or _is_date(line)):
            count += 1
    return count


def recognise_closing(paragraphs: Sequence[Paragraph]) -> list[Paragraph | Block]:
    """Replace signatures and their dates with blocks. An annex may follow them."""
    lines = [part for paragraph in paragraphs for part in _split_signature(paragraph)]
    recognised: list[Paragraph | Block] = list(lines)
    for at, line in enumerate(lines):
        is_last = at + 1 == len(lines) or _is_aside(lines[at + 1])
        if _is_date(line):
            is_signed = at > 0 and _is_office(lines[at - 1])
            # An unsigned date within the text may head that day's work.
            if not (is_last or is_signed):
                continue
            recognised[at] = Block("date", line.text)
            name = lines[at - 1].text if at else ""
            if _OTHER_OFFICE.fullmatch(fold(name[:60])) and not leading_marker(name):
                recognised[at - 1] = Block("signature", name)
        elif is_last and _is_office(line):
            recognised[at] = Block("signature", line.text)
        else:
            continue
        # Several offices may sign together, each on its own line.
        for above in range(at - 1, max(at - 4, -1), -1):
            if not _is_office(lines[above]):
                break
            recognised[above] = Block("signature", lines[above].text)
    return recognised


def _take(paragraphs: list[Paragraph], length: int) -> str:
    """Remove the first characters of the first paragraph, and return them."""
    text = paragraphs.pop(0).text
    if rest := text[length:].strip():
        paragraphs.insert(0, Paragraph(rest))
    return text[:length].strip()


def _count_title_lines(lines: Sequence[Paragraph]) -> int:
    """Count the lines up to the first that names a plan, and its subtitles. 0 means no title."""
    count = 0
    for at, line in enumerate(lines):
        text = fold(line.text)
        if line.is_title or (count and _SUBTITLE.fullmatch(text)):
            count = at + 1
            continue
        is_sentence = "。" in text or text.endswith((":", ".", ";", ",")) or width_of(text) > 110
        is_body = line.rows or leading_marker(text) or is_schedule(text)
        if count or is_sentence or is_body:
            break
        if _PLAN_WORD.search(text):
            count = at + 1
    return count


def _count_contents_lines(lines: Sequence[Paragraph]) -> int:
    """Return the length of a table of contents, which ends where its first entry recurs."""
    if len(lines) < 3 or not _CONTENTS.fullmatch(lines[0].text):
        return 0
    first = "".join(lines[1].text.split())
    for at, line in enumerate(lines[2:], 2):
        if line.rows or "。" in line.text:
            break
        if "".join(line.text.split()) == first:
            return at
    return 0


def _is_aside(line: Paragraph) -> bool:
    """Check for a line that may follow a signature: an annex, 抄送, a footnote or a page number."""
    return bool(_AFTERWORD.match(fold(line.text[:4]))) or is_page_number(line.text)


def _is_date(line: Paragraph) -> bool:
    return bool(_DATE_LINE.fullmatch(fold(line.text[:30])))


def _is_office(line: Paragraph) -> bool:
    return bool(_OFFICE_LINE.fullmatch(fold(line.text[:60]))) and not leading_marker(line.text)


def _split_signature(paragraph: Paragraph) -> list[Paragraph]:
    """Give a signature and date at the end of a paragraph lines of their own."""
    text = paragraph.text
    if not (signed := _SIGNED.search(fold(text), max(len(text) - 100, 0))):
        return [paragraph]
    parts = (text[: signed.start(1)], text[signed.start(1) : signed.end(1)], text[signed.end(1) :])
    return [Paragraph(part.strip()) for part in parts if part.strip()]
