"""Bilingual labels and links for the statuses and task kinds on the office pages."""

from shared.pages import Both

STATES = {
    "filed": Both("待处理", "Pending"),
    "checked": Both("已核查，待审核", "Checked, awaiting decision"),
    "approved": Both("已通过", "Approved"),
    "accepted": Both("已通过", "Approved"),
    "declined": Both("已驳回", "Rejected"),
    "withdrawn": Both("已撤回", "Withdrawn"),
    "open": Both("待处理", "Pending"),
    "dismissed": Both("已排除", "Dismissed"),
    "frozen": Both("已冻结", "Frozen"),
    "reserved": Both("待领取", "Ready to collect"),
    "handed_over": Both("已领取", "Collected"),
    "given_back": Both("已退回", "Refunded"),
}

WAITING = {
    "approvals": Both("超限时长，待审核", "request[s] for extra hours to approve"),
    "objections": Both("公示异议，待处理", "objection[s] to review"),
    "back_entries": Both("补录，待审核", "back-[entry|entries] to approve"),
    "checks": Both("更正申请，待核查", "correction[s] to check"),
    "corrections": Both("更正申请，待审核", "correction[s] to approve"),
    "stars": Both("星级申请，待审核", "star application[s] to review"),
    "transfers": Both("转入申请，待审核", "transfer[s] to review"),
    "findings": Both("异常线索，待查看", "[anomaly|anomalies] to review"),
    "rules": Both("规则变更，待确认", "rule change[s] to confirm"),
}
HREFS = {
    "approvals": "/office/approvals",
    "objections": "/office/objections",
    "back_entries": "/office/back-entries",
    "checks": "/office/corrections?state=filed",
    "corrections": "/office/corrections?state=checked",
    "stars": "/office/hours/stars",
    "transfers": "/office/transfers",
    "findings": "/office/findings",
    "rules": "/office/rules/waiting",
}

DUTIES = {
    "close_activity": Both("活动结项", "Close the activity"),
    "approve_back_entry": Both("审核补录", "Approve the back-entry"),
    "check_correction": Both("核查更正申请", "Check the correction"),
    "decide_correction": Both("审核更正申请", "Review the correction"),
    "approve_long_day": Both("审核超限时长", "Review extra hours"),
    "decide_objection": Both("处理异议", "Review the objection"),
}

FINDINGS = {
    "many_back_entries": Both("一次补录多人", "Many back-entries at once"),
    "nobody_came": Both("无人签到，全部补录", "Nobody checked in"),
    "at_night": Both("夜间服务", "Hours at night"),
    "friends": Both("时长集中于少数人", "Hours concentrated on a few people"),
    "shared_device": Both("一部手机多人签到", "One phone for many people"),
    "too_far_apart": Both("两地相距过远", "Locations too far apart"),
    "outside_place": Both("签到在活动范围之外", "Off-site check-ins"),
    "often_outside": Both("同一人多次在范围之外", "Repeated off-site check-ins"),
}

TRIALS = {
    "counting": Both("正在试算", "Running"),
    "counted": Both("试算完成", "Complete"),
    "applying": Both("正在应用", "Applying"),
    "applied": Both("已应用", "Applied"),
}
