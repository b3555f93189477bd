"""The errors of custom registers."""

from shared.refusal import Conflict, Forbidden, Invalid, NotFound


class NoSuchRegisterColumn(NotFound):
    zh = "没有这一列，可能已被删除。"
    en = "There is no such column. It may have been deleted."


class TooManyRegisters(Conflict):
    zh = "每个组织最多使用{limit}本自建台账，请先停用不再需要的。"
    en = "An organisation can have up to {limit} registers in use. Retire one first."


class TooManyRegisterColumns(Invalid):
    zh = "每本台账要有1至{limit}列。列数已满的，请先永久删除“已移除的列”。"
    en = "A register needs 1 to {limit} columns. To make room, delete the removed columns for good."


class RegisterFull(Conflict):
    zh = "每本台账最多{limit}条记录，请另建一本。"
    en = "A register holds up to {limit} rows. Start another one."


class RegisterRowEmpty(Invalid):
    zh = "请至少填写一项。"
    en = "Fill in at least one column."


class RegisterNameTaken(Invalid):
    zh = "已有“{name}”，请换一个名称。"
    en = "“{name}” already exists. Choose another name."


class RegisterColumnBuiltIn(Invalid):
    zh = "系统会自动记录“{name}”，请删去这一列。"
    en = "“{name}” is recorded for every row automatically. Leave this column out."


class RegisterUnitMissing(Invalid):
    zh = "要合计的数字须填写单位，如：人、元、亩。"
    en = "A number that is added up needs a unit, such as people or yuan."


class RegisterColumnInUse(Invalid):
    zh = "“{name}”这一列已有内容，不能改成这个类型或单位。请另加一列。"
    en = (
        "The column “{name}” has been filled in, so it cannot take this type or unit. Add a new "
        "column."
    )


class RegisterColumnNeeded(Invalid):
    zh = "“{name}”这一列用作记录的名称或统计日期，不能移除，但可以改名。"
    en = (
        "The column “{name}” gives each row its name or date, so you cannot remove it. You can "
        "rename it."
    )


class RegisterColumnShown(Conflict):
    zh = "请先在台账设置中移除这一列，然后才能永久删除。"
    en = "Remove the column in the register's settings before you delete it for good."


class RegisterColumnCounted(Conflict):
    zh = "“{name}”的合计已用于计划目标或报送，这一列不能永久删除。"
    en = (
        "The total of “{name}” is used in a plan target or a reported figure, so the column "
        "cannot be deleted for good."
    )


class CountingDateNeeded(Invalid):
    zh = (
        "选“按年累加”时，请把一列的类型设为“日期（按它统计）”，并给每条记录填上日期。没有日期的，"
        "请改选“现有数”。"
    )
    en = (
        "To count by year, give one column the type “Date (rows count by it)” and fill it in "
        "every row. If the rows have no date, choose “What exists”."
    )


class CountingDateTwice(Invalid):
    zh = "只能有一列是“日期（按它统计）”，这一列请改选“其他日期”。"
    en = "Only one column can be a “Date (rows count by it)”. Make this one an “Other date”."


class CountingDateOutOfRange(Invalid):
    zh = "请填写{first:date}至今天的日期。"
    en = "Enter a date from {first:date} to today."


class RegisterStillNamesPeople(Invalid):
    zh = "台账中已有记录，为保护其中的个人信息，不能取消勾选“含个人信息”。"
    en = (
        "This register already has rows. To protect the people in them, “It names people” must "
        "stay ticked."
    )


class RegisterTakesNoIdNumbers(Invalid):
    zh = "自建台账不加密，不能登记身份证号。"
    en = "Custom registers are not encrypted, so they cannot hold ID numbers."


class RegisterTakesNoPhones(Invalid):
    zh = "要登记手机号，请先在台账设置中勾选“含个人信息”，再填到“文字”类型的列里。"
    en = (
        "To record mobile numbers, tick “It names people” in the register's settings and use a "
        "text column."
    )


class NotARegisterChoice(Invalid):
    zh = "请选择：{choices}。"
    en = "Choose one of these: {choices}."


class RegisterRetired(Conflict):
    zh = "这本台账已停用。要修改，请先在“更多”中点“恢复”。"
    en = "This register is retired. To change it, first choose Restore under More."


class RegisterImportRunning(Conflict):
    zh = "该台账正在导入，请等导入结束后再修改。"
    en = "A file is being imported into this register. Try again when it has finished."


class RegisterLevelBarred(Forbidden):
    zh = "您所在的组织不能在这本台账中登记。如有需要，请联系建立台账的上级妇联。"
    en = "Your organisation may not enter rows in this register. Ask the office that created it."


class OutsideRegister(Invalid):
    zh = "请选择建立这本台账的组织，或它未停用的下级组织。"
    en = "Choose the organisation that created this register, or an active one below it."


class RegisterRowMayExist(Conflict):
    zh = "台账中已有同编号或同名的记录，但内容不同。请确认是不是同一条。"
    en = (
        "The register has a row with this ID or name but different values. Say whether it is the "
        "same record."
    )


class RegisterRowIdUnclear(Invalid):
    zh = "“记录编号”只能用导出时自带的编号，请勿改动。新增的行请留空。"
    en = "Row ID takes only the IDs from an export, unchanged. For a new row, leave it empty."


class RegisterRowIdTwice(Invalid):
    zh = "记录编号与{row:zh}相同。复制出的新行请清空记录编号。"
    en = "Row {row} has the same ID. Clear the ID of a line that you copied to add a new row."


class RegisterAmountUnclear(Invalid):
    zh = "这个数与其他行相差悬殊，请确认是元还是万元。"
    en = "This number is far from the others. Confirm its unit."


class RegisterYearUnclear(Invalid):
    zh = "表格中的日期可能跨了年，请确认这一天是哪一年的。"
    en = "The sheet's dates may run into another year. Confirm the year of this date."


class RegisterFileGone(Conflict):
    zh = "上传的表格已失效：已超过一天，或已用它建过台账。请重新上传。"
    en = "The uploaded file is over a day old or has already been used. Upload it again."


class RegisterTooLargeForExcel(Conflict):
    zh = "内容超过{limit}个单元格，无法导出 Excel。请改为导出 CSV，或先按组织、年度筛选。"
    en = (
        "More than {limit} cells are too many for an Excel export. Export CSV, or filter by "
        "organisation or year."
    )
