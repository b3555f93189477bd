"""Define what a template's columns can hold, and guess that from their headings.

Each kind of content is a key of ``CONTENTS``. For example, the headings 姓名, 服务日期 and 备注 are
proposed as "name", "date" and "empty". A coordinator then confirms or changes the proposal.
"""

import re
import unicodedata
from collections.abc import Sequence
from typing import NamedTuple, NotRequired, TypedDict

from services.hours.reporting.handovers.domain.formats import FORMATS, find_example_format
from services.hours.reporting.handovers.domain.refusals import (
    EssentialColumnMissing,
    FixedTextMissing,
    FixedTextUnused,
    HoursColumnMissing,
    IdentityNumberInTemplate,
    TemplateColumnsDiffer,
    VillageRowsNeedVillage,
)
from shared.contracts.volunteer_background import BACKGROUND_FIELDS
from shared.parsing.date_forms import HALF_YEAR, LONE_YEAR, QUARTER
from shared.parsing.identity_numbers import has_identity_number
from shared.spreadsheets.templates.labels import LABELS

EMPTY = "empty"
FIXED = "fixed"
IDENTITY_NUMBER = "identity_number"
TOWN = "town"
VILLAGE = "village"
YEAR_HOURS = "year_hours"
DURATIONS = {
    "hours": "hours",
    "minutes": "minutes",
    "whole_hours": "hours",
    "extra_minutes": "minutes",
    YEAR_HOURS: "hours",
}
"""The unit of each content that is a length of time."""
COUNTS = ("times", "people", "activities")
ROW_UNITS = ("service", "person", "village")
PERIODS = ("new", "month")
DATE_STYLES = {
    "dashes": "{0.year}-{0.month:02d}-{0.day:02d}",
    "slashes": "{0.year}/{0.month:02d}/{0.day:02d}",
    "digits": "{0.year}{0.month:02d}{0.day:02d}",
    "chinese": "{0.year}年{0.month}月{0.day}日",
}


class Content(NamedTuple):
    """A content's labels, and the pattern of the whole headings for which it is proposed."""

    zh: str
    en: str
    headings: str = ""


class ValueChoice(TypedDict):
    """The receiver's word for one of our values."""

    ours: str
    theirs: str


class ColumnChoice(TypedDict):
    holds: str  # a key of CONTENTS
    text: str  # empty unless it holds FIXED
    format: NotRequired[str]  # see formats.py; without one, dates have the template's date style
    values: NotRequired[list[ValueChoice]]


