"""Notification templates for rewards, honours and star ratings.

Keys are event names, in which "offer" means a reward bought with time credits. ``{because}`` is an
optional sentence giving the reason.
"""

from services.notifications.domain.message_template import MessageTemplate

REWARD_TEMPLATES: dict[str, dict[str, MessageTemplate]] = {
    "offer_reserved": {
        "zh": MessageTemplate(
            "兑换成功：{title}",
            "您用{hours}时间币兑换了「{title}」。请在{last_day}前（含当日）到{place}领取，"
            "出示兑换码 {code}；逾期未领将自动退回。",
        ),
        "en": MessageTemplate(
            "Reserved for you: {title}",
            "You redeemed {hours} of time credits for “{title}”. Collect it from "
            "{place} by {last_day} using the code {code}. If you do not collect it, you "
            "will be refunded automatically.",
        ),
    },
    "offer_fetched": {
        "zh": MessageTemplate("已领取：{title}", "您兑换的「{title}」已在{place}领取。"),
        "en": MessageTemplate("Collected: {title}", "You collected “{title}” from {place}."),
    },
    "offer_returned": {
        "zh": MessageTemplate(
            "兑换已退回：{title}",
            "您兑换的「{title}」已退回，{hours}已退还至您的钱包。{because}",
        ),
        "en": MessageTemplate(
            "Refunded: {title}",
            "Your reservation for “{title}” was cancelled. We have refunded {hours} to "
            "your wallet.{because}",
        ),
    },
    "volunteer_nominated": {
        "zh": MessageTemplate(
            "您被推荐参评：{title}",
            "您被推荐参评「{title}」。经您同意后才会公示，您也可以撤回推荐。",
        ),
        "en": MessageTemplate(
            "You have been nominated: {title}",
            "You have been nominated for “{title}”. Nothing is published without your consent, "
            "and you can withdraw the nomination.",
        ),
    },
    "honour_awarded": {
        "zh": MessageTemplate(
            "恭喜您获得荣誉：{title}", "{unit}于{date}授予您「{title}」。感谢您的付出！"
        ),
        "en": MessageTemplate(
            "Honour awarded: {title}", "{unit} awarded you “{title}” on {date}. Thank you!"
        ),
    },
    "honour_revoked": {
        "zh": MessageTemplate(
            "荣誉记录已撤销：{title}", "您的荣誉记录「{title}」（{date}）已撤销。{because}"
        ),
        "en": MessageTemplate(
            "Honour revoked: {title}",
            "Your honour “{title}” ({date}) was revoked.{because}",
        ),
    },
    "star_declined": {
        "zh": MessageTemplate(
            "{star}星级申请未通过", "您申请的{star}星级志愿者未通过审核。{because}"
        ),
        "en": MessageTemplate(
            "{star}-star application rejected",
            "Your application for a {star}-star rating was rejected.{because}",
        ),
    },
}
