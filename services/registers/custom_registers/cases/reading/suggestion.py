"""Suggest a register's definition from an office's spreadsheet, for the user to confirm.

The largest table gives the title, the columns, and the way in which rows count: as an "amount" in
the year of their date (loans granted), or as a "stock" for as long as they exist (workshops). The
*owner* column names the organisation to which each row belongs.

The kind "number" is summed and "plain_number" is not. ``names_people`` marks personal data, and
limits the register to coordinators.
"""

import re
from collections.abc import Sequence
from datetime import date
from pathlib import PurePath
from typing import NamedTuple

from services.registers.custom_registers.cases.reading import vocabulary as words
from services.registers.custom_registers.cases.reading.columns import (
    ENDED_COLUMN,
    ID_COLUMN,
    OWNER_COLUMN,
)
from services.registers.custom_registers.cases.reading.dating import join_date_parts
from services.registers.custom_registers.cases.reading.findings import filled_cells, sample_texts
from services.registers.custom_registers.cases.reading.likeness import holds_names, mostly
from services.registers.custom_registers.cases.reading.lines import skip_form_lines
from services.registers.custom_registers.cases.reading.suggested_columns import (
    MAX_NAME_LENGTH,
    name_of,
    suggest_column,
)
from services.registers.custom_registers.domain.definitions import (
    MAX_COLUMNS,
    RegisterColumn,
    is_about_people,
    is_id_heading,
)
from shared.fields import Words
from shared.imports.captions import stated_year
from shared.imports.choices import Choices
from shared.imports.columns import has_text
from shared.imports.headings import HeadingIndex, is_serial_heading, normalise_heading
from shared.imports.layout import Heading, Layout
from shared.imports.masking import mask_ids, mask_numbers
from shared.imports.organisations import KnownPlaces
from shared.imports.place_names import name_key
from shared.imports.reading.cells import remove_merged_copies
from shared.imports.reading.lines import LineSorter
from shared.imports.reading.tables import find_tables
from shared.imports.units import unit_captions
from shared.parsing.amounts import is_money
from shared.parsing.date_forms import HALF_YEAR, LONE_MONTH, QUARTER
from shared.parsing.date_words import YEAR
from shared.parsing.identity_numbers import has_identity_number
from shared.parsing.personal_numbers import has_mobile_number
from shared.people.names import is_full_name
from shared.spreadsheets import NotATable, Sheet, iter_sheets
from shared.spreadsheets.sheets import MAX_ROWS, too_long

# A common heading, which shows where a table's header is: 序号 or 贷款金额, but not 王芳.
_USUAL_HEADING = re.compile(
    r"[^\d:，。]{0,10}(?:序号|姓名|名称|日期|时间|金额|[人户]数|数量|备注|电话|类[别型]|地[点址]|负责人"
    r"|所在村|面积|内容|主题|name|date|amount)"
)
_BUILT_IN = HeadingIndex((ENDED_COLUMN, ID_COLUMN))
_OWNER = HeadingIndex((OWNER_COLUMN,))
_ACCOUNT = re.compile("[卡账帐]号|银行卡|一卡通")
# The date from which something exists: 成立时间 or 挂牌日期, but not 发放日期.
_BEGINNING = re.compile("成立|创[建办]|建[立校成]|注册|挂牌|入库|[认评]定|命名|授牌")
# A name that suggests events, which count in their year: 慰问名单 or 培训台账, but not 基地名录.
_EVENTS = re.compile("发放|[救资补]助|培训|捐|贷|慰问|活动|讲座|宣讲|调研|筛查|走访")
# The word in which rows are counted, by a pattern in the title. The first match wins.
_ROW_UNITS = {
    "贷|捐|资金": "笔",
    "庭院|家庭(?!教育)": "户",
    "学校": "所",
    "基地|工坊|组织|企业|合作社|驿站|之家": "家",
}
_EVENT_UNITS = {"培训": "期", "活动|讲座|宣讲": "场"}
_PREVIEW_ROWS = 3
_MAX_SHOWN_LENGTH = 30

# The reasons, shown to the user, for which a sheet's column is left out of the register.
_SERIAL = ("只是行号", "only numbers the rows")
_HAS_OWNER = ("作为每条记录的所属组织", "becomes each row's organisation")
_HAS_PLACE = ("从所属组织即可知道", "known from each row's organisation")
_HAS_BUILT_IN = ("系统会自动生成", "added to each row automatically")
_SECRET = ("台账不加密，不登记身份证号和账号", "ID and account numbers are not kept unencrypted")
_SIGNED = ("签字栏", "for signatures")
_HIDDEN = ("在表格中被隐藏", "hidden in the sheet")
_IN_DATE = ("并入日期", "part of the date")
_IN_AMOUNT = ("用于换算金额", "converts the amount beside it")
_TOO_MANY = (f"每本台账最多{MAX_COLUMNS}列", f"a register has at most {MAX_COLUMNS} columns")


