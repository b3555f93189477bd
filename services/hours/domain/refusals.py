"""Domain errors used throughout the hours service."""

from shared.refusal import Conflict, Forbidden, Invalid, NotFound


class OwnHours(Forbidden):
    """Raised when the caller makes a decision about their own hours."""

    zh = "不能处理自己的时长，请由另一位管理员操作。"
    en = "You cannot manage your own hours. Ask another coordinator."


class NotActive(Forbidden):
    """Raised when a suspended or former volunteer's hours would be spent, donated, transferred or
    certified, all of which are irreversible.
    """

    zh = "账号已停用或已退出：时间币不能转出、捐赠、兑换，也不能开具证明。"
    en = "This account is not active, so it cannot use time credits or create certificates."


class NoSuchJournal(NotFound):
    """Raised when there is no journal of that id."""

    zh = "未找到该时长记录。"
    en = "Entry not found."


class NoSuchVolunteer(NotFound):
    """Raised when there is no volunteer with that id."""

    zh = "未找到该志愿者。"
    en = "Volunteer not found."


class NoSuchOrganisation(NotFound):
    """Raised when there is no organisation of that id."""

    zh = "未找到该组织。"
    en = "Organisation not found."


class NotACredit(Conflict):
    """Raised when the journal to reverse is itself a reversal, or is void."""

    zh = "只能冲销有效的时长记录。"
    en = "Only a valid credit can be reversed."


class AlreadyReversed(Conflict):
    """Raised when the credit has already been reversed."""

    zh = "该时长记录已冲销。"
    en = "This entry has already been reversed."


class PeriodInvalid(Invalid):
    """Raised when a period ends before it begins or is too long."""

    zh = "统计期间无效：结束月份不能早于开始月份，最长 {months} 个月。"
    en = "The period cannot end before it starts or be longer than {months} months."
