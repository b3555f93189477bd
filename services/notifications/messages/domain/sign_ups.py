"""Templates of sign-up notifications, in Chinese and English.

Keys are event names; a suffix after a dot selects a variant (variants.py).

builders.py supplies the general placeholders, such as ``{activity}``, ``{when}`` and the optional
reason ``{because}``. sign_up_sentences.py supplies the others, such as ``{unless}``, which says how
to cancel.
"""

from services.notifications.messages.domain.formatting import MessageTemplate

SIGN_UP_TEMPLATES: dict[str, dict[str, MessageTemplate]] = {
    "sign_up_received": {
        "zh": MessageTemplate(
            "报名已收到：{activity}",
            "您报名了「{activity}」的{role}，{when}，地点：{address}。由负责人审核，结果会通知您。",
        ),
        "en": MessageTemplate(
            "Application received: {activity}",
            "You applied as {role} for “{activity}”, {when}, at {address}. The "
            "organiser will review your application and we will notify you of the "
            "result.",
        ),
    },
    "sign_up_received.is_at_door": {
        "zh": MessageTemplate(
            "等待负责人同意：{activity}",
            "您已在现场申请加入「{activity}」，{when}。负责人同意后，时长从到场时算起，结果会通知您。",
        ),
        "en": MessageTemplate(
            "Waiting for the organiser: {activity}",
            "You asked at the door to join “{activity}”, {when}. If the organiser accepts you, "
            "your time counts from your arrival. We will notify you of the result.",
        ),
    },
    "sign_up_accepted": {
        "zh": MessageTemplate(
            "报名成功：{activity}",
            "报名已通过，您将担任「{activity}」的{role}。时间：{when}；地点：{address}。{extent}{unless}",
        ),
        "en": MessageTemplate(
            "Sign-up accepted: {activity}",
            "You have been accepted as {role} for “{activity}”, {when}, at "
            "{address}.{extent}{unless}",
        ),
    },
    "sign_up_accepted.organiser": {
        "zh": MessageTemplate(
            "已为您报名：{activity}",
            "{who}为您报名了「{activity}」的{role}。时间：{when}；地点：{address}。"
            "{extent}{clash}{unless}",
        ),
        "en": MessageTemplate(
            "You have been signed up: {activity}",
            "{who} signed you up as {role} for “{activity}”, {when}, at {address}."
            "{extent}{clash}{unless}",
        ),
    },
    "sign_up_accepted.restored": {
        "zh": MessageTemplate(
            "名额已恢复：{activity}",
            "您在「{activity}」的{role}名额已恢复。时间：{when}；地点：{address}。{extent}{clash}{unless}",
        ),
        "en": MessageTemplate(
            "Sign-up restored: {activity}",
            "Your sign-up as {role} for “{activity}” has been restored: {when}, at "
            "{address}.{extent}{clash}{unless}",
        ),
    },
    "sign_up_accepted.profiles_changed": {
        "zh": MessageTemplate(
            "报名有效：{activity}",
            "您的志愿者档案有调整（合并或撤销合并），您在「{activity}」的{role}报名有效。时间："
            "{when}；地点：{address}。{unless}",
        ),
        "en": MessageTemplate(
            "You have a place: {activity}",
            "After volunteer profiles were merged or separated, you have a place as {role} for "
            "“{activity}”, {when}, at {address}.{unless}",
        ),
    },
    "sign_up_waitlisted": {
        "zh": MessageTemplate(
            "已进入候补：{activity}",
            "「{activity}」的{role}（{when}）名额已满，您是候补第{position}位。有人退出时，"
            "将按候补顺序为您补上名额并通知您。{dates}",
        ),
        "en": MessageTemplate(
            "On the waitlist: {activity}",
            "“{activity}” has no places left for {role} ({when}). You are number "
            "{position} on the waitlist. If a place becomes available, you will move up "
            "automatically and we will notify you.{dates}",
        ),
    },
    "sign_up_moved_up": {
        "zh": MessageTemplate(
            "候补成功：{activity}",
            "有空位了，您已递补为「{activity}」的{role}。时间：{when}；地点：{address}。{extent}{unless}",
        ),
        "en": MessageTemplate(
            "Accepted from the waitlist: {activity}",
            "A place became available and you have been accepted as {role} for "
            "“{activity}”, {when}, at {address}.{extent}{unless}",
        ),
    },
    "sign_up_eligibility_changed": {
        "zh": MessageTemplate(
            "不再符合报名条件：{activity}",
            "您目前不符合「{activity}」（{when}）的报名条件：{unmet}。报名仍然保留，请联系负责人。",
        ),
        "en": MessageTemplate(
            "Requirements no longer met: {activity}",
            "You no longer meet the requirements of “{activity}” ({when}):{unmet}. You are still "
            "signed up; please contact the organiser.",
        ),
    },
    "sign_up_eligibility_changed.waitlisted": {
        "zh": MessageTemplate(
            "不再符合报名条件：{activity}",
            "您目前不符合「{activity}」（{when}）的报名条件：{unmet}。您的候补位次保留，"
            "但要重新符合条件后才能补上名额。",
        ),
        "en": MessageTemplate(
            "Requirements no longer met: {activity}",
            "You no longer meet the requirements of “{activity}” ({when}):{unmet}. You keep your "
            "position on the waitlist, but cannot move up until you meet them.",
        ),
    },
    "sign_up_eligibility_changed.met": {
        "zh": MessageTemplate(
            "已符合报名条件：{activity}", "您已重新符合「{activity}」（{when}）的报名条件。"
        ),
        "en": MessageTemplate(
            "Requirements met again: {activity}",
            "You meet the requirements of “{activity}” ({when}) again.",
        ),
    },
    "sign_up_declined": {
        "zh": MessageTemplate(
            "报名未通过：{activity}",
            "很抱歉，您报名的「{activity}」的{role}（{when}）未通过审核。{extent}{because}",
        ),
        "en": MessageTemplate(
            "Sign-up declined: {activity}",
            "Sorry, you were not selected as {role} for “{activity}” ({when}).{extent}{because}",
        ),
    },
    "sign_up_declined.had_place": {
        "zh": MessageTemplate(
            "您已被移出名单：{activity}",
            "{who}将您从「{activity}」的{role}名单中移除了（{when}）。{because}{again}",
        ),
        "en": MessageTemplate(
            "Removed from the roster: {activity}",
            "{who} removed you from the roster for “{activity}” ({role}, {when}).{because}{again}",
        ),
    },
    "sign_up_withdrawn": {
        "zh": MessageTemplate(
            "已取消报名：{activity}",
            "您已取消「{activity}」的{role}报名（{when}）。{extent}感谢您提前告知。",
        ),
        "en": MessageTemplate(
            "Sign-up cancelled: {activity}",
            "You cancelled your sign-up as {role} for “{activity}” ({when}).{extent} "
            "Thank you for letting us know.",
        ),
    },
    "sign_up_withdrawn.family": {
        "zh": MessageTemplate(
            "亲子报名已取消：{activity}",
            "因有家庭成员不能参加，您全家在「{activity}」（{when}）的报名已取消。{dates}",
        ),
        "en": MessageTemplate(
            "Family sign-up cancelled: {activity}",
            "Your family's sign-up for “{activity}” ({when}) was cancelled because one of you "
            "cannot attend.{dates}",
        ),
    },
    "sign_up_withdrawn.profiles_changed": {
        "zh": MessageTemplate(
            "您不在报名名单中：{activity}",
            "您的志愿者档案有调整（合并或撤销合并），"
            "目前您不在「{activity}」（{when}）的报名名单中。如想参加，请重新报名。",
        ),
        "en": MessageTemplate(
            "You are not signed up: {activity}",
            "After volunteer profiles were merged or separated, you are not signed up for "
            "“{activity}” ({when}). Sign up if you want to take part.",
        ),
    },
    "sign_up_withdrawn.reopened_revision": {
        "zh": MessageTemplate(
            "您不在报名名单中：{activity}",
            "您的账号曾被误停用，现已恢复，但您不在「{activity}」（{when}）的报名名单中。"
            "如想参加，请重新报名。",
        ),
        "en": MessageTemplate(
            "You are not signed up: {activity}",
            "Your account was closed by mistake and has been restored. You are not signed up for "
            "“{activity}” ({when}). Sign up again if you want to take part.",
        ),
    },
    "sign_up_withdrawn.organiser": {
        "zh": MessageTemplate(
            "已为您取消报名：{activity}",
            "{who}已按您的要求取消「{activity}」的{role}报名（{when}）。{because}您可以再次报名。",
        ),
        "en": MessageTemplate(
            "Sign-up cancelled for you: {activity}",
            "{who} cancelled your sign-up as {role} for “{activity}” ({when}) at your "
            "request.{because} You can sign up again.",
        ),
    },
    "sign_up_withdrawn.suspension": {
        "zh": MessageTemplate(
            "名额已取消：{activity}",
            "您的志愿者资格已被暂停，"
            "因此您在「{activity}」的{role}名额（{when}）已取消。"
            "{extent}{because}资格恢复后，如仍有空位将自动恢复报名。如有疑问，"
            "请联系您所在的组织。",
        ),
        "en": MessageTemplate(
            "Sign-up cancelled: {activity}",
            "You are suspended as a volunteer, so your sign-up as {role} for "
            "“{activity}” ({when}) was cancelled.{extent}{because} It will be restored "
            "when the suspension ends if a place is still available. If you have "
            "questions, contact your organisation.",
        ),
    },
    "sign_up_withdrawn.leaving": {
        "zh": MessageTemplate(
            "报名已取消：{activity}",
            "您的志愿者账号已注销，因此您在「{activity}」的{role}报名（{when}）已取消。{extent}",
        ),
        "en": MessageTemplate(
            "Sign-up cancelled: {activity}",
            "You are no longer registered as a volunteer, so your sign-up as {role} for "
            "“{activity}” ({when}) was cancelled.{extent}",
        ),
    },
    "sign_up_rescheduled": {
        "zh": MessageTemplate(
            "活动有变更：{activity}",
            "您报名的「{activity}」有变更：{changes}。最新安排：{role}，{when}，地点："
            "{address}。{extent}{clash}{unless}",
        ),
        "en": MessageTemplate(
            "Changed: {activity}",
            "“{activity}” has changed: {changes}. New details: {role}, {when}, at "
            "{address}.{extent}{clash}{unless}",
        ),
    },
    "sign_up_rescheduled.organiser": {
        "zh": MessageTemplate(
            "您的安排有调整：{activity}",
            "{who}调整了您在「{activity}」的安排。最新安排：{role}，{when}，地点："
            "{address}。{unless}",
        ),
        "en": MessageTemplate(
            "Your sign-up has changed: {activity}",
            "{who} changed your sign-up for “{activity}”. New details: {role}, {when}, "
            "at {address}.{unless}",
        ),
    },
    "sign_up_cancelled": {
        "zh": MessageTemplate(
            "活动取消：{activity}",
            "您报名的「{activity}」（{when}）已取消。{extent}{because}{left}",
        ),
        "en": MessageTemplate(
            "Cancelled: {activity}",
            "“{activity}” ({when}) has been cancelled.{extent}{because}{left}",
        ),
    },
    "sign_up_reminded": {
        "zh": MessageTemplate(
            "活动提醒：{activity}",
            "您报名了「{activity}」的{role}。时间：{when}；地点：{address}。{bring}{unless}",
        ),
        "en": MessageTemplate(
            "Reminder: {activity}",
            "You are signed up as {role} for “{activity}”: {when}, at {address}.{bring}{unless}",
        ),
    },
    "sign_up_withdrawn.handed_over": {
        "zh": MessageTemplate(
            "已有人替班：{activity}",
            "您在「{activity}」的{role}名额（{when}）已有人接替，您不必到场，不记缺席。",
        ),
        "en": MessageTemplate(
            "A stand-in has taken your place: {activity}",
            "Someone has taken your place as {role} for “{activity}” ({when}). You need not "
            "come, and are not marked as a no-show.",
        ),
    },
    "place_offered": {
        "zh": MessageTemplate(
            "有名额可接替：{activity}",
            "「{activity}」的{role}（{when}）有人在找替班。从{claim_at}起，"
            "您可以在“我的报名”中优先接替；{open_at}起，其他人也可以接替。如果找不到这个名额，"
            "说明已不需要替班。",
        ),
        "en": MessageTemplate(
            "A place is on offer: {activity}",
            "Someone needs a stand-in as {role} for “{activity}” ({when}). You can take the "
            "place under My shifts from {claim_at}; anyone can from {open_at}. If it is no longer "
            "shown there, no stand-in is needed.",
        ),
    },
    "stand_in_changed": {
        "zh": MessageTemplate(
            "有人在找替班：{activity}",
            "「{activity}」的一位{role}（{when}）在找人替班。找到之前，仍由其本人参加。",
        ),
        "en": MessageTemplate(
            "Stand-in wanted: {activity}",
            "A volunteer is looking for a stand-in as {role} for “{activity}” ({when}), and "
            "keeps the place until someone takes it.",
        ),
    },
    "stand_in_changed.applied": {
        "zh": MessageTemplate(
            "替班申请待审核：{activity}",
            "有人申请接替「{activity}」的{role}（{when}）。请您审核；通过后，名额即转给申请人。",
        ),
        "en": MessageTemplate(
            "A stand-in has applied: {activity}",
            "Someone has applied to stand in as {role} for “{activity}” ({when}). Accepting "
            "the application hands over the place.",
        ),
    },
    "stand_in_changed.taken": {
        "zh": MessageTemplate(
            "替班已完成：{activity}",
            "「{activity}」的一位{role}（{when}）已由他人接替，请查看报名名单。",
        ),
        "en": MessageTemplate(
            "A stand-in has taken a place: {activity}",
            "A stand-in has replaced a volunteer as {role} for “{activity}” ({when}). The "
            "roster shows both.",
        ),
    },
    "stand_in_changed.withdrawn": {
        "zh": MessageTemplate(
            "不再找人替班：{activity}",
            "「{activity}」的{role}（{when}）不再找人替班，仍由本人参加。",
        ),
        "en": MessageTemplate(
            "Stand-in no longer wanted: {activity}",
            "A volunteer has withdrawn the offer and keeps the place as {role} for "
            "“{activity}” ({when}).",
        ),
    },
    "cover_changed": {
        "zh": MessageTemplate(
            "临时缺人：{activity}",
            "「{activity}」的{role}（{when}）有人退出，还缺{vacant}人，请安排人员。",
        ),
        "en": MessageTemplate(
            "A place is no longer covered: {activity}",
            "“{activity}” ({when}) has lost a volunteer as {role}. Places to fill again: {vacant}.",
        ),
    },
    "cover_changed.filled": {
        "zh": MessageTemplate(
            "无需再补人：{activity}", "「{activity}」的{role}（{when}）此前空出的名额已无需补人。"
        ),
        "en": MessageTemplate(
            "Covered again: {activity}",
            "You no longer need a replacement as {role} for “{activity}” ({when}).",
        ),
    },
    "cover_changed.offer_ended": {
        "zh": MessageTemplate(
            "不再找人替班：{activity}",
            "「{activity}」的一位{role}（{when}）的替班请求已结束。谁来参加，请查看报名名单。",
        ),
        "en": MessageTemplate(
            "A stand-in offer has ended: {activity}",
            "A place as {role} for “{activity}” ({when}) is no longer on offer. The roster shows "
            "who is expected.",
        ),
    },
    "agreement_revised": {
        "zh": MessageTemplate(
            "请确认服务协议：{activity}",
            "请阅读并确认「{activity}」现行的志愿服务协议；如有孩子参加，请一并代为确认。"
            "报名仍然保留。",
        ),
        "en": MessageTemplate(
            "Please accept the agreement: {activity}",
            "Please read and accept the current service agreement for “{activity}”, also for any "
            "child of yours who takes part. The sign-up is unaffected.",
        ),
    },
    "agreement_revised.is_about_child": {
        "zh": MessageTemplate(
            "请为孩子确认服务协议：{activity}",
            "您的孩子已报名「{activity}」，请您作为监护人阅读并确认现行的志愿服务协议。"
            "如另一位监护人已确认，无需重复办理。",
        ),
        "en": MessageTemplate(
            "Please accept the agreement for your child: {activity}",
            "Your child is signed up for “{activity}”. Please read and accept its current service "
            "agreement as guardian, unless another guardian has done so.",
        ),
    },
    "agreement_revised.is_minor": {
        "zh": MessageTemplate(
            "服务协议待监护人确认：{activity}",
            "请监护人用自己的账号确认「{activity}」现行的志愿服务协议，或签署纸质协议。"
            "如您已成年，请联系妇联干部核对出生日期。报名仍然保留。",
        ),
        "en": MessageTemplate(
            "A guardian must accept the agreement: {activity}",
            "Ask a guardian to accept the current service agreement for “{activity}”, in their own "
            "account or on paper. If you are 18 or over, ask a coordinator to check your date of "
            "birth. The sign-up is unaffected.",
        ),
    },
    "no_show_marked": {
        "zh": MessageTemplate(
            "未签到：{activity}",
            "您报名的「{activity}」（{when}）没有签到记录，已记为缺席。如有误，请联系活动负责人更正。",
        ),
        "en": MessageTemplate(
            "Marked as a no-show: {activity}",
            "You did not check in for “{activity}” ({when}), so you were marked as a "
            "no-show. If this is wrong, ask the organiser to correct it.",
        ),
    },
    "no_show_withdrawn": {
        "zh": MessageTemplate(
            "缺席记录已撤销：{activity}",
            "您在「{activity}」（{when}）的缺席记录已撤销。{because}",
        ),
        "en": MessageTemplate(
            "No-show withdrawn: {activity}",
            "You are no longer marked as a no-show for “{activity}” ({when}).{because}",
        ),
    },
}
