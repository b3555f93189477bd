"""Templates about notices from a higher organisation, and the answers to them."""

from services.notifications.messages.domain.formatting import MessageTemplate

RETURN_TEMPLATES: dict[str, dict[str, MessageTemplate]] = {
    "office_notice_sent": {
        "zh": MessageTemplate(
            "上级通知：{title}", "{organisation}发来通知，请于{last_day}前办理。"
        ),
        "en": MessageTemplate("Notice: {title}", "{organisation} sent a notice, due {last_day}."),
    },
    "office_notice_repeated": {
        "zh": MessageTemplate(
            "催办：{title}", "{organisation}提醒您办理该通知，截止日期为{last_day}。"
        ),
        "en": MessageTemplate(
            "Reminder: {title}",
            "{organisation} is waiting for you. Answer its notice by {last_day}.",
        ),
    },
    "records_requested": {
        "zh": MessageTemplate(
            "{organisation}提醒您登记服务时长",
            "请确认{first_day}至{last_day}的考勤，并补录已开展的活动，以便上级汇总。",
        ),
        "en": MessageTemplate(
            "{organisation} asks you to record your hours",
            "Please confirm the attendance and log the activities from {first_day} to {last_day}, "
            "so that the totals are complete.",
        ),
    },
    "office_notice_extended": {
        "zh": MessageTemplate("通知已延期：{title}", "{organisation}将截止日期延至{last_day}。"),
        "en": MessageTemplate(
            "Deadline extended: {title}", "{organisation} moved the deadline to {last_day}."
        ),
    },
    "office_notice_withdrawn": {
        "zh": MessageTemplate("通知已撤回：{title}", "{organisation}的通知已撤回，无需再办理。"),
        "en": MessageTemplate(
            "Notice withdrawn: {title}", "This notice from {organisation} no longer applies."
        ),
    },
    "return_rejected": {
        "zh": MessageTemplate(
            "报送被退回：{title}", "{organisation}退回了您的报送，请修改后重新报送。{because}"
        ),
        "en": MessageTemplate(
            "Answer sent back: {title}",
            "{organisation} asks you to correct your answer and send it again.{because}",
        ),
    },
    "return_changed": {
        "zh": MessageTemplate(
            "下级报送有变动：{title}",
            "{organisation}的报送有变动。如已汇总上报，您报给上级的数字不会随之改变，"
            "请核对后重新报送。",
        ),
        "en": MessageTemplate(
            "An answer has changed: {title}",
            "The answer of {organisation} has changed. A total that you have already sent up "
            "stays as it is until you send it again.",
        ),
    },
}
