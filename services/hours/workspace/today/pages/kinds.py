"""The hours queues, in the order of the To review chips."""

from shared.office.tasks import TaskKind
from shared.pages import Bilingual


def _queue(name: str, zh: str, en: str, href: str, symbol: str) -> TaskKind:
    return TaskKind(name, Bilingual(zh, en), href, symbol, is_decision=True)


BACK_ENTRY = _queue("back_entry", "补录", "Back-entries", "/office/back-entries", "clock-history")
CORRECTION = _queue("correction", "更正申请", "Corrections", "/office/corrections", "pencil")
EXTRA_HOURS = _queue(
    "extra_hours", "超限时长", "Hours over the daily limit", "/office/approvals", "hourglass-split"
)
OBJECTION = _queue("objection", "公示异议", "Objections", "/office/objections", "megaphone")
ANOMALY = _queue("anomaly", "异常线索", "Anomalies", "/office/findings", "exclamation-diamond")
STAR = _queue("star", "星级申请", "Star rating requests", "/office/hours/stars", "star")
TRANSFER = _queue("transfer", "转入申请", "Transfers", "/office/transfers", "box-arrow-in-right")
RULE_CHANGE = _queue("rule_change", "规则变更", "Rule changes", "/office/rules/waiting", "sliders")
OWN_WITNESS = _queue(
    "own_witness",
    "本人登记的考勤",
    "Self-recorded attendance",
    "/office/hours?kind=own_witness",
    "person-check",
)
HELD_HOURS = _queue(
    "held_hours", "暂未计入的时长", "Held hours", "/office/hours?kind=held_hours", "person-plus"
)
CLOSING = TaskKind(
    "close_activity", Bilingual("待结项的活动", "Activities to close"), "/organise/to-close", "flag"
)
FREEZE = TaskKind(
    "frozen_wallet", Bilingual("时间币冻结", "Frozen wallets"), "/office/hours/freezes", "snow"
)
CALENDAR = TaskKind(
    "working_days", Bilingual("工作日历", "Working days"), "/office/hours/calendar", "calendar-x"
)
IDENTITY_RULE = TaskKind(
    "identity_rule", Bilingual("计时规则", "Hour rules"), "/office/rules", "person-vcard"
)
SIGNATORIES = TaskKind(
    "signatories", Bilingual("证明签发人", "Signatories"), "/office/hours/certificates", "pen"
)
SYSTEM_STATUS = TaskKind(
    "system_status", Bilingual("系统状态", "System status"), "/office/health", "activity"
)

QUEUES = (
    *(BACK_ENTRY, CORRECTION, EXTRA_HOURS, OBJECTION, ANOMALY),
    *(STAR, TRANSFER, RULE_CHANGE, FREEZE, CLOSING),
)
ALL_QUEUES = (*QUEUES, OWN_WITNESS, HELD_HOURS)
"""Also the queues that have no page of their own."""
ORGANISERS_QUEUES = (BACK_ENTRY, CORRECTION, CLOSING)
"""The queues whose pages an organiser may open."""
