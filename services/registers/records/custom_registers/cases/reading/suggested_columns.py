"""Suggest the type, unit and options of a new register's column from its heading and its cells.

For example, 贷款金额（万元） over 5 and 8 becomes a "number" in 万元, which is added up. 年龄
becomes a "plain_number", which is not.

``texts`` has filled cells of the column; without any, the heading alone decides. A ``subject`` is a
heading without its unit and brackets. The user can correct every suggestion.
"""

import re
from collections import Counter
from collections.abc import Sequence

from services.registers.records.custom_registers.cases.reading import vocabulary as words
from services.registers.records.custom_registers.cases.reading.amounts import (
    TEN_THOUSAND_YUAN,
    guess_money_unit,
)
from services.registers.records.custom_registers.cases.reading.cell_kinds import (
    holds_dates,
    is_amount,
    mostly,
)
from services.registers.records.custom_registers.domain.definitions import (
    MAX_CHOICES,
    RegisterColumn,
)
from shared.imports.layout import Heading
from shared.imports.place_names import name_key
from shared.imports.units import is_unit, size_of, stated_units
from shared.parsing.amounts import amount_in, is_money
from shared.parsing.marks import unify_mark
from shared.parsing.numbers import YUAN
from shared.people.names import is_full_name

MAX_NAME_LENGTH = 40
# A heading over digits that are no amounts: 编号 or 年份, but not 人数.
_CODE = re.compile(f"号$|号码|[编代]码|期次|批次|组别?$|[年月]份|年度|{words.PHONE.pattern}")
# A heading over a few fixed options: 困难类型 or 学历, but not 姓名.
_CATEGORY = re.compile("类[别型]|种类|[级性]别|[等星]级|是否|状态|[病癌]种|形式|面貌|学历|文化程度")
_USUAL_UNITS = {"people": "人", "households": "户", "sessions": "场", "things": "件"}
_UNITS_IN_NAMES = ("人次", "户次", "学时", "课时", "期", "次", "天", "亩", "份", "套", "册")
# By measure, the units to look for in titles and notes. "lessons" stands for any duration.
_CAPTION_UNITS = {"area": ("亩", "平方米"), "weight": ("公斤",), "lessons": ("小时",)}
_PAIRS = (["是", "否"], ["女", "男"])
_YES_OR_NO = set("是否√×")
_MAX_CHOICE_LENGTH = 12
_MAX_UNNAMED_CHOICES = 6


def name_of(heading: Heading, *, with_group: bool) -> str:
    """Name a column without its unit: 吸纳就业 for 吸纳就业（人） over 合计.

    The *group* is the header line above the last. It is included if the last line is unclear alone,
    as 女 is, or if ``with_group`` is set because two columns would get the same name.
    """
    parts = [_without_unit(part) for part in heading.parts if not is_unit(part)]
    parts = parts or [*heading.parts[:1]]
    if parts[1:] and words.TOTAL.fullmatch(parts[-1]):
        parts.pop()
    if parts[1:]:
        group = re.sub("(?:基本)?(?:情况|信息)$|[:：]$", "", parts[-2])
        is_clear = len(parts[-1]) > 2 and not parts[-1].startswith("其中")
        parts = [parts[-1]] if is_clear and not with_group else [group, parts[-1]]
    return "".join(parts)[:MAX_NAME_LENGTH] or heading.letter


def _without_unit(part: str) -> str:
    text = " ".join(part.split()).strip("*")
    # Remove the spaces beside Chinese characters: 金 额 becomes 金额.
    text = re.sub(r"(?<=[^\x00-\x7f]) | (?=[^\x00-\x7f])", "", text)
    # Remove a final （万元）, （单位：万元） or /万元. A rate such as （元/人） stays in the name.
    if (unit := words.unit_in(text)) and not re.search(r"[(（].*[/／]", text):
        ending = (
            rf"[ (（\[【/]*(?:单位[:：]?)?(?:{re.escape(unit)}|㎡)[)）\]】]$|/?{re.escape(unit)}$"
        )
        return re.sub(ending, "", text) or text
    return text


