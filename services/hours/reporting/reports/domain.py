"""Define the tables of the records export, and merge credits into attendances (人次).

As in the accounts, there is one attendance per volunteer, shift and day.

The export has no ID numbers; a hand-over (services/hours/reporting/handovers) can. Back-entered
minutes have their own column. Programs rely on the released columns' order, so a new one goes last.
"""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from datetime import date, timedelta
from typing import Any, Final

from services.hours.core.ledger.domain.journal_types import Journal
from services.hours.core.ledger.domain.journals import back_minutes_of, minutes_of
from services.hours.core.ledger.domain.times import volume_of
from services.hours.core.rules.domain.values import DAY
from shared.refusal import Invalid

Columns = tuple[tuple[str, str], ...]
PERSON = "person"
SERVICE = "service"
TRAINING = "training"
AWARD = "award"
EVALUATION = "evaluation"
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
_UNIT = ("单位", "unit")
_DATE = ("日期", "date")
_ACTIVITY = ("活动名称", "activity")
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
MAX_DAYS = 366
MAX_ROWS = 200_000

Key = tuple[str, str, int]
_SHARED_FIELDS: Final = (
    "volunteer_id",
    "day",
    "activity_title",
    "activity_kind",
    "role",
    "organisation_id",
)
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
        ("服务时长（小时）", "hours"),
        ("记录编号", "record ID"),  # by which an import recognises this office's own hours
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


class ExportPeriodInvalid(Invalid):
    zh = "请重新选择日期：结束日期不能早于开始日期，一次最多导出{days}天。"
    en = "The period cannot end before it starts or be longer than {days} days."


class TooManyRows(Invalid):
    zh = "超过 {most} 条服务记录，请缩短期间或选择下级组织。"
    en = "There are more than {most} entries. Choose a shorter period or a sub-organisation."


def validate_export_period(first: date, last: date) -> None:
    """Raise ExportPeriodInvalid if the period is reversed or longer than a year."""
    if not timedelta() <= last - first < timedelta(days=MAX_DAYS):
        raise ExportPeriodInvalid(field="to", days=MAX_DAYS)


def decimal_hours(minutes: int) -> float:
    """Convert to hours with two decimals: 148 minutes are 2.47 hours."""
    return round(minutes / 60, 2)


def sheet_title(kind: str, language: str) -> str:
    return TITLES[kind][language != "zh"]


def column_headings(kind: str, language: str) -> list[str]:
    return [names[language != "zh"] for names in COLUMNS[kind]]


def value_label(value: Any, language: str) -> Any:
    """Return the display label of an enum or boolean value."""
    return _VALUE_LABELS[value][language != "zh"] if value in _VALUE_LABELS else value


class AttendanceJoiner:
    """A buffer that joins the parts of an attendance, which may continue into the next month."""

    def __init__(self) -> None:
        self._waiting: dict[Key, list[Journal]] = {}

    def add_month(self, volume: int, month_credits: Iterable[Journal]) -> Iterator[dict[str, Any]]:
        """Yield the attendances completed by one month's active credits.

        ``volume`` is the UTC month of their check-ins, such as 202605. Add months in order, then
        call ``flush``.
        """
        groups: dict[Key, list[Journal]] = {}
        for credit in month_credits:
            key = (credit["volunteer_id"], credit["shift_id"], credit["day"])
            groups.setdefault(key, self._waiting.pop(key, [])).append(credit)
        for key, credits_ in groups.items():
            # ``key[2]`` is the shift's start in minutes since 1970. If its day reaches into the
            # next month, more check-ins may follow there.
            if volume_of(key[2] + DAY) > volume:
                self._waiting[key] = credits_
            else:
                yield _merge_credits(credits_)

    def flush(self) -> Iterator[dict[str, Any]]:
        """Yield the attendances still buffered."""
        yield from map(_merge_credits, self._waiting.values())
        self._waiting.clear()


def _merge_credits(credits_: Sequence[Journal]) -> dict[str, Any]:
    """Merge credits into one attendance; ``back_minutes`` is the back-entered part."""
    return {
        **{name: credits_[0][name] for name in _SHARED_FIELDS},
        "record_id": credits_[0]["_id"],
        "check_in_at": min(credit["check_in_at"] for credit in credits_),
        "check_out_at": max(credit["check_out_at"] for credit in credits_),
        "minutes": sum(map(minutes_of, credits_)),
        "back_minutes": sum(back_minutes_of(credit, minutes_of(credit)) for credit in credits_),
    }
