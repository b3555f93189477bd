"""Domain errors for hour rules, rule simulations (trials) and extra-hours approvals.

A trial is a rule simulation: a dry run of changed hour rules over a past period. A long day is a
day on which a volunteer exceeded the daily limit on hours.
"""

from shared.refusal import Conflict, Forbidden, Invalid, NotFound


class RulesEmpty(Invalid):
    """Raised when a rule change contains no values."""

    zh = "请至少填写一条规则。"
    en = "Set at least one rule."


class RuleUnknown(Invalid):
    """Raised when there is no rule of that name."""

    zh = "没有名为“{key}”的规则。"
    en = "There is no rule called {key}."


class RuleInvalid(Invalid):
    """Raised when a value is invalid for its rule."""

    zh = "规则取值无效，应为{wanted_zh}。"
    en = "This value is not valid. Enter {wanted}."


class RuleTooEarly(Invalid):
    """Raised when a rule would apply retroactively, which requires a simulation first."""

    zh = "新规则最早从 {earliest} 起生效；要改变过去的时段，请先试算。"
    en = "A new rule cannot start before {earliest}. To change past hours, run a simulation first."


class RuleTooFar(Invalid):
    """Raised when a rule would start too far in the future."""

    zh = "规则生效日期最晚为 {latest}。"
    en = "The start date must be on or before {latest}."


class NoSuchRule(NotFound):
    """Raised when the rule change does not exist or was withdrawn."""

    zh = "未找到该规则设置。"
    en = "Rule change not found."


class RuleInForce(Conflict):
    """Raised when withdrawing or confirming a rule change on or after its start date."""

    zh = "规则的生效日期已到，不能再撤回或确认；请为以后的日期设置新规则。"
    en = "The start date of this change has been reached. Create a new change with a later date."


class NoSuchLongDay(NotFound):
    """Raised when the volunteer never exceeded the daily limit on that date."""

    zh = "该志愿者当天没有超出上限的时长。"
    en = "This volunteer has no extra hours on that day."


class NothingWaits(Conflict):
    """Raised when the day has no minutes held for approval."""

    zh = "该日没有待批准的时长。"
    en = "There are no hours to approve for this day."


class ApprovalOutOfRange(Invalid):
    """Raised when an approval changes nothing, or is more than this level may approve."""

    zh = "批准的当日总时长应在 {low} 到 {high} 分钟之间；更多的须由再上一级批准。"
    en = "Enter a daily total between {low} and {high} minutes. More needs higher-level approval."


class OwnRecord(Forbidden):
    """Raised when the approver recorded the attendance."""

    zh = "这次考勤由您本人登记，请由另一位管理员处理。"
    en = "You recorded this attendance. Ask another coordinator to review it."


class SamePersonTwice(Forbidden):
    """Raised when one person gives both approvals that a decision needs."""

    zh = "此事项须由两位不同的人员处理，您已处理过一次。"
    en = "You have already acted on this. A second person must approve it."


class RuleNotForThePast(Invalid):
    """Raised when simulating a rule that does not affect credited minutes."""

    zh = "规则“{key}”不影响已计时长，只能为以后的日期设置。"
    en = "{key} does not affect credited hours. You can only set it for future dates."


class TrialPeriodInvalid(Invalid):
    """Raised when a period lies in the future, ends before it begins, or is too long."""

    zh = "试算期间无效：应在 {first} 至 {today} 之间，结束不早于开始，最长 10 年。"
    en = (
        "The period must be between {first} and {today}, must not end before it starts and "
        "must be no longer than 10 years."
    )


class NoSuchTrial(NotFound):
    """Raised when there is no trial of that id."""

    zh = "未找到该试算。"
    en = "Simulation not found."


class TrialNotCounted(Conflict):
    """Raised when applying a simulation that has not finished."""

    zh = "试算尚未完成，请稍后再应用。"
    en = "This simulation is still running. Apply it when it has finished."


class TrialTooOld(Conflict):
    """Raised when applying a simulation whose result has expired."""

    zh = "这次试算已超过 {days} 天，请重新试算后再应用。"
    en = "This simulation is more than {days} days old. Run it again before you apply it."


class ApproverWouldGain(Forbidden):
    """Raised when the rules being applied would increase the caller's own hours."""

    problem_type = "gains-by-it"
    zh = "应用后您本人的时长会增加，请由另一位管理员应用。"
    en = "This change would increase your own hours. Ask another coordinator to apply it."


class RuleTakenBack(Conflict):
    """Raised when confirming a withdrawn rule change."""

    zh = "这条规则已被撤回。"
    en = "This rule change has been withdrawn."
