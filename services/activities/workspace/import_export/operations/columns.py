"""Column definitions and cell parsers for the activity import template."""

import re
from collections.abc import Sequence
from zoneinfo import ZoneInfo, ZoneInfoNotFoundError

from services.activities.workspace.import_export.domain.rows import ARCHIVE, Moment
from services.activities.workspace.import_export.operations.settings import (
    MOVE_OUT_HELP,
    SETTING_COLUMNS,
)
from shared.contracts.activity_fields import NATURES
from shared.imports.columns import (
    CellUnreadable,
    Column,
    normalise_code,
    parse_code,
    parse_count,
    parse_hours,
    parse_number,
    text_up_to,
)
from shared.imports.organisations import ORGANISATION
from shared.imports.units import PEOPLE, looks_like_duration
from shared.imports.years import YEAR, Yearless
from shared.parsing.date_forms import COMPACT_DAY, FULL_DATE, NUMERIC_MONTH, YEAR_LAST
from shared.parsing.date_words import WORDED_YEAR
from shared.parsing.dates import MIDNIGHT, fits_format
from shared.parsing.numbers import HOURS, YUAN
from shared.parsing.periods import DAY_PARTS, lacks_year, parse_span
from shared.parsing.times_of_day import is_single_time, parse_times

# A lower-cased time with a UTC offset, such as "t09:00z" or "09:00:00+08:00".
_WITH_OFFSET = re.compile(r"(?:t\d\d:\d\d|t?\d\d:\d\d:\d\d(?:\.\d+)?)(?:z|[+-]\d\d:?\d\d)")
# Text that begins with a date: "2024年", "2024-03-08", "8/3/2024", "2024.3" or "20240308".
_DAY_FIRST = re.compile(
    rf"(?:{WORDED_YEAR}|\d\d) ?年|{FULL_DATE}|{YEAR_LAST}|{NUMERIC_MONTH}$|{COMPACT_DAY}$"
)


def parse_timezone(text: str, _formats: Sequence[str] = ()) -> ZoneInfo:
    """Parse an IANA time zone name. Raises CellUnreadable."""
    try:
        return ZoneInfo(text)
    except (ValueError, OSError, ZoneInfoNotFoundError):
        raise CellUnreadable(
            zh="时区，如 Europe/London", en="a time zone such as Europe/London"
        ) from None


def parse_date_cell(text: str, formats: Sequence[str] = ()) -> Moment | Yearless:
    """Parse a day, month, year or range, returning it with any trailing time text."""
    if lacks_year(text) and not fits_format(text, formats):
        return Yearless(text)
    first, last, rest = parse_span(text, formats)
    if part := DAY_PARTS.get(rest.strip("() ")):
        return Moment(first, last, day_part=part)
    clock = "" if MIDNIGHT.fullmatch(rest) else rest.removeprefix("t").strip(" ,")
    if clock and _WITH_OFFSET.fullmatch(rest):
        raise CellUnreadable(zh="不带时差的当地时间", en="a local time without a UTC offset")
    if clock and not is_single_time(clock):
        parse_times(clock)
    return Moment(first, last, clock)


def parse_time_cell(text: str, formats: Sequence[str] = ()) -> Moment | Yearless:
    """Validate time text, returning it with any leading date."""
    if _DAY_FIRST.match(normalise_code(text)) or "月" in text or fits_format(text, formats):
        return parse_date_cell(text, formats)
    if text in DAY_PARTS:
        return Moment(day_part=DAY_PARTS[text])
    if not is_single_time(text):
        parse_times(text)
    return Moment(clock=text)


