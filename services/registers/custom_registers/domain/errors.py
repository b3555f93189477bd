"""The errors of custom registers."""

from shared.refusal import Conflict, Forbidden, Invalid, NotFound


class NoSuchRegisterColumn(NotFound):
    zh, en = "没有这一列，可能已被删除。", "There is no such column. It may have been deleted."


class TooManyRegisters(Conflict):
    zh = "每个组织最多使用{limit}本自建台账，请先停用不再需要的。"
    en = "An organisation can have up to {limit} registers in use. Retire one first."


class TooManyRegisterColumns(Invalid):
    zh = "每本台账须有1至{limit}列（已移除但未删除的列也占名额）。"
    en = "A register needs 1 to {limit} columns. Removed ones count until they are deleted."


class RegisterFull(Conflict):
    zh = "每本台账最多{limit}条记录，请另建一本。"
    en = "A register holds up to {limit} rows. Start another one."


class RegisterRowEmpty(Invalid):
    zh, en = "请至少填写一项。", "Fill in at least one column."


class RegisterNameTaken(Invalid):
    zh = "已有“{name}”，请换一个名称。"
    en = "“{name}” already exists. Choose another name."


class RegisterColumnBuiltIn(Invalid):
    zh = "每条记录已自带“{name}”，无需另设此列。"
    en = "Every row already has “{name}”, so it needs no column."


class RegisterUnitMissing(Invalid):
    zh = "要合计的数字须填写单位，如：人、元、亩。"
    en = "A number that is added up needs a unit, such as people or yuan."


class RegisterColumnInUse(Invalid):
    zh = "“{name}”已填过内容，不能这样修改类型或单位。请另加一列。"
    en = "“{name}” has had values, so its type or unit cannot change like this. Add a new column."


class RegisterColumnNeeded(Invalid):
    zh = "“{name}”是记录的名称或统计日期，可以改名，不能移除。"
    en = "“{name}” names or dates the rows. It can be renamed, but not removed."


class RegisterColumnShown(Conflict):
    zh, en = "请先移除此列，再确认删除。", "Remove the column before you delete its values."


class RegisterColumnCounted(Conflict):
    zh = "“{name}”的合计已用于计划目标、报送或填报，只能保持隐藏，不能删除。"
    en = "The sum of “{name}” has been used in a target, return or figure. It can only stay hidden."


class CountingDateNeeded(Invalid):
    zh = "按年累加须有一列类型为“日期（按它统计）”，且每条记录都已填写。没有日期的请选“现有数”。"
    en = (
        "To count by year, one column must be a “Date (rows count by it)”, filled in every row. "
        "Without a date, count what exists."
    )


class CountingDateTwice(Invalid):
    zh = "只能按一个日期统计，其余请选“其他日期”。"
    en = "Rows count by one date only. Make this an “Other date”."


class CountingDateOutOfRange(Invalid):
    zh, en = "请填写{first}至今天的日期。", "Enter a date from {first} to today."


class RegisterStillNamesPeople(Invalid):
    zh = "台账已有记录，不能取消“含个人信息”。"
    en = "A register that has rows cannot stop being marked as naming people."


class RegisterTakesNoIdNumbers(Invalid):
    zh = "自建台账不加密，不能登记身份证号。"
    en = "Custom registers are not encrypted, so they cannot hold ID numbers."


class RegisterTakesNoPhones(Invalid):
    zh = "手机号只能填入文字列，且须在台账设置中勾选“含个人信息”。"
    en = "A mobile number needs a text column, in a register that is marked as naming people."


class NotARegisterChoice(Invalid):
    zh, en = "请选择：{choices}。", "Choose one of these: {choices}."


class RegisterRetired(Conflict):
    zh = "该台账已停用，恢复后才能修改。"
    en = "This register is retired. Restore it to make changes."


class RegisterImportRunning(Conflict):
    zh = "该台账正在导入，请等导入结束后再修改。"
    en = "A file is being imported into this register. Try again when it has finished."


class RegisterLevelBarred(Forbidden):
    zh = "该台账未向您所在的层级开放登记。"
    en = "Your level of organisation may not enter rows in this register."


class OutsideRegister(Invalid):
    zh = "请选择建立该台账的组织或其在用的下级组织。"
    en = "Choose the organisation that defined this register, or an active one below it."


class RegisterRowMayExist(Conflict):
    zh = "已有编号或名称相同的记录，但内容不同。"
    en = "A row with this ID or name exists, with other values."


class RegisterRowIdUnclear(Invalid):
    zh = "这不是导出时的记录编号。新增的行请留空。"
    en = "This is not a row ID from an export. Leave it empty for a new row."


class RegisterRowIdTwice(Invalid):
    zh = "记录编号与{row:zh}相同。复制出的新行请清空记录编号。"
    en = "Row {row} has the same ID. Clear the ID of a line that you copied to add a new row."


class RegisterAmountUnclear(Invalid):
    zh = "这个数与其他行相差悬殊，请确认是元还是万元。"
    en = "This number is far from the others. Confirm its unit."


class RegisterYearUnclear(Invalid):
    zh = "表格可能跨年，请确认这个日期的年份。"
    en = "The list may cross New Year. Confirm the year of this date."


class RegisterFileGone(Conflict):
    zh = "上传的表格已失效（超过一天，或已用于建立台账）。请重新上传，或建好台账后再导入。"
    en = "The uploaded file has expired or has been used. Upload it again, or import it afterwards."


class RegisterTooLargeForExcel(Conflict):
    zh = "超过{limit}个单元格，请导出 CSV，或先按组织、年度筛选。"
    en = "This is more than {limit} cells. Export CSV, or filter by organisation or year."
