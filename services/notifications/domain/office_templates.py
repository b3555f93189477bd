"""Reminder templates for office staff: plan items, projects, calls for projects and venues."""

from services.notifications.domain.message_template import MessageTemplate

OFFICE_TEMPLATES: dict[str, dict[str, MessageTemplate]] = {
    "danger_reported": {
        "zh": MessageTemplate("紧急事项，请立即查看", "{number}：请立即登录查看，并点击“已知悉”。"),
        "en": MessageTemplate(
            "Urgent: please check now", "{number}: sign in now, read it and select Acknowledge."
        ),
    },
    "incident_reported": {
        "zh": MessageTemplate("有新的报告待确认", "{number}：请登录查看，并点击“已知悉”。"),
        "en": MessageTemplate(
            "New report to acknowledge", "{number}: sign in, read it and select Acknowledge."
        ),
    },
    "alert_unanswered": {
        "zh": MessageTemplate(
            "您的报告尚有单位未确认", "{number}：请登录查看未确认的单位，并电话联系。"
        ),
        "en": MessageTemplate(
            "Your report is still waiting",
            "{number}: sign in to see who has not acknowledged it, and telephone them.",
        ),
    },
    "tasks_due": {
        "zh": MessageTemplate(
            "计划中的工作尚未安排：{titles}",
            "{titles}：计划在{last_day}前完成，目前尚未安排活动。本提醒仅发送一次。",
        ),
        "en": MessageTemplate(
            "No activities scheduled yet: {titles}",
            "{titles}: due by {last_day}, but no activities are scheduled yet. This is "
            "the only reminder.",
        ),
    },
    "projects_due": {
        "zh": MessageTemplate(
            "项目节点临近：{titles}",
            "{titles}：{last_day}前应完成中期检查或结项，并在项目页登记。本提醒仅发送一次。",
        ),
        "en": MessageTemplate(
            "Project deadline approaching: {titles}",
            "{titles}: the mid-term review or closure is due by {last_day}. Record it "
            "on the project page. This is the only reminder.",
        ),
    },
    "calls_due": {
        "zh": MessageTemplate(
            "项目征集的截止日期临近：{titles}",
            "{titles}：{last_day}是下一个截止日期（申报、评审或签约）。每个日期只提醒一次。",
        ),
        "en": MessageTemplate(
            "Call for projects deadline approaching: {titles}",
            "{titles}: the next deadline (application, review or signing) is "
            "{last_day}. You get one reminder for each deadline.",
        ),
    },
    "places_unused": {
        "zh": MessageTemplate(
            "阵地长期未开展活动：{titles}",
            "{titles}已有{days}天以上没有举办活动。请安排活动，或登记为停用。",
        ),
        "en": MessageTemplate(
            "Venue not used recently: {titles}",
            "No activities have been held at {titles} for {days} days or more. Schedule "
            "an activity, or mark the venue as out of use.",
        ),
    },
}
