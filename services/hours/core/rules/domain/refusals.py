"""Domain errors for setting, confirming and withdrawing hour rules."""

from shared.refusal import Conflict, Forbidden, Invalid, NotFound


class RulesEmpty(Invalid):
    zh = "请至少填写一条规则。"
    en = "Set at least one rule."


class RuleUnknown(Invalid):
    zh = "没有名为“{key}”的规则。"
    en = "There is no rule called {key}."


class RuleInvalid(Invalid):
    zh = "填写有误，应为{wanted_zh}。"
    en = "This value is not valid. Enter {wanted}."


class RuleTooEarly(Invalid):
    zh = "新规则最早从 {earliest:date} 起生效；如需重算以往的时长，请使用“规则试算”。"
    en = (
        "A new rule cannot start before {earliest:date}. "
        "To change past hours, run a simulation first."
    )


class RuleTooFar(Invalid):
    zh = "规则生效日期最晚为 {latest:date}。"
    en = "The start date must be on or before {latest:date}."


class NoSuchRule(NotFound):
    """Raised when the rule change does not exist or was withdrawn."""

    zh = "未找到该规则设置。"
    en = "Rule change not found."


class RuleInForce(Conflict):
    """Raised when withdrawing or confirming a rule change on or after its start date."""

    zh = "这项变更的生效日期已到，不能再撤回或确认。如需调整，请重新修改规则。"
    en = "The start date of this change has been reached. Create a new change with a later date."


class SamePersonTwice(Forbidden):
    zh = "此事项是您发起或处理过的，须由另一位妇联干部确认。"
    en = "You have already acted on this. A second person must approve it."


class RuleSuperseded(Conflict):
    zh = (
        "同一生效日期已有一项后提出的变更获得确认，并优先于本项。请撤回本项；如仍需要，请重新提出。"
    )
    en = (
        "A later change from the same date has been confirmed, and would override this one. "
        "Withdraw this change, and propose it again if it is still wanted."
    )


class RuleTakenBack(Conflict):
    zh = "这条规则已被撤回。"
    en = "This rule change has been withdrawn."
