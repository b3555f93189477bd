"""Errors of notices and returns."""

from shared.refusal import Conflict, Forbidden, Invalid


class NoRecipients(Invalid):
    """Raised when a notice would reach no organisation."""

    zh = "请至少选择一个尚未收到该通知的下级组织。"
    en = "Select at least one lower organisation that does not have this notice yet."


class RecipientNotBelow(Invalid):
    """Raised when a chosen recipient is closed or does not lie below the sender."""

    zh = "只能发给现有的下级组织。"
    en = "You can only send a notice to active organisations below yours."


class RecipientsUnclear(Invalid):
    """Raised when a group of recipients is given together with chosen ones."""

    zh = "您勾选了个别组织。请将发送范围改为“选定的组织”，或取消勾选。"
    en = "You ticked some organisations. Send it to “Chosen organisations”, or untick them."


class TooManyRecipients(Invalid):
    """Raised when a notice has more recipients than one transaction should write."""

    zh = "一份通知最多发给{limit}个组织。请发给上一级，由其转发。"
    en = "A notice can go to {limit} organisations. Send it to the level above them to pass on."


class TooManyFiles(Invalid):
    """Raised when a notice or an answer has too many attachments."""

    zh = "最多可添加{limit}个文件。"
    en = "Attach at most {limit} files."


class DueDayPassed(Invalid):
    """Raised when a due day lies in the past."""

    zh = "截止日期不能早于今天。"
    en = "The due day cannot be in the past."


class DueDayTooLate(Invalid):
    """Raised when a notice is passed on with a due day after the sender's own."""

    zh = "截止日期不能晚于您的报送期限（{day}）。"
    en = "The due day cannot be after your own, {day}."


class DueDayNotLater(Invalid):
    """Raised when an extension does not move the due day forward."""

    zh = "新的截止日期须晚于{day}。"
    en = "The new due day must be after {day}."


class IndicatorNotUsable(Invalid):
    """Raised when a notice asks for an indicator that its sender does not have."""

    zh = "所选指标不存在或已停用。"
    en = "One of the indicators does not exist or is no longer in use."


class PeriodMissing(Invalid):
    """Raised when indicators are asked without both ends of their period."""

    zh = "请填写指标统计期间的起止日期。"
    en = "Enter the first and last day of the period for the indicators."


class PeriodNotBegun(Invalid):
    """Raised when figures are sent for a period that lies wholly in the future."""

    zh = "统计期间从{day}开始，目前还不能报送。"
    en = "The period begins on {day}, so its figures cannot be sent yet."


class PeriodSpansYears(Invalid):
    """Raised when a period does not lie within one calendar year."""

    zh = "统计期间须在同一年度内。跨年度的请分别发送通知。"
    en = "The period must lie within one year. Send a notice for each year."


class PeriodTooShort(Invalid):
    """Raised when figures about help seekers are asked for less than whole half-years."""

    zh = "为保护当事人，求助类指标只能按上半年、下半年或全年报送。"
    en = "To protect help seekers, figures about them are only asked for a half-year or a year."


class AreaTooSmall(Invalid):
    """Raised when figures about help seekers are all that is asked of villages or units."""

    zh = "为保护当事人，求助类指标不向村（社区）和单位收集，请由镇（街道）或以上汇总填报。"
    en = (
        "To protect help seekers, villages and units are not asked for figures about them. "
        "A town or county answers for its whole area."
    )


class ColumnRepeated(Invalid):
    """Raised when two columns of a table have one name."""

    zh = "有两列都叫“{name}”。"
    en = "Two columns are named “{name}”."


class ReportAskedWithMore(Invalid):
    """Raised when a notice asks for the work report and something else."""

    zh = "报送工作总结请单独发一份通知，不能同时要求指标、表格或文件。"
    en = "Ask for the work report in a notice of its own, without indicators, a table or a file."


class NoticeWithdrawn(Conflict):
    """Raised when a withdrawn notice is answered, passed on or changed."""

    zh = "该通知已撤回。"
    en = "This notice has been withdrawn."


