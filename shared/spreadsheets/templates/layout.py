"""Locate the table in an uploaded spreadsheet template, so that it can be filled with rows."""

import re
from collections.abc import Callable, Mapping, Sequence, Set
from dataclasses import dataclass, field
from typing import NamedTuple, NotRequired, TypedDict

from shared.parsing.identity_numbers import has_identity_number
from shared.parsing.personal_numbers import replace_mobile_numbers
from shared.spreadsheets.sheets import Merge
from shared.spreadsheets.templates.errors import MAX_TEMPLATE_COLUMNS, TemplateUnusable, unusable
from shared.spreadsheets.templates.references import format_area

_SEARCHED_ROWS = 30
_MIN_KNOWN_HEADINGS = 2
_MIN_NOTE_LENGTH = 8
_TOTAL = re.compile(r"(?:[合总小共]\s*计|汇\s*总|(?:sub|grand )?totals?\b)", re.I)
# A signature or note in the foot: 填表人 (filled in by), 盖章 (seal), "注：…", but not 注册日期.
# A line of counts, such as "共 __ 人次", closes the table too.
_CLOSING = re.compile(
    r"(?:填[表报写]|制表|负责|审[核批]|经办|联系)(?:人|单位|日期|时间|电话|意见)"
    r"|^(?:本[月期页表次]|以上)?(?:共有?|累计|其中)(?:服务|志愿者|参[加与])?(?:[\s_＿\d:：]|$)"
    r"|盖\s*章|签\s*[字名章]"
    r"|^(?:备\s*注|注|注意事项|(?:填[表写报])?说\s*明)\s*(?:[:：\d]|$)"
    r"|^(?:notes?|sign\w+|\w+ by)\b",
    re.I,
)
# A hint under a heading: 必填 (required), 请选择 (please choose).
INSTRUCTION = re.compile(
    r"[必选]填|填写|请[填输选勿]|格式|不超过|下拉|required|optional"
    r"|单位\s*[:：为]?\s*[\d.半]*个?(?:小时|分钟)|为单位|整数|位小数|yyyy|hh:mm",
    re.I,
)
# Another system's name for a column: idCard, birth_date.
_FIELD_KEY = re.compile(r"[a-z][A-Za-z_]+")
# The start of an example: "例：张三", "（示例）", but not 例会 (regular meeting).
_EXAMPLE_MARK = re.compile(r"[(（]?(?:[示样范举]?例如?|如|e\.g\.|example)\s*[:：)）]", re.I)
_EXAMPLE_WORD = re.compile("[示样范]例|example|sample", re.I)
_MADE_UP_NAME = re.compile("(?:张三|李四|王五|赵六)$|.?(?:某|[×Xx*]{2})")
# The running number of an empty row: "1", "2、", "……".
_COUNTER = re.compile(r"[\d.…、]*")
# Room to write in: "____", "（  ）", "年  月", "活动   场", or a cell with only the unit.
_BLANK = re.compile(
    r"[_＿]{2}|[(（]\s+[)）]|年\s*月|\s[场人次名个]|^(?:人次|[场人次名个])\W*$|^[-—/]+$"
)
# What a line of counts asks for: 人数 (people), 平均时长（小时） (average hours).
_COUNT_LABEL = re.compile(r"\D{0,8}(?:[人次场天]数|[人场]次|时[长数])(?:[(（]\D{1,4}[)）])?")
# A short text may be a name, unless it has the words of a line of counts.
_POSSIBLE_NAME = re.compile(
    r"(?!.*(?:活动|开展|服务|志愿|群众|参[加与]|人[次数]|时长|小时|其中))[^\W\d][\w\s·.]{1,30}"
)


Cells = Mapping[int, str]
"""A row's texts by column index."""


class TableColumn(TypedDict):
    position: int  # from 0
    heading: str  # the lines of a heading of several rows are joined by " / "
    has_formula: bool
    example: NotRequired[str]  # from the first removed row, by ``Vocabulary.reduce_example``


class Layout(TypedDict):
    """The place of the table in a blank. Rows are numbered as in Excel."""

    sheet: str  # empty in a CSV file
    heading_row: int  # the last one
    first_row: int
    foot_row: int | None
    total_row: int | None
    last_position: int
    columns: list[TableColumn]
    unmarked_rows: NotRequired[list[int]]  # removed, although nothing calls them examples
    kept_rows: NotRequired[list[int]]  # examples above ``first_row`` that must not be deleted


class Vocabulary(NamedTuple):
    """Tests for the headings that the caller expects, and for those that identify a person."""

    is_known: Callable[[str], bool]
    is_personal: Callable[[str], bool]
    reduce_example: Callable[[str, str], str]
    """From a heading and its example, the part that shows a unit or format but no person."""


