"""Column definitions and cell parsers for the imports of honours and training records.

A ``Column`` (shared/imports/columns.py) takes its field name, then its heading and its help in
Chinese and English. ``also`` lists other headings to recognise, ``unless`` the columns that can
replace a required one, and ``listed=False`` leaves it out of the downloadable template.
"""

import re
from collections.abc import Sequence

from shared.imports.columns import (
    CellUnreadable,
    Column,
    parse_count,
    parse_hours,
    parse_number,
    text_up_to,
)
from shared.imports.people import PERSON_COLUMNS
from shared.imports.units import looks_like_duration
from shared.imports.years import YEAR, parse_period_or_yearless
from shared.parsing.numbers import HOURS

_MAX_TRAINING_HOURS = 1000
_DATE_HELP = ("可以只写到月或年。", "A day, or only a month or year.")
_OPTIONAL = ("可不填。", "Optional.")
_UNKNOWN_BODY = (("未注明", "Not stated"),)


def to_minutes(hours: float, field: str = "minutes") -> int:
    """Return a training's duration. Raises CellUnreadable if it is out of range."""
    if not 0 < (minutes := round(hours * 60)) <= _MAX_TRAINING_HOURS * 60:
        raise CellUnreadable(
            field=field,
            zh=f"1分钟至{_MAX_TRAINING_HOURS}小时",
            en=f"1 minute to {_MAX_TRAINING_HOURS:,} hours",
        )
    return minutes


def _parse_minutes(text: str, _formats: Sequence[str] = ()) -> int:
    return to_minutes(parse_hours(text))


def _parse_lessons(text: str, _formats: Sequence[str] = ()) -> float:
    return parse_number(text.removesuffix("学时").removesuffix("课时").removesuffix("个"))


def _parse_year(text: str, _formats: Sequence[str] = ()) -> int:
    if match := re.fullmatch(r"(19[5-9]\d|2[01]\d\d)(?:\.0|年度?)?", text.strip()):
        return int(match[1])
    raise CellUnreadable(zh="年份，如2026", en="a year such as 2026")


_OCCURRENCE = Column(
    "occurrence", "相同记录的第几条", "Occurrence",
    "同一人确有完全相同的几条记录时，依次填 1、2。",
    "Number a person's identical records 1, 2 and so on, if there really are several.",
    parse=parse_count, listed=False,
)  # fmt: skip
HONOUR_COLUMNS = (
    *PERSON_COLUMNS,
    Column("title", "荣誉名称", "Honour", "", "", required=True, parse=text_up_to(100),
           same_for_all=True, example="最美志愿者",
           also=("荣誉", "荣誉称号", "所获荣誉", "奖项", "奖项名称", "名称", "获奖名称", "称号",
                 "获得荣誉", "所获奖项", "表彰名称", "获奖情况", "表彰奖励")),
    Column("date", "授予日期", "Date", *_DATE_HELP, required=True, unless=("year",),
           parse=parse_period_or_yearless, same_for_all=True, example="2019-03-08",
           also=("日期", "时间", "获奖时间", "获奖日期", "表彰时间", "授予时间", "获得时间",
                 "颁发时间", "颁发日期", "表彰日期", "获奖年月", "获奖年份", "获奖年度",
                 "评选年度")),
    Column("unit", "授予单位", "Awarded by", "", "", required=True, parse=text_up_to(100),
           same_for_all=True, example="县妇联", suggestions=_UNKNOWN_BODY,
           also=("颁发单位", "表彰单位", "颁奖单位", "授奖单位", "评选单位", "颁发机构", "授予机关",
                 "颁发部门", "表彰部门")),
    Column("level", "级别", "Level", *_OPTIONAL, same_for_all=True,
           also=("荣誉级别", "获奖级别", "表彰级别", "奖项级别"),
           choices={
               "village": ("村级", "Village", "村", "社区级", "社区", "村社级", "村(社区)级",
                           "村居级"),
               "town": ("镇级", "Town", "镇", "乡级", "乡镇级", "街道级", "乡", "乡镇", "街道",
                        "镇街级", "乡镇(街道)级"),
               "county": ("县级", "County", "县", "区", "区级", "区县级", "县区级", "县(区)级",
                          "区(县)级", "县(市、区)级", "旗级"),
               "city": ("市级", "City", "市", "地市级", "市厅级", "地级", "州级", "盟级",
                        "市(州)级"),
               "province": ("省级", "Province", "省", "省部级", "自治区级", "自治区", "全省"),
               "nation": ("国家级", "National", "国家", "全国", "全国级", "中央级"),
           }),
    _OCCURRENCE,
    Column("for_year", "计入年度", "Counts for", "次年才授予的，填它所表彰的年份。",
           "The year that it is for, if it was awarded in a later one.",
           parse=_parse_year, listed=False),
    YEAR,
)  # fmt: skip
TRAINING_COLUMNS = (
    *PERSON_COLUMNS,
    Column("title", "培训名称", "Training", "", "", required=True, parse=text_up_to(100),
           same_for_all=True, example="应急救护",
           also=("培训", "培训主题", "培训项目", "课程", "课程名称", "名称", "培训班名称",
                 "培训课程", "培训班次", "参加培训")),
    Column("date", "培训日期", "Date", *_DATE_HELP, required=True, unless=("year",),
           parse=parse_period_or_yearless, same_for_all=True, example="2019-03-08",
           also=("日期", "培训时间", "结业日期", "参训时间", "参训日期", "结业时间",
                 "培训起止时间")),
    Column("minutes", "培训时长", "Hours", "填小时数，如1.5；也可写“90分钟”。",
           "Hours, or minutes as in 90 min.", required=True, unless=("lessons",),
           parse=_parse_minutes, unit=HOURS, same_for_all=True, example="2.5",
           also=("时长", "培训时数", "学习时长", "Duration"), fits=looks_like_duration),
    Column("unit", "举办单位", "Provider", "", "", required=True, parse=text_up_to(100),
           same_for_all=True, example="县红十字会", suggestions=_UNKNOWN_BODY,
           also=("培训单位", "主办单位", "组织单位", "培训机构", "主办方", "授课单位")),
    Column("content", "培训内容", "Content", *_OPTIONAL, parse=text_up_to(2000),
           also=("内容", "主要内容", "课程内容")),
    _OCCURRENCE,
    Column("lessons", "学时", "Class hours", "按学时记录的填此列，不必再填“培训时长”。",
           "Use this instead of Hours if you count class hours.",
           parse=_parse_lessons, listed=False, also=("课时", "培训学时", "学时数", "培训课时")),
    YEAR,
)  # fmt: skip
