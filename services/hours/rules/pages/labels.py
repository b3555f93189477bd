"""Display names, help texts and value formatting for the hour rules."""

from typing import Any, NamedTuple

from shared.language.english import agree
from shared.pages import Bilingual, t
from shared.pages.words import minutes as format_minutes

MINUTES, HOURS, PERCENT, DAYS, MONTHS, YES, ROUNDING, STARS, WEIGHTS = (
    "minutes",
    "hours",
    "percent",
    "days",
    "months",
    "yes",
    "rounding",
    "stars",
    "weights",
)
_UNITS = {
    PERCENT: Bilingual("%", "%"),
    DAYS: Bilingual("个工作日", "working day[s]"),
    MONTHS: Bilingual("个月", "month[s]"),
}
ROUNDING_LABELS = {
    "down": Bilingual("向下取整", "Round down"),
    "nearest": Bilingual("就近取整", "Round to nearest"),
}


class RuleLabel(NamedTuple):
    """A rule's display name and help text. ``unit`` sets how its value is entered and shown."""

    unit: str
    name: Bilingual
    meaning: Bilingual
    input_hint: Bilingual | None = None


RULES: dict[str, RuleLabel] = {
    "grace_before": RuleLabel(
        MINUTES,
        Bilingual("提前签到计时上限", "Time allowed before a shift"),
        Bilingual(
            "提前到场准备的，场次开始前最多计入的时长。",
            "The most time credited for arriving early to set up.",
        ),
    ),
    "grace_after": RuleLabel(
        MINUTES,
        Bilingual("延后签退计时上限", "Time allowed after a shift"),
        Bilingual(
            "留场整理的，场次结束后最多计入的时长。",
            "The most time credited for staying late to tidy up.",
        ),
    ),
    "step": RuleLabel(
        MINUTES,
        Bilingual("计时单位", "Rounding interval"),
        Bilingual(
            "每次服务的时长取这个分钟数的整数倍。",
            "Time is credited in multiples of this many minutes.",
        ),
        Bilingual("1 表示不取整。", "1 means no rounding."),
    ),
    "rounding": RuleLabel(
        ROUNDING,
        Bilingual("取整方式", "Rounding"),
        Bilingual(
            "仅在计时单位大于1分钟时适用。",
            "Applies only if the interval is longer than a minute.",
        ),
    ),
    "minimum_share": RuleLabel(
        PERCENT,
        Bilingual("最低到场比例", "Minimum attendance"),
        Bilingual(
            "在场时间低于场次时长的该比例时不计时。",
            "The share of a shift a volunteer must attend to earn hours.",
        ),
        Bilingual("0 表示不要求。", "0 means no minimum."),
    ),
    "break_after": RuleLabel(
        MINUTES,
        Bilingual("连续服务时限", "Deduct a break after"),
        Bilingual(
            "设有休息时长的，连续服务超过此时限扣除一次。",
            "If a break length is set, it is deducted once from service longer than this.",
        ),
    ),
    "break_minutes": RuleLabel(
        MINUTES,
        Bilingual("休息时长", "Break length"),
        Bilingual("扣除的休息时长。", "The time deducted."),
        Bilingual("0 表示不扣。", "0 means none."),
    ),
    "travel_minutes": RuleLabel(
        MINUTES,
        Bilingual("路途时间", "Travel time"),
        Bilingual("每次服务另加的路途分钟数。", "Minutes added to each attendance for travel."),
        Bilingual("0 表示路途不计时。", "0 means none."),
    ),
    "day_limit": RuleLabel(
        MINUTES,
        Bilingual("每日上限", "Daily limit"),
        Bilingual(
            "一人一天超过这个时长的部分，须经上级组织批准。",
            "Hours over this limit in one day need the parent organisation's approval.",
        ),
    ),
    "day_limit_parent": RuleLabel(
        MINUTES,
        Bilingual("上级审批上限", "Parent approval limit"),
        Bilingual(
            "上级组织最多可批准到这个时长，更多的还须再上一级批准。",
            "A daily total over this limit also needs approval from the next level up.",
        ),
    ),
    "notice_days": RuleLabel(
        DAYS,
        Bilingual("公示期", "Public notice period"),
        Bilingual(
            "时长公示的工作日数，期满无异议后计入时间币。",
            "How long hours are on public notice before earning time credits.",
        ),
        Bilingual("0 表示不公示。", "0 means no notice."),
    ),
    "recording_days": RuleLabel(
        DAYS,
        Bilingual("记录期限", "Recording deadline"),
        Bilingual(
            "活动结束后须在此期限内完成记录（民政部令第67号第十一条）。",
            "Working days allowed to record hours after an activity (Order 67, article 11).",
        ),
    ),
    "back_entry_allowed": RuleLabel(
        YES,
        Bilingual("允许补录", "Allow back-entries"),
        Bilingual(
            "未能签到的人可由负责人补录，须有证明并由另一人批准。",
            "Hours can be added after an activity, with evidence and a second approver.",
        ),
    ),
    "identity_required": RuleLabel(
        YES,
        Bilingual("先登记证件再计时", "Require an ID first"),
        Bilingual(
            "没有证件号码的人，时长暂不计入。改为“否”后，名单上的人暂存的时长随即计入。",
            "Hours of people without an ID number are held. "
            "Switching this off credits the held hours of everyone on the office's list.",
        ),
    ),
    "weights": RuleLabel(
        WEIGHTS,
        Bilingual("时间币系数", "Time credit rates"),
        Bilingual(
            "某类活动每分钟折合多少时间币（百分比）；未列的为 100%。服务时长不受影响。",
            "Time credits per minute by activity type (default 100%). Hours are not affected.",
        ),
    ),
    "cap_minutes": RuleLabel(
        HOURS,
        Bilingual("时间币上限", "Maximum wallet balance"),
        Bilingual(
            "个人时间币余额上限，超出部分捐入组织公益池。",
            "Credits above this balance go to the organisation's pool.",
        ),
        Bilingual("0 表示不设上限。", "0 means no limit."),
    ),
    "redeem_from": RuleLabel(
        HOURS,
        Bilingual("兑换门槛", "Minimum hours to redeem"),
        Bilingual("累计服务达到该时长后方可兑换。", "Hours needed before redeeming rewards."),
    ),
    "expire_months": RuleLabel(
        MONTHS,
        Bilingual("时间币有效期", "Time credit expiry"),
        Bilingual("时间币自入账起的有效月数。", "Months until time credits expire."),
        Bilingual("0 表示长期有效。", "0 means they never expire."),
    ),
    "stars": RuleLabel(
        STARS,
        Bilingual("星级标准", "Star thresholds"),
        Bilingual(
            "从一星起，每级所需的累计服务小时数。",
            "The total hours needed for each star rating, starting at one star.",
        ),
    ),
    "stars_on_application": RuleLabel(
        YES,
        Bilingual("星级须申请", "Stars need a request"),
        Bilingual(
            "达到标准后由本人申请、组织审核；否则自动授予。",
            "If yes, eligible volunteers must apply. If no, stars are awarded automatically.",
        ),
    ),
}
GROUPS = {
    Bilingual("时长计算", "Counting hours"): (
        "grace_before",
        "grace_after",
        "step",
        "rounding",
        "minimum_share",
        "travel_minutes",
    ),
    Bilingual("休息与上限", "Breaks and limits"): (
        "break_after",
        "break_minutes",
        "day_limit",
        "day_limit_parent",
    ),
    Bilingual("记录与公示", "Recording and public notice"): (
        "notice_days",
        "recording_days",
        "back_entry_allowed",
        "identity_required",
    ),
    Bilingual("时间币", "Time credits"): ("cap_minutes", "redeem_from", "expire_months", "weights"),
    Bilingual("星级", "Star ratings"): ("stars", "stars_on_application"),
}


def format_rule_value(key: str, value: Any) -> str:
    """Format a rule value for display. None resets the rule."""
    if value is None:
        return t("恢复沿用", "Reset to inherited value")
    unit = RULES[key].unit
    if unit == YES:
        return t("是", "Yes") if value else t("否", "No")
    if unit == ROUNDING:
        return str(ROUNDING_LABELS[value])
    if unit == STARS:
        return t("、", ", ").join(f"{threshold // 60:,}" for threshold in value) + t(" 小时", " h")
    if unit == WEIGHTS:
        pairs = [f"{kind} {share} %" for kind, share in sorted(value.items())]
        return t("、", ", ").join(pairs) or t("均为100%", "all 100 %")
    if unit in (MINUTES, HOURS):
        return format_minutes(value)
    return agree(f"{value} {_UNITS[unit]}", value)
