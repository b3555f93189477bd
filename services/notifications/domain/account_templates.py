"""Notification templates for account security events."""

from services.notifications.domain.message_template import MessageTemplate

ACCOUNT_TEMPLATES: dict[str, dict[str, MessageTemplate]] = {
    "sign_in_code_issued": {
        "zh": MessageTemplate(
            "有人为您开具了登录码",
            "{organisation}的管理员为您开具了登录码，可用于重设您的密码。"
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
            "检测到您的旧登录凭证被重复使用，账号可能被盗用，相关设备已下线。"
            "请重新登录并修改密码；如有疑问，请联系所在村（社区）妇联。",
        ),
        "en": MessageTemplate(
            "You were signed out on one device",
            "We signed you out on one device because an old sign-in token was reused "
            "and may have been stolen. Sign in again and change your password. If you "
            "need help, contact your local women's federation.",
        ),
    },
    "profiles_merged": {
        "zh": MessageTemplate(
            "您的两份资料已合并",
            "编号{number}的资料已并入您的账号，其时长和报名一并转入，重叠的时间只计一次。"
            "如该资料不属于您，请联系所在村（社区）妇联。",
        ),
        "en": MessageTemplate(
            "Your two profiles were merged",
            "Profile {number} was merged into your account with its hours and sign-ups. "
            "Overlapping time counts once. If it is not yours, contact your local women's "
            "federation.",
        ),
    },
    "profiles_separated": {
        "zh": MessageTemplate(
            "资料合并已撤销", "您的资料已与编号{number}的资料分开，各自的时长和报名已恢复。"
        ),
        "en": MessageTemplate(
            "A profile merge was undone",
            "Your profile was separated from profile {number}. Each has its own hours and "
            "sign-ups again.",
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
