"""Display names, help texts and value formatting for the hour rules."""

from collections.abc import Mapping
from typing import Any, NamedTuple

from shared.language.english import agree
from shared.pages import Bilingual, t
from shared.pages.words import minutes as format_minutes

MINUTES = "minutes"
HOURS = "hours"
PERCENT = "percent"
DAYS = "days"
MONTHS = "months"
YES = "yes"
ROUNDING = "rounding"
STARS = "stars"
WEIGHTS = "weights"
_UNITS = {
    PERCENT: Bilingual("%", "%"),
    DAYS: Bilingual("个工作日", " working day[s]"),
    MONTHS: Bilingual("个月", " month[s]"),
}
ROUNDING_LABELS = {
    "down": Bilingual("舍去", "Round down"),
    "nearest": Bilingual("四舍五入", "Round to nearest"),
}


class RuleLabel(NamedTuple):
    """A rule's name and what it does. ``unit`` sets how its value is entered and shown.

    ``effect`` names values by their keys, as in "{grace_before}". ``effect_if_off`` replaces it
    while the rule has no effect, usually because its value is 0, "no" or empty.
    """

    unit: str
    name: Bilingual
    effect: Bilingual
    effect_if_off: Bilingual | None = None
    input_hint: Bilingual | None = None


RULES: dict[str, RuleLabel] = {
    "grace_before": RuleLabel(
        MINUTES,
        Bilingual("提前签到计时上限", "Time allowed before a shift"),
        Bilingual(
            "提前签到的，最多计入{grace_before}。",
            "A volunteer who checks in early is credited up to {grace_before} extra.",
        ),
        Bilingual(
            "提前签到的，从场次开始时计时。",
            "Time before the shift starts is not credited, even if she checks in early.",
        ),
    ),
    "grace_after": RuleLabel(
        MINUTES,
        Bilingual("延后签退计时上限", "Time allowed after a shift"),
        Bilingual(
            "场次结束后才签退的，最多再计入{grace_after}。",
            "A volunteer who checks out late is credited up to {grace_after} extra.",
        ),
        Bilingual(
            "场次结束后才签退的，只计到场次结束。",
            "Time after the shift ends is not credited, even if she checks out late.",
        ),
    ),
    "step": RuleLabel(
        MINUTES,
        Bilingual("计时单位", "Rounding interval"),
        Bilingual("每次服务的时长以{step}为单位计算。", "Hours are credited in units of {step}."),
        input_hint=Bilingual("按半小时计，请填30。", "For half hours, enter 30."),
    ),
    "rounding": RuleLabel(
        ROUNDING,
        Bilingual("取整方式", "Rounding"),
        Bilingual(
            "签到、签退时间不计秒数。服务时长中不足{step}的零头，{rounding}。",
            "Check-in and check-out times ignore seconds. "
            "For a remainder of less than {step}: {rounding}.",
        ),
        Bilingual(
            "签到、签退时间不计秒数，如9:00:50按9:00算。计时单位大于1分钟时才需取整。",
            "Check-in and check-out times ignore seconds: 9:00:50 counts as 9:00. "
            "Rounding applies only if the interval is longer than 1 min.",
        ),
    ),
    "minimum_share": RuleLabel(
        PERCENT,
        Bilingual("最低到场比例", "Minimum attendance"),
        Bilingual(
            "在场时间不足场次时长{minimum_share}的，不计时长。",
            "A volunteer who attends less than {minimum_share} of a shift earns no hours.",
        ),
        Bilingual(
            "迟到、早退的，按实际在场时间计入。",
            "A volunteer who comes late or leaves early is credited the time she attends.",
        ),
        Bilingual("须到场一半以上，请填50。", "To require half of the shift, enter 50."),
    ),
    "break_after": RuleLabel(
        HOURS,
        Bilingual("连续服务时限", "Deduct a break after"),
        Bilingual(
            "连续服务超过{break_after}，扣除一次休息时间（{break_minutes}）。",
            "One break is deducted from service longer than {break_after} ({break_minutes}).",
        ),
        Bilingual(
            "不扣除休息时间。如需对连续服务超过{break_after}的扣除，请设置“休息时长”。",
            "No break is deducted. "
            "To deduct one from service longer than {break_after}, set a break length.",
        ),
    ),
    "break_minutes": RuleLabel(
        MINUTES,
        Bilingual("休息时长", "Break length"),
        Bilingual(
            "连续服务超过{break_after}的，最多扣除{break_minutes}休息时间。",
            "Up to {break_minutes} is deducted from service longer than {break_after}.",
        ),
        Bilingual("服务时长不扣除休息时间。", "Breaks are not deducted from hours."),
        Bilingual("不扣除请填0。", "Enter 0 for no deduction."),
    ),
    "travel_minutes": RuleLabel(
        MINUTES,
        Bilingual("路途时间", "Travel time"),
        Bilingual(
            "每次服务另加{travel_minutes}路途时间。",
            "Each attendance is credited {travel_minutes} extra for travel.",
        ),
        Bilingual("往返路途不计入服务时长。", "Travel is not credited as hours."),
        Bilingual("不计入请填0。", "Enter 0 for no travel time."),
    ),
    "day_limit": RuleLabel(
        HOURS,
        Bilingual("每日上限", "Daily limit"),
        Bilingual(
            "一人一天服务超过{day_limit}的部分，须经上级组织批准后计入。",
            "A volunteer's hours over {day_limit} a day need the parent organisation's approval.",
        ),
    ),
    "day_limit_parent": RuleLabel(
        HOURS,
        Bilingual("上级审批上限", "Parent approval limit"),
        Bilingual(
            "一人一天服务超过{day_limit_parent}的部分，还须再上一级组织批准。",
            "Hours over {day_limit_parent} in a day also need approval from two levels up.",
        ),
    ),
    "notice_days": RuleLabel(
        DAYS,
        Bilingual("公示期", "Public notice period"),
        Bilingual(
            "服务时长公示{notice_days}，无人提出异议即确认，并发放时间币。",
            "Hours become final and earn time credits after {notice_days} of public notice.",
        ),
        Bilingual(
            "服务时长不公示，直接确认并发放时间币。",
            "Hours become final and earn time credits without public notice.",
        ),
        Bilingual("不公示请填0。", "Enter 0 for no notice."),
    ),
    "recording_days": RuleLabel(
        DAYS,
        Bilingual("记录期限", "Recording deadline"),
        Bilingual(
            "活动结束后{recording_days}内，须登记完服务时长。",
            "Hours must be recorded within {recording_days} of an activity.",
        ),
    ),
    "back_entry_allowed": RuleLabel(
        YES,
        Bilingual("允许补录", "Allow back-entries"),
        Bilingual(
            "志愿者没能签到的，负责人可以事后补录时长，经审核后计入。",
            "If a volunteer could not check in, her hours can be added afterwards and approved.",
        ),
        Bilingual(
            "志愿者没能签到的，不能事后补录时长。",
            "If a volunteer did not check in, her hours cannot be added afterwards.",
        ),
    ),
    "identity_required": RuleLabel(
        YES,
        Bilingual("先登记证件再计时", "Require an ID first"),
        Bilingual(
            "未登记证件号码的志愿者，时长暂缓计入。关闭后，名单内志愿者暂缓的时长将自动补计。",
            "Hours of people without an ID number are held. "
            "Switching this off credits the held hours of everyone on the office's list.",
        ),
        Bilingual(
            "名单内的志愿者未登记证件号码，时长也照常计入。",
            "Volunteers on the office's list are credited even without an ID number.",
        ),
    ),
    "weights": RuleLabel(
        WEIGHTS,
        Bilingual("时间币系数", "Time credit rates"),
        Bilingual(
            "这些类别的活动按所列比例发放时间币，其他按100%。服务时长不变。",
            "These activity types earn time credits at their rates, and others at 100%. "
            "Hours are not affected.",
        ),
        Bilingual(
            "各类活动每服务1小时，都获得1小时时间币。",
            "An hour of any type of activity earns an hour of time credits.",
        ),
    ),
    "cap_minutes": RuleLabel(
        HOURS,
        Bilingual("时间币上限", "Maximum wallet balance"),
        Bilingual(
            "每人最多存{cap_minutes}时间币，超出部分自动捐给组织的公益池。",
            "A volunteer can hold {cap_minutes} of time credits. "
            "Anything more is donated to the organisation.",
        ),
        Bilingual("每人可存的时间币不设上限。", "A volunteer can hold any amount of time credits."),
        Bilingual("不设上限请填0。", "Enter 0 for no limit."),
    ),
    "redeem_from": RuleLabel(
        HOURS,
        Bilingual("兑换门槛", "Minimum hours to redeem"),
        Bilingual(
            "累计服务满{redeem_from}，才能用时间币兑换物品。",
            "A volunteer can spend time credits on rewards once she has served {redeem_from}.",
        ),
        Bilingual(
            "志愿者有足够的时间币即可兑换物品。",
            "Any volunteer with enough time credits can spend them on rewards.",
        ),
    ),
    "expire_months": RuleLabel(
        MONTHS,
        Bilingual("时间币有效期", "Time credit expiry"),
        Bilingual(
            "时间币到账满{expire_months}仍未使用的，过期作废。",
            "Unused time credits expire after {expire_months}.",
        ),
        Bilingual("时间币不会过期。", "Time credits never expire."),
        Bilingual("长期有效请填0。", "Enter 0 for no expiry."),
    ),
    "stars": RuleLabel(
        STARS,
        Bilingual("星级标准", "Star thresholds"),
        Bilingual(
            "累计服务满{stars}，依次达到一星级及以上各星级。",
            "Volunteers reach one star, then each further star, at totals of {stars}.",
        ),
    ),
    "stars_on_application": RuleLabel(
        YES,
        Bilingual("星级须申请", "Stars need a request"),
        Bilingual(
            "志愿者达到星级标准后须提出申请，经妇联干部审核后授予。",
            "A volunteer with enough hours applies for her star, and a coordinator decides.",
        ),
        Bilingual(
            "志愿者达到星级标准后自动评星，无需申请。",
            "A volunteer gets her star automatically once she has enough hours.",
        ),
    ),
}
COMMON = ("grace_before", "grace_after", "step", "day_limit", "notice_days")
"""The rules that the pages show first. The ``GROUPS`` hold the others, which are folded."""
GROUPS = {
    Bilingual("时长计算", "Counting hours"): ("rounding", "minimum_share", "travel_minutes"),
    Bilingual("休息与上限", "Breaks and limits"): (
        "break_after",
        "break_minutes",
        "day_limit_parent",
    ),
    Bilingual("时长登记", "Recording hours"): (
        "recording_days",
        "back_entry_allowed",
        "identity_required",
    ),
    Bilingual("时间币", "Time credits"): ("cap_minutes", "redeem_from", "expire_months", "weights"),
    Bilingual("星级", "Star ratings"): ("stars", "stars_on_application"),
}


