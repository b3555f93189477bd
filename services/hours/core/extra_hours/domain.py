"""The refusals of approving extra hours, and the date that identifies a long day."""

from datetime import date

from shared.refusal import Conflict, Forbidden, Invalid, NotFound


class NoSuchLongDay(NotFound):
    zh = "该志愿者当天没有超出上限的时长。"
    en = "This volunteer has no extra hours on that day."


class NothingWaits(Conflict):
    zh = "这一天没有待批准的超限时长，无需处理。"
    en = "There are no hours to approve for this day."


class ApprovalOutOfRange(Invalid):
    """Raised when an approval changes nothing, or is more than this level may approve."""

    zh = "当日总时长请填写 {low} 到 {high} 分钟。超出部分须由再上一级组织批准。"
    en = "Enter a daily total between {low} and {high} minutes. More needs higher-level approval."


class OwnRecord(Forbidden):
    zh = "这次考勤由您本人登记，请由另一位妇联干部处理。"
    en = "You recorded this attendance. Ask another coordinator to review it."


def parse_long_day(text: str) -> date:
    """Parse an ISO date. Raises NoSuchLongDay if it is invalid."""
    try:
        return date.fromisoformat(text)
    except ValueError:
        raise NoSuchLongDay from None
