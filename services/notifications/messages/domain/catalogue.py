"""All notification templates, by event and language.

The key is the event type without its publisher, and is also the message's ``kind``. A variant
follows a dot, as in ``sign_up_accepted.organiser``. ``messages/domain/builders.py`` fills in the
placeholders.
"""

from functools import cache
from string import Formatter

from services.notifications.messages.domain.courses import COURSE_TEMPLATES
from services.notifications.messages.domain.credits import CREDIT_TEMPLATES
from services.notifications.messages.domain.duties import DUTY_TEMPLATES
from services.notifications.messages.domain.formatting import MessageTemplate
from services.notifications.messages.domain.hours import DECISION_TEMPLATES, REWARD_TEMPLATES
from services.notifications.messages.domain.office import ACCOUNT_TEMPLATES, OFFICE_TEMPLATES
from services.notifications.messages.domain.reorganisations import REORGANISATION_TEMPLATES
from services.notifications.messages.domain.returns import RETURN_TEMPLATES
from services.notifications.messages.domain.sign_ups import SIGN_UP_TEMPLATES

_LONGEST_BARE_NAME = 2  # a piece of a template that is just her name would spare it everywhere

TEMPLATES: dict[str, dict[str, MessageTemplate]] = {
    **ACCOUNT_TEMPLATES,
    **COURSE_TEMPLATES,
    **CREDIT_TEMPLATES,
    **DECISION_TEMPLATES,
    **OFFICE_TEMPLATES,
    **REORGANISATION_TEMPLATES,
    **RETURN_TEMPLATES,
    **REWARD_TEMPLATES,
    **SIGN_UP_TEMPLATES,
    **DUTY_TEMPLATES,
    "message_sent": {
        "zh": MessageTemplate(
            "负责人留言：{activity}",
            "「{activity}」（{when}）的负责人{sender}：\n{message}",
        ),
        "en": MessageTemplate(
            "From the organiser: {activity}",
            "{sender}, organiser of “{activity}” ({when}):\n{message}",
        ),
    },
    "office_message_sent": {
        "zh": MessageTemplate("通知：{title}", "来自{organisation}：\n{message}"),
        "en": MessageTemplate("From the office: {title}", "Sent by {organisation}:\n{message}"),
    },
    "team_member_added": {
        "zh": MessageTemplate(
            "您已被加入服务队：{team_name}",
            "{added_by_name}将您加入了「{team_name}」。队长可以查看您参加过哪些活动。如不愿加入，"
            "可在“我的资料”中退出。",
        ),
        "en": MessageTemplate(
            "You were added to a team: {team_name}",
            "{added_by_name} added you to “{team_name}”. Its leaders can see your past shifts. "
            "You can leave the team under My profile.",
        ),
    },
    "role_removed": {
        "zh": MessageTemplate(
            "您的一项角色已撤销",
            "您在{organisation}的{staff_role}角色已撤销。因该角色负责的活动不再由您负责，"
            "妇联另有安排的除外。任职期间的结对和协办暂停，经确认后恢复；属于留任职务的不受影响。"
            "您本人的报名和服务时长不受影响。",
        ),
        "en": MessageTemplate(
            "One of your roles was removed",
            "Your role as {staff_role} at {organisation} was removed. You are no longer in charge "
            "of the activities that you led through it, unless the office arranges otherwise. "
            "Any pairings and invitations to advise from your time in it are suspended until "
            "confirmed, unless they belong to a role that you keep. "
            "Your own sign-ups and hours are unaffected.",
        ),
    },
    "work_handover_changed": {
        "zh": MessageTemplate(
            "请您接手工作", "{organisation}请您接手一位同事的工作。请在7天内用自己的密码确认。"
        ),
        "en": MessageTemplate(
            "You are asked to take over",
            "{organisation} asks you to take over a colleague's work. Accept with your own "
            "password within seven days.",
        ),
    },
    "work_handover_changed.accepted": {
        "zh": MessageTemplate(
            "有工作交接待您同意", "{organisation}的接手人已确认接手，您同意后交接即完成。"
        ),
        "en": MessageTemplate(
            "A hand-over awaits your approval",
            "The successor at {organisation} has accepted. Your approval completes the hand-over.",
        ),
    },
    "work_handover_changed.declined": {
        "zh": MessageTemplate("对方没有接手", "接手人没有接受{organisation}的工作交接，一切照旧。"),
        "en": MessageTemplate(
            "The successor declined",
            "The hand-over at {organisation} was declined. Nothing has changed.",
        ),
    },
    "work_handover_changed.withdrawn": {
        "zh": MessageTemplate("工作交接已撤回", "{organisation}的工作交接已撤回，一切照旧。"),
        "en": MessageTemplate(
            "Hand-over withdrawn",
            "The hand-over at {organisation} was withdrawn. Nothing has changed.",
        ),
    },
    "work_handover_changed.completed": {
        "zh": MessageTemplate(
            "工作交接已完成",
            "{organisation}的工作交接已完成。接手人打开这条消息，即可进入办公页面。"
            "各人自己的报名和服务时长不受影响。",
        ),
        "en": MessageTemplate(
            "Hand-over completed",
            "The hand-over at {organisation} is complete. The successor reaches the office from "
            "this message. Nobody's own sign-ups or hours are affected.",
        ),
    },
    "guardian_linked": {
        "zh": MessageTemplate(
            "新关联了一位监护人",
            "{added_by_name}为志愿者{child_number}关联了一个监护人账号，该账号可以替孩子报名，"
            "并看到孩子报名的时间和地点。如有疑问，请向本级或上级妇联的其他干部核实。",
        ),
        "en": MessageTemplate(
            "A guardian was linked",
            "{added_by_name} linked a guardian's account to volunteer {child_number}. "
            "That account can sign the child up and see the child's shifts. "
            "If this is wrong, ask another coordinator, here or at the next level up.",
        ),
    },
    "invitation_sent": {
        "zh": MessageTemplate(
            "活动邀请：{activity}",
            "邀请您参加「{activity}」（{when}），地点：{address}。可在“我的报名”中答复。\n{message}",
        ),
        "en": MessageTemplate(
            "Invitation: {activity}",
            "You are invited to “{activity}” ({when}) at {address}. You can reply under My "
            "shifts.\n{message}",
        ),
    },
    "star_reached": {
        "zh": MessageTemplate(
            "恭喜您成为{star}志愿者",
            "您的服务时长已累计{hours}，达到{star}志愿者标准。感谢您的付出！",
        ),
        "en": MessageTemplate(
            "You are now a {star} volunteer",
            "You have volunteered for {hours} and earned a {star} rating. Thank you!",
        ),
    },
    "certificate_superseded": {
        "zh": MessageTemplate(
            "证明已失效：{certificate}",
            "您于{issued_on}开具的志愿服务记录证明（编号 {certificate}，"
            "{period}）所依据的时长已更正，这份证明不再有效，您可以随时免费重新开具。{because}",
        ),
        "en": MessageTemplate(
            "Certificate no longer valid: {certificate}",
            "Your certificate {certificate}, issued on {issued_on} ({period}), is no "
            "longer valid because the hours on it were corrected. You can get a new one "
            "at any time, free of charge.{because}",
        ),
    },
    "certificate_revoked": {
        "zh": MessageTemplate(
            "证明已被撤销：{certificate}",
            "您于{issued_on}开具的志愿服务记录证明（编号 {certificate}，{period}）"
            "已被{issuer}撤销。{because}",
        ),
        "en": MessageTemplate(
            "Certificate revoked: {certificate}",
            "{issuer} revoked your certificate {certificate}, issued on {issued_on} "
            "({period}).{because}",
        ),
    },
}

