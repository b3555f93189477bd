"""Read what a sheet's name, its title or a section title states about the rows under it.

These texts are captions. The title 2019年3月志愿服务时长 gives its rows the year 2019 and the
month 3. A date that only says when the list was made, as in 填报日期：2020年1月5日, gives nothing.
"""

import re
import unicodedata

from shared.parsing.date_forms import (
    FULL_DATE,
    LONE_DAY,
    LONE_MONTH,
    LONE_YEAR,
    MONTH_AND_DAY,
    MONTH_RANGE,
    NUMERIC_MONTH,
    SHORT_YEAR_RANGE,
)
from shared.parsing.date_words import MONTH, YEAR, write_numerals_as_digits

SHEET_NAME = "(sheet name)"
TITLE = "(title)"
SECTION_TITLE = "(section title)"
CAPTIONS = {
    SHEET_NAME: ("工作表名称", "Sheet name"),
    TITLE: ("表格标题", "Title"),
    SECTION_TITLE: ("小标题", "Section title"),
}
"""Captions take a field like a column does, under these names in a mapping's ``headings``."""

_NUMBERING = re.compile(
    r"([一二三四五六七八九十]{1,3}[、.．])|([(（][一二三四五六七八九十]{1,3}[)）])"
    r"|(第[一二三四五六七八九十\d]{1,3}(?:部分|[类章节]))[、:：]?"
)
# Signs that a date is not the rows' period: 截至 (as of), 制表 (prepared on), 学年 (school year), a
# document number such as 〔2019〕5号, or a single day.
_NOT_A_PERIOD = re.compile(
    r"截[至止]|以[来前后]|之[前后]|至今|[年月]底?[起止前后]|学年|[制填]表|填报|导出|打印|更新|版|〕"
    r"|\d\] ?\d+号|次年|历年|曾获|迎接? ?\d{4}"
    rf"|since|until|as of|before|up to|{FULL_DATE}(?! ?月|\d)",
    re.I,
)
# A label after whose colon the period may follow: 年度：2019.
_PERIOD_LABEL = re.compile(
    r"年度|年份|月份|期间|所属|(?:统计|服务)时[间段]|year|month|period", re.I
)
# A year, but not a count such as 2000人 or a class such as 2019级.
_YEAR = re.compile(rf"(?<![\d〇零一二三四五六七八九])({YEAR})(?![\d个人名户次元小级届班])")
# The date of the list in brackets, which is ignored: (2020年1月统计).
_FILING_DATE = re.compile(
    rf"\((?:{LONE_YEAR})?{MONTH}月(?:{LONE_DAY})?(?:统计|上?报|整理)\)"
    rf"|(?<=.)\({LONE_YEAR}{MONTH_AND_DAY}[日号]\)"
)
# 3月 or 2019.03, but not 三月风, nor 2019.1, which a spreadsheet also makes of 2019.10.
_MONTH = re.compile(rf"(?<!\d)({MONTH}) ?月(?![花风])|^{YEAR}[-/.](?!1$)({MONTH})$")
_BARE_MONTH = re.compile(rf"\(?(?:(?:{LONE_YEAR})?{LONE_MONTH}|{NUMERIC_MONTH})\)?")


def numbering_style(text: str) -> int:
    """Return 1 for 一、, 2 for （一） and 3 for 第一部分; 0 if the text is not numbered so."""
    match = _NUMBERING.match(text)
    return (match.lastindex or 0) if match else 0


def without_numbering(text: str) -> str:
    match = _NUMBERING.match(text)
    return text[match.end() :].strip() if match else text


def stated_year(text: str) -> str | None:
    """Return the year in 2019年服务时长, but not in a filing date, a range or 截至2019年."""
    text = _period_text(text)
    years = set(_YEAR.findall(text))
    return years.pop() if len(years) == 1 and not re.search(SHORT_YEAR_RANGE, text) else None


def stated_month(text: str) -> str | None:
    """Return "3" for 2019年3月志愿服务时长 or 三月份, but nothing for 1-3月."""
    text = _period_text(text)
    months = {int(first or second) for first, second in _MONTH.findall(text)}
    is_range = re.search(rf"(?<!\d){MONTH_RANGE}", text)
    return str(months.pop()) if len(months) == 1 and not is_range else None


def is_bare_month(text: str) -> bool:
    """Check for nothing but a month, as in 2019年3月, （三月） or 2019.3."""
    return bool(_BARE_MONTH.fullmatch(_period_text("".join(text.split()))))


def _period_text(text: str) -> str:
    """Normalise a caption, or return "" if a date in it is not the period of the rows."""
    text = unicodedata.normalize("NFKC", text).strip()
    text = write_numerals_as_digits(text)
    text = _FILING_DATE.sub("", text)
    label, colon, _ = text.partition(":")
    is_other_label = colon and not (_PERIOD_LABEL.search(label) or _YEAR.search(label))
    return "" if is_other_label or _NOT_A_PERIOD.search(text) else text
