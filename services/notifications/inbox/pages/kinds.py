"""The label, category and related page of each notification kind."""

from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any

from services.notifications.channels.domain.channels import SYSTEM_STATUS
from shared.pages import Bilingual


@dataclass(frozen=True, slots=True)
class Kind:
    """A notification kind's name and link. ``href`` may contain id placeholders in braces."""

    name: Bilingual
    href: str
    label: Bilingual


_ACTIVITY = ("/activities/{activity_id}", Bilingual("查看活动", "View activity"))
_SHIFT = ("/my/shifts/{sign_up_id}", Bilingual("查看我的报名", "View my shift"))
_AGREEMENT = ("/activities/{activity_id}/agreement", Bilingual("阅读协议", "Read the agreement"))
_PEOPLE = ("/organise/{activity_id}?tab=people", Bilingual("查看报名名单", "View the roster"))
_INVITATIONS = ("/my/shifts", Bilingual("查看我的报名", "View my shifts"))
_DUTY = ("/my/shifts", Bilingual("查看我的报名", "View my shifts"))
_AVAILABILITY = ("/me/availability", Bilingual("设置是否接收", "Choose what you receive"))
_HOURS = ("/hours", Bilingual("查看我的时长", "View my hours"))
_CORRECTIONS = ("/my/corrections", Bilingual("查看我的更正申请", "View my requests"))
_TO_CHECK = ("/office/corrections", Bilingual("查看更正申请", "View requests"))
_MY_ACTIVITIES = ("/organise", Bilingual("查看我组织的活动", "View my activities"))
_TRANSFERS = ("/hours/transfer", Bilingual("查看我的转移申请", "View my transfers"))
_SHOP = ("/shop", Bilingual("查看兑换", "View rewards"))
_STARS = ("/stars", Bilingual("查看我的星级", "View my star rating"))
_HONOURS = ("/honours", Bilingual("查看荣誉", "View honours"))
_NOMINATIONS = ("/desk/nominations", Bilingual("查看推荐", "View nominations"))
_VISITS = ("/pairings", Bilingual("查看我的走访", "View my visits"))
_COURSES = ("/my/courses", Bilingual("查看我的课程", "View my courses"))
_ME = ("/me", Bilingual("查看我的资料", "View my profile"))
_TEAMS = ("/me/teams", Bilingual("查看或退出服务队", "View or leave my teams"))
_CERTIFICATES = ("/my/certificates", Bilingual("查看我的证明", "View my certificates"))
_PLAN = ("/desk/plan", Bilingual("查看工作计划", "View work plan"))
_VENUES = ("/desk/places", Bilingual("查看阵地", "View venues"))
_CALLS = ("/desk/calls", Bilingual("查看项目征集", "View calls for projects"))
_PROJECTS = ("/desk/projects", Bilingual("查看项目", "View projects"))
_OFFICE_TASKS = ("/office", Bilingual("查看待办", "View tasks"))
_DESK = ("/desk/members", Bilingual("查看权益岗", "View rights desk"))
_OFFICE_NOTICE = ("{case_url}", Bilingual("查看通知", "View notice"))
_HAND_OVER = ("{case_url}", Bilingual("查看", "View"))
_CASE = ("{case_url}", Bilingual("查看记录", "View record"))


def _kind(zh: str, en: str, link: tuple[str, Bilingual]) -> Kind:
    return Kind(Bilingual(zh, en), *link)


