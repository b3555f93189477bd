"""Lists, hours, activities and registers that read correctly, and their review page's reader.

A table is written as CSV with ``|`` between its lines.
"""

from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from datetime import UTC, date, datetime
from functools import partial
from types import SimpleNamespace
from typing import NamedTuple

from services.activities.workspace.import_export.operations.importer import ImportActivities
from services.registers.records.custom_registers.cases.reading.reader import RegisterReader
from services.registers.records.venues.cases.sheet_columns import COLUMNS as VENUE_COLUMNS
from services.volunteers.imports.earlier_hours.operations.reading.amounts import read_amounts
from shared.imports.choices import Choices
from shared.imports.columns import Column
from shared.imports.extraction import extract_table
from shared.imports.importer import ParsedRow
from shared.imports.layout import Interpret
from shared.imports.mapping import add_choices
from shared.imports.parsing import RowParser
from shared.imports.questions import Question
from shared.refusal import Refusal
from tests.support.workbooks import Book, build_workbook, parse_rows
from tests.unit.reading_rule.trials import Reading, Sample
from tests.unit.registers.custom_registers.sheets import define
from tests.unit.shared.imports.likely_answers_helpers import (
    COMMITTEE,
    FAMILIES,
    FOR_REVIEW,
    HOURS,
    PEOPLE,
)


def _list_values(row: ParsedRow) -> Iterable[object]:
    return (*row.values.values(), *(part.value for part in row.parts), row.section)


class Reader(NamedTuple):
    columns: Sequence[Column]
    interpret: Interpret | None
    list_values: Callable[[ParsedRow], Iterable[object]] = _list_values
    choices: Choices = Choices()


_REGISTER = RegisterReader(
    define("amount 活动名称 @日期 +人数:人 +金额:元 ?类别:慰问/宣讲"), date(2026, 1, 15)
)
_NOW = datetime(2027, 1, 1, tzinfo=UTC)
# Reading a file needs the clock and the time zone, but no database.
_ACTIVITIES = SimpleNamespace(
    store=None, clock=lambda: _NOW, today=_NOW.date(), settings=SimpleNamespace(zone=UTC)
)
READERS = {
    "hours": Reader(*HOURS, lambda row: (row.values["name"], *read_amounts(row))),
    "people": Reader(*PEOPLE),
    "committee": Reader(*COMMITTEE),
    "families": Reader(*FAMILIES, choices=Choices(constants={"consent": "duty"})),
    "venues": Reader(VENUE_COLUMNS, None),
    "activities": Reader(ImportActivities.columns, ImportActivities(_ACTIVITIES).interpret),
    "custom register": Reader(
        _REGISTER.columns, _REGISTER.interpret, lambda row: _REGISTER.complete(row).values.values()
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
    "activities": [
        {"Sheet1": "2025年活动台账|活动日期,活动名称,活动类别|3月5日,讲座,健康|4月9日,宣传,普法"},
        {"计划": "活动名称,类别,日期,起止时间,招募人数|义诊,健康,2026-03-05,9:00-11:00,12"},
        {"2024年": "主题,类型,开展时间,志愿者人数|清河,环保,5月6日,8|助浴,助老,6月7日,5"},
    ],
    "custom register": [
        {"Sheet1": "2025年活动台账|活动名称,日期,人数,金额,类别|送温暖,3月5日,20,300,慰问"},
        {"2025年": "活动台账|金额单位：万元|活动名称,日期,人数,金额|送温暖,3月5日,20人,1.5"},
    ],
}


def list_samples(name: str) -> Iterator[Sample]:
    for tables in BOOKS[name]:
        book = {sheet: [[""], *parse_rows(table)] for sheet, table in tables.items()}
        yield Sample(book, partial(_read, READERS[name]))


def _read(reader: Reader, book: Book, answers: Mapping[str, Choices | None]) -> Reading:
    """Read as the review page does, which imports nothing while a question is open."""
    mapping = add_choices(None, Choices.combine([reader.choices, *filter(None, answers.values())]))
    file = ("a.xlsx", build_workbook(book))
    questions: dict[str, Choices | None] = {}
    results = set()
    try:
        table = extract_table(
            reader.columns, mapping, file, interpret=reader.interpret, **FOR_REVIEW
        )
        questions |= _list_first_answers(table.proposals)
        if table.problem:
            raise table.problem
        for row in table.rows:
            parsed, problems = RowParser(reader.columns).parse(row)
            for problem in problems:
                raise problem.error
            results.add(tuple(str(value) for value in reader.list_values(parsed) if value))
    except Refusal as error:
        questions |= _list_first_answers(error.questions) or {type(error).__name__: None}
    return Reading(frozenset(() if questions else results), questions)


def _list_first_answers(questions: Iterable[Question]) -> dict[str, Choices | None]:
    """Count each checkbox as a question, whose key is what it would decide."""
    answers: dict[str, Choices | None] = {}
    for question in questions:
        if not question.ticks:
            answers[question.key] = question.options[0].choices if question.options else None
        for tick in question.ticks:
            key = " ".join("/".join(path) for path, _ in tick.on.items())
            answers[key] = tick.on if tick.is_on else tick.off
    return answers
