"""Domain errors of the registers service."""

from shared.refusal import Conflict, Forbidden, Invalid, NotFound


class NoOrganisation(NotFound):
    """Raised when the organisation does not exist, or the caller has none."""

    zh = "未找到该组织。"
    en = "This organisation could not be found."


class OnlyTheDesk(Forbidden):
    """Raised when the caller may not list rows about help seekers."""

    zh = "这些记录涉及求助人，只有经办人可以查看。"
    en = "These records are about help seekers. Only the staff handling them can view them."


class StatisticsWithheld(Forbidden):
    """Raised when an outsider asks for case statistics of a small area or an unfinished period."""

    zh = "为保护当事人，经办人员以外只能查看全县或全市已结束的半年、全年的汇总数。"
    en = (
        "To protect the people concerned, only their desk sees these statistics. Others can view "
        "totals for a county or city, for a half-year or year that has ended."
    )


class UnknownCaseType(Invalid):
    """Raised when statistics are requested for a type of case that has none."""

    zh = "请选择以下记录类型之一：{types}。"
    en = "Choose one of these types of record: {types}."


class PeriodTurned(Invalid):
    """Raised when a period ends before it begins."""

    zh = "结束日期早于开始日期。"
    en = "The end date cannot be before the start date."


class ReportSent(Conflict):
    """Raised when editing a submitted report, or withdrawing one that is not submitted."""

    zh = "总结报送后不能修改，请先撤回；未报送的无需撤回。"
    en = "Withdraw a submitted report before editing it. A draft does not need to be withdrawn."


class NoSuchSentence(NotFound):
    """Raised when a report has no sentence with that name."""

    zh = "总结中未找到该句。"
    en = "This sentence is not in the report."


class NoSuchSection(NotFound):
    """Raised when a report has no section with that name."""

    zh = "总结中未找到该章节。"
    en = "This section is not in the report."


class SectionNotEmpty(Conflict):
    """Raised when deleting an added section that still has paragraphs."""

    zh = "请先移走或删除该章节的段落。"
    en = "Move or delete this section's paragraphs first."


class NoSuchReportPhoto(NotFound):
    """Raised when a report has no photo with that id."""

    zh = "总结中未找到该照片。"
    en = "This photo is not in the report."


class ReportFull(Conflict):
    """Raised when a report has reached its limit of photos or sections."""

    zh = "数量已达上限（{most}），请先删除一项。"
    en = "The limit of {most} has been reached. Delete one first."


class NoSuchYear(NotFound):
    """Raised when the year in a report URL is invalid."""

    zh = "未找到该年度的总结。年份应为四位数字，例如2026。"
    en = "There is no report for that year. Enter a four-digit year, like 2026."


class NoSuchFigure(NotFound):
    """Raised when a figure page's query parameters are invalid."""

    zh = "链接不完整，请从工作总结中点击数字查看。"
    en = "This link is incomplete. Open the figure from the work report."