class SuggestedColumn(NamedTuple):
    column: RegisterColumn
    source: str
    """The letter of the sheet's column, or "" for a date that the title gives."""
    samples: list[str]


class LeftOut(NamedTuple):
    heading: str
    reason: Words


class Suggestion(NamedTuple):
    title: str
    unit: str
    counting: str
    names_people: bool
    columns: list[SuggestedColumn]
    left_out: list[LeftOut]
    row_count: int
    headings: Sequence[Heading]
    """The headings of the table that was read."""
    owner: str
    """The letter of the column that names each row's organisation, if there is one."""


def suggest_register(file: tuple[str, bytes], places: KnownPlaces, today: date) -> Suggestion:
    """Read the file's largest table. Raises NotATable, TableTooLarge."""
    layouts = _find_tables(file)
    layout = layouts[0]
    join_date_parts(layout)
    owner = _find_owner(layout, places)
    reasons = {heading: _why_left_out(layout, heading, owner) for heading in layout.headings}
    kept = [item for item in layout.headings if not reasons[item]]
    kept = [item for item in kept if item.parts or layout.sample(item)]
    reasons |= dict.fromkeys(kept[MAX_COLUMNS:], _TOO_MANY)
    columns = _suggest_columns(layout, kept[:MAX_COLUMNS])
    if not columns:
        zh = "没有找到可作为台账列的表头"
        raise NotATable(name=file[0], zh=zh, en="it has no headings to keep", field="file")
    title = _suggest_title(layout, file[0], places)
    has_names = _put_names_first(layout, columns)
    counting = _choose_counting(layout, title, columns, today)
    texts = (text for heading in kept for text in sample_texts(layout, heading))
    names_people = has_names or any(map(has_mobile_number, texts))
    names_people |= any(holds_names(sample_texts(layout, heading)) for heading in kept)
    return Suggestion(
        title,
        _suggest_row_unit(title, counting, has_names=has_names),
        counting,
        names_people or any(is_about_people(item.column) for item in columns),
        columns,
        [LeftOut(heading.label, reason) for heading, reason in reasons.items() if reason],
        sum(map(_count_records, layouts)),
        layout.headings,
        owner.letter if owner else "",
    )


def _count_records(layout: Layout) -> int:
    """Count the lines that have more than a serial number."""
    headings = [heading for heading in layout.headings if not is_serial_heading(heading.name)]
    return sum(any(has_text(item.text_in(line)) for item in headings) for line in layout.data)


def _find_tables(file: tuple[str, bytes]) -> list[Layout]:
    """Return the largest table, and then the others that have its headings."""
    layouts: list[Layout] = []
    for sheet in iter_sheets(*file):
        layouts += _list_tables(sheet)
        if sum(len(item.data) for item in layouts) > MAX_ROWS:
            raise too_long(MAX_ROWS)
    layout = max(layouts, key=lambda item: len(item.data) * len(item.headings), default=None)
    if layout is None or not _has_header(layout):
        raise NotATable(name=file[0], zh="没有找到表头", en="it has no header", field="file")
    parts = [heading.parts for heading in layout.headings]
    alike = (item for item in layouts if [heading.parts for heading in item.headings] == parts)
    return [layout, *(item for item in alike if item is not layout)]


def _list_tables(sheet: Sheet) -> list[Layout]:
    if not sheet.lines:
        return []
    remove_merged_copies(sheet)
    layouts = [*find_tables(sheet, "", Choices(), _as_usual_heading, set())]
    for layout in layouts:
        # No fields exist yet. Mark every column as used while records are told from totals.
        layout.fields = {heading.name: heading.name for heading in layout.headings}
        LineSorter(layout, ()).run()
        layout.fields = {}
        skip_form_lines(layout)
    return layouts


def _as_usual_heading(text: str) -> str | None:
    subject = "" if re.match(r"[^(（]*[:：]", text) else words.subject_of(text)
    return subject if _USUAL_HEADING.fullmatch(subject) else None


def _has_header(layout: Layout) -> bool:
    """Check that the first line is no record, which would put people's data into column names."""
    texts = [part for heading in layout.headings for part in heading.parts[-1:]]
    is_value = [bool(re.fullmatch(r"[\d\s./年月日xX-]+", t)) and len(t) > 3 for t in texts]
    has_secrets = any(mask_numbers(text) != text for text in texts)
    is_known = any(map(_as_usual_heading, texts))
    return bool(texts) and not has_secrets and (is_known or not any(is_value))


