"""Column definitions for the import of earlier hours and its template."""

from dataclasses import replace

from marshmallow import fields, validate

from services.volunteers.core.registration.operations.columns import COLUMNS as PEOPLE_COLUMNS
from services.volunteers.imports.earlier_hours.domain import YEARS
from services.volunteers.imports.earlier_hours.operations import cells
from services.volunteers.imports.earlier_hours.operations.date_cells import (
    parse_day,
    parse_month,
    parse_quarter,
    parse_when,
    parse_year,
    stated_day,
    stated_months,
)
from services.volunteers.imports.earlier_hours.operations.headings import is_plain_duration
from services.volunteers.imports.earlier_hours.operations.time_cells import (
    parse_length,
    parse_moment,
    parse_time_ranges,
)
from shared.imports.columns import Column, Parse, text_up_to
from shared.imports.json_cells import json_as
from shared.imports.people import LIST_HEADINGS, PERSON_COLUMNS, PLACE_COLUMNS
from shared.imports.years import YEAR
from shared.parsing.numbers import HOURS, MINUTES

MAX_SOURCE_LENGTH = 100
_MONTHS = fields.Dict(
    keys=fields.String(validate=validate.Regexp(r"[0-9]{4}-(0[1-9]|1[0-2])\Z")),
    values=fields.Integer(strict=True, validate=validate.Range(1, 10**9)),
)
FIRST_DATE_HEADINGS = (
    *("服务日期", "活动日期", "日期", "date", "servicedate"),
    *("年份", "年度", "服务年度", "服务年份", "year"),
)
"""The plainest headings of dates."""
ACTIVITY_HEADINGS = ("活动内容", "服务事项")
PER_PERSON_HEADINGS = ("每人时长", "人均时长", "每人服务时长", "人均服务时长")
_PEOPLE_HEADINGS = {column.name: (column.zh, column.en, *column.also) for column in PEOPLE_COLUMNS}
CONSENT_HEADINGS = _PEOPLE_HEADINGS["consent"]
"""Headings of consent. A 是 (yes) under one must not be read as a tick for attendance."""
_AS_IN_PROFILE = "与志愿者资料一致。", "As in the volunteer's profile."
_ONLY_TO_FIND = "仅用于查找本人，不另行保存。", "Only used to find the volunteer."


def _person_column(name: str, zh_help: str, en_help: str, *also: str) -> Column:
    column = next(column for column in PERSON_COLUMNS if column.name == name)
    return replace(column, zh_help=zh_help, en_help=en_help, also=also, listed=True)


def _unlisted(name: str, zh: str, en: str, parse: Parse, *also: str) -> Column:
    """Declare a column that the import reads but the template omits. ``also`` are its synonyms."""
    return Column(name, zh, en, "", "", parse=parse, listed=False, also=also)


def _is_no_other_number(text: str) -> bool:
    """Check that a cell is a duration or has no digits.

    Clock times or money suggest that the column holds no hours. A word only makes its row invalid.
    """
    return cells.is_amount(text) or not any(map(str.isdecimal, text))


def _amount_column(name: str, zh: str, en: str, *also: str, unit: str = HOURS) -> Column:
    column = _unlisted(name, zh, en, cells.duration_in(unit), *also)
    return replace(column, unit=unit, fits=_is_no_other_number, known_as=is_plain_duration)


def _repeated(name: str, zh: str, en: str, parse: Parse, *also: str) -> Column:
    return replace(_unlisted(name, zh, en, parse, *also), repeats=True)


def _span_column(name: str, zh: str, en: str, parse: Parse, *also: str) -> Column:
    return replace(_repeated(name, zh, en, parse, *also), is_usually_single=True)


def _bank_column(name: str, zh: str, en: str, *, repeats: bool = False) -> Column:
    """Declare a figure of a time bank. reading/bank finds it by its heading."""
    return replace(_unlisted(name, zh, en, cells.parse_figure), unit=HOURS, repeats=repeats)


