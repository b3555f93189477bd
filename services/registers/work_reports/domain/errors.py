"""Domain errors of work reports."""

from shared.refusal import Conflict, NotFound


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
