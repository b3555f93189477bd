"""Column definitions for the import of earlier hours and its template."""

import re
from collections.abc import Sequence
from decimal import ROUND_HALF_UP, Decimal

from services.volunteers.earlier_hours.domain import TOTAL_COLUMNS, YEAR_COLUMNS
from services.volunteers.registration.operations.columns import COLUMNS as PEOPLE_COLUMNS
from shared.imports.columns import (
    CellUnreadable,
    Column,
    Parse,
    normalise_code,
    parse_code,
    text_up_to,
)
from shared.imports.dates import DayUnreadable, parse_date_prefix, resolve_date
from shared.parsing.numbers import HOURS, MINUTES, number_in

MAX_SOURCE_LENGTH = 100
_YEAR = re.compile(r"([0-9]{4})(?:\.0)? ?(?:年度?|年?全年)?")
_CLOCK = r"\d\d?:\d\d(?::\d\d(?:\.\d+)?)? ?(?:[ap]m)?"
_TIME_OF_DAY = re.compile(rf"(?:[上中下]午|晚上?|全天)? ?(?:t?{_CLOCK}(?: ?[-–—~至] ?{_CLOCK})?)?")
_PEOPLE_HEADINGS = {column.name: (column.zh, column.en, *column.also) for column in PEOPLE_COLUMNS}


def _duration_in(unit: str) -> Parse:
    """Return a parser of 2.5, 2:30, 两个半小时 or 95分钟, which rounds to the nearest minute."""

    def parse(text: str, _formats: Sequence[str]) -> int:
        clock = re.fullmatch(r"(\d{1,5}):([0-5]\d)(?::([0-5]\d))?", normalise_code(text))
        if clock and unit == HOURS:
            return int(clock[1]) * 60 + int(clock[2]) + (int(clock[3] or 0) >= 30)
        amount = number_in(re.sub(r"(?<=\d) ?时", HOURS, text), unit)
        if amount is None:
            raise CellUnreadable(
                zh="不小于 0 的时长，如 2.5、2小时30分或 150分钟",
                en="a duration of 0 or more, such as 2.5, 2 h 30 min or 150 min",
            )
        return int((amount * (60 if unit == HOURS else 1)).quantize(Decimal(1), ROUND_HALF_UP))

    return parse


def parse_period(text: str, formats: Sequence[str] = ()) -> str:
    """Read a day, month or year, as precise as it is given. Raises DayUnreadable, DayUnclear."""
    if year := _YEAR.fullmatch(normalise_code(text)):
        return year[1]
    days, rest = parse_date_prefix(text, formats)
    if not _TIME_OF_DAY.fullmatch(rest):
        raise DayUnreadable
    months = {day.isoformat()[:7] for day in days}
    return months.pop() if len(months) == 1 < len(days) else resolve_date(days).isoformat()


def _amount_column(name: str, zh: str, en: str, *also: str, unit: str = HOURS) -> Column:
    return Column(name, zh, en, "", "", parse=_duration_in(unit), listed=False, also=also)


def _year_headings(year: str) -> list[str]:
    endings = ("", "时长", "时数", "服务时长", "服务时数", "志愿服务时长")
    return [f"{year}{word}{ending}" for word in ("", "年", "年度") for ending in endings]


COLUMNS = (
    Column(
        "number",
        "志愿者编号",
        "Volunteer number",
        "本系统的编号；也可只填姓名加手机号或身份证号。",
        "The number in this system. Otherwise give the name with a phone or ID number.",
        parse=parse_code,
    ),
    Column(
        "name",
        "姓名",
        "Name",
        "与志愿者资料一致。",
        "As in the volunteer's profile.",
        required=True,
        unless=("number",),
        example="王小芳",
        also=("学生姓名", *_PEOPLE_HEADINGS["name"]),
    ),
    Column(
        "identity_number",
        "身份证号",
        "ID number",
        "仅用于查找本人，不另行保存。",
        "Only used to find the volunteer.",
        parse=parse_code,
        secret=True,
        also=_PEOPLE_HEADINGS["identity_number"],
    ),
    Column(
        "phone",
        "手机号",
        "Phone",
        "与志愿者资料一致。",
        "As in the volunteer's profile.",
        parse=parse_code,
        secret=True,
        example="13800138000",
        also=_PEOPLE_HEADINGS["phone"],
    ),
    Column(
        "date",
        "服务日期",
        "Date",
        "日期、月份或年份；不清楚的可不填。",
        "A day, month or year. Leave blank if unknown.",
        parse=parse_period,
        example="2019-03-05",
        also=("活动日期", "日期", "Service date"),
    ),
    Column(
        "year",
        "年份",
        "Year",
        "整张表属于同一年时填写。",
        "Use this if the whole file is for one year.",
        parse=parse_period,
        listed=False,
        same_for_all=True,
        also=("年度", "服务年度", "服务年份"),
    ),
    Column(
        "title",
        "活动名称",
        "Activity",
        "可不填。",
        "Optional.",
        example="敬老探访",
        also=("项目名称", "服务项目", "活动", "服务内容"),
    ),
    Column(
        "hours",
        "服务时长",
        "Hours",
        "小时数，也可写 2小时30分或 150分钟。",
        "In hours, or as 2 h 30 min or 150 min.",
        parse=_duration_in(HOURS),
        required=True,
        unless=(*TOTAL_COLUMNS, "credit", "honorary", *YEAR_COLUMNS),
        example="2.5",
        also=(
            "志愿服务时长",
            "志愿时长",
            "服务时数",
            "服务时长(h)",
            "服务时长/小时",
            "时长",
            "时数",
            "工时",
        ),
    ),
    _amount_column("recognised", "认定时数", "Recognised hours", "认定时长", "核定时长"),
    _amount_column(
        "minutes",
        "服务时长（分钟）",
        "Minutes",
        "时长(分钟)",
        "服务时长(单位:分钟)",
        "时长(单位:分钟)",
        unit=MINUTES,
    ),
    _amount_column("credit", "信用时数", "Credit hours", "信用时长"),
    _amount_column("honorary", "荣誉时数", "Honorary hours", "荣誉时长"),
    _amount_column(
        "total",
        "总时长",
        "Total hours",
        "总时数",
        "合计",
        "总计",
        "累计时长",
        "累计服务时长",
        "服务总时长",
    ),
    Column("source", "来源", "Source", "", "", parse=text_up_to(MAX_SOURCE_LENGTH), listed=False),
    Column("reference", "记录编号", "Record ID", "", "", listed=False),
    *(
        _amount_column(name, f"{year}年时长", f"Hours in {year}", *_year_headings(year))
        for name, year in YEAR_COLUMNS.items()
    ),
)
