"""Domain errors for reading and reversing journals."""

from shared.refusal import Conflict, Forbidden, NotFound


class OwnHours(Forbidden):
    zh = "不能处理自己的时长，请由另一位妇联干部操作。"
    en = "You cannot manage your own hours. Ask another coordinator."


class NoSuchJournal(NotFound):
    zh = "未找到该时长记录。"
    en = "Entry not found."


class NotACredit(Conflict):
    """Raised when the journal to reverse is itself a reversal, or is void."""

    zh = "这条记录没有计入时长，无需冲销。"
    en = "This entry credits no hours, so it cannot be reversed."


class AlreadyReversed(Conflict):
    zh = "该时长记录已冲销。"
    en = "This entry has already been reversed."
