"""Templates for reminders to office staff and for account security events."""

from services.notifications.messages.domain.formatting import MessageTemplate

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
            "您上报的事项还有妇联未确认收到",
            "{number}：请登录查看哪一级还未确认，并打电话告知对方。",
        ),
        "en": MessageTemplate(
            "Your report is still waiting",
            "{number}: sign in to see its progress, and telephone the desk.",
        ),
    },
    "desk_work_due": {
        "zh": MessageTemplate(
            "权益岗今日待办",
            "待受理{counts[new]}件，7天内到期{counts[due_soon]}件，已逾期{counts[overdue]}件，"
            "其他权益岗移交待接收{counts[offered]}件，"
            "其他权益岗逾期{counts[overdue_elsewhere]}件。",
        ),
        "en": MessageTemplate(
            "Your desk today",
            "New: {counts[new]}. Due within 7 days: {counts[due_soon]}. "
            "Overdue: {counts[overdue]}. To take over: {counts[offered]}. "
            "Overdue at other desks: {counts[overdue_elsewhere]}.",
        ),
    },
    "desk_changed": {
        "zh": MessageTemplate(
            "权益岗有新的提名",
            "编号为{number}的妇联干部被提名为{organisation}权益岗成员，确认后才能查看求助。",
        ),
        "en": MessageTemplate(
            "Desk member proposed",
            "{number} was proposed for the desk of {organisation} and awaits confirmation.",
        ),
    },
    "desk_changed.confirm": {
        "zh": MessageTemplate(
            "权益岗有新成员", "编号为{number}的妇联干部已成为{organisation}权益岗成员。"
        ),
        "en": MessageTemplate("New desk member", "{number} has joined the desk of {organisation}."),
    },
    "desk_changed.reject": {
        "zh": MessageTemplate(
            "权益岗提名未通过", "编号为{number}的妇联干部加入{organisation}权益岗的提名未通过。"
        ),
        "en": MessageTemplate(
            "Desk proposal rejected", "{number} will not join the desk of {organisation}."
        ),
    },
    "desk_changed.make_head": {
        "zh": MessageTemplate(
            "权益岗负责人变更", "编号为{number}的妇联干部现为{organisation}权益岗负责人。"
        ),
        "en": MessageTemplate("New head of desk", "{number} now heads the desk of {organisation}."),
    },
    "desk_changed.end": {
        "zh": MessageTemplate(
            "权益岗成员离岗", "编号为{number}的人员已不再是{organisation}权益岗成员。"
        ),
        "en": MessageTemplate("Desk member left", "{number} has left the desk of {organisation}."),
    },
    "desk_vacated": {
        "zh": MessageTemplate(
            "权益岗无人在岗", "{organisation}权益岗已无人在岗，不能接收求助。请尽快提名成员。"
        ),
        "en": MessageTemplate(
            "A rights desk has no member",
            "The desk of {organisation} has no member and cannot take requests. Appoint one.",
        ),
    },
    "desk_vacated.waiting": {
        "zh": MessageTemplate(
            "有求助无人办理",
            "{organisation}权益岗有求助等待办理，目前无人能查看。请尽快到“今日”处理，并注意保密。",
        ),
        "en": MessageTemplate(
            "Requests wait that nobody can read",
            "Requests wait at the desk of {organisation}. Follow the task on Today, and keep this "
            "confidential.",
        ),
    },
    "desk_vacated.waiting_until": {
        "zh": MessageTemplate(
            "有求助无人办理",
            "{organisation}权益岗有求助等待办理，最早一件于{last_day}到期，目前无人能查看。"
            "请尽快到“今日”处理，并注意保密。",
        ),
        "en": MessageTemplate(
            "Requests wait that nobody can read",
            "Requests wait at the desk of {organisation}, and the first is due on {last_day}. "
            "Follow the task on Today, and keep this confidential.",
        ),
    },
    "desk_vacated.due": {
        "zh": MessageTemplate(
            "有求助已到期，无人办理",
            "{organisation}权益岗有求助已到办理期限，最早一件于{last_day}到期，目前无人能查看。"
            "请立即到“今日”处理，并注意保密。",
        ),
        "en": MessageTemplate(
            "Requests are due and nobody can read them",
            "Requests have fallen due at the desk of {organisation}, the first on {last_day}. "
            "Follow the task on Today now, and keep this confidential.",
        ),
    },
    "desk_account_changed": {
        "zh": MessageTemplate(
            "权益岗成员或协办人的账号有变动",
            "编号为{number}的人员，登录信息有变动或档案被合并。请向本人核实；如非本人要求，"
            "账号可能被他人使用，请为其办理离岗或结束协办。",
        ),
        "en": MessageTemplate(
            "A desk member's or adviser's account changed",
            "The sign-in details of {number} changed, or the profile was merged. "
            "Check with them, and remove their access if they did not ask for this.",
        ),
    },
    "paused_volunteer_returned": {
        "zh": MessageTemplate(
            "被暂停走访的人员账号有变动",
            "{number}：此人已重新注册、恢复账号或档案被合并。此人仍不能走访，请登录核实。",
        ),
        "en": MessageTemplate(
            "A paused volunteer has returned",
            "{number}: the person registered again, was reinstated or was merged with another "
            "profile. They still cannot visit families. Sign in to review it.",
        ),
    },
    "pause_moved_up": {
        "zh": MessageTemplate(
            "有暂停走访记录转至本岗",
            "{number}：下级权益岗没有能办理的成员，已转给您所在的权益岗，请登录查看。",
        ),
        "en": MessageTemplate(
            "A paused volunteer's record has passed to your desk",
            "{number}: nobody on the desk below may handle it. Sign in to review it.",
        ),
    },
    "pairing_confirmed": {
        "zh": MessageTemplate("您的结对已恢复", "{number}：您可以继续查看档案和走访。"),
        "en": MessageTemplate(
            "Your pairing goes on", "{number}: you can see the record and visit again."
        ),
    },
    "adviser_invited": {
        "zh": MessageTemplate("邀请您协办一项工作", "{number}：请登录查看，并对内容保密。"),
        "en": MessageTemplate(
            "You are invited to advise", "{number}: sign in to read it, and keep it confidential."
        ),
    },
    "case_opened": {
        "zh": MessageTemplate(
            "上级查看了您办理的记录", "上级权益岗查看了{number}。打开该记录，可看到查看人和理由。"
        ),
        "en": MessageTemplate(
            "The desk above opened a case", "{number}: its history shows who opened it and why."
        ),
    },
    "work_arrived": {
        "zh": MessageTemplate("权益岗有新的待办", "{number}：请登录查看。"),
        "en": MessageTemplate("New work for your desk", "{number}: sign in to read it."),
    },
    "hand_over_offered": {
        "zh": MessageTemplate("有移交待接收", "其他权益岗请您接手{number}，请登录后接收或退回。"),
        "en": MessageTemplate(
            "A hand-over is waiting",
            "Another desk asks you to take over {number}. Sign in to accept or decline.",
        ),
    },
    "hand_over_declined": {
        "zh": MessageTemplate(
            "移交被退回", "对方没有接收{number}，请您继续办理。打开该记录可看到退回理由。"
        ),
        "en": MessageTemplate(
            "Hand-over declined", "{number} stays with your desk. Its history shows the reason."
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
            "{titles}：{last_day}有一项工作到期（申报、评审或签约），请打开“项目征集”查看。",
        ),
        "en": MessageTemplate(
            "Call for projects deadline approaching: {titles}",
            "{titles}: proposals, the review or the signing are due by {last_day}. Open the call "
            "to see which.",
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

ACCOUNT_TEMPLATES: dict[str, dict[str, MessageTemplate]] = {
    "sign_in_code_issued": {
        "zh": MessageTemplate(
            "有人为您开具了登录码",
            "{organisation}的妇联干部为您开具了登录码，可用于重设您的密码。"
            "开具人可在“我的资料”中查看。如非本人申请，请立即修改密码，并联系上级妇联。",
        ),
        "en": MessageTemplate(
            "A sign-in code was issued for you",
            "A coordinator at {organisation} issued a sign-in code that can be used to "
            "reset your password. You can see who issued it in “My profile”. If you did "
            "not request it, change your password now and contact the parent federation.",
        ),
    },
    "renewal_reused": {
        "zh": MessageTemplate(
            "您的账号已在一台设备下线",
            "发现有异常登录，您的账号可能被他人使用，系统已让该设备退出登录。"
            "请重新登录并修改密码；如有疑问，请联系所在村（社区）妇联。",
        ),
        "en": MessageTemplate(
            "You were signed out on one device",
            "We signed you out on one device because someone else may be using your account. "
            "Sign in again and change your password. If you need help, contact your local "
            "women's federation.",
        ),
    },
    "profiles_merged": {
        "zh": MessageTemplate(
            "您的两份档案已合并",
            "编号{number}的档案已并入您的账号，其时长、报名和服务队一并转入，"
            "同一时段的服务不重复计算时长。如该档案不属于您，请联系所在村（社区）妇联。",
        ),
        "en": MessageTemplate(
            "Your two profiles were merged",
            "Profile {number} was merged into your account with its hours, sign-ups and teams. "
            "Overlapping time counts once. If it is not yours, contact your local women's "
            "federation.",
        ),
    },
    "name_restored": {
        "zh": MessageTemplate(
            "名单上将重新显示您的姓名",
            "值班表、时长公示等对外的名单将重新显示您的姓名。如果这不是您的意思，"
            "请在个人资料的“名单上的姓名”中改回，或联系所在村（社区）妇联。",
        ),
        "en": MessageTemplate(
            "Shared lists show your name again",
            "Duty sheets, public notices and other shared lists show your name again. If you do "
            "not want that, change it under “Name on shared lists” in your profile, or contact "
            "your local women's federation.",
        ),
    },
    "number_changed": {
        "zh": MessageTemplate(
            "您沿用原志愿者编号{number}",
            "您的志愿者编号改为{number}，即妇联名册上原有的编号。用编号{number_before}仍可登录，"
            "已开具的服务证明仍然有效。",
        ),
        "en": MessageTemplate(
            "You keep your volunteer number {number}",
            "Your volunteer number is {number}, as on the federation's list. You can still sign in "
            "with {number_before}, and your certificates stay valid.",
        ),
    },
    "number_changed.is_undone": {
        "zh": MessageTemplate(
            "您的志愿者编号改为{number}",
            "档案合并已撤销，请勿再使用编号{number_before}。合并期间开具的服务证明已失效，请重新开具。",
        ),
        "en": MessageTemplate(
            "Your volunteer number is now {number}",
            "A merge was undone, so {number_before} is no longer yours. Certificates issued under "
            "that number during the merge are invalid. Create them again.",
        ),
    },
    "profiles_separated": {
        "zh": MessageTemplate(
            "档案合并已撤销", "您的档案已与编号{number}的档案分开，各自的时长和报名已恢复。"
        ),
        "en": MessageTemplate(
            "A profile merge was undone",
            "Your profile was separated from profile {number}. Each has its own hours and "
            "sign-ups again.",
        ),
    },
    "sign_in_changed.merged": {
        "zh": MessageTemplate(
            "您的档案已并入另一份档案",
            "您的档案已并入另一份手机号不同的档案，原手机号不能再登录。"
            "如您没有两份档案，请立即联系所在村（社区）妇联撤销合并。",
        ),
        "en": MessageTemplate(
            "Your profile was merged into another",
            "Your profile was merged into one with another phone number, and its own number no "
            "longer signs in. If you do not have two profiles, ask your local women's federation "
            "to undo this immediately.",
        ),
    },
    "sign_in_changed": {
        "zh": MessageTemplate(
            "您的{what}已更改",
            "您账号的{what}刚刚更改。如非本人操作，请立即联系所在村（社区）妇联，并修改密码。",
        ),
        "en": MessageTemplate(
            "Your {what} was changed",
            "The {what} for your account has just been changed. If this was not you, "
            "change your password and contact your local women's federation immediately.",
        ),
    },
}
