"""Suggest a register's definition from an office's spreadsheet, for the user to confirm.

The largest table gives the title, the columns, and the way in which rows count. A column of the
kind "number" is summed, and a "plain_number" is not.
"""

import re
from collections.abc import Sequence
from datetime import date
from typing import NamedTuple

from services.registers.records.custom_registers.cases.reading import vocabulary as words
from services.registers.records.custom_registers.cases.reading.amounts import UNIT_HEADING
from services.registers.records.custom_registers.cases.reading.cell_kinds import holds_names, mostly
from services.registers.records.custom_registers.cases.reading.columns import (
    ENDED_COLUMN,
    ID_COLUMN,
    OWNER_COLUMN,
)
from services.registers.records.custom_registers.cases.reading.dating import join_date_parts
from services.registers.records.custom_registers.cases.reading.findings import (
    filled_cells,
    sample_texts,
)
from services.registers.records.custom_registers.cases.reading.largest_table import (
    find_largest_tables,
)
from services.registers.records.custom_registers.cases.reading.suggested_columns import (
    MAX_NAME_LENGTH,
    name_of,
    suggest_column,
)
from services.registers.records.custom_registers.cases.reading.suggested_title import (
    suggest_row_unit,
    suggest_title,
)
from services.registers.records.custom_registers.domain.definitions import (
    MAX_COLUMNS,
    RegisterColumn,
    is_about_people,
    is_id_heading,
)
from shared.fields import Words
from shared.imports.captions import stated_year
from shared.imports.columns import has_text
from shared.imports.headings import HeadingIndex, is_serial_heading, normalise_heading
from shared.imports.layout import Heading, Layout
from shared.imports.masking import mask_ids, mask_numbers
from shared.imports.organisations import KnownPlaces
from shared.imports.place_names import name_key
from shared.imports.units import unit_captions
from shared.parsing.amounts import is_money
from shared.parsing.date_words import YEAR
from shared.parsing.identity_numbers import has_identity_number
from shared.parsing.personal_numbers import has_mobile_number
from shared.people.names import is_full_name
from shared.spreadsheets import NotATable

_BUILT_IN = HeadingIndex((ENDED_COLUMN, ID_COLUMN))
_OWNER = HeadingIndex((OWNER_COLUMN,))
_ACCOUNT = re.compile("[卡账帐]号|银行卡|一卡通")
# The date from which something exists: 成立时间 or 挂牌日期, but not 发放日期.
_BEGINNING = re.compile("成立|创[建办]|建[立校成]|注册|挂牌|入库|[认评]定|命名|授牌")
# A name that suggests events, which count in their year: 慰问名单 or 培训台账, but not 基地名录.
_EVENTS = re.compile("发放|[救资补]助|培训|捐|贷|慰问|活动|讲座|宣讲|调研|筛查|走访")
_PREVIEW_ROWS = 3
_MAX_SHOWN_LENGTH = 30

# The reasons, shown to the user, for which a sheet's column is left out of the register.
_SERIAL = ("只是行号", "only numbers the rows")
_HAS_OWNER = ("作为每条记录的所属组织", "becomes each row's organisation")
_IMPLIED_BY_OWNER = ("从所属组织即可知道", "known from each row's organisation")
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
    layouts = find_largest_tables(file)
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
    title = suggest_title(layout, file[0], places)
    has_names = _put_names_first(layout, columns)
    counting = _choose_counting(layout, title, columns, today)
    texts = (text for heading in kept for text in sample_texts(layout, heading))
    names_people = has_names or any(map(has_mobile_number, texts))
    names_people |= any(holds_names(sample_texts(layout, heading)) for heading in kept)
    return Suggestion(
        title,
        suggest_row_unit(title, counting, has_names=has_names),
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


def _find_owner(layout: Layout, places: KnownPlaces) -> Heading | None:
    """Return the column of villages or towns, if most of them are the office's organisations."""
    candidates = []
    for heading in layout.headings:
        texts = [*{*sample_texts(layout, heading)}]
        key = name_key(heading.name)
        match = _OWNER.find(heading.name)
        is_exact = match and match.is_own_name
        is_town = bool(words.TOWN.fullmatch(key))
        names_organisation = match or words.VILLAGE.fullmatch(key) or is_town
        may_name_organisation = names_organisation or key in ("单位", "组织", "妇联")
        is_certain = is_exact or (names_organisation and not texts)
        if is_certain or (may_name_organisation and mostly(texts, places.matches)):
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
        (owner and words.TOWN.fullmatch(name_key(name)), _IMPLIED_BY_OWNER),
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


def _has_other_units(layout: Layout, heading: Heading) -> bool:
    """Check for a column 单位 beside a count, with units such as 床 and 册 in place of 件."""
    return "件" not in heading.name and any(
        abs(other.position - heading.position) == 1
        and UNIT_HEADING.fullmatch(words.subject_of(other.name))
        and any(len(text) == 1 and text != "件" for text in sample_texts(layout, other))
        for other in layout.headings
    )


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
        if column["unit"] == "件" and _has_other_units(layout, heading):
            column |= {"kind": "plain_number", "unit": ""}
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
        is_location = words.VILLAGE.fullmatch(subject) or words.TOWN.fullmatch(subject)
        return not is_location and words.meaning_of_text(subject) in ("topic", "person", "donor")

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
