"""A made-up word in any text that governs a result makes a review ask, or refuses the file.

A table is written as CSV with ``|`` between its lines. Run with ``-s`` to see the figures.
"""

from collections.abc import Callable, Sequence
from datetime import date
from functools import partial
from typing import NamedTuple

import pytest

from services.registers.custom_registers.cases.reading.reader import RegisterReader
from services.registers.venues.cases.sheet_columns import COLUMNS as VENUE_COLUMNS
from services.volunteers.earlier_hours.operations.reading.amounts import read_amounts
from shared.imports.choices import Choices
from shared.imports.columns import Column
from shared.imports.extracted_table import ExtractedTable
from shared.imports.extraction import extract_table
from shared.imports.importer import ParsedRow
from shared.imports.layout import Interpret
from shared.imports.mapping import add_choices
from shared.imports.parsing import RowParser
from tests.support.made_up_words import Reading, list_silent, parse_rows, run_trials, summarise
from tests.unit.registers.custom_registers.sheets import define
from tests.unit.shared.imports.likely_answers_helpers import COMMITTEE, FAMILIES, HOURS, PEOPLE

SEEDS = (1, 2)


class Reader(NamedTuple):
    columns: Sequence[Column]
    interpret: Interpret | None
    build_record: Callable[[ParsedRow], object] = lambda row: (row.values, row.parts, row.section)
    choices: Choices = Choices()


REGISTER = RegisterReader(
    define("amount 活动名称 @日期 +人数:人 +金额:元 ?类别:慰问/宣讲"), date(2026, 1, 15)
)
READERS = {
    "hours": Reader(*HOURS, lambda row: (row.values["name"], read_amounts(row))),
    "people": Reader(*PEOPLE),
    "committee": Reader(*COMMITTEE),
    "families": Reader(*FAMILIES, choices=Choices(constants={"consent": "duty"})),
    "venues": Reader(VENUE_COLUMNS, None),
    "custom register": Reader(
        REGISTER.columns, REGISTER.interpret, lambda row: REGISTER.complete(row).values
    ),
}
BOOKS = {
    "hours": [
        {"Sheet1": "2019年志愿服务时长统计表|姓名,日期,活动,时长|王兰,3月5日,探访,2"},
        {"2019年": "姓名,时长|王兰,30", "2020年": "姓名,时长|王兰,20"},
        {"台账": "2019年志愿服务时长|姓名,1月,2月,合计|王兰,1,2,3"},
        {"时长": "青禾村志愿服务台账|单位：分钟|姓名,服务日期,服务时长|王兰,2019-03-05,90"},
        {"签到": "姓名,日期,开始时间,结束时间|王兰,2019-03-05,9:00,11:30"},
        {"Data": "Name,Date,Hours,Minutes|王兰,2019-03-05,2,30"},
        {"明细": "2020年|姓名,日期,时长|王兰,上年结转,100|王兰,3月5日,2"},
        {"汇总": "2020年|姓名,上年结转,本年时长,累计时长|王兰,100,20,120"},
        {"Sheet1": "姓名,时长|2019年度|王兰,2|2020年度|王兰,3"},
        {"Sheet1": "姓名,年份,时长|王兰,2019,90|注：时长以分钟为单位"},
        {"时间银行": "姓名,存入时长,兑换时长,余额|王兰,10,3,7"},
    ],
    "people": [
        {"名单": "青禾村巾帼志愿者花名册|姓名,性别,出生日期,手机号|王兰,女,1970-03-05,13800138000"},
        {"青禾村": "姓名,性别|王兰,女", "红星村": "姓名,性别|李梅,女"},
        {"Sheet1": "姓名,性别,特长|一、青禾村|王兰,女,理发|二、红星村|李梅,女,急救"},
    ],
    "committee": [
        {"执委": "青禾村妇联第五届执委名单|姓名,职务,出生年月|王兰,主席,1970-03|李梅,执委,1980-05"},
    ],
    "families": [
        {"Sheet1": "青禾村留守儿童登记表|儿童姓名,性别,出生日期,监护人姓名|兰,女,2018-03-05,李梅"},
    ],
    "venues": [{"阵地": "青山镇妇女之家一览表|名称,地址,建成日期|妇女之家,村委会,2016-03-08"}],
    "custom register": [
        {"Sheet1": "2025年活动台账|活动名称,日期,人数,金额,类别|送温暖,3月5日,20,300,慰问"},
        {"2025年": "活动台账|金额单位：万元|活动名称,日期,人数,金额|送温暖,3月5日,20人,1.5"},
    ],
}


def extract(reader: Reader, data: bytes, choices: Choices) -> ExtractedTable:
    mapping = add_choices(None, choices)
    options = {"interpret": reader.interpret, "for_review": True, "on_page": True}
    return extract_table(reader.columns, mapping, ("a.xlsx", data), **options)


def read(reader: Reader, data: bytes) -> Reading:
    """Read as a user who accepts every proposal. A tick's key is what it would decide."""
    table = extract(reader, data, reader.choices)
    if table.problem:
        raise table.problem
    doubts = [question.key for question in table.proposals if not question.ticks]
    ticks = (tick for question in table.proposals for tick in question.ticks)
    doubts += ("/".join(path) for tick in ticks for path, _ in tick.on.items())
    accepted = Choices.combine(question.options[0].choices for question in table.proposals)
    records = []
    for row in extract(reader, data, reader.choices | accepted).rows:
        parsed, problems = RowParser(reader.columns).parse(row)
        for problem in problems:
            raise problem.error
        records.append(reader.build_record(parsed))
    return Reading(records, doubts)


@pytest.mark.parametrize("name", READERS)
def test_no_governing_text_is_passed_over(name):
    trials = []
    for tables in BOOKS[name]:
        book = {sheet: parse_rows(table) for sheet, table in tables.items()}
        for seed in SEEDS:
            trials += run_trials(book, partial(read, READERS[name]), seed)
    print(f"{name}: {summarise(trials)}")  # noqa: T201
    assert not list_silent(trials), " ".join(list_silent(trials))
