"""Complete the labels around a form's table: who reports, for which month, and when.

Only a blank is filled, so a name that the office typed into its template stays. A month or a date
is replaced, because a template is often last month's form. ``list_kept_periods`` finds those that
could not be replaced.
"""

import re
from collections.abc import Sequence
from datetime import date
from typing import NamedTuple

from shared.spreadsheets.templates.book import Book, Worksheet
from shared.spreadsheets.templates.elements import (
    Element,
    has_child,
)
from shared.spreadsheets.templates.layout import Layout
from shared.spreadsheets.templates.values import CellWriter

LABELS = {
    "office": "(?:填[报表]|报送|上报)单位|(?:reporting|submitting) ?(?:office|organisation)",
    "month": "(?:统计|报送|填报|报表|所属)月份?|月份|统计(?:期间|时段|时间)|(?:reporting ?)?month",
    "filled_on": "(?:填[报表写]|制表|报送|上报)(?:日期|时间)|date ?(?:prepared|submitted)",
    "author": "(?:填[报表写]|制表)人|prepared ?by",
}
# Not in LABELS, which are also headings: a column of towns holds each row's own town.
_TOWN_LABEL = "(?:乡镇|镇街|街道|镇)(?:[(（](?:街道|乡镇)[)）])?(?:名称)?"
# 单位 alone is the office where a blank follows, but a unit of measure in 单位：（人）.
_SHORT_OFFICE_LABEL = r"单位(?![(（]|\s*[:：][\s_＿]*[(（](?![盖公签]章))"
_FORM_LABELS = LABELS | {
    "office": f"{LABELS['office']}|{_SHORT_OFFICE_LABEL}",
    "town": _TOWN_LABEL,
    "year": "年度",
}
_NAMED_LABELS = "|".join(f"(?P<{name}>{pattern})" for name, pattern in _FORM_LABELS.items())
# A label starts its text or follows a gap, and may ask for a seal: 填报单位（盖章）.
_LABEL = rf"(?<![^\s，；])(?:{_NAMED_LABELS})(?:[(（][盖公签]章[)）])?"
_LABEL_WITH_COLON = re.compile(rf"{_LABEL}\s*[:：]", re.I)
_BARE_LABEL = re.compile(_LABEL, re.I)
_GAP = r"[\s_＿×Xx*]"
_NUMBER = r"[\d\s_＿×Xx*]{0,20}"
# A date to fill in or to replace: "    年   月   日", "2026年10月份", "2026.10.31".
_DATE = re.compile(
    rf"(?:{_NUMBER}年)?{_NUMBER}月份?(?:{_NUMBER}日)?|\s*\d{{4}}(?:[-./]\d\d?){{1,2}}(?![-./\d])"
)
# Room for a value: "", "______", "××镇妇联". What follows is the end, a seal or the next label.
_BLANK = re.compile(r"\s*[_＿]+|\s*[×Xx*]{2,}\S*|(?=\s*$|\s*[(（]|\s+[^\s:：]{2,12}[:：])")
# Any label that only a blank follows, up to the end, a seal or the next label.
_EMPTY_LABEL = re.compile(
    r"(?<!\S)(?!附[件表])[^\s:：]{2,12}[:：]"
    r"(?=[\s_＿]*(?:$|[(（][盖公签][章字][)）])|[\s_＿]+[^\s\d:：]{2,12}[:：])"
)
# The month in a title: "2026年10月", "20__年__月", "（  月）". 3月8日 and 1-10月 are not months.
_TITLE_MONTH = re.compile(
    rf"(?P<year>(?:\d{{2,4}}|{_GAP}){_GAP}{{0,12}}年)(?!月){_NUMBER}月(?!\s*\d+日|[至起-])"
    rf"|(?<![年\d])(?:[_＿×Xx]{{1,12}}|(?<=[(（])\s{{1,12}})月"
)
_ONLY_A_MONTH = re.compile(rf"[(（]?{_NUMBER}年{_NUMBER}月份?[)）]?")
_ONLY_A_DATE = re.compile(rf"{_NUMBER}年{_GAP}{{1,12}}月{_GAP}{{1,12}}日")
# A date that goes on, as in "10月1日至10月31日", is left whole.
_RANGE_GOES_ON = re.compile(r"\s*[-—–~～至到]")
_NOT_TEXT = "…"  # stands for a number or a formula, and matches no label
_PERIOD = re.compile(
    r"\d\s*年|[\d一二三四五六七八九十]\s*月|季度|[上下]半[年月]|20\d\d[-./]\d|\bQ[1-4]\b|\b20\d\d\b"
    rf"|(?:{LABELS['month']})[:：\s]*{_NOT_TEXT}|年\s*月"
)
_ANNUAL = re.compile(r"年度|年报|[全本今当]年|\b(?:annual|year)", re.I)
_MONTHLY = re.compile(r"月报|月度|[本当]月|\b(?:monthly|this month)", re.I)
# A date in a note, a deadline, an example or a document's number is not the form's period.
_OTHER_DATE = re.compile("^备?注|说明|格式|如|。|〔|日前")


