"""Suggest a register's title, and the word in which its rows are counted, from a sheet."""

import re
from pathlib import PurePath

from services.registers.records.custom_registers.cases.reading.suggested_columns import (
    MAX_NAME_LENGTH,
)
from shared.imports.layout import Layout
from shared.imports.masking import mask_numbers
from shared.imports.organisations import KnownPlaces
from shared.parsing.date_forms import HALF_YEAR, LONE_MONTH, QUARTER
from shared.parsing.date_words import YEAR

# The word in which rows are counted, by a pattern in the title. The first match wins.
_ROW_UNITS = {
    "贷|捐|资金": "笔",
    "庭院|家庭(?!教育)": "户",
    "学校": "所",
    "基地|工坊|组织|企业|合作社|驿站|之家": "家",
}
_EVENT_UNITS = {"培训": "期", "活动|讲座|宣讲": "场"}


def suggest_title(layout: Layout, file_name: str, places: KnownPlaces) -> str:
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


def suggest_row_unit(title: str, counting: str, *, has_names: bool) -> str:
    """Return the word in which rows are counted. A list of trainees counts people, not courses.

    >>> suggest_row_unit("培训台账", "amount", has_names=False)
    '期'
    >>> suggest_row_unit("培训台账", "amount", has_names=True)
    '人次'
    """
    units = _ROW_UNITS if has_names or counting == "stock" else _EVENT_UNITS | _ROW_UNITS
    named = (unit for pattern, unit in units.items() if re.search(pattern, title))
    if has_names:
        return next(named, "人次" if counting == "amount" else "人")
    return next(named, "项")
