"""Refusals of an indicator's definition or of a reported value."""

from shared.refusal import Conflict, Invalid


class UnknownIndicator(Invalid):
    zh = "请选择该单位可以填报的指标。比率和已停用的指标不能填报。"
    en = "Choose an indicator that this organisation uses. Ratios and retired ones take no values."


class IndicatorNameTaken(Conflict):
    zh = "常用指标或上级、本级、下级的指标中已有“{name}”。请使用该指标，或换一个名称。"
    en = (
        "“{name}” is already a preset, or an indicator of this organisation or one above or below "
        "it. Use that one, or choose another name."
    )


class IndicatorOfRegister(Conflict):
    zh = "这项指标来自自建台账，在这里只能改名称。其他内容请到该台账的“台账设置”中修改。"
    en = (
        "This indicator comes from a custom register, so only its name can change here. Change "
        "the rest in the register's settings."
    )


class IndicatorInUse(Conflict):
    zh = (
        "这项指标已在使用，不能再改单位、口径和分子分母，也不能取消保密。如需更改，请停用它，"
        "另建一项。"
    )
    en = (
        "This indicator is in use, so you cannot change its unit, kind or parts, or make it less "
        "confidential. Retire it and add a new one."
    )


class InvalidRatioPart(Invalid):
    zh = "请为分子和分母各选一项指标：两项不能相同，也不能是比率。"
    en = "Choose two different indicators as numerator and denominator. Neither can be a ratio."


class NotARatio(Invalid):
    zh = "只有比率才需要分子和分母，请留空。"
    en = "Only a ratio has a numerator and a denominator. Leave this empty."


class RatioNotConfidential(Invalid):
    """Raised when a ratio is marked confidential, which would not protect its parts."""

    zh = "比率不能单独设为保密。请把它的分子或分母指标设为保密，比率即随之保密。"
    en = (
        "A ratio cannot be marked confidential by itself. Mark its numerator or denominator, and "
        "the ratio follows."
    )


class MeaningDoesNotFit(Invalid):
    """Raised when a stock is stated for an indicator of work done, or the reverse."""

    zh = "所选口径不适用于这项指标，请另选一种。"
    en = "This meaning does not suit the indicator. Choose another."


class MergedTotalFalls(Invalid):
    zh = (
        "合并后的累计数应含已并入的{names}，此前合计已有{value}。请填合并后的累计数；"
        "如确属核减，请勾选“累计数确有核减”。"
    )
    en = (
        "After the merger, the running total includes {names}. Together you have already reported "
        "{value}. Enter the joint total, or confirm that the running total was reduced."
    )


class RunningTotalFalls(Invalid):
    zh = (
        "截至{day:date}的累计数是{value}，而累计数不应减少。如果填的是本期新增数，请将口径改为“本期数”；"
        "如确属核减，请勾选“累计数确有核减”。"
    )
    en = (
        "The running total to {day:date} is {value}, and running totals do not fall. "
        "If yours is only what is new, set its meaning to “Amount for a period”. "
        "Otherwise confirm the reduction."
    )


class OverlapUnstated(Invalid):
    zh = "请选择：您填的数是否已包含下级填报的数和系统中的记录？"
    en = "Say whether your figure includes those of lower organisations and the records."


class PartExists(Invalid):
    zh = "下级填报的数和系统中的记录已有{value}。请选择您填的数是否已包含在内。"
    en = "Lower organisations and the records already give {value}. Say whether yours includes it."


class TotalBelowPart(Invalid):
    zh = "这个数比它所包含的{value}还少。请核对；确实以此为准的，请勾选“累计数确有核减”。"
    en = (
        "This is less than the {value} that it includes. Check it, or tick "
        "“The running total was reduced” to count it instead."
    )


class SheetEmpty(Invalid):
    zh = "请至少填写一项数据。"
    en = "Enter at least one figure."


class InvalidStart(Invalid):
    zh = "填的是含下级的本期数时，请填写起始日期（与截止日期同一年，且不晚于它）；其他情况请留空。"
    en = (
        "For an amount that includes lower organisations, enter a start date in the same year, no "
        "later than the end date. Otherwise leave it empty."
    )


class ConfidentialTotalPeriod(Invalid):
    """Raised when a total could be used to find the day of a confidential entry below."""

    zh = "为保护当事人，保密指标的合计数只能按半年或全年填报。"
    en = "To protect the people concerned, a confidential total must cover a half-year or a year."