CATEGORIES: Mapping[str, tuple[Bilingual, Mapping[str, Kind]]] = {
    "sign_ups": (
        Bilingual("报名和场次", "Sign-ups and shifts"),
        {
            "sign_up_received": _kind("报名已收到", "Application received", _SHIFT),
            "sign_up_accepted": _kind("报名成功", "Sign-up accepted", _SHIFT),
            "sign_up_declined": _kind("报名未通过", "Sign-up declined", _ACTIVITY),
            "sign_up_waitlisted": _kind("进入候补", "On the waitlist", _SHIFT),
            "sign_up_moved_up": _kind("候补成功", "Accepted from the waitlist", _SHIFT),
            "sign_up_eligibility_changed": _kind("报名条件提醒", "Eligibility changes", _SHIFT),
            "sign_up_withdrawn": _kind("已取消报名", "Sign-up cancelled", _ACTIVITY),
            "sign_up_rescheduled": _kind("活动有变更", "Activity changed", _ACTIVITY),
            "sign_up_cancelled": _kind("活动取消", "Activity cancelled", _ACTIVITY),
            "sign_up_reminded": _kind("活动提醒", "Reminders", _SHIFT),
            "message_sent": _kind("负责人留言", "Messages from the organiser", _ACTIVITY),
            "invitation_sent": _kind("活动邀请", "Invitations", _INVITATIONS),
            "duty_roster_changed": _kind("值班安排", "Duty rota", _DUTY),
            "place_offered": _kind("有名额可接替", "Places on offer", _SHIFT),
            "stand_in_changed": _kind("替班动态", "Stand-ins", _PEOPLE),
            "cover_changed": _kind("临时缺人", "Late vacancies", _PEOPLE),
            "agreement_revised": _kind("服务协议待确认", "Agreements to accept", _AGREEMENT),
            "no_show_marked": _kind("未签到", "Marked as a no-show", _SHIFT),
            "no_show_withdrawn": _kind("缺席记录已撤销", "No-show withdrawn", _SHIFT),
        },
    ),
    "courses": (
        Bilingual("培训和资格", "Courses and qualifications"),
        {
            "course_passed": _kind("培训结果", "Course results", _COURSES),
            "training_revoked": _kind("培训记录撤销", "Training revoked", _HONOURS),
            "training_reinstated": _kind("培训记录恢复", "Training reinstated", _HONOURS),
            "qualification_due": _kind("资格即将到期", "Qualification expiring", _COURSES),
        },
    ),
    "hours": (
        Bilingual("时长和时间币", "Hours and time credits"),
        {
            "hours_credited": _kind("时长已计入", "Hours credited", _HOURS),
            "hours_corrected": _kind("时长已更正", "Hours corrected", _HOURS),
            "earlier_hours_credited": _kind("历史时长已计入", "Earlier hours added", _HOURS),
            "earlier_hours_reversed": _kind("历史时长已取消", "Earlier hours removed", _HOURS),
            "credit_held": _kind("公示期内有异议", "Objection during public notice", _HOURS),
            "held_credit_decided": _kind("异议已处理", "Objection to your hours decided", _HOURS),
            "objection_decided": _kind("我的异议已处理", "Your objection decided", _HOURS),
            "back_entry_declined": _kind("补录未通过", "Back-entry rejected", _ACTIVITY),
            "visit_hours_rejected": _kind("走访时长未通过", "Visit hours rejected", _VISITS),
            "minutes_received": _kind("收到时间币", "Time credits received", _HOURS),
            "purse_frozen": _kind("时间币冻结", "Wallet frozen", _HOURS),
            "purse_unfrozen": _kind("时间币解冻", "Wallet unfrozen", _HOURS),
            "transfer_decided": _kind("记录转移结果", "Transfer decided", _TRANSFERS),
        },
    ),
    "corrections": (
        Bilingual("更正申请", "Correction requests"),
        {
            "correction_filed": _kind("申请已收到", "Request received", _CORRECTIONS),
            "correction_checked": _kind("申请已核查", "Request checked", _CORRECTIONS),
            "correction_decided": _kind("申请审核结果", "Request decided", _CORRECTIONS),
        },
    ),
    "rewards": (
        Bilingual("星级、荣誉、证明和兑换", "Star ratings, honours, certificates and rewards"),
        {
            "star_reached": _kind("达到星级", "Star rating earned", _STARS),
            "star_declined": _kind("星级申请未通过", "Star rating request rejected", _STARS),
            "honour_awarded": _kind("获得荣誉", "Honour awarded", _HONOURS),
            "volunteer_nominated": _kind("被推荐参评", "Nominated for an award", _NOMINATIONS),
            "honour_revoked": _kind("荣誉撤销", "Honour revoked", _HONOURS),
            "certificate_superseded": _kind(
                "证明失效", "Certificate no longer valid", _CERTIFICATES
            ),
            "certificate_revoked": _kind("证明撤销", "Certificate revoked", _CERTIFICATES),
            "offer_reserved": _kind("兑换成功", "Reward reserved", _SHOP),
            "offer_fetched": _kind("已领取", "Reward collected", _SHOP),
            "offer_returned": _kind("兑换退回", "Reward refunded", _SHOP),
        },
    ),
    "account": (
        Bilingual("我的账号", "My account"),
        {
            "office_message_sent": _kind("群发通知", "Messages from the office", _AVAILABILITY),
            "team_member_added": _kind("被加入服务队", "Added to a team", _TEAMS),
            "organisation_reorganised": _kind("机构调整", "Organisation changed", _ME),
            "role_removed": _kind("角色已撤销", "Role removed", _ME),
            "work_handover_changed": _kind("工作交接", "Hand-over of work", _HAND_OVER),
            "guardian_linked": _kind("已关联监护人", "Guardian linked", _ME),
            "sign_in_code_issued": _kind("登录码已开具", "Sign-in code issued", _ME),
            "sign_in_changed": _kind("联系方式或密码已更改", "Contact or password changed", _ME),
            "number_changed": _kind("志愿者编号已变更", "Volunteer number changed", _ME),
            "name_restored": _kind("名单恢复显示姓名", "Named on shared lists again", _ME),
            "profiles_merged": _kind("档案已合并", "Profiles merged", _ME),
            "profiles_separated": _kind("档案合并已撤销", "Merge undone", _ME),
            "renewal_reused": _kind("设备已下线", "Signed out on a device", _ME),
        },
    ),
    "care": (
        Bilingual("关爱帮扶", "Families and grants"),
        {
            "family_duplicated": _kind("家庭档案可能重复", "Possible duplicate family", _CASE),
            "grant_repeated": _kind("一次性救助重复登记", "Grant recorded again", _CASE),
            "grant_stopped": _kind("救助已停发", "Grant stopped", _CASE),
        },
    ),
    "desk": (
        Bilingual("权益岗", "Rights desk"),
        {
            "desk_work_due": _kind("每日待办", "Daily digest", _OFFICE_TASKS),
            "work_arrived": _kind("新的待办", "New work", _CASE),
            "desk_changed": _kind("成员变动", "Membership changes", _CASE),
            "desk_vacated": _kind("权益岗需要补人", "A desk needs a member", _DESK),
            "desk_account_changed": _kind("成员或协办人账号变动", "Account changes", _DESK),
            "paused_volunteer_returned": _kind("被暂停人员账号变动", "Paused volunteers", _CASE),
            "pause_moved_up": _kind("转来的暂停记录", "Pauses passed to your desk", _CASE),
            "pairing_confirmed": _kind("结对已恢复", "Pairing confirmed", _VISITS),
            "adviser_invited": _kind("协办邀请", "Invitation to advise", _CASE),
            "case_opened": _kind("上级查看了记录", "Opened by the desk above", _CASE),
            "hand_over_offered": _kind("移交待接收", "Hand-overs to accept", _CASE),
            "hand_over_declined": _kind("移交被退回", "Declined hand-overs", _CASE),
        },
    ),
    "alerts": (
        Bilingual("事件报告", "Incident reports"),
        {
            "danger_reported": _kind("紧急提醒", "Danger alerts", _CASE),
            "alert_unanswered": _kind("紧急报告尚未确认", "Urgent report still waiting", _CASE),
            "incident_reported": _kind("新的事件报告", "New incident report", _CASE),
        },
    ),
    "returns": (
        Bilingual("通知与报送（妇联干部）", "Notices and returns (coordinators)"),
        {
            "office_notice_sent": _kind("上级通知", "Notice from above", _OFFICE_NOTICE),
            "office_notice_repeated": _kind("催办", "Reminder of a notice", _OFFICE_NOTICE),
            "office_notice_extended": _kind("通知延期", "Deadline extended", _OFFICE_NOTICE),
            "office_notice_withdrawn": _kind("通知撤回", "Notice withdrawn", _OFFICE_NOTICE),
            "records_requested": _kind("提醒登记时长", "Reminder to record hours", _OFFICE_TASKS),
            "return_rejected": _kind("报送被退回", "Answer sent back", _OFFICE_NOTICE),
            "return_changed": _kind("下级报送有变动", "Changed answer from below", _OFFICE_NOTICE),
        },
    ),
    "organising": (
        Bilingual("我负责的活动", "Activities I organise"),
        {
            "correction_requested": _kind("请核查更正申请", "Correction to check", _TO_CHECK),
            "record_due": _kind("活动待结项", "Activity to close", _MY_ACTIVITIES),
            "tasks_due": _kind("计划尚未安排", "Plan item not scheduled", _PLAN),
            "projects_due": _kind("项目节点临近", "Project deadline", _PROJECTS),
            "calls_due": _kind("项目征集截止临近", "Call for projects deadline", _CALLS),
            "places_unused": _kind("阵地闲置提醒", "Venue not used recently", _VENUES),
        },
    ),
}
KINDS: Mapping[str, Kind] = {
    name: kind for _, kinds in CATEGORIES.values() for name, kind in kinds.items()
}
WORK_CATEGORIES = ("organising", "returns", "care", "desk", "alerts")
"""The categories for staff. Everyone's settings list them, so that they reveal nobody's role."""
_CATEGORY_SYMBOLS = {
    "sign_ups": "calendar-check",
    "courses": "mortarboard",
    "hours": "clock",
    "corrections": "pencil-square",
    "rewards": "award",
    "account": "person",
    "care": "heart",
    "desk": "shield-lock",
    "alerts": "exclamation-triangle",
    "returns": "send",
    "organising": "flag",
}
SYMBOLS: Mapping[str, str] = {
    name: _CATEGORY_SYMBOLS[category]
    for category, (_, kinds) in CATEGORIES.items()
    for name in kinds
}
"""The icon of each kind in the inbox."""


def related_link(kind: str, about: Mapping[str, Any]) -> tuple[str, Bilingual] | None:
    """Return the URL and label of the page a message refers to, or None if there is none."""
    if kind == SYSTEM_STATUS:
        return "/office/health", Bilingual("查看系统状态", "View system status")
    definition = KINDS.get(kind)
    try:
        return (definition.href.format_map(about), definition.label) if definition else None
    except KeyError:
        return None