class LabelRow(NamedTuple):
    """A row above or below the table, with its texts by position."""

    number: int
    texts: dict[int, str]
    is_title: bool


class FormFacts(NamedTuple):
    """The value of each of LABELS, and the one month or whole year that a title may name."""

    office: str
    month: str
    filled_on: str
    author: str
    title_month: date | None = None
    whole_year: int | None = None
    town: str = ""
    """The town that the office is or lies in. A county has none, and its blank stays."""

    @property
    def year(self) -> str:
        """The year of a file of one month or a whole year. For any other, the blank stays."""
        return str(self.title_month.year if self.title_month else self.whole_year or "")


def complete_text(text: str, facts: FormFacts, *, is_title: bool = False) -> str:
    """Return one cell's text with its labels completed.

    >>> facts = FormFacts("青山镇妇联", "2026年12月", "2027年1月4日", "周敏", date(2026, 12, 1))
    >>> complete_text("填报单位（盖章）：     统计月份：2026年10月", facts)
    '填报单位（盖章）：青山镇妇联     统计月份：2026年12月'
    >>> complete_text("填表人：李梅   填报日期：   年   月   日", facts)
    '填表人：李梅   填报日期：2027年1月4日'
    >>> complete_text("____年__月志愿服务月报表", facts, is_title=True)
    '2026年12月志愿服务月报表'
    """
    labels = list(_LABEL_WITH_COLON.finditer(text))
    # From the right, so that the earlier labels keep their positions.
    for label in reversed(labels):
        name = str(label.lastgroup)
        room = _find_room(name, text[label.end() :])
        if room is not None and getattr(facts, name):
            text = text[: label.end()] + getattr(facts, name) + text[label.end() + room :]
    if labels:
        return text
    if _ONLY_A_DATE.fullmatch(text):
        return facts.filled_on
    if facts.title_month and (is_title or _ONLY_A_MONTH.fullmatch(text.strip())):
        return _write_title_month(text, facts.title_month)
    return text


def _find_room(name: str, rest: str) -> int | None:
    """Return how many characters after a label its value replaces, or None if it has a value."""
    is_dated = name in ("month", "filled_on")
    match = (_DATE.match(rest) if is_dated else None) or _BLANK.match(rest)
    if not match or (is_dated and _RANGE_GOES_ON.match(rest, match.end())):
        return None
    return match.end()


def _write_title_month(title: str, month: date) -> str:
    def replace(match: re.Match[str]) -> str:
        return f"{month.year}年{month.month}月" if match["year"] else f"{month.month}月"

    return _TITLE_MONTH.sub(replace, title, count=1)


def complete_cells(texts: dict[int, str], facts: FormFacts, *, is_title: bool) -> dict[int, str]:
    """Return the changed texts of one row, by position.

    ``texts`` has the row's cells, but not those that a merge covers. A label without a colon has
    its value in the next cell. So has one with a colon, if that cell is filled already.
    """
    changed = {}
    positions = sorted(texts)
    for position, following in zip(positions, [*positions[1:], None], strict=True):
        text = texts[position]
        label = _BARE_LABEL.fullmatch(text.strip().rstrip(":："))
        has_colon = text.rstrip().endswith((":", "："))
        next_text = "" if following is None else texts[following]
        has_next_value = bool(next_text.strip()) and not re.search("[:：]", next_text)
        if label and following is not None and (has_next_value or not has_colon):
            name = str(label.lastgroup)
            is_blank = _find_room(name, next_text) == len(next_text.rstrip())
            if is_blank and getattr(facts, name):
                changed[following] = getattr(facts, name)
        elif position not in changed:
            changed[position] = complete_text(text, facts, is_title=is_title)
    return {position: text for position, text in changed.items() if text != texts[position]}


def complete_line(row: LabelRow, facts: FormFacts) -> str:
    """Return a row as the filled file has it, in one line."""
    return _join_cells(row.texts | complete_cells(row.texts, facts, is_title=row.is_title))


