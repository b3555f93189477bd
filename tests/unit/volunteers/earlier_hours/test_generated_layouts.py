"""One set of records gives the same hours per person and year in every layout.

A seed chooses the records and composes a layout: how the file is divided into sheets, whether a
row holds one service or a grid of them, and how dates, units, names and totals are written. Any
question is answered as someone would who knows the layout.
"""

import csv
import io
import random
from collections import Counter
from datetime import date
from itertools import accumulate, groupby, pairwise
from typing import NamedTuple

import pytest
from xlsxwriter.utility import xl_range

from tests.support.samples import quick_first
from tests.unit.volunteers.earlier_hours.files import option, read, workbook

NAMES = ("王小兰", "李梅", "周桂香")
ACTIVITIES = ("敬老探访", "河道清理", "义诊引导")
NUMERALS = ("一", "二", "三", "四", "五", "六", "七", "八", "九", "十", "十一", "十二")
RIGHT_ANSWERS = ("Yes", "same as above", "other tables", "Add the two")


class Record(NamedTuple):
    name: str
    day: date
    activity: str
    minutes: int


def generate_records(rng):
    days = [date(year, month, 5 + month) for year in (2019, 2020) for month in range(1, 13)]
    return [
        Record(name, day, ACTIVITIES[day.month % 3], 30 * rng.randint(1, 9))
        for name in NAMES
        for day in sorted(rng.sample(days, rng.randint(2, 6)))
    ]


