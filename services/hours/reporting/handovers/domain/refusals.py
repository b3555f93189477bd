"""The limits of hand-overs, and their errors."""

from shared.refusal import Conflict, Invalid, NotFound

MAX_TEMPLATES = 20
MAX_SERVICES = 10_000
MAX_COMPARED_SERVICES = 200_000
MAX_FILES = 200


class NoSuchHandoverTemplate(NotFound):
    zh = "未找到该模板。"
    en = "Template not found."


class NoSuchHandover(NotFound):
    zh = "未找到这次报送。"
    en = "Hand-over not found."


class TooManyTemplates(Conflict):
    zh = "一个组织最多保存 {most} 个模板，请先删除不再使用的。"
    en = "An organisation can have {most} templates. Delete one that you no longer use."


class TemplateColumnsDiffer(Invalid):
    zh = "模板有 {count} 列，请为每一列各选一项。模板文件更换过的，请刷新页面。"
    en = (
        "The template has {count} columns; give one entry for each. Reload if its file has changed."
    )


class FixedTextMissing(Invalid):
    zh = "“{heading}”选了固定文字，请填写文字。"
    en = "Enter the fixed text for “{heading}”."


class FixedTextUnused(Invalid):
    zh = "“{heading}”填了文字，请选择“固定文字”，或删除文字。"
    en = "“{heading}” has a text. Choose “Fixed text”, or delete the text."


class ColumnFormatInvalid(Invalid):
    zh = "这种写法不适用于“{heading}”所填的内容，请另选一种。"
    en = "This format does not suit what “{heading}” holds. Choose another."


class ColumnValueInvalid(Invalid):
    zh = "“{heading}”不能改写为“{value}”：它不在模板的下拉选项中，或这一列的内容不能改写。"
    en = "“{heading}” cannot have “{value}”: its list lacks that, or its content cannot be renamed."


class IdentityNumberInTemplate(Invalid):
    zh = "模板的名称和固定文字中不能有身份证号。"
    en = "A template's name and fixed texts cannot contain an ID number."


class EssentialColumnMissing(Invalid):
    zh = (
        "至少要有一列说明是谁（姓名、志愿者编号或证件号码），一列填写时长（小时、分钟或结束时间）。"
    )
    en = (
        "One column must say who served (name, volunteer number or ID number), "
        "and one how long (hours, minutes or the end)."
    )


class HoursColumnMissing(EssentialColumnMissing):
    problem_type = EssentialColumnMissing.problem_type
    zh = (
        "须有一列填写时长。这些列还没有选内容：{headings}。一个文件只填一个月、一年或新增的时长，"
        "不能按季度或年份分列。请为其中一列选“时长”，其余的下载后自行填写。"
    )
    en = (
        "One column must hold the hours. Nothing is chosen for {headings}. A file has one month, "
        "one year or the new hours, and cannot split them by quarter or year. "
        "Choose Hours for one column, and fill in the others in the download."
    )


class VillageRowsNeedVillage(Invalid):
    zh = "每村一行时，须有一列填“所在村”，且不能有姓名、手机号等个人信息列。"
    en = "A row for each village needs a column for the village, and none about one person."


class TemplateNotConfirmed(Conflict):
    zh = "请先确认模板的每一列填什么。"
    en = "Confirm what each column of the template holds first."


class HandoverDateInvalid(Invalid):
    zh = "日期应在 {first:date} 至 {last:date} 之间。"
    en = "Enter a date from {first:date} to {last:date}."


class NothingToHandOver(Conflict):
    zh = "没有可报送的新时长，可能刚有同事报送过。请查看报送记录。"
    en = "There are no new hours to hand over. A colleague may just have done it; see the history."


class PendingHoursChanged(Conflict):
    zh = "尚未报送：您查看之后，待报送的时长或模板有变化。请核对后再试。"
    en = "Nothing was handed over: the hours or the template changed after you looked. Check again."


class HandoverTooLong(Invalid):
    zh = "一次最多报送 {most} 条服务记录，请把截止日期提前，分几次报送。"
    en = "A hand-over takes at most {most} services. Choose an earlier last day."


class MonthTooLong(Invalid):
    zh = "所选期间有超过 {most} 行，请改为每人一行或每村一行，或由下级组织分别填写。"
    en = (
        "This period has more than {most} rows. Choose a row for each person or village, "
        "or let the organisations below fill the template."
    )


class MonthInvalid(Invalid):
    zh = "请选择已开始的月份或年份，格式如 {example}。"
    en = "Choose a month or year that has begun, such as {example}."


class MonthWithoutHours(Conflict):
    zh = "所选期间还没有服务时长。请先确认考勤或补录活动。"
    en = "This period has no hours yet. Confirm its attendance or record its activities first."


class OnlyImportedHours(MonthWithoutHours):
    problem_type = MonthWithoutHours.problem_type
    zh = "所选期间只有导入的时长，没有对应的活动。改为每人一行、不按活动分文件，即可计入。"
    en = (
        "This period has only hours that were imported without an activity. "
        "One file with a row for each person would count them."
    )


class TemplateHistoryTooLong(Invalid):
    zh = "起始日期以来的服务记录超过 {most} 条，请在模板设置中把起始日期推后。"
    en = "There are more than {most} services since the template's first day. Set a later one."


class TooManyActivityFiles(Invalid):
    zh = "这个模板一次最多生成 {most} 个活动的文件，请把截止日期提前，或不按活动分文件。"
    en = (
        "This template makes at most {most} files at once. Choose an earlier last day, or one file."
    )


class IdentityTicketMissing(Invalid):
    zh = "模板有证件号码列，须由系统管理员填写理由后导出。"
    en = "This template has a column of ID numbers, which needs an administrator and a reason."


class HandoverUndone(Conflict):
    zh = "这次报送已撤销，其中的时长会列入下一次报送。"
    en = "This hand-over was undone. Its hours go into the next one."


class NobodyLeftInHandover(Conflict):
    zh = "这次报送中的人都已注销或不再列名，无法重新下载。"
    en = "Everyone in this hand-over has since been deleted or had her name left off."


class CorrectionChanged(Conflict):
    zh = "所选的更正已有变化，或已由同事处理。请核对后再试。"
    en = "A selected correction has changed, or a colleague has dealt with it. Check again."