def _join_cells(texts: dict[int, str]) -> str:
    return " ".join(" ".join(texts[position] for position in sorted(texts)).split())


def list_empty_labels(rows: list[LabelRow], facts: FormFacts) -> list[str]:
    """Return the labels, such as 联系电话：, that have no value once the rows are completed."""
    lines = [complete_line(row, facts) for row in rows]
    labels = [label for line in lines for label in _EMPTY_LABEL.findall(line)]
    # 填表说明： introduces a note on the next line.
    return [label for label in dict.fromkeys(labels) if not _OTHER_DATE.search(label)]


def list_kept_periods(
    rows: list[LabelRow], facts: FormFacts, headings: Sequence[str] = ()
) -> list[str]:
    """Return the lines that, once completed, still name another time than the file's.

    A month's file may name its year only if the form also says somewhere that it is for a month.

    >>> facts = FormFacts("青山镇妇联", "2026年12月", "2027年1月4日", "周敏", date(2026, 12, 1))
    >>> for title in ("2026年10月报表", "2026年度月报表", "2026年度报表", "第三季度报表"):
    ...     list_kept_periods([LabelRow(1, {0: title}, is_title=True)], facts)
    []
    []
    ['2026年度报表']
    ['第三季度报表']
    """
    lines = {_join_cells(row.texts): complete_line(row, facts) for row in rows}
    lines = {typed: line for typed, line in lines.items() if not _OTHER_DATE.search(typed)}
    year = facts.whole_year
    if month := facts.title_month:
        form = " ".join([*lines.values(), *headings]).replace(facts.filled_on, "")
        if _MONTHLY.search(form) or "月份" in form or f"{month.month}月" in form:
            year = month.year
    return [typed for typed, line in lines.items() if names_other_period(line, facts, year)]


def names_other_period(text: str, facts: FormFacts, own_year: int | None) -> bool:
    """Check for a period other than the file's. The text may name ``own_year``, if there is one."""
    own = [facts.filled_on, facts.month]
    if month := facts.title_month:
        own += [f"{month.year}年{month.month}月", f"{month.month}月"]
    if own_year:
        own.append(str(own_year))
    rest = re.sub(rf"(?<![\d~至-])(?:{'|'.join(map(re.escape, own))})", "#", text)
    if facts.whole_year and _MONTHLY.search(rest):
        return True
    return bool(_PERIOD.search(rest) or (own_year is None and _ANNUAL.search(rest)))


def list_label_rows(texts: dict[int, dict[int, str]], layout: Layout) -> list[LabelRow]:
    """Return the rows above and below the table that have any text."""
    headings = {part for column in layout["columns"] for part in column["heading"].split(" / ")}
    rows = []
    for number, cells in sorted(texts.items()):
        written = {" ".join(text.split()) for text in cells.values()} - {""}
        if not written:
            continue
        if number < layout["heading_row"] and not written <= headings:
            is_title = len(written) == 1 and not re.search("[:：。]", "".join(written))
            rows.append(LabelRow(number, cells, is_title))
        elif layout["foot_row"] and number >= layout["foot_row"]:
            rows.append(LabelRow(number, cells, is_title=False))
    return rows


def read_label_rows(book: Book, sheet: Worksheet, layout: Layout) -> list[LabelRow]:
    """Return a sheet's rows above and below the table, without the cells that a merge covers."""
    merges = sheet.merges
    texts = {
        number: {position: _read_label(book, cell) for position, cell in cells.items()}
        for number, cells in sheet.cells.items()
    }
    rows = []
    for row in list_label_rows(texts, layout):
        covered = {
            position
            for merge in merges
            if merge.top <= row.number <= merge.bottom
            for position in range(merge.left + (merge.top == row.number), merge.right + 1)
        }
        # An empty cell may be missing from the file.
        positions = [position for position in range(max(row.texts) + 2) if position not in covered]
        visible = {position: row.texts.get(position, "") for position in positions}
        rows.append(row._replace(texts=visible))
    return rows


def complete_sheet(
    book: Book, sheet: Worksheet, layout: Layout, facts: FormFacts, writer: CellWriter
) -> None:
    """Complete the labels of a sheet that has not grown yet."""
    for row in read_label_rows(book, sheet, layout):
        for position, text in complete_cells(row.texts, facts, is_title=row.is_title).items():
            writer.write_as_typed(sheet.cell(row.number, position), text)


def _read_label(book: Book, cell: Element) -> str:
    is_number = has_child(cell, "v") and cell.get("t") != "s"
    return _NOT_TEXT if is_number or has_child(cell, "f") else book.read_text(cell)