@dataclass(frozen=True)
class SheetText:
    """A sheet's typed texts by row. Formulas have none, and a merged range has one."""

    name: str
    rows: Mapping[int, Cells]
    merges: Sequence[Merge] = ()
    sum_rows: Set[int] = field(default_factory=frozenset)  # rows with a formula over those above

    def merges_in(self, row: int) -> list[Merge]:
        return [merge for merge in self.merges if merge.top <= row <= merge.bottom]


class Table(NamedTuple):
    """A layout with the body's rows that have more than a running number."""

    layout: Layout
    example_rows: list[int]


def find_heading_row(sheet: SheetText, vocabulary: Vocabulary) -> int | None:
    """Return the first of the top rows with the most known headings, if it has two."""
    counts = {
        number: _count_known(cells, vocabulary)
        for number, cells in sorted(sheet.rows.items())
        if number <= _SEARCHED_ROWS
    }
    for number in list(counts):
        if counts.get(number - 1, 0) >= _MIN_KNOWN_HEADINGS and is_instruction(sheet.rows[number]):
            counts[number] = 0  # field keys under the headings
    best = max(counts, key=lambda number: counts[number], default=None)
    return best if best and counts[best] >= _MIN_KNOWN_HEADINGS else None


def find_table(sheet: SheetText, heading_row: int, vocabulary: Vocabulary) -> Table:
    """Describe the table that has headings in this row. Raises TemplateUnusable."""
    heading_rows = _extend_headings(sheet, heading_row, vocabulary)
    columns, span = _read_columns(sheet, heading_rows, vocabulary)
    first_row, rows = _read_below_headings(sheet, heading_rows.stop, span)
    personal = {
        column["position"] for column in columns if vocabulary.is_personal(column["heading"])
    }
    foot_row = _find_foot(sheet, rows, first_row, personal)
    foot_row = _check_merges(sheet, columns, span, first_row, foot_row, rows)
    foot = {number: cells for number, cells in rows.items() if foot_row and number >= foot_row}
    _check_foot(sheet, foot, personal, vocabulary)
    layout = Layout(
        sheet=sheet.name,
        heading_row=heading_rows[-1],
        first_row=first_row,
        foot_row=foot_row,
        total_row=next((number for number, cells in foot.items() if _is_total(cells)), None),
        last_position=span[-1],
        columns=columns,
    )
    examples = [
        number
        for number, cells in rows.items()
        if number not in foot and not _is_only_numbered(cells)
    ]
    first_example = rows[examples[0]] if examples else {}
    for column in columns:
        text = replace_mobile_numbers(first_example.get(column["position"], ""), "")
        if example := vocabulary.reduce_example(column["heading"], text):
            column["example"] = example[:200]
    if unmarked := _list_unmarked(sheet, examples):
        layout["unmarked_rows"] = unmarked
    return Table(layout, examples)


def _list_unmarked(sheet: SheetText, filled_rows: list[int]) -> list[int]:
    """Return the rows that may be real entries. A note about an example means the first row."""
    texts = (text for cells in sheet.rows.values() for text in cells.values())
    candidates = filled_rows[1:] if any(map(_EXAMPLE_WORD.search, texts)) else filled_rows
    return [row for row in candidates if not any(map(_shows_example, sheet.rows[row].values()))]


def _shows_example(text: str) -> bool:
    return bool(
        _EXAMPLE_MARK.match(text) or _EXAMPLE_WORD.search(text) or _MADE_UP_NAME.match(text)
    )


def table_span(layout: Layout) -> range:
    """Return the positions of the table's columns."""
    return range(layout["columns"][0]["position"], layout["last_position"] + 1)


def _read_below_headings(sheet: SheetText, start: int, span: range) -> tuple[int, dict[int, Cells]]:
    """Return the body's first row, and the texts in the table's columns from that row on."""
    rows: dict[int, Cells] = {}
    for number, cells in sorted(sheet.rows.items()):
        if inside := {at: text for at, text in cells.items() if at in span}:
            rows[number] = inside
    # Skip the instructions, each of which may be merged over several rows.
    first_row = start
    while first_row in rows and is_instruction(rows[first_row]):
        merges = (merge for merge in sheet.merges_in(first_row) if merge.left in span)
        first_row = max((merge.bottom for merge in merges), default=first_row) + 1
    return first_row, {number: cells for number, cells in rows.items() if number >= first_row}


def _is_only_numbered(cells: Cells) -> bool:
    """Check for a row that is empty apart from its running number.

    >>> _is_only_numbered({0: "3"}), _is_only_numbered({0: "3", 1: "张三"})
    (True, False)
    """
    return len(cells) == 1 and bool(_COUNTER.fullmatch(cells[min(cells)]))


