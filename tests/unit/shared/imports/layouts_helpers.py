"""Helpers that test_layouts.py shares with other test files."""

import io

from xlsxwriter import Workbook

from shared.imports.captions import stated_year
from shared.imports.columns import Column, parse_hours, parse_list
from shared.parsing.numbers import HOURS

COLUMNS = (
    Column("name", "姓名", "Name", "", "", required=True, identifies=True),
    Column("phone", "手机号", "Phone", "", "", identifies=True, also=("电话", "联系电话")),
    Column("year", "年份", "Year", "", "", stated_in=stated_year),
    Column("title", "活动", "Activity", "", ""),
    Column("hours", "时长", "Hours", "", "", parse_hours, unit=HOURS, also=("总时长", "工时")),
    Column("monthly", "各月时长", "Monthly", "", "", parse_hours, unit=HOURS, repeats=True),
    Column("skills", "特长", "Skills", "", "", parse_list),
    Column("sex", "性别", "Gender", "", "", choices={"female": ("女", "Female")}),
)


def book(*sheets):
    """Build a workbook from (name, rows, *merged ranges)."""
    out = io.BytesIO()
    with Workbook(out) as workbook:
        for name, rows, *merges in sheets:
            sheet = workbook.add_worksheet(name)
            for merge in merges:
                sheet.merge_range(merge, "")
            for number, row in enumerate(rows):
                for position, text in enumerate(row):
                    if text:
                        sheet.write_string(number, position, text)
    return out.getvalue()
