"""Refusals of an indicator's definition or of a reported value."""

from shared.refusal import Conflict, Invalid


class UnknownIndicator(Invalid):
    """Raised when the organisation has no such indicator, or it is retired or a ratio."""

    zh = "请选择该单位可以填报的指标。比率和已停用的指标不能填报。"
    en = "Choose an indicator that this organisation uses. Ratios and retired ones take no values."


class IndicatorNameTaken(Conflict):
    """Raised when an organisation would see two indicators of one name."""

    zh = "常用指标或上级、本级、下级的指标中已有“{name}”。请使用该指标，或换一个名称。"
    en = (
        "“{name}” is already a preset, or an indicator of this organisation or one above or below "
        "it. Use that one, or choose another name."
    )


class IndicatorOfRegister(Conflict):
    zh = "该指标来自自建台账，此处只能改名。"
    en = "This indicator comes from a custom register. Only its name can be changed here."


class IndicatorInUse(Conflict):
    """Raised when an edit would change what existing values mean or who may read them."""

    zh = "该指标已在使用，不能再改单位、口径、分子分母或取消保密。请停用后另建一项。"
    en = (
        "This indicator is in use, so its unit, kind and parts are fixed, and it stays "
        "confidential if it is. Retire it and add a new one."
    )


class InvalidRatioPart(Invalid):
    """Raised unless a ratio has two different parts, neither of which is a ratio."""

    zh = "比率的分子和分母须是本单位可用的两项不同指标，且本身不是比率。"
    en = "A ratio needs two different indicators of this organisation that are not ratios."


class NotARatio(Invalid):
    """Raised when another kind of indicator is given a numerator or denominator."""

    zh = "只有比率才需要分子和分母，请留空。"
    en = "Only a ratio has a numerator and a denominator. Leave this empty."


class RatioNotConfidential(Invalid):
    """Raised when a ratio is marked confidential, which would not protect its parts."""

    zh = "比率是否保密取决于分子和分母，请在这两项指标上设置。"
    en = "A ratio is confidential if one of its parts is. Mark that indicator instead."


class MeaningDoesNotFit(Invalid):
    """Raised when a stock is stated for an indicator of work done, or the reverse."""

    zh = "该指标不能按这种口径填报。"
    en = "A value of this indicator cannot have that meaning."


class MergedTotalFalls(Invalid):
    """Raised when a successor's running total seems to leave out the merged organisations."""

    zh = (
        "合并后的累计数应含已并入的{names}，此前合计已有{value}。请填合并后的累计数；"
        "如确属核减，请勾选“累计数确有核减”。"
    )
    en = (
        "After the merger, the running total includes {names}. Together you have already reported "
        "{value}. Enter the joint total, or confirm that the running total was reduced."
    )


class RunningTotalFalls(Invalid):
    """Raised when a running total would fall during the year and nobody has confirmed that."""

    zh = (
        "截至{day}的累计数是{value}，而累计数不应减少。如果填的是本期新增数，请将口径改为“本期数”；"
        "如确属核减，请勾选“累计数确有核减”。"
    )
    en = (
        "The running total to {day} is {value}, and running totals do not fall. If yours is only "
        "what is new, set its meaning to “Amount for a period”. Otherwise confirm the reduction."
    )


class InvalidStart(Invalid):
    """Raised when a total for a period lacks a start in the same year, or another entry has one."""

    zh = "含下级的本期数须填起始日期，且与截止日期在同一年、不晚于截止日期。其他情况请留空。"
    en = (
        "An amount that includes lower organisations needs a start date in the same year, no later "
        "than its end date. Otherwise leave this empty."
    )


class ConfidentialTotalPeriod(Invalid):
    """Raised when a total could be used to find the day of a confidential entry below."""

    zh = "为保护当事人，保密指标的合计数只能按半年或全年填报。"
    en = "To protect the people concerned, a confidential total must cover a half-year or a year."
