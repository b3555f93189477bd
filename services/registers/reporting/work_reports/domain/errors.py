"""Domain errors of work reports."""

from shared.refusal import Conflict, Invalid, NotFound


class ReportSent(Conflict):
    zh = "已报送的总结要先撤回才能修改；还没报送的总结不用撤回。"
    en = "Withdraw a submitted report before editing it. A draft does not need to be withdrawn."


class ParagraphsOutdated(Conflict):
    """Raised when a download or a submission would carry text that may no longer be true."""

    zh = "以下段落修改后，相关记录有了变化：{names}。请先在总结中核对并保存，再下载或报送。"
    en = (
        "The records have changed since these paragraphs were edited: {names}. Check and save "
        "each in the report before you download or submit it."
    )


class NoSuchShortfall(Invalid):
    zh = "所选目标已不在未完成之列，请刷新页面后再试。"
    en = "This is not among the missed targets, or no longer. Reload the report and try again."


class NoSuchSentence(NotFound):
    zh = "总结中找不到这一段，请刷新页面后再试。"
    en = "This paragraph is not in the report. Reload the page and try again."


class NoSuchSection(NotFound):
    zh = "总结中找不到这个章节，请刷新页面后再试。"
    en = "This section is not in the report. Reload the page and try again."


class SectionNotEmpty(Conflict):
    zh = "这个章节里还有段落。请先把段落移走或删除，再删除章节。"
    en = "This section still has paragraphs. Move or delete them before you delete it."


class NoSuchReportPhoto(NotFound):
    zh = "总结中找不到这张照片，可能已被移除。"
    en = "This photo is not in the report. It may have been removed."


class ReportFull(Conflict):
    zh = "总结中这类内容（段落、章节或照片）最多添加{most}项，请先删除一项。"
    en = (
        "A report can have at most {most} of these paragraphs, sections or photos. Delete one "
        "first."
    )


class NoSuchYear(NotFound):
    zh = "未找到该年度的总结。年份应为四位数字，例如2026。"
    en = "There is no report for that year. Enter a four-digit year, like 2026."
