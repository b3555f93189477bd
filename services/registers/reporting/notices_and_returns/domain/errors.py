"""Errors of notices and returns."""

from shared.refusal import Conflict, Forbidden, Invalid


class NoRecipients(Invalid):
    zh = "请至少选择一个尚未收到该通知的下级组织。"
    en = "Select at least one lower organisation that does not have this notice yet."


class RecipientNotBelow(Invalid):
    zh = "通知只能发给未停用的下级组织，请重新选择。"
    en = "You can only send a notice to active organisations below yours."


class RecipientsUnclear(Invalid):
    zh = "您勾选了个别组织。请将发送范围改为“选定的组织”，或取消勾选。"
    en = "You ticked some organisations. Send it to “Chosen organisations”, or untick them."


class TooManyRecipients(Invalid):
    """Raised when a notice has more recipients than one transaction should write."""

    zh = "一份通知最多发给{limit}个组织。请改发给它们的上级（如各镇街），再由上级转发。"
    en = (
        "A notice can go to at most {limit} organisations. Send it to their parent organisations, "
        "such as the towns, to pass on."
    )


class TooManyFiles(Invalid):
    zh = "最多可添加{limit}个文件。"
    en = "Attach at most {limit} files."


class DueDayPassed(Invalid):
    zh = "截止日期不能早于今天。"
    en = "The due day cannot be in the past."


class DueDayTooLate(Invalid):
    zh = "您须在{day:date}前向上级报送，给下级的截止日期不能晚于这一天。"
    en = (
        "Your own answer is due on {day:date}. "
        "Give the organisations below that day or an earlier one."
    )


class DueDayNotLater(Invalid):
    zh = "新的截止日期须晚于{day:date}。"
    en = "The new due day must be after {day:date}."


class IndicatorNotUsable(Invalid):
    zh = "所选指标不存在或已停用，请重新勾选。"
    en = "One of the indicators does not exist or has been retired. Choose again."


class PeriodMissing(Invalid):
    zh = "请填写指标统计期间的起止日期。"
    en = "Enter the first and last day of the period for the indicators."


class PeriodNotBegun(Invalid):
    zh = "统计期间从{day:date}开始，目前还不能报送。"
    en = "The period begins on {day:date}, so its figures cannot be sent yet."


class PeriodSpansYears(Invalid):
    zh = "统计期间须在同一年度内。跨年度的请分别发送通知。"
    en = "The period must lie within one year. Send a notice for each year."


class PeriodTooShort(Invalid):
    zh = "为保护当事人，求助类指标只能按上半年、下半年或全年报送。"
    en = "To protect help seekers, figures about them are only asked for a half-year or a year."


class AreaTooSmall(Invalid):
    zh = "为保护当事人，求助类指标不向村（社区）和单位收集，请由镇（街道）或以上汇总填报。"
    en = (
        "To protect help seekers, villages and units are not asked for figures about them. "
        "A town or county answers for its whole area."
    )


class ColumnRepeated(Invalid):
    zh = "有两列都叫“{name}”，请给其中一列改名。"
    en = "Two columns are named “{name}”. Rename one."


class ReportAskedWithMore(Invalid):
    zh = "报送工作总结请单独发一份通知，不能同时要求指标、表格或文件。"
    en = "Ask for the work report in a notice of its own, without indicators, a table or a file."


class NoticeWithdrawn(Conflict):
    zh = "该通知已撤回。"
    en = "This notice has been withdrawn."


class AlreadyPassedOn(Conflict):
    zh = "该通知已转发给下级。要更改发送范围，请先撤回您转发的那份通知。"
    en = (
        "You have already passed this notice on. To change the recipients, first withdraw the "
        "copy that you sent."
    )


class AssignmentNotPassedOn(Conflict):
    zh = "这是上级下达的工作事项，不能转发。要交给下级办理，请打开该事项，点“下达给下级”。"
    en = (
        "An assigned plan item cannot be passed on as a notice. Open the item and choose “Assign "
        "item”."
    )


class NothingToAnswer(Conflict):
    zh = "这份通知没有需要填报的内容。如果它要的是工作总结，请到工作总结页点“报送”。"
    en = (
        "This notice has nothing to fill in. If it asks for your work report, submit the report "
        "from its own page."
    )


class NotAnswered(Conflict):
    zh = "该组织还没有报送，或报送已被退回，无需再退回。"
    en = "This organisation has not answered, or its answer has already been sent back."


class RecipientAnswers(Forbidden):
    zh = "该组织的妇联干部有自己的账号，请让她登录后办理，上级不能代办。"
    en = (
        "This organisation's coordinator has her own account. Ask her to sign in and do this "
        "herself."
    )


class ReturnOutdated(Conflict):
    zh = (
        "您打开此页后，情况有变动（同事已报送、下级改了数字或组织已合并）。请核对最新数字，"
        "再报送一次。"
    )
    en = (
        "Something changed after you opened this page: a colleague answered, a figure from below "
        "changed, or organisations merged. Check the latest figures, then send again."
    )


class TableTooLarge(Invalid):
    """Raised when the rows of an answer, with those collected, would not fit one record."""

    zh = "汇总后的表格过大，无法报送。请让下级精简内容，或改用文件报送。"
    en = "The combined table is too large. Have the rows shortened, or send it as a file."


class NumberMissing(Invalid):
    zh = "请填写数字；没有的请填0。"
    en = "Enter a number, or 0 if there were none."


class NumberUnreadable(Invalid):
    """Raised when a number is an estimate, a range, in another unit or no number."""

    zh = "“{text}”不是一个确切的数{unit}。请按 1200、1,200 或 1.2万 的形式填写。"
    en = "“{text}” is not one exact number{unit}. Enter it as 1200 or 1,200."


class NumberInOtherUnit(Invalid):
    zh = "“{text}”的单位不符，请以“{unit}”为单位填写。"
    en = "“{text}” is in another unit. Enter the number in {unit}."


class RateUnchecked(Invalid):
    zh = "“{name}”将超过100%。请核对所填的两个数；确实如此的，请勾选“已核对”。"
    en = (
        "“{name_en}” would be above 100%. "
        "Check its two numbers, and confirm them if they are right."
    )


class NumberNegative(Invalid):
    zh = "不能是负数，请填写0或大于0的数。"
    en = "The number cannot be negative. Enter 0 or more."


class NumberTooLarge(Invalid):
    """Raised when a number exceeds what is stored exactly."""

    zh = "数字过大，不能超过{limit:,}。"
    en = "The number cannot be above {limit:,}."


class ValueNotAsked(Invalid):
    zh = "通知没有要求报送这一项，请删去。"
    en = "The notice does not ask for this value. Leave it out."


class RowsMissing(Invalid):
    zh = "请填写表格；没有可填内容的，请勾选“无”。"
    en = "Fill in the table, or tick “Nothing to list”."


class RowMissing(Invalid):
    """Raised when the only row of a table is left empty."""

    zh = "请填写表格。"
    en = "Fill in the table."


class RowsContradicted(Invalid):
    zh = "表格中已有内容，请取消勾选“无”。"
    en = "The table has rows, so untick “Nothing to list”."


class FileMissing(Invalid):
    zh = "请选择要报送的文件。"
    en = "Choose the file to send."