def _find_owner(layout: Layout, places: KnownPlaces) -> Heading | None:
    """Return the column of villages or towns, if most of them are the office's organisations."""
    candidates = []
    for heading in layout.headings:
        texts = [*{*sample_texts(layout, heading)}]
        key = name_key(heading.name)
        match = _OWNER.find(heading.name)
        is_exact = match and match.is_own_name
        is_town = bool(words.TOWN.fullmatch(key))
        names_place = match or words.VILLAGE.fullmatch(key) or is_town
        may_name_place = names_place or key in ("单位", "组织", "妇联")
        is_certain = is_exact or (names_place and not texts)
        if is_certain or (may_name_place and mostly(texts, places.matches)):
            # Prefer the owner column's exact name, then anything but towns, then the leftmost.
            candidates.append((not is_exact, is_town, heading.position, heading))
    return min(candidates)[-1] if candidates else None


def _why_left_out(layout: Layout, heading: Heading, owner: Heading | None) -> Words | None:
    """Return the first reason to leave a column out, or None to keep it."""
    name = heading.name
    texts = sample_texts(layout, heading)
    is_counted = all(re.fullmatch(r"[1-9]\d{0,3}", text) for text in texts) or "序" in name
    has_month = any(item.parts[-1:] in (("月",), ("月份",)) for item in layout.headings)
    reasons = (
        (heading == owner, _HAS_OWNER),
        (is_serial_heading(name) and is_counted, _SERIAL),
        (owner and words.TOWN.fullmatch(name_key(name)), _HAS_PLACE),
        (_BUILT_IN.find(name) or normalise_heading(name) == "belongsto", _HAS_BUILT_IN),
        (is_id_heading(heading.label) or _ACCOUNT.search(heading.label), _SECRET),
        (mostly(texts, lambda text: has_identity_number(text) or mask_ids(text) != text), _SECRET),
        (re.search("签[名字收章]|手印", name) and not texts, _SIGNED),
        (heading.position in layout.hidden_columns, _HIDDEN),
        # ``is_money`` matches units such as 万元, not amounts.
        (mostly(texts, is_money), _IN_AMOUNT),
        (has_month and heading.parts[-1:] in (("年",), ("日",)), _IN_DATE),
    )
    return next((reason for applies, reason in reasons if applies), None)


def _suggest_columns(layout: Layout, headings: Sequence[Heading]) -> list[SuggestedColumn]:
    captions = unit_captions([layout.sheet_name, *layout.titles, *layout.notes])
    short_names = [name_of(heading, with_group=False) for heading in headings]
    taken: set[str] = set()
    columns: list[SuggestedColumn] = []
    for heading, short in zip(headings, short_names, strict=True):
        name = name_of(heading, with_group=short_names.count(short) > 1)
        name = "日期" if heading.parts[-1:] == ("月",) else name
        if normalise_heading(name) in taken:
            name = f"{name[: MAX_NAME_LENGTH - len(heading.letter) - 1]} {heading.letter}"
        taken.add(normalise_heading(name))
        column = suggest_column(name, heading, sample_texts(layout, heading), captions)
        if column["choices"]:  # an option may first appear after the sample
            texts = [text for _, text in filled_cells(layout, heading)]
            column = suggest_column(name, heading, texts, captions)
        # A column named only 合计 takes the unit of the column before it.
        before = columns[-1].column if columns else column
        if words.TOTAL.fullmatch(name) and column["kind"] == "plain_number" and before["unit"]:
            column |= {"kind": "number", "unit": before["unit"]}
        shown = (heading.text_in(line) for line in layout.data[:_PREVIEW_ROWS])
        samples = [mask_numbers(text)[:_MAX_SHOWN_LENGTH] for text in shown]
        columns.append(SuggestedColumn(column, heading.letter, samples))
    return columns


def _cells_of(layout: Layout, item: SuggestedColumn) -> list[str]:
    heading = next(heading for heading in layout.headings if heading.letter == item.source)
    return [text for _, text in filled_cells(layout, heading)]


def _put_names_first(layout: Layout, columns: list[SuggestedColumn]) -> bool:
    """Make the column that names the rows the first of text. Return whether it holds people.

    Reorders ``columns`` in place. A register names its rows by 姓名, or else its first text column.
    """

    def is_naming(item: SuggestedColumn) -> bool:
        subject = words.subject_of(item.column["name"])
        is_place = words.VILLAGE.fullmatch(subject) or words.TOWN.fullmatch(subject)
        return not is_place and words.meaning_of_text(subject) in ("topic", "person", "donor")

    texts = [item for item in columns if item.column["kind"] == "text"]
    if not (naming := next(filter(is_naming, texts), None)):
        return any(mostly(_cells_of(layout, item), is_full_name) for item in texts[:1])
    first = columns.index(texts[0])
    columns.remove(naming)
    columns.insert(first, naming)
    return mostly(_cells_of(layout, naming), is_full_name)


