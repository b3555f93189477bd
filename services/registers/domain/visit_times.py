"""The rules for the start and end of a visit that earns hours."""

from collections.abc import Mapping
from datetime import datetime, timedelta
from typing import Any

from shared.refusal import Conflict, Invalid

MAX_HOURS = 8
MAX_LENGTH = timedelta(hours=MAX_HOURS)
_MAX_START_CORRECTION = timedelta(hours=24)


class VisitNeverEnded(Conflict):
    zh = f"这次走访开始后{MAX_HOURS}小时内未结束，暂不计时长。请通过“更正时间”填写实际时间。"
    en = (
        f"This visit was not ended within {MAX_HOURS} hours. "
        "It earns no hours until the actual times are entered under Correct times."
    )


class VisitLengthInvalid(Invalid):
    zh = f"结束时间须晚于开始时间，且相隔不超过{MAX_HOURS}小时。"
    en = f"The end must be after the start, by at most {MAX_HOURS} hours."


class VisitEndInFuture(Invalid):
    zh = "结束时间不能晚于现在。"
    en = "The end cannot be in the future."


class VisitStartTooFar(Invalid):
    zh = "开始时间与点击“开始走访”的时间相差不能超过24小时。"
    en = "The start must be within 24 hours of when the visit was started on the phone."


def whole_minute(moment: datetime) -> datetime:
    """Drop the seconds, as the ledger does."""
    return moment.replace(second=0, microsecond=0)


def is_never_ended(visit: Mapping[str, Any], now: datetime) -> bool:
    return bool(visit["status"] == "running" and now - visit["at"] > MAX_LENGTH)


def check_times(start: datetime, end: datetime, *, created_at: datetime, now: datetime) -> None:
    """Validate times that a person entered."""
    if abs(start - created_at) > _MAX_START_CORRECTION:
        raise VisitStartTooFar(field="started_at")
    if not start < end <= start + MAX_LENGTH:
        raise VisitLengthInvalid(field="ended_at")
    if end > now:
        raise VisitEndInFuture(field="ended_at")