KINDS = tuple(name for name in TEMPLATES if "." not in name)

POWER_KINDS = (
    *("stand_in_changed", "cover_changed"),
    *("back_entry_declined", "correction_requested", "record_due"),
    *("family_duplicated", "grant_repeated", "grant_stopped", "pairing_confirmed"),
    *("desk_work_due", "work_arrived", "desk_changed", "desk_account_changed", "desk_vacated"),
    *("paused_volunteer_returned", "pause_moved_up", "adviser_invited", "case_opened"),
    *("hand_over_offered", "hand_over_declined"),
    *("danger_reported", "alert_unanswered", "incident_reported"),
    *("office_notice_sent", "office_notice_repeated", "office_notice_extended"),
    *("office_notice_withdrawn", "return_rejected", "return_changed", "records_requested"),
    *("tasks_due", "projects_due", "calls_due", "places_unused"),
    *("system_status", "code_not_sent"),
)
"""The kinds that a person receives because of a power: a right to other people's data.

Reading them needs an unrestricted session in which the password was entered. When a duplicate
profile is merged, they do not move to the remaining one.
"""


@cache
def list_fixed_words() -> frozenset[str]:
    """Return the templates' own wording, in which a name such as 时长 means nobody."""
    templates = [
        template for by_language in TEMPLATES.values() for template in by_language.values()
    ]
    texts = {text for template in templates for text in (template.title, template.body)}
    pieces = {piece.strip() for text in texts for piece, *_ in Formatter().parse(text)}
    return frozenset(piece for piece in pieces if len(piece) > _LONGEST_BARE_NAME)