def _choose_counting(
    layout: Layout, title: str, columns: list[SuggestedColumn], today: date
) -> str:
    """Choose the date by which rows count, and whether they count by year or while they exist.

    Edits ``columns`` in place: one becomes the "counting_date", or such a column is added. Dates
    with future years, or with a qualifier such as 出生 or 到期, are ruled out. Planned dates and
    bare years are used only if there is nothing better.
    """

    def rank(item: SuggestedColumn) -> tuple[bool, bool]:
        name = item.column["name"]
        return bool(words.find_all(words.QUALIFIERS, name)), bool(re.search("年[份度]", name))

    def is_past(item: SuggestedColumn) -> bool:
        years = re.findall(rf"{YEAR}(?!\d)", " ".join(_cells_of(layout, item)))
        is_other = words.find_all(words.QUALIFIERS, item.column["name"]) - {"planned"}
        return not is_other and all(int(year) <= today.year for year in years)

    dates = [item for item in columns if item.column["kind"] == "date" and is_past(item)]
    if dates:
        column = min(dates, key=rank).column
        column["kind"] = "counting_date"
        is_lasting = _BEGINNING.search(column["name"]) or re.search("名[录册单]$", title)
        return "stock" if is_lasting and not _EVENTS.search(column["name"] + title) else "amount"
    # A list of events with a year in its title, but no dates, gets an added column 日期.
    has_year = any(map(stated_year, (layout.sheet_name, *layout.titles)))
    is_free = len(columns) < MAX_COLUMNS and all(item.column["name"] != "日期" for item in columns)
    if not (has_year and is_free and _EVENTS.search(title)):
        return "stock"
    column = columns[0].column | {
        "name": "日期",
        "kind": "counting_date",
        "unit": "",
        "choices": [],
    }
    columns.append(SuggestedColumn(column, "", [""] * len(columns[0].samples)))
    return "amount"


def _suggest_title(layout: Layout, file_name: str, places: KnownPlaces) -> str:
    """Return a name that outlasts the year: 小额贷款台账 for 青山镇2025年度小额贷款台账."""
    # Leave out captions such as 单位：万元 and 填报单位：青山镇, but not 附件2：….
    titles = (
        text
        for text in layout.titles
        if not re.search("[:：]", text[4:]) and text[2:3] not in ":："
    )
    sheet_name = (
        "" if re.fullmatch(r"(?i:sheet)\d*|工作表\d*", layout.sheet_name) else layout.sheet_name
    )
    for text in (*sorted(titles, key=len, reverse=True), sheet_name, PurePath(file_name).stem):
        title = _clean_title(text)
        # Remove the longest name of a known place from the start.
        ends = (at for at in range(min(len(title) - 2, 20), 1, -1) if places.matches(title[:at]))
        title = title[next(ends, 0) :]
        if len(title) > 1:
            return mask_numbers(title)[:MAX_NAME_LENGTH]
    return ""


def _clean_title(text: str) -> str:
    """Remove an annex number, bracketed remarks, the period, and spaces beside Chinese text.

    >>> _clean_title("附件2：2025年度 小额贷款台账（汇总）")
    '小额贷款台账'
    """
    text = re.sub(r"^附[件表] ?[\d一二三四五六七八九十-]*[:：]?|[(（][^()（）]*[)）]", "", text)
    text = re.sub(f"{YEAR}(?:年度?)?(?:{LONE_MONTH})?|{QUARTER}|{HALF_YEAR}", "", text)
    return re.sub(r"(?<=[^\x00-\x7f])\s+|\s+(?=[^\x00-\x7f])", "", text).strip(" -_—")


def _suggest_row_unit(title: str, counting: str, *, has_names: bool) -> str:
    """Return the word in which rows are counted. A list of trainees counts people, not courses.

    >>> _suggest_row_unit("培训台账", "amount", has_names=False)
    '期'
    >>> _suggest_row_unit("培训台账", "amount", has_names=True)
    '人次'
    """
    units = _ROW_UNITS if has_names or counting == "stock" else _EVENT_UNITS | _ROW_UNITS
    named = (unit for pattern, unit in units.items() if re.search(pattern, title))
    if has_names:
        return next(named, "人次" if counting == "amount" else "人")
    return next(named, "项")
