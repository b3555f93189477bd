"""Table layouts for exporting the five record types of order 67, article 4.

ID numbers are omitted, because the national system collects them from the volunteer. Back-entered
minutes have their own column.

Order 67 is China's regulation on volunteer service records and certificates.
"""

from collections.abc import Mapping
from datetime import date, timedelta
from typing import Any

from shared.refusal import Invalid

Columns = tuple[tuple[str, str], ...]
PERSON, SERVICE, TRAINING, AWARD, EVALUATION = (
    "person",
    "service",
    "training",
    "award",
    "evaluation",
)
KINDS = (PERSON, SERVICE, TRAINING, AWARD, EVALUATION)
IMPORTED = "imported"
"""A sixth table, present only if the period has imported hours."""
TITLES = {
    IMPORTED: ("导入的历史时长", "imported hours"),
    PERSON: ("志愿者信息", "persons"),
    SERVICE: ("服务信息", "services"),
    TRAINING: ("培训信息", "trainings"),
    AWARD: ("表彰奖励", "awards"),
    EVALUATION: ("服务评价", "evaluations"),
}
_VOLUNTEER_COLUMNS: Columns = (("志愿者编号", "number"), ("姓名", "name"))
_UNIT, _DATE, _ACTIVITY = ("单位", "unit"), ("日期", "date"), ("活动名称", "activity")
COLUMNS: Mapping[str, Columns] = {
    PERSON: (
        *_VOLUNTEER_COLUMNS,
        ("性别", "sex"),
        ("出生日期", "birth date"),
        ("联系电话", "phone"),
        ("所属组织", "organisation"),
        ("状态", "status"),
    ),
    SERVICE: (
        *_VOLUNTEER_COLUMNS,
        _DATE,
        _ACTIVITY,
        ("活动类别", "kind"),
        ("服务内容", "content"),
        _UNIT,
        ("签到", "check-in"),
        ("签退", "check-out"),
        ("签到时长（分钟）", "minutes checked in"),
        ("补录时长（分钟）", "minutes entered afterwards"),
    ),
    TRAINING: (
        *_VOLUNTEER_COLUMNS,
        ("培训名称", "title"),
        ("培训内容", "content"),
        ("时长（分钟）", "minutes"),
        _UNIT,
        _DATE,
    ),
    IMPORTED: (
        *_VOLUNTEER_COLUMNS,
        _DATE,
        _ACTIVITY,
        ("来源", "source"),
        _UNIT,
        ("时长（分钟）", "minutes"),
    ),
    AWARD: (*_VOLUNTEER_COLUMNS, ("荣誉名称", "honour"), _UNIT, _DATE),
    EVALUATION: (
        *_VOLUNTEER_COLUMNS,
        _ACTIVITY,
        ("评价方", "evaluated by"),
        ("评价人", "said by"),
        ("评分", "score"),
        ("评价内容", "text"),
        _DATE,
        ("逾期", "late"),
    ),
}
_VALUE_LABELS = {
    "female": ("女", "female"),
    "male": ("男", "male"),
    "active": ("在册", "active"),
    "suspended": ("暂停", "suspended"),
    "left": ("已退出", "left"),
    "organiser": ("组织者", "organiser"),
    "served": ("服务对象", "those served"),
    True: ("是", "yes"),
    False: ("否", "no"),
}
MAX_DAYS, MAX_ROWS = 366, 200_000


class ExportPeriodInvalid(Invalid):
    """Raised when the export period is reversed or longer than a year."""

    zh = "导出期间无效：结束日期不能早于开始日期，最长 {days} 天。"
    en = "The period cannot end before it starts or be longer than {days} days."


class TooManyRows(Invalid):
    """Raised when an export exceeds the row limit."""

    zh = "超过 {most} 条服务记录，请缩短期间或选择下级组织。"
    en = "There are more than {most} entries. Choose a shorter period or a sub-organisation."


def validate_export_period(first: date, last: date) -> None:
    """Raise ExportPeriodInvalid if the period is reversed or longer than a year."""
    if not timedelta() <= last - first < timedelta(days=MAX_DAYS):
        raise ExportPeriodInvalid(field="to", days=MAX_DAYS)


def sheet_title(kind: str, language: str) -> str:
    return TITLES[kind][language != "zh"]


def column_headings(kind: str, language: str) -> list[str]:
    return [names[language != "zh"] for names in COLUMNS[kind]]


def value_label(value: Any, language: str) -> Any:
    """Return the display label of an enum or boolean value."""
    return _VALUE_LABELS[value][language != "zh"] if value in _VALUE_LABELS else value