class AlreadyPassedOn(Conflict):
    """Raised when a notice is passed on while its earlier copy is still open."""

    zh = "该通知已转发。如需更改范围，请先撤回已转发的通知。"
    en = "This notice has been passed on. To change its recipients, withdraw that one first."


class AssignmentNotPassedOn(Conflict):
    """Raised when the notice of a plan item is passed on instead of the item."""

    zh = "请打开工作事项，用“下达给下级”继续下达。"
    en = "To pass this on, open the plan item and choose “Assign item”."


class NothingToAnswer(Conflict):
    """Raised when a notice has no answer form."""

    zh = "该通知无需填报。要求报送工作总结的，报送总结即可。"
    en = "This notice has no form. If it asks for the work report, submitting that answers it."


class NotAnswered(Conflict):
    """Raised when there is no current answer to send back."""

    zh = "该组织目前没有可退回的报送。"
    en = "This organisation has no current answer to send back."


class RecipientAnswers(Forbidden):
    """Raised when somebody else acts for an organisation that has a coordinator."""

    zh = "该组织有妇联干部账号，请由其本人办理。"
    en = "This organisation has a coordinator, who must do this."


class ReturnOutdated(Conflict):
    """Raised when the return changed after the caller read it."""

    zh = "您打开此页后，已有同事报送，或报送情况、组织合并情况有变动。请核对最新内容后再次提交。"
    en = (
        "Since you opened this, a colleague has answered, or an answer or a merger has changed. "
        "Check the latest figures, then send it again."
    )


class TableTooLarge(Invalid):
    """Raised when the rows of an answer, with those collected, would not fit one record."""

    zh = "汇总后的表格过大，无法报送。请让下级精简内容，或改用文件报送。"
    en = "The combined table is too large. Have the rows shortened, or send it as a file."


class NumberMissing(Invalid):
    """Raised when a number is left blank."""

    zh = "请填写数字；没有的请填0。"
    en = "Enter a number, or 0 if there were none."


class NumberUnreadable(Invalid):
    """Raised when a number is an estimate, a range, in another unit or no number."""

    zh = "“{text}”不是一个确切的数{unit}。请按 1200、1,200 或 1.2万 的形式填写。"
    en = "“{text}” is not one exact number{unit}. Enter it as 1200 or 1,200."


class NumberInOtherUnit(Invalid):
    """Raised when a number counts something other than what is asked for."""

    zh = "“{text}”的单位不符，请以“{unit}”为单位填写。"
    en = "“{text}” is in another unit. Enter the number in {unit}."


class RateUnchecked(Invalid):
    """Raised when a percentage exceeds 100, which is rarely meant, and is not confirmed."""

    zh = "“{name}”将超过100%。请核对所填的两个数；确实如此的，请勾选“已核对”。"
    en = "{name} would be above 100%. Check its two numbers, and confirm them if they are right."


class NumberNegative(Invalid):
    """Raised when a number is below zero."""

    zh = "不能是负数。"
    en = "The number cannot be negative."


class NumberTooLarge(Invalid):
    """Raised when a number exceeds what is stored exactly."""

    zh = "数字过大，不能超过{limit:,}。"
    en = "The number cannot be above {limit:,}."


class ValueNotAsked(Invalid):
    """Raised when an answer has a figure or a cell that the notice did not ask for."""

    zh = "通知未要求填报此项。"
    en = "The notice does not ask for this."


class RowsMissing(Invalid):
    """Raised when a table is left empty without saying that there is nothing to list."""

    zh = "请填写表格；没有可填内容的，请勾选“无”。"
    en = "Fill in the table, or tick “Nothing to list”."


class RowMissing(Invalid):
    """Raised when the only row of a table is left empty."""

    zh = "请填写表格。"
    en = "Fill in the table."


class RowsContradicted(Invalid):
    """Raised when a table has rows although the answer says that there are none."""

    zh = "表格中已有内容，请取消勾选“无”。"
    en = "The table has rows, so untick “Nothing to list”."


class FileMissing(Invalid):
    """Raised when the notice asks for a file and the answer has none."""

    zh = "请选择要报送的文件。"
    en = "Choose the file to send."