def _count_known(cells: Cells, vocabulary: Vocabulary) -> int:
    return len({text for text in cells.values() if vocabulary.is_known(text)})


def _extend_headings(sheet: SheetText, row: int, vocabulary: Vocabulary) -> range:
    """Add the rows that a heading is merged with, and unmerged rows of further headings."""
    cells = sheet.rows.get(row, {})
    known = [at for at, text in cells.items() if vocabulary.is_known(text)] or list(cells) or [0]
    merges = [
        merge
        for merge in sheet.merges_in(row)
        if merge.left <= max(known)  # not a tall note beside the table
    ]
    top = min((merge.top for merge in merges), default=row)
    bottom = max((merge.bottom for merge in merges), default=row)
    if top == row and _has_headings_above(sheet, row, vocabulary):
        top -= 1
    if bottom == row and _has_headings_below(sheet, row, merges, vocabulary):
        bottom += 1
    return range(top, bottom + 1)


def _has_headings_above(sheet: SheetText, row: int, vocabulary: Vocabulary) -> bool:
    """Check whether the row above has a known heading for a column that is empty in this row."""
    cells = sheet.rows.get(row, {})
    above = sheet.rows.get(row - 1, {})
    is_form_line = any(re.search("[:：]", text) for text in above.values())  # 填报单位：
    fills_gap = any(at not in cells and vocabulary.is_known(text) for at, text in above.items())
    return len(above) > 1 and fills_gap and not is_form_line


def _has_headings_below(
    sheet: SheetText, row: int, merges: Sequence[Merge], vocabulary: Vocabulary
) -> bool:
    """Check whether the row below divides merged headings, or has known headings of its own."""
    below = sheet.rows.get(row + 1, {})
    groups = [merge for merge in merges if merge.right > merge.left]
    under_groups = {at for merge in groups for at in below if merge.left <= at <= merge.right}
    # 联系方式 (contact) is merged over 手机 and 邮箱, and the rest of the lower row is empty.
    if len(under_groups) == len(below) and len(below) > len(groups):
        return True
    return _count_known(below, vocabulary) >= _MIN_KNOWN_HEADINGS and not is_instruction(below)


def _read_columns(
    sheet: SheetText, heading_rows: range, vocabulary: Vocabulary
) -> tuple[list[TableColumn], range]:
    """Return the columns, and the positions that they cover with their merged neighbours."""
    parts: dict[int, list[str]] = {}
    starts: set[int] = set()
    for number in heading_rows:
        widths = {merge.left: merge.right for merge in sheet.merges_in(number)}
        for at, text in sheet.rows.get(number, {}).items():
            starts.add(at)
            for covered in range(at, min(widths.get(at, at), at + MAX_TEMPLATE_COLUMNS) + 1):
                parts.setdefault(covered, []).append(" ".join(text.split()))
    headings = {at: " / ".join(parts[at]) for at in sorted(starts)}
    known = [at for at, heading in headings.items() if vocabulary.is_known(heading)]
    last = max(known or headings, default=0)
    while last + 1 in parts:  # text beyond an empty column is a note or a list of choices
        last += 1
    columns = [
        TableColumn(position=at, heading=heading[:200], has_formula=False)
        for at, heading in headings.items()
        if at <= last
    ]
    if not 1 < len(columns) <= MAX_TEMPLATE_COLUMNS:
        raise _unusable_sheet(
            sheet,
            f"第 {heading_rows[-1]} 行有 {len(columns)} 个列标题，"
            f"应为 2 至 {MAX_TEMPLATE_COLUMNS} 个",
            f"row {heading_rows[-1]} must have 2 to {MAX_TEMPLATE_COLUMNS} headings, "
            f"and has {len(columns)}",
        )
    if any(map(_is_contact, headings.values())):
        raise _unusable_sheet(
            sheet,
            f"第 {heading_rows[-1]} 行是人员信息，不是列标题",
            f"row {heading_rows[-1]} holds a person's details, not headings",
        )
    return columns, range(columns[0]["position"], last + 1)


def _is_contact(text: str) -> bool:
    """Check for a cell of nothing but an ID or mobile number."""
    return replace_mobile_numbers(text, "") == "" or (
        text[0].isdigit() and has_identity_number(text)
    )


def is_instruction(cells: Cells) -> bool:
    """Check for a row of hints such as 必填, of field keys such as idCard, or of one note."""
    texts = list(cells.values())
    if any(map(_is_contact, texts)) or any(map(_EXAMPLE_MARK.match, texts)):
        return False
    if len(texts) == 1:
        return bool(INSTRUCTION.search(texts[0])) or "说明" in texts[0] or texts[0][0] == "注"
    hints = sum(bool(INSTRUCTION.search(text)) for text in texts)
    return 2 * hints >= len(texts) or all(map(_FIELD_KEY.fullmatch, texts))