COLUMNS = (
    _person_column(
        "number",
        "本系统的编号；也可只填姓名，最好加上手机号或身份证号。",
        "The number in this system. Otherwise give the name, best with a phone or ID number.",
    ),
    _person_column("name", *_AS_IN_PROFILE, "学生姓名", *_PEOPLE_HEADINGS["name"], *LIST_HEADINGS),
    _person_column("identity_number", *_ONLY_TO_FIND, *_PEOPLE_HEADINGS["identity_number"]),
    replace(
        _person_column("phone", *_AS_IN_PROFILE, *_PEOPLE_HEADINGS["phone"]),
        secret=True,
        example="13800138000",
    ),
    Column(
        "date",
        "服务日期",
        "Date",
        "日期、月份或年份；不清楚的可不填。",
        "A day, month or year. Leave blank if unknown.",
        parse=parse_when,
        stated_in=stated_day,
        example="2019-03-05",
        also=("活动日期", "日期", "Service date"),
    ),
    replace(
        YEAR,
        zh_help="整张表属于同一年时填写。",
        en_help="Use this if the whole file is for one year.",
        parse=parse_year,
        also=("年度", "服务年度", "服务年份", "年", "所属年度"),
    ),
    Column(
        "title",
        "活动名称",
        "Activity",
        "可不填。",
        "Optional.",
        example="敬老探访",
        same_for_all=True,
        also=("项目名称", "服务项目", "活动", "服务内容", *ACTIVITY_HEADINGS),
    ),
    Column(
        "hours",
        "服务时长",
        "Hours",
        "小时数，也可写 2小时30分或 150分钟。",
        "In hours, or as 2 h 30 min or 150 min.",
        parse=cells.duration_in(HOURS),
        unit=HOURS,
        required=True,
        fits=_is_no_other_number,
        known_as=is_plain_duration,
        unless=(
            *("recognised", "minutes", "total", "credit", "honorary", "amounts", "end", "times"),
            *("service_counts", "service_length"),
            *("change", "opening", "received", "spent", "spent_total", "served_total", "balance"),
        ),
        example="2.5",
        also=(
            "志愿服务时长",
            "志愿时长",
            "服务时数",
            "时长",
            "时数",
            "工时",
            *("小时", "小时数", "服务小时数", "本次时长", "本次服务时长", "Duration"),
            *PER_PERSON_HEADINGS,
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
        "分钟",
        "分钟数",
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
        *("累计", "累计时数", "累计志愿服务时长", "总服务时长", "合计时长", "时长合计"),
    ),
    Column("source", "来源", "Source", "", "", parse=text_up_to(MAX_SOURCE_LENGTH), listed=False),
    Column("reference", "记录编号", "Record ID", "", "", listed=False),
    replace(
        PLACE_COLUMNS[0],
        default=("新增的人归入所选组织", "new people join the selected organisation"),
    ),
    *PLACE_COLUMNS[1:],
    replace(
        _unlisted("month", "月份", "Month", parse_month, "月", "年月", "服务月份", "月度"),
        stated_in=stated_months,
    ),
    _unlisted("quarter", "季度", "Quarter", parse_quarter),
    _unlisted("day", "日", "Day", parse_day),
    _span_column(
        "start",
        "开始时间",
        "Start",
        parse_moment,
        *("签到时间", "服务开始时间", "起始时间", "到岗时间", "开始", "签到", "Start time"),
    ),
    _span_column(
        "end",
        "结束时间",
        "End",
        parse_moment,
        *("签退时间", "服务结束时间", "终止时间", "离岗时间", "结束", "签退", "End time"),
    ),
    _span_column("times", "起止时刻", "From and to", parse_time_ranges),
    _repeated(
        "service_counts", "次数（乘以每次时长）", "Count (× length)", cells.parse_service_count
    ),
    _amount_column("service_length", "每次时长（乘以次数）", "Length (× count)"),
    replace(_repeated("deductions", "要扣除的时间", "Time to deduct", parse_length), unit=HOURS),
    replace(_repeated("additions", "要加上的时间", "Time to add", parse_length), unit=HOURS),
    _unlisted("unit", "时长单位", "Unit of the hours", text_up_to(200)),
    _amount_column("running", "累计数（只核对）", "Running total (only checked)"),
    replace(
        _repeated("amounts", "分项时长", "Hours by period or activity", cells.parse_grid_cell),
        unit=HOURS,
        variants=tuple(f"in_{year}" for year in YEARS),
    ),
    replace(_amount_column("subtotals", "小计（只核对）", "Subtotal (only checked)"), repeats=True),
    _repeated("amount_dates", "各次的日期", "Date of each service", parse_when),
    _repeated("amount_titles", "各次的活动", "Activity of each service", text_up_to(200)),
    replace(
        _bank_column("change", "存入或支出", "Deposit or withdrawal"), parse=cells.parse_change
    ),
    _unlisted("entry_type", "收支类型", "Type of entry", text_up_to(200)),
    _bank_column("opening", "期初余额", "Opening balance"),
    _bank_column("received", "其他收入（不是服务）", "Other income (no service)", repeats=True),
    _bank_column("spent", "支出时长", "Hours spent", repeats=True),
    _bank_column("spent_total", "历年累计支出", "Hours spent in all years", repeats=True),
    _bank_column("served_total", "历年累计存入", "Hours served in all years"),
    _bank_column("balance", "余额", "Balance"),
    replace(
        _unlisted("wallet", "迁出时的时间币", "Time credits at Move out", cells.parse_change),
        unit=HOURS,
    ),
    _unlisted(
        "wallet_months", "迁出时的时间币账龄", "Age of credits at Move out", json_as(_MONTHS)
    ),
    _unlisted("frozen_for", "迁出时的冻结理由", "Frozen at Move out because", text_up_to(500)),
)