_TOTAL_HELP = ("已结束的活动填写合计数，只填一行。", "For past activities: the total, in one row.")
COLUMNS = (
    Column(
        "external_id", "编号", "Id",
        "您的清单里该活动的编号；编号相同的各行是同一活动的不同场次或岗位。",
        "Your ID for the activity. Rows with the same ID are its shifts and roles.",
        parse=parse_code, example="2026-017", also=("活动编号", "项目编号"),
    ),
    Column(
        "title", "活动名称", "Title", "志愿者看到的名称。", "The name shown to volunteers.",
        required=True, parse=text_up_to(100), example="春季义诊",
        also=("名称", "活动主题", "主题", "活动标题", "标题", "活动", "项目名称",
              "活动项目", "服务项目", "志愿服务活动名称", "志愿活动名称", "服务活动名称"),
    ),
    Column("kind", "活动类别", "Kind", "如 健康、助老。", "For example, health or elder care.",
           required=True, parse=text_up_to(50), example="健康", keeps_none=True, same_for_all=True,
           also=("类别", "活动类型", "类型", "服务类别", "服务类型", "活动分类",
                 "项目类别", "服务领域"),
           suggestions=(("志愿服务", "Volunteer service"), ("其他", "Other"))),
    Column("description", "活动内容", "Description", "发布前必填。", "Required to publish.",
           parse=text_up_to(5000), keeps_none=True,
           also=("内容", "活动简介", "活动介绍", "简介", "服务内容", "主要内容", "活动主要内容",
                 "活动情况", "活动概况")),
    Column("risks", "风险提示", "Risks", "发布前必填；没有风险也请写明。",
           "Required to publish. If there are no risks, say so.", parse=text_up_to(2000),
           also=("风险", "安全提示", "注意事项"), keeps_none=True),
    Column("address", "活动地点", "Address", "发布前必填。", "Required to publish.",
           example="幸福村文化广场", also=("地点", "地址", "活动地址", "服务地点", "开展地点",
                                 "举办地点", "活动场所")),
    Column("latitude", "纬度", "Latitude",
           "十进制度数（GPS）。取自高德或百度时，请加一列“坐标来源”。",
           "Decimal degrees (GPS). If they are from Amap or Baidu, add a column Coordinate source.",
           parse=parse_number, example="31.2304"),
    Column("longitude", "经度", "Longitude", "十进制度数。", "Decimal degrees.", parse=parse_number,
           example="121.4737"),
    Column("organisation", "组织单位", "Organisation",
           "名称、区划代码或编号，须在所选组织之内；空白为所选组织。",
           "Name, area code or ID within the selected organisation, which is the default.",
           parse=parse_code, also=("主办单位", "所属组织", "所属单位"),
           default=ORGANISATION.default),
    Column("contact", "联系电话", "Contact", "公开的咨询电话。", "A public phone number.",
           parse=text_up_to(50), also=("咨询电话", "电话", "联系方式")),
    Column("date", "日期", "Date", "场次开始的日期；已结束的活动可以只写到月或年。",
           "The day the shift starts. A month or year is enough for a past activity.",
           required=True, parse=parse_date_cell, example="2027-03-01",
           unless=("times", "starts", "year"),
           also=("活动日期", "开始日期", "服务日期", "开展日期", "举办日期", "活动年月",
                 "开展时间", "举办时间", "Start date")),
    Column("end_date", "结束日期", "End date", "同一天或次日结束可不填。",
           "Leave blank if it ends on the same or next day.", parse=parse_date_cell),
    Column("times", "起止时间", "Times", "24小时制；只填开始时间则须填时长。",
           "Start and end time. If you give only the start, fill in Hours.", parse=parse_time_cell,
           example="09:00-12:00", also=("活动时间", "时间", "服务时间", "Time")),
    Column("hours", "时长", "Hours", "小时数，可带小数。", "Decimals allowed.", parse=parse_hours,
           example="2.5", unit=HOURS, fits=looks_like_duration,
           also=("服务时长", "活动时长", "时长（小时）", "Duration")),
    Column("starts", "开始时间", "Start", "代替“日期”和“起止时间”。", "Replaces Date and Times.",
           parse=parse_time_cell, listed=False, also=("Start time",)),
    Column("ends", "结束时间", "End", "代替“日期”和“起止时间”。", "Replaces Date and Times.",
           parse=parse_time_cell, listed=False, also=("End time",)),
    Column("role", "岗位", "Role", "空白为“志愿者”。", "Leave blank for general volunteers.",
           parse=text_up_to(50), example="引导员", also=("志愿岗位", "岗位名称"),
           default=("志愿者", "general volunteers"), default_with=("places",)),
    Column("places", "人数", "Places", "该岗位需要的人数。", "Number of people needed.",
           parse=parse_count, example="12", unit=PEOPLE,
           also=("招募人数", "需要人数", "需求人数", "计划人数", "名额"),
           default=("与志愿者人数相同", "the number of volunteers"), default_with=("volunteers",)),
    Column("gives", "所得", "Gives", "服务计入服务时长；培训和不计的没有时长。空白为服务。",
           "Only “service” (the default) earns hours; “training” and “nothing” do not.",
           example="服务", keeps_none=True, also=("岗位性质", "性质"),
           default=("计入服务时长", "service hours"), default_with=("places",),
           choices={
               "service": ("服务", "service", "服务时长", "志愿服务", "志愿"),
               "training": ("培训", "training", "学习", "课程"),
               "nothing": ("不计", "nothing", "不计时长"),
           }),
    Column("map", "坐标来源", "Coordinate source", "空白为 GPS。", "Default: GPS.", listed=False,
           also=("坐标系",), default=("GPS", "GPS"), default_with=("latitude",),
           choices={
               "gcj02": ("高德", "Amap", "高德地图", "腾讯", "腾讯地图", "Tencent", "GCJ-02"),
               "bd09": ("百度", "Baidu", "百度地图", "BD-09"),
               "wgs84": ("手机定位", "GPS", "天地图", "Tianditu", "WGS 84"),
           }),
    Column("source", "来源", "Source", "清单出自哪个系统。", "The system the list came from.",
           parse=text_up_to(60), listed=False),
    Column("timezone", "时区", "Time zone", "IANA 名称；空白为本机构的时区。",
           "IANA name. Defaults to this site's time zone.", parse=parse_timezone, listed=False,
           example="Europe/London"),
    Column("past", "已结束的活动", "Past activities", "往年的活动请填“归档”，作为档案导入。",
           "Enter “archive” to import activities that have ended.",
           also=("What is over",), same_for_all=True,
           choices={"refuse": ("拒绝", "refuse"), ARCHIVE: ("归档", "archive")}),
    Column("volunteers", "志愿者人数", "Volunteers", "已结束的活动：实际参加的人数，不产生时长。",
           "For past activities: how many served. This credits no hours.", parse=parse_count,
           example="12", unit=PEOPLE,
           also=("志愿者人次", "参与志愿者", "参加志愿者人数", "参与志愿者人数", "志愿者数",
                 "志愿者参与人数", "参与志愿者人次", "出动志愿者", "巾帼志愿者人数")),
    Column("guests", "受益人数", "People reached", *_TOTAL_HELP, example="80", unit=PEOPLE,
           also=("受益人次", "受益群众", "受益群众人数", "服务群众人数", "服务群众人次", "服务群众",
                 "服务对象人数", "惠及人数", "惠及群众", "受益群众人次")),
    Column("goods", "发放物资", "Goods distributed", *_TOTAL_HELP, parse=text_up_to(2000),
           example="大米×20、宣传册×300", also=("慰问物资", "慰问品", "发放物品", "Handed out")),
    Column("money", "发放金额（元）", "Aid distributed (yuan)", *_TOTAL_HELP, example="500",
           unit=YUAN,
           also=("发放金额", "慰问金", "慰问金额", "发放资金", "发放慰问金", "Given (yuan)")),
    Column("summary", "活动总结", "Closing summary", "仅已结束的活动填写。", "For past activities.",
           parse=text_up_to(5000), also=("总结", "活动小结", "活动成效", "活动效果")),
    Column("fewest_places", "岗位最少人数", "Fewest people in the role", *MOVE_OUT_HELP,
           parse=parse_count, listed=False, unit=PEOPLE),
    Column("parallel_shift", "同时段第几场", "Parallel shift", *MOVE_OUT_HELP, parse=parse_count,
           listed=False),
    *SETTING_COLUMNS,
    Column("nature", "统计类型", "Counts as", "空白则按名称判断，导入后可以更正。",
           "If blank, the title suggests it. You can correct it after the import.",
           example="志愿服务", choices={key: (*labels, key) for key, labels in NATURES.items()}),
    YEAR,
)  # fmt: skip