def suggest_column(
    name: str, heading: Heading, texts: Sequence[str], captions: Sequence[str]
) -> RegisterColumn:
    """Suggest a column. ``captions`` are the table's texts that state units."""
    column = RegisterColumn(
        key="", name=name, kind="text", unit="", choices=[], required=False, is_hidden=False
    )
    subject = words.subject_of(name)
    is_measured = words.measure_of_heading(heading.parts)
    is_number = mostly(texts, is_amount) if texts else bool(is_measured)
    is_dated = holds_dates(heading, texts) if texts else bool(words.DATE.search(subject))
    if is_dated and not words.unit_in(heading.name):
        column["kind"] = "date"
    elif is_number and not _CODE.search(subject):
        unit = _suggest_unit(heading, texts, captions)
        # If any amount does not convert to the unit, the column is not made numeric.
        if all(amount_in(text, unit) is not None for text in filter(is_amount, texts)):
            qualifiers = words.find_all(words.QUALIFIERS, subject)
            is_summed = unit not in ("", "%", "岁") and "rate" not in qualifiers
            # Amounts per year, person or household are summed. Other rates, like 元/斤, are not.
            is_summed &= not (
                words.NOT_AMOUNT.search(subject) or re.search("/[^年人户]", name_key(name))
            )
            column["kind"] = "number" if is_summed else "plain_number"
            column["unit"] = unit
    if column["kind"] == "text" and (choices := _suggest_choices(subject, texts)):
        column["kind"] = "choice"
        column["choices"] = choices
    return column


def _suggest_unit(heading: Heading, texts: Sequence[str], captions: Sequence[str]) -> str:
    """Take the unit from the heading, the captions or the cells, or else from what is counted."""
    measure = words.measure_of_heading(heading.parts)
    for part in reversed(heading.parts):  # the lowest heading row first
        unit = words.unit_in(part)
        if unit and words.measure_of_unit(unit) == measure:
            return TEN_THOUSAND_YUAN if unit == "万" else unit.replace("m2", "平方米")
    cell_units = _list_units_in_cells(texts)
    # A bare 万 (ten thousand) means money unless the heading counts something else.
    has_bare_wan = "万" in cell_units and not measure
    if measure == "money" or has_bare_wan or any(map(is_money, cell_units)):
        return _suggest_money_unit(heading, texts, captions)
    if cell_units:
        return cell_units[0]
    for usual_unit in _CAPTION_UNITS.get(measure, ()):
        caption_units = stated_units(captions, usual_unit)
        if len(caption_units) == 1:
            return min(caption_units)
    return _guess_unit_from_name(heading.name, measure) if measure else ""


def _list_units_in_cells(texts: Sequence[str]) -> list[str]:
    """Return the units written beside the numbers, the most frequent first.

    >>> _list_units_in_cells(["¥500", "3万元", "1.5万元", "80"])
    ['万元', '元']
    """
    endings = Counter(re.sub(r"^[\d,，. ]+", "", re.sub("^[¥￥].*", YUAN, text)) for text in texts)
    return [unit for unit, _ in endings.most_common() if unit and is_unit(unit)]


def _suggest_money_unit(heading: Heading, texts: Sequence[str], captions: Sequence[str]) -> str:
    """Take the unit from a caption such as 单位：万元, or else from the cells and their size."""
    stated = [unit for unit in stated_units(captions, YUAN) if size_of(unit, YUAN)]
    if len(stated) == 1:
        return TEN_THOUSAND_YUAN if stated[0] == "万" else stated[0]
    if texts and all("万" in text for text in texts):
        return TEN_THOUSAND_YUAN
    return guess_money_unit([heading.label], texts) or YUAN


def _guess_unit_from_name(name: str, measure: str) -> str:
    """Return the unit that ends a heading, or else the usual unit of its measure.

    >>> _guess_unit_from_name("培训期数", "sessions")
    '期'
    >>> _guess_unit_from_name("活动场次", "sessions")
    '场'
    """
    subject = words.subject_of(name).removesuffix("数")
    if "场" not in subject:  # 场次 ends in 次, but is counted in 场
        for unit in _UNITS_IN_NAMES:
            if subject.endswith(unit):
                return unit
    return _USUAL_UNITS.get(measure, "")


def _suggest_choices(subject: str, texts: Sequence[str]) -> list[str]:
    """Return the options of a column of categories. Later rows can have no others."""
    counts = Counter(texts)
    # Of the spellings of one option, keep the most frequent.
    values = [*{name_key(text): text for text, _ in reversed(counts.most_common())}.values()][::-1]
    if values and set(map(unify_mark, values)) <= _YES_OR_NO:
        return [*_PAIRS[0]]
    for pair in _PAIRS:
        if values and set(values) <= set(pair):
            return [*pair]
    is_short = all(len(text) <= _MAX_CHOICE_LENGTH and "\n" not in text for text in values)
    if not is_short or not 2 <= len(values) <= MAX_CHOICES or mostly(values, is_amount):
        return []
    if _CATEGORY.search(subject):
        # Even under such a heading, at least one value must repeat.
        return values if len(values) < len(texts) else []
    # Without a heading like 类别, require few values that occur four times each on average.
    is_open = words.meaning_of_text(subject) or words.VILLAGE.fullmatch(subject)
    is_few = len(values) <= _MAX_UNNAMED_CHOICES and 4 * len(values) <= len(texts)
    return values if is_few and not (is_open or mostly(values, is_full_name)) else []
