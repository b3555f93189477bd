"""The spreadsheet columns of honours and training records."""

from collections.abc import Sequence

from shared.imports.columns import CellUnreadable, Column, parse_hours, text_up_to
from shared.imports.dates import parse_date
from shared.imports.people import PERSON_COLUMNS

_MAX_TRAINING_HOURS = 1000
_FULL_DATE = ("须写到日。", "A full date.")


def _parse_minutes(text: str, _formats: Sequence[str] = ()) -> int:
    minutes = round(parse_hours(text) * 60)
    if not 0 < minutes <= _MAX_TRAINING_HOURS * 60:
        raise CellUnreadable(
            zh=f"1分钟至{_MAX_TRAINING_HOURS}小时", en=f"1 minute to {_MAX_TRAINING_HOURS:,} hours"
        )
    return minutes


HONOUR_COLUMNS = (
    *PERSON_COLUMNS,
    Column(
        "title",
        "荣誉名称",
        "Honour",
        "",
        "",
        required=True,
        parse=text_up_to(100),
        same_for_all=True,
        example="最美志愿者",
        also=("荣誉", "荣誉称号", "所获荣誉", "奖项", "奖项名称", "名称"),
    ),
    Column(
        "date",
        "授予日期",
        "Date",
        *_FULL_DATE,
        required=True,
        parse=parse_date,
        same_for_all=True,
        example="2019-03-08",
        also=("日期", "时间", "获奖时间", "获奖日期", "表彰时间", "授予时间"),
    ),
    Column(
        "unit",
        "授予单位",
        "Awarded by",
        "",
        "",
        required=True,
        parse=text_up_to(100),
        same_for_all=True,
        example="县妇联",
        also=("颁发单位", "表彰单位", "颁奖单位"),
    ),
    Column(
        "level",
        "级别",
        "Level",
        "可不填。",
        "Optional.",
        same_for_all=True,
        also=("荣誉级别", "获奖级别"),
        choices={
            "village": ("村级", "Village", "村", "社区级"),
            "town": ("镇级", "Town", "镇", "乡级", "乡镇级", "街道级"),
            "county": ("县级", "County", "县", "区", "区级", "区县级"),
            "city": ("市级", "City", "市", "地市级"),
            "province": ("省级", "Province", "省", "省部级"),
            "nation": ("国家级", "National", "国家", "全国"),
        },
    ),
)
TRAINING_COLUMNS = (
    *PERSON_COLUMNS,
    Column(
        "title",
        "培训名称",
        "Training",
        "",
        "",
        required=True,
        parse=text_up_to(100),
        same_for_all=True,
        example="应急救护",
        also=("培训", "培训主题", "培训项目", "课程", "课程名称", "名称"),
    ),
    Column(
        "date",
        "培训日期",
        "Date",
        *_FULL_DATE,
        required=True,
        parse=parse_date,
        same_for_all=True,
        example="2019-03-08",
        also=("日期", "培训时间", "结业日期"),
    ),
    Column(
        "minutes",
        "培训时长",
        "Hours",
        "小时数，或写作 90分钟。",
        "Hours, or minutes as in 90 min.",
        required=True,
        parse=_parse_minutes,
        same_for_all=True,
        example="2.5",
        also=("时长", "Duration"),
    ),
    Column(
        "unit",
        "举办单位",
        "Provider",
        "",
        "",
        required=True,
        parse=text_up_to(100),
        same_for_all=True,
        example="县红十字会",
        also=("培训单位", "主办单位", "组织单位", "培训机构"),
    ),
    Column(
        "content",
        "培训内容",
        "Content",
        "可不填。",
        "Optional.",
        parse=text_up_to(2000),
        also=("内容",),
    ),
)
