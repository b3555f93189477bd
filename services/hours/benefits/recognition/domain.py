"""Validation and errors for honours, training and evaluations (order 67, articles 8 to 11)."""

from collections.abc import Mapping
from datetime import date
from typing import Any

from shared.refusal import Conflict, Forbidden, Invalid, NotFound

EVALUATION_TEXTS = ("text", "said_by")  # typed by staff, and read by the volunteer
ORGANISER = "organiser"
SERVED = "served"
_EARLIEST_DATE = date(1950, 1, 1)


class NoSuchRecord(NotFound):
    zh = "未找到该记录。"
    en = "Record not found."


class AboutOneself(Forbidden):
    zh = "不能登记或撤销自己的记录，请由另一位妇联干部操作。"
    en = "You cannot add or revoke your own records. Ask another coordinator."


class DateImpossible(Invalid):
    zh = "日期无效：不能晚于今天，也不能早于 1950 年。"
    en = "The date cannot be in the future or before 1950."


class YearAfterAward(Invalid):
    zh = "所属年度不能晚于授予日期的年份。"
    en = "The year that an honour is for cannot come after the date on which it is awarded."


class AlreadyRevoked(Conflict):
    zh = "该记录已被撤销。"
    en = "This record has already been revoked."


class NotRevoked(Conflict):
    zh = "该培训记录不是人工撤销的，不能在此恢复。因到课不足而失效的，请更正考勤。"
    en = (
        "This training record was not revoked manually. If it lapsed because of missed "
        "lessons, correct the attendance."
    )


class NoSuchActivity(NotFound):
    zh = "未找到该活动。"
    en = "Activity not found."


class NotOverYet(Conflict):
    zh = "活动尚未结束，结束后才能评价。"
    en = "You can add an evaluation after the activity has ended."


class WasNotThere(Conflict):
    zh = "没有该志愿者参加这项活动的记录，不能评价。"
    en = "There is no record that this volunteer took part in the activity."


class AlreadyEvaluated(Conflict):
    zh = "该志愿者在这项活动中的服务已有此类评价；如需更改，请先撤销。"
    en = "An evaluation of this kind already exists. Revoke it first."


class SpeakerMissing(Invalid):
    zh = "服务对象的评价请注明评价人（said_by）；活动负责人的评价无需填写。"
    en = (
        "Enter the evaluator's name (said_by) for a beneficiary's evaluation. Leave it "
        "blank for an organiser's."
    )


def validate_record_date(day: date, today: date) -> None:
    """Raise DateImpossible if the date is in the future or before 1950."""
    if not _EARLIEST_DATE <= day <= today:
        raise DateImpossible(field="date")


def year_of_honour(honour: Mapping[str, Any]) -> int:
    """Return the year in which an honour counts.

    >>> year_of_honour({"date": "2027-01-04", "for_year": 2026}), year_of_honour({"date": "2019"})
    (2026, 2019)
    """
    return int(honour.get("for_year") or honour["date"][:4])


def validate_honour_year(honour: Mapping[str, Any]) -> None:
    """Raise YearAfterAward if the honour is for a later year than that of its date."""
    if year_of_honour(honour) > int(honour["date"][:4]):
        raise YearAfterAward(field="for_year")


def honour_key(honour: Mapping[str, Any]) -> tuple[object, ...]:
    """Return what makes the honours of two merged profiles one.

    The giver is left out, since it defaults to each profile's own village.
    """
    is_revoked = bool(honour.get("revoked"))
    return honour["title"], year_of_honour(honour), honour.get("level"), is_revoked


def training_key(training: Mapping[str, Any]) -> tuple[object, ...]:
    """Return what makes the training records of two merged profiles one."""
    return training["title"], training["date"], bool(training.get("revoked"))


def evaluation_key(evaluation: Mapping[str, Any]) -> tuple[object, ...]:
    """Return what makes the evaluations of two merged profiles one."""
    author = evaluation["kind"], evaluation.get("said_by")
    return evaluation["activity_id"], author, bool(evaluation.get("revoked"))


def is_counted(record: Mapping[str, Any]) -> bool:
    """Return whether a record is neither revoked nor the repeat of a merged profile's."""
    return not (record.get("revoked") or record.get("repeats"))