def _is_total(cells: Cells) -> bool:
    return bool(_TOTAL.match(cells[min(cells)]))


def _find_foot(
    sheet: SheetText, rows: Mapping[int, Cells], first_row: int, personal: Set[int]
) -> int | None:
    """Return the first row with a total, a signature or a long note, if any.

    ``personal`` are the columns that identify a person. A long lone text there is a name unless it
    has punctuation. The difference matters: the body is erased, but the foot is stored.
    """

    def is_foot(cells: Cells) -> bool:
        text = cells[min(cells)]
        if _is_contact(text) or _EXAMPLE_MARK.match(text):
            return False
        is_name = min(cells) in personal and not re.search("[:：。，]", text)
        is_note = len(cells) == 1 and len(text) >= _MIN_NOTE_LENGTH and not is_name
        return is_note or _is_total(cells) or bool(_CLOSING.search(text))

    candidates = [number for number, cells in rows.items() if is_foot(cells)]
    candidates += [number for number in sheet.sum_rows if number > first_row]
    foot_row = min(candidates, default=None)
    if foot_row == first_row:
        raise _unusable_sheet(
            sheet,
            f"列标题和第 {foot_row} 行之间没有空行。请插入一个空行后再上传",
            f"there is no empty row between the headings and row {foot_row}. Insert one",
        )
    return foot_row


def _check_merges(
    sheet: SheetText,
    columns: Sequence[TableColumn],
    span: range,
    first_row: int,
    foot_row: int | None,
    rows: Mapping[int, Cells],
) -> int | None:
    """Refuse merged cells that would hide a value. Below the last example they begin the foot.

    Return the foot's first row, which may thus move up. A merge within one row that covers no other
    column's start is allowed, as under a heading of the same width.
    """
    for merge in sorted(sheet.merges):
        is_in_body = merge.bottom >= first_row and (not foot_row or merge.top < foot_row)
        if not is_in_body or merge.left > span[-1] or merge.right < span[0]:
            continue
        hides_column = any(merge.left < column["position"] <= merge.right for column in columns)
        if not hides_column and merge.top == merge.bottom:
            continue
        is_last = not any(merge.top < number < (foot_row or number + 1) for number in rows)
        if merge.top > first_row and is_last and hides_column and len(rows.get(merge.top, ())) < 2:
            return merge.top
        raise _unusable_sheet(
            sheet,
            f"填写区有合并单元格（{format_area(merge)}）。请取消合并后再上传",
            f"the cells {format_area(merge)} are merged where the rows go. Unmerge them",
        )
    return foot_row


def _check_foot(
    sheet: SheetText, foot: Mapping[int, Cells], personal: Set[int], vocabulary: Vocabulary
) -> None:
    """Refuse a second table or further people below the foot's first row."""
    for number, cells in foot.items():
        texts = list(cells.values())
        is_label = any(_CLOSING.search(text) or re.search("[:：]", text) for text in texts)
        is_label = _is_total(cells) or (is_label and not any(map(_EXAMPLE_MARK.match, texts)))
        is_record = len(cells) > 1 and not personal.isdisjoint(cells)
        is_label = is_label or _is_line_of_blanks(cells, personal)
        if not is_label and (is_record or _count_known(cells, vocabulary) >= _MIN_KNOWN_HEADINGS):
            raise _unusable_sheet(
                sheet,
                f"合计或说明下面的第 {number} 行还有表格或人员。请删除后再上传",
                f"row {number}, below the total or the notes, holds another table or a person. "
                "Delete it",
            )


def _is_line_of_blanks(cells: Cells, personal: Set[int]) -> bool:
    """Check for a line to complete by hand, such as 活动 | ____场, which names nobody.

    The room to write in may be the empty cell after each label, as in 人数 | | 平均时长 |.
    """
    texts = cells.values()
    names = (text for at, text in cells.items() if at in personal and not _BLANK.search(text))
    is_person = any(map(_is_contact, texts)) or any(map(_POSSIBLE_NAME.fullmatch, names))
    are_labels = all(
        _COUNT_LABEL.fullmatch(text) and at + 1 not in cells for at, text in cells.items()
    )
    return (are_labels or any(map(_BLANK.search, texts))) and not is_person


def _unusable_sheet(sheet: SheetText, zh: str, en: str) -> TemplateUnusable:
    if not sheet.name:
        return unusable(zh, en)
    return unusable(f"工作表“{sheet.name}”中，{zh}", f"in the sheet “{sheet.name}”, {en}")