# Parts of the patterns, which match headings in lower case without spaces: optional prefixes such
# as "volunteer" and "service", and the words for a duration.
_WHOSE = "(?:志愿者|(?:服务)?人员|volunteer)?"
_WHAT = "(?:志愿)?(?:服务|活动|项目|service)?"
_PERIOD = "(?:本[次月期]|当月)?"
_JOINING = "(?:参加|参与)"
_HOLDING = "(?:开展|组织|举办)"
_DURATION = f"{_WHAT}总?(?:时长|时数|工时|小时数?|分钟数?)"
_LENGTH = f"(?:{_PERIOD}|认定|录入){_DURATION}|hours|minutes|duration"
# 累计 (so far) alone is not proposed, because it may also mean all her years.
_YEAR_SO_FAR = (
    f"(?:[本今当全]年度?|年度?)(?:[累合总]计(?:{_DURATION})?|{_DURATION})"
    "|(?:hours)?(?:year(?:sofar|todate)|thisyear)"
)
_BACKGROUND_HEADINGS = {
    "political_status": "政治面[貌目]|politicalstatus",
    "ethnicity": "民族|ethnicity",
    "education": "文化程度|(?:最高)?学历|education",
    "workplace": "工作单位|workplace",
}
# The keys are stored in templates, and operations/cells.py supplies values under the same keys. If
# several patterns match a heading, the first wins. The other units of "hours", and the times
# without a date, need none: proposals.py derives them.
CONTENTS = {
    EMPTY: Content("不填", "Leave empty"),
    FIXED: Content("固定文字", "Fixed text"),
    "serial": Content("序号", "Row number", "序号?|no|#"),
    "name": Content(
        "姓名", "Name", f"{_WHOSE}(?:真实|full)?(?:姓名|名字|name)|志愿者|服务人员|volunteer"
    ),
    IDENTITY_NUMBER: Content(
        "证件号码",
        "ID number",
        f"{_WHOSE}(?:(?:居民|公民)?身份证?件?号码?|身份证|证件号码?|id(?:card)?(?:number|no)|idcard)",
    ),
    "identity_kind": Content("证件类型", "Type of ID", "(?:身份)?证件(?:类型|类别|名称)|idtype"),
    "sex": Content("性别", "Gender", "性别|sex|gender"),
    "birth_date": Content(
        "出生日期", "Date of birth", "出生(?:日期|年月日?)|dateofbirth|birthdate"
    ),
    "phone": Content(
        "手机号",
        "Phone",
        f"{_WHOSE}(?:手机(?:号码?)?|(?:联系)?电话(?:号码)?|联系方式|phone|mobile)",
    ),
    **{
        name: Content(*field.words, _BACKGROUND_HEADINGS[name])
        for name, field in BACKGROUND_FIELDS.items()
    },
    VILLAGE: Content(
        "所在村（如东河村）",
        "Village",
        "(?:所[在属]|行政)?(?:村|社区|村社区|村居|村社)(?:名称?|别)?|village",
    ),
    TOWN: Content(
        "所在乡镇（街道）",
        "Town",
        "(?:所[在属])?(?:乡镇|镇街|街镇|镇|街道)(?:街道)?(?:名称|别)?|town",
    ),
    "organisation": Content("本人所在组织", "Volunteer's organisation", "所[在属]组织"),
    # Never proposed: a platform's 志愿者编号 is its own number, not ours.
    "number": Content("本系统的志愿者编号", "Volunteer number in this system"),
    "activity": Content(
        "活动名称", "Activity", f"{_WHAT}(?:活动|项目)(?:名称|主题)?|activity|project"
    ),
    "kind": Content("活动类别", "Type of activity", f"{_WHAT}(?:类别|类型|领域)"),
    "role": Content("服务内容", "Service given", f"{_WHAT}(?:内容|岗位(?:名称)?)|role"),
    "place": Content("服务地点", "Place", f"{_WHAT}地点|(?:服务|活动)地址|place|location"),
    "host": Content("主办组织", "Host organisation", "(?:主办|组织|举办)(?:单位|方)|host"),
    "date": Content("服务日期", "Date", f"{_WHAT}(?:日期|date)"),
    "start": Content(
        "开始日期和时间", "Start, with date", f"{_WHAT}(?:开始|签到|start)(?:时间|time)?"
    ),
    "end": Content("结束日期和时间", "End, with date", f"{_WHAT}(?:结束|签退|end)(?:时间|time)?"),
    "start_time": Content("开始时间（不含日期）", "Start, time only"),
    "end_time": Content("结束时间（不含日期）", "End, time only"),
    "hours": Content("时长（小时，如2.5）", "Hours, such as 2.5", _LENGTH),
    "minutes": Content("时长（分钟）", "Minutes"),
    "whole_hours": Content("时长的整小时（2小时28分填2）", "Whole hours: the 2 of 2 h 28 min"),
    "extra_minutes": Content(
        "时长的零头分钟（2小时28分填28）", "Minutes left: the 28 of 2 h 28 min"
    ),
    # 活动次数 counts activities, whereas 参加活动次数 and 活动人次 count attendances.
    "times": Content(
        "服务次数（人次）",
        "Times served",
        f"{_PERIOD}(?:(?:{_JOINING}{_WHAT}|(?:志愿)?(?:服务)?)次数"
        f"|(?:{_JOINING}|{_HOLDING})?{_WHAT}(?:志愿者)?人次)|times(?:served)?",
    ),
    YEAR_HOURS: Content("本年累计时长（小时）", "Hours of the year so far", _YEAR_SO_FAR),
    "people": Content(
        "志愿者人数",
        "Number of volunteers",
        f"{_PERIOD}(?:{_JOINING}{_WHAT}人数|{_JOINING}?志愿者人?数)|volunteers",
    ),
    "activities": Content(
        "活动场次",
        "Number of activities",
        f"{_PERIOD}{_HOLDING}?(?:志愿)?(?:服务)?活动(?:场次|场数|次数|数)|activities",
    ),
    "office": Content("填报单位", "Reporting office", LABELS["office"]),
    "month": Content("统计月份", "Month", f"{LABELS['month']}|{_WHAT}(?:月份|年月)"),
    "filled_on": Content("填报日期", "Date of filling", LABELS["filled_on"]),
    "author": Content("填表人", "Prepared by", LABELS["author"]),
}
_PERSONAL = {"name", IDENTITY_NUMBER, "phone"}
# A valid template has a column from ``_WHO`` and one from ``_HOW_LONG``.
_WHO = {"name", "number", IDENTITY_NUMBER}
_OF_ONE_PERSON = {
    *_WHO,
    *BACKGROUND_FIELDS,
    "identity_kind",
    "sex",
    "birth_date",
    "phone",
    "organisation",
}
_HOW_LONG = {"hours", "minutes", YEAR_HOURS, "end", "end_time"}
_TIMES = {"start", "end", "start_time", "end_time"}
_OF_ONE_SERVICE = {"date", *_TIMES}
# Text that is dropped before matching: anything in brackets, "required", "optional" and a unit.
_REMARK = re.compile(r"[(\[【][^()\[\]【】]*[)\]】]|[必选]填项?|(?:/|单位:)(?:小时|分钟|h)$")
# Usual headings for which no content is proposed, such as 备注 (remarks).
_OTHER_HEADING = re.compile("备注|(?:志愿者|项目|活动)(?:编号|号|id)|(?:服务|活动)时间|remarks?")
# Headings about another person, such as a guardian, or about honorary hours.
_SOMEBODY_ELSE = re.compile("负责人|联系人|监护人|服务对象|证明人|荣誉")
# Headings about a longer time than the file's. Of these, only the year's hours can be filled.
_CUMULATIVE = re.compile("累计|年度|[本今当全]年")
# An upper heading such as 全年服务情况, whose columns say what is counted.
_YEAR_GROUP = re.compile("(?:[本今当全]年度?|年度)(.{0,4}(?:情况|信息) / .+)")
_OTHER_PERIOD = re.compile(f"{QUARTER}|{HALF_YEAR}|{LONE_YEAR}|[上去前往历]一?年")
_IN_MINUTES = re.compile(r"分钟|[(（]分[)）]|\bmin", re.I)
# A lower heading that does not say what it counts, as in "受益群众 / 人次".
_BARE_COUNT = re.compile("次数|人次|人数|场次")
_COUNTED_UNIT = re.compile(r"(.+?)\s*[(（](人次|人|场次?|次)[)）]\W*")
_MONTHLY = re.compile(r"月报|月度|月份|每月|[本当]月|\bmonth", re.I)