class Layout:
    """The choices of one seed, and the file that they make of some records."""

    def __init__(self, rng):
        self.pick = pick = lambda *options: rng.choice(options)
        self.division = pick("none", "none", "year", "year", "month", "person", "section")
        self.is_grid = self.division in ("none", "year") and pick(True, False)
        self.year_in = pick("name", "title", "both")
        self.unit = pick("hours", "hours", "heading", "title", "cells")
        self.dates = pick("full", "parts", "month", "short", "none")
        self.amounts = pick("own", "own", "running", "two columns", "times", "cumulative")
        self.repeats = pick("written", "merged", "同上", "blank")
        self.columns = pick("months", "numerals", "numbers", "quarters", "activities")
        self.has_counts, self.has_total = pick(True, False), pick(True, False)
        self.has_total_row, self.has_summary = pick(True, False), pick(True, False)
        self.has_sheets = self.division in ("year", "month", "person")
        self.is_csv = not self.has_sheets and pick(True, False)
        if self.division in ("none", "person") and self.dates in ("short", "none"):
            self.dates = "full"
        if not self.is_grid and self.amounts in ("two columns", "times"):
            self.unit = "hours"
        self._running = Counter()

    def answer(self, question):
        if question.key.startswith("new year"):
            return question.options[-1].choices  # all dates are in the table's year
        is_cumulative = self.amounts == "cumulative" and not self.is_grid
        return option(question, *RIGHT_ANSWERS, "from zero" if is_cumulative else "Separate")

    def build(self, records):
        sheets = [self._sheet(name, own) for name, own in self._divide(records)]
        if self.has_sheets and self.has_summary and self.amounts != "cumulative":
            totals = [
                [name, sum(r.minutes for r in records if r.name == name) / 60] for name in NAMES
            ]
            sheets.insert(self.pick(0, len(sheets)), ("汇总", [["姓名", "总时长"], *totals]))
        if not self.is_csv:
            return workbook(*sheets)
        csv.writer(text := io.StringIO()).writerows(sheets[0][1])
        return text.getvalue().encode()

    def _divide(self, records):
        key = {
            "year": lambda record: f"{record.day.year}年",
            "month": lambda record: f"{record.day.year}年{record.day.month:02}月",
            "person": lambda record: record.name,
        }.get(self.division, lambda _: "Sheet1")
        return [(name, [*own]) for name, own in groupby(sorted(records, key=key), key)]

    def _sheet(self, name, records):
        is_dated = self.division in ("year", "month")
        titles = [[name * (is_dated and self.year_in != "name") + "志愿服务时长统计表"]]
        titles += [["单位：分钟"]] * (self.unit == "title")
        if is_dated and self.year_in == "title":
            name = f"Sheet{records[0].day.year % 2 * 12 + records[0].day.month}"
        header, rows = self._grid(records) if self.is_grid else self._list(records)
        merges = self._shorten_names(header, rows, len(titles) + len(header))
        if self.has_total_row and self.is_grid and self.unit != "cells":
            rows.append(
                ["合计", *(sum(filter(None, column)) for column in [*zip(*rows, strict=True)][1:])]
            )
        return name, [*titles, *header, *rows], *merges

    def _amount(self, minutes):
        if self.unit == "cells":
            return f"{minutes // 60}小时{minutes % 60}分"
        return minutes / 60 if self.unit == "hours" else minutes

    def _heading(self, text):
        return text + "（分钟）" * (self.unit == "heading")

    def _list(self, records):
        """Lay out a row for each record."""
        if self.division == "section":
            records = sorted(records, key=lambda record: record.day.year)
        rows, year = [], None
        for record in records:
            if self.division == "section" and record.day.year != year:
                rows.append([f"{(year := record.day.year)}年度"])
            cells = {} if self.division == "person" else {"姓名": record.name}
            cells |= self._date_cells(record.day) | {"活动名称": record.activity}
            cells |= self._amount_cells(record)
            rows.append([*cells.values()])
        return [[*cells]], rows

    def _date_cells(self, day):
        return {
            "full": {"服务日期": day.isoformat()},
            "parts": {"年": day.year, "月": day.month, "日": day.day},
            "month": {"年份": day.year, "月份": f"{day.month}月"},
            "short": {"日期": f"{day.month}月{day.day}日"},
            "none": {},
        }[self.dates]

    def _amount_cells(self, record):
        self._running[record.name] += record.minutes
        hours, minutes = divmod(record.minutes, 60)
        own = {self._heading("本次时长"): self._amount(record.minutes)}
        running = {self._heading("累计时长"): self._amount(self._running[record.name])}
        return {
            "own": own,
            "running": own | running,
            "cumulative": running,
            "two columns": {"小时": hours, "分钟": minutes},
            "times": {"开始时间": "8:00", "结束时间": f"{8 + hours}:{minutes:02}"},
        }[self.amounts]

    def _grid(self, records):
        """Lay out a row for each person, under years and then months, quarters or activities."""
        labels = {
            "months": [f"{month}月" for month in range(1, 13)],
            "numerals": [f"{numeral}月" for numeral in NUMERALS],
            "numbers": [*range(1, 13)],
            "quarters": [f"{NUMERALS[index // 3]}季度" for index in range(12)],
            "activities": [ACTIVITIES[month % 3] for month in range(1, 13)],
        }[self.columns]
        columns = []  # each with its header lines and a value for each name
        for year in sorted({record.day.year for record in records}):
            for label in [*dict.fromkeys(labels), *["小计"] * self.has_total]:
                within = [
                    r
                    for r in records
                    if r.day.year == year and label in ("小计", labels[r.day.month - 1])
                ]
                own = [[r.minutes for r in within if r.name == name] for name in NAMES]
                upper = [f"{year}年"] * (self.division == "none") + [label]
                if self.has_counts:
                    columns.append(([*upper, "次数"], [len(minutes) for minutes in own]))
                if self.has_counts or self.unit == "heading":
                    upper.append(self._heading("时长"))
                columns.append((upper, [self._amount(sum(one)) if one else "" for one in own]))
        header = [["", *line] for line in zip(*(lines for lines, _ in columns), strict=True)]
        header[0][0] = "姓名"
        for line in header[:-1]:  # a group is named once
            line[1:] = ["" if text == left else text for left, text in pairwise(line)]
        return header, [
            [*row] for row in zip(NAMES, *(values for _, values in columns), strict=True)
        ]

    def _shorten_names(self, header, rows, top):
        """Write each run of a name once, and return the ranges to merge."""
        if header[0][0] != "姓名" or self.repeats == "written":
            return []
        lengths = [len([*run]) for _, run in groupby(row[0] for row in rows)]
        merges = []
        for end, length in zip(accumulate(lengths), lengths, strict=True):
            for row in rows[end - length + 1 : end]:
                row[0] = "同上" * (self.repeats == "同上")
            if self.repeats == "merged" and length > 1:
                merges.append(xl_range(top + end - length, 0, top + end - 1, 0))
        return merges


@pytest.mark.parametrize("first_seed", quick_first(1, range(0, 200, 50)))
def test_every_layout_gives_the_true_hours_per_person_and_year(first_seed):
    for seed in range(first_seed, first_seed + 50):
        rng = random.Random(seed)
        records, layout = generate_records(rng), Layout(rng)
        expected, totals = Counter(), Counter()
        for record in records:
            expected[record.name, str(record.day.year)] += record.minutes
        reading = read(layout.build(records), layout.answer)
        for name, amount in reading.amounts:
            totals[name, amount.period[:4]] += amount.minutes
        assert (totals, reading.warnings) == (expected, set()), (seed, vars(layout))
