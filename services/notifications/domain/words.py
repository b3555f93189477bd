"""All notification templates, by event and language.

The key is the event type without its publisher, and is also the message's ``kind``. A variant
follows a dot, as in ``sign_up_accepted.organiser``. ``domain/messages.py`` fills in the
placeholders.
"""

from services.notifications.domain.account_words import ACCOUNT_WORDS
from services.notifications.domain.course_words import COURSE_WORDS
from services.notifications.domain.decision_words import DECISION_WORDS
from services.notifications.domain.office_words import OFFICE_WORDS
from services.notifications.domain.reward_words import REWARD_WORDS
from services.notifications.domain.sign_up_words import SIGN_UP_WORDS
from services.notifications.domain.wording import Words

WORDS: dict[str, dict[str, Words]] = {
    **ACCOUNT_WORDS,
    **COURSE_WORDS,
    **DECISION_WORDS,
    **OFFICE_WORDS,
    **REWARD_WORDS,
    **SIGN_UP_WORDS,
    "message_sent": {
        "zh": Words(
            "负责人留言：{activity}",
            "「{activity}」（{when}）的负责人{sender}：\n{message}",
        ),
        "en": Words(
            "From the organiser: {activity}",
            "{sender}, organiser of “{activity}” ({when}):\n{message}",
        ),
    },
    "hours_credited": {
        "zh": Words(
            "爱心计时 {hours}：{activity}",
            "「{activity}」（{when}）已记入您的爱心计时：{hours}。{explanation}",
        ),
        "en": Words(
            "{hours} credited: {activity}",
            "You have been credited with {hours} for “{activity}” ({when}). {explanation}",
        ),
    },
    "hours_corrected": {
        "zh": Words(
            "爱心计时更正：{activity}",
            "「{activity}」（{when}）的爱心计时由{before}更正为{hours}。{because}{explanation}",
        ),
        "en": Words(
            "Hours corrected: {activity}",
            "Your hours for “{activity}” ({when}) were corrected from {before} to {hours}."
            "{because} {explanation}",
        ),
    },
    "star_reached": {
        "zh": Words(
            "恭喜您成为{star}星级志愿者",
            "您的爱心计时累计{hours}，达到{star}星级志愿者标准。感谢您的付出！",
        ),
        "en": Words(
            "You are now a {star}-star volunteer",
            "You have volunteered for {hours} and earned a {star}-star rating. Thank you!",
        ),
    },
    "certificate_superseded": {
        "zh": Words(
            "证明已失效：{certificate}",
            "您于{issued}开具的志愿服务记录证明（编号 {certificate}，{period}）所依据的时长已更正，"
            "该证明不再有效，您可以随时免费重新开具。{because}",
        ),
        "en": Words(
            "Certificate no longer valid: {certificate}",
            "Your certificate {certificate}, issued on {issued} ({period}), is no "
            "longer valid because the hours on it were corrected. You can get a new one "
            "at any time, free of charge.{because}",
        ),
    },
    "certificate_revoked": {
        "zh": Words(
            "证明已被撤销：{certificate}",
            "您于{issued}开具的志愿服务记录证明（编号 {certificate}，{period}）"
            "已被{issuer}撤销。{because}",
        ),
        "en": Words(
            "Certificate revoked: {certificate}",
            "{issuer} revoked your certificate {certificate}, issued on {issued} "
            "({period}).{because}",
        ),
    },
}

KINDS = tuple(name for name in WORDS if "." not in name)