def recognise(heading: str) -> str | None:
    """Return the content that a heading names: "*服务时长（分钟）" holds minutes.

    In a heading of several rows, the lowest counts first: "服务时间 / 开始" holds the start.

    The rows are joined by " / ". Next the whole heading is tried, and then its Chinese part alone,
    so "姓名 Name" holds the name. None means that the column is proposed as empty.

    >>> recognise("全年服务情况 / 服务时长"), recognise("一季度服务情况 / 服务时长")
    ('year_hours', None)
    """
    of_year = _YEAR_GROUP.fullmatch(heading)
    holds = _recognise_words(of_year[1] if of_year else heading)
    if holds in (*DURATIONS, *COUNTS) and _OTHER_PERIOD.search(heading.rpartition(" / ")[0]):
        return None
    return YEAR_HOURS if of_year and holds == "hours" else holds


def _recognise_words(heading: str) -> str | None:
    if _SOMEBODY_ELSE.search(heading):
        return None
    parts = [_normalise(part) for part in heading.split(" / ")]
    if _CUMULATIVE.search(heading):
        return YEAR_HOURS if _is_year_hours(heading, parts) else None
    if counted := _recognise_count(heading):
        return counted
    if len(parts) > 1 and _BARE_COUNT.fullmatch(parts[-1]):
        parts = [re.sub("情况|信息", "", "".join(parts[-2:]))]
    chinese = re.sub("[a-z]", "", "".join(parts))  # of a heading in both languages
    for text in (parts[-1], "".join(parts), chinese):
        for name, content in CONTENTS.items():
            if content.headings and re.fullmatch(content.headings, text):
                # Search the original heading, because normalising has dropped a unit in brackets.
                is_minutes = name == "hours" and _IN_MINUTES.search(heading)
                return "minutes" if is_minutes else name
    return None


def _recognise_count(heading: str) -> str | None:
    """Return the count that a unit in brackets names, whatever the words before it suggest.

    >>> list(map(_recognise_count, ["参加人数（人次）", "志愿者（人）", "开展活动（次）"]))
    ['times', 'people', 'activities']
    """
    match = _COUNTED_UNIT.fullmatch(heading)
    if not match or _COUNTED_UNIT.fullmatch(match[1]):
        return None
    name, unit = match.groups()
    # 数 (number) completes a name that only the unit makes a count.
    counted = next(
        (holds for holds in (recognise(name), recognise(f"{name}数")) if holds in COUNTS), None
    )
    if counted and unit == "人次":
        return "times"
    return "activities" if counted == "times" and unit.startswith("场") else counted


def names_other_figure(heading: str, holds: str) -> bool:
    """Check for a column that holds one figure under the heading of another.

    >>> names_other_figure("活动次数", "times"), names_other_figure("服务时长", "minutes")
    (True, False)
    """
    pair = {recognise(heading), holds}
    is_one_duration = pair <= DURATIONS.keys()  # units and periods have their own checks
    return len(pair) == 2 and pair <= {*COUNTS, *DURATIONS} and not is_one_duration