def describe_effect(key: str, values: Mapping[str, Any]) -> str:
    """Say what a rule does, given the ``values`` of all rules."""
    label = RULES[key]
    texts = {name: format_rule_value(name, value) for name, value in values.items()}
    texts["rounding"] = texts["rounding"].lower()
    if label.effect_if_off and _is_off(key, values):
        return str(label.effect_if_off).format_map(texts)
    return str(label.effect).format_map(texts)


def _is_off(key: str, values: Mapping[str, Any]) -> bool:
    """Return whether a rule has no effect, which for two rules depends on another's value."""
    if key == "break_after":
        return not values["break_minutes"]
    if key == "rounding":  # seconds are dropped first, so units of one minute leave no remainder
        return bool(values["step"] == 1)
    return not values[key]


def format_rule_value(key: str, value: Any) -> str:
    """Format a rule value for display. None resets the rule."""
    if value is None:
        return t("恢复为上级规定或默认值", "Reset to inherited value")
    unit = RULES[key].unit
    if unit == YES:
        return t("是", "Yes") if value else t("否", "No")
    if unit == ROUNDING:
        return str(ROUNDING_LABELS[value])
    if unit == STARS:
        return t("、", ", ").join(f"{threshold // 60:,}" for threshold in value) + t("小时", " h")
    if unit == WEIGHTS:
        pairs = [f"{kind} {share}%" for kind, share in sorted(value.items())]
        return t("、", ", ").join(pairs) or t("均为100%", "All 100%")
    if unit in (MINUTES, HOURS):
        return format_minutes(value)
    return agree(f"{value}{_UNITS[unit]}", value)