def _is_year_hours(heading: str, parts: Sequence[str]) -> bool:
    """Check for "本年累计时长" or "服务时长 / 本年累计", but not "服务次数 / 本年累计"."""
    if _IN_MINUTES.search(heading) or re.search("[(（][次人场]+[)）]", heading):
        return False
    orders = ("".join(parts), "".join(reversed(parts)))
    return any(re.fullmatch(_YEAR_SO_FAR, text) for text in orders)


def is_known(heading: str) -> bool:
    """Return whether this is a usual column heading, and not a label such as "活动名称："."""
    if heading.rstrip().endswith((":", "：")):
        return False
    return bool(recognise(heading) or _OTHER_HEADING.fullmatch(_normalise(heading)))


def is_personal(heading: str) -> bool:
    return recognise(heading) in _PERSONAL


def reduce_example(heading: str, example: str) -> str:
    """Return what an example shows of a unit, a format or a code, and nothing about a person.

    >>> [reduce_example("出生年月", example) for example in ("1980.01", "80.1")]
    ['yyyy.MM', '00.0']
    """
    holds = recognise(heading)
    if holds == "birth_date":
        pattern, written = find_example_format(example) or ("", "")
        return re.sub(r"\d", "0", example.replace(written, pattern))
    return example if holds in {*DURATIONS, *FORMATS, *COUNTS, "sex", "identity_kind"} else ""


def strip_remarks(heading: str) -> str:
    """Return the name by which a note refers to a column: 服务时长 for "*服务时长（分钟）"."""
    return _normalise(heading.rpartition(" / ")[2])


def _normalise(heading: str) -> str:
    text = unicodedata.normalize("NFKC", heading[:200]).casefold()
    return re.sub(r"[\s*★_.:、/]", "", _REMARK.sub("", text))


def propose_row_unit(columns: Sequence[ColumnChoice]) -> str:
    """Propose a row for each person, unless a column describes one service or none a person."""
    held = {column["holds"] for column in columns}
    if VILLAGE in held and not held & _WHO:
        return "village"
    return "service" if held & {*_OF_ONE_SERVICE, "activity"} else "person"


def propose_period(columns: Sequence[ColumnChoice], texts: Sequence[str]) -> str:
    """Propose "month" for an office's form, and "new" for a platform's.

    ``texts`` are the form's names and headings, such as 区妇联月报表 or 本月时长.
    """
    held = {column["holds"] for column in columns}
    is_monthly = any(map(_MONTHLY.search, texts)) or YEAR_HOURS in held
    return "month" if is_monthly or propose_row_unit(columns) == "village" else "new"


def has_identity_column(columns: Sequence[ColumnChoice]) -> bool:
    return any(column["holds"] in (IDENTITY_NUMBER, "identity_kind") for column in columns)


def needs_table(columns: Sequence[ColumnChoice]) -> bool:
    """Return whether a column comes from the table of hours by person."""
    return any(column["holds"] in (TOWN, VILLAGE, YEAR_HOURS) for column in columns)


def has_time_column(columns: Sequence[ColumnChoice]) -> bool:
    return any(column["holds"] in _TIMES for column in columns)


def validate_columns(
    columns: Sequence[ColumnChoice], headings: Sequence[str], row_unit: str
) -> None:
    """Require a usable entry for each heading, and that a row says who served and how long."""
    if len(columns) != len(headings):
        raise TemplateColumnsDiffer(field="columns", count=len(headings))
    for index, (column, heading) in enumerate(zip(columns, headings, strict=True)):
        field = f"columns.{index}.text"
        if column["holds"] == FIXED and not column["text"]:
            raise FixedTextMissing(field=field, heading=heading)
        if column["holds"] != FIXED and column["text"]:
            raise FixedTextUnused(field=field, heading=heading)
        if has_identity_number(column["text"]):
            raise IdentityNumberInTemplate(field=field)
    held = {column["holds"] for column in columns}
    has_duration = held & _HOW_LONG or {"whole_hours", "extra_minutes"} <= held
    if row_unit == "village":
        if VILLAGE not in held or held & _OF_ONE_PERSON:
            raise VillageRowsNeedVillage(field="row_unit")
    elif not (held & _WHO and has_duration):
        pairs = zip(columns, headings, strict=True)
        unfilled = [heading for column, heading in pairs if column["holds"] == EMPTY]
        if held & _WHO and unfilled:
            raise HoursColumnMissing(headings=unfilled)
        raise EssentialColumnMissing
