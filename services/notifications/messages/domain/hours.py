"""Templates for decisions about hours, time credits, rewards, honours and stars.

Keys are event names, in which "purse" means the time-credit wallet, and "offer" a reward bought
with time credits. A back-entry records hours after the fact. ``{because}`` is an optional sentence
giving the reason.
"""

from services.notifications.messages.domain.formatting import MessageTemplate

DECISION_TEMPLATES: dict[str, dict[str, MessageTemplate]] = {
    "credit_held": {
        "zh": MessageTemplate(
            "有人对您的时长提出异议：{activity}",
            "公示期内有人对您在「{activity}」的{hours}服务时长提出了异议，妇联处理完之前，"
            "这段时长暂不确认。{because}您无需操作，结果会通知您。",
        ),
        "en": MessageTemplate(
            "Objection during public notice: {activity}",
            "Someone has objected to your {hours} for “{activity}”. The hours are on "
            "hold until a coordinator decides. You do not need to do anything; we will "
            "notify you of the result.{because}",
        ),
    },
    "visit_hours_rejected": {
        "zh": MessageTemplate(
            "走访时长未通过：{date}",
            "您{date}的走访（{number}）不计入服务时长。结对期间可在走访记录中查看原因；"
            "如有疑问，请联系妇联干部。",
        ),
        "en": MessageTemplate(
            "Visit hours rejected: {date}",
            "Your visit on {date} ({number}) earns no hours. While you are paired, the visit's "
            "page shows the reason. Ask a coordinator if you have questions.",
        ),
    },
    "family_duplicated": {
        "zh": MessageTemplate(
            "家庭档案可能重复",
            "上级妇联新建的家庭档案{number}可能与您已有的档案是同一户。请核对，将多余的一份结案。"
            "“家庭档案”页列出全部可能重复的档案。",
        ),
        "en": MessageTemplate(
            "Possible duplicate family",
            "A higher level added {number}, which may repeat one of your records. Compare them "
            "and close one. The Families page lists all possible duplicates.",
        ),
    },
    "grant_repeated": {
        "zh": MessageTemplate(
            "一次性救助重复登记",
            "您单位登记的一次性救助（{number}），另一个妇联也为同一人登记了。请尽快打开记录，"
            "决定是否通知对方停发。",
        ),
        "en": MessageTemplate(
            "A once-only grant was recorded again",
            "Another organisation has recorded the grant in {number} for the same person. Open "
            "the record soon to stop or allow the second one.",
        ),
    },
    "grant_stopped": {
        "zh": MessageTemplate(
            "救助已停发",
            "救助记录{number}已作废：领取人已在别处登记过，该项救助每人只能享受一次，请勿发放。",
        ),
        "en": MessageTemplate(
            "Grant stopped",
            "Grant {number} is void: it was already recorded for this person, and is only given "
            "once. Do not hand it over.",
        ),
    },
    "held_credit_decided": {
        "zh": MessageTemplate(
            "异议已处理：{activity}",
            "对您在「{activity}」的时长提出的异议已处理：{verdict}。{because}",
        ),
        "en": MessageTemplate(
            "Objection decided: {activity}",
            "The objection to your hours in “{activity}” was {verdict}.{because}",
        ),
    },
    "objection_decided": {
        "zh": MessageTemplate(
            "您提出的异议已处理：{activity}",
            "您对「{activity}」公示时长提出的异议已处理：{verdict}。{because}",
        ),
        "en": MessageTemplate(
            "Your objection was decided: {activity}",
            "Your objection to hours in “{activity}” was {verdict}.{because}",
        ),
    },
    "correction_filed": {
        "zh": MessageTemplate(
            "更正申请已收到：{activity}",
            "您申请将「{activity}」的服务时间记为{when}。申请先由活动负责人核查，"
            "再由妇联干部审核，处理进展会通知您。",
        ),
        "en": MessageTemplate(
            "Request received: {activity}",
            "You asked for your attendance at “{activity}” to be recorded as {when}. "
            "The organiser will check your request, then a coordinator will decide. "
            "We will notify you at each step.",
        ),
    },
    "correction_requested": {
        "zh": MessageTemplate(
            "请核查更正申请：{activity}",
            "有志愿者申请将其在「{activity}」的服务时间记为{when}。请核查并写明结果。",
        ),
        "en": MessageTemplate(
            "Correction request to check: {activity}",
            "A volunteer has asked for their attendance at “{activity}” to be recorded "
            "as {when}. Check the request and record your findings.",
        ),
    },
    "correction_checked": {
        "zh": MessageTemplate(
            "更正申请已核查：{activity}",
            "您关于「{activity}」（{when}）的更正申请已由活动负责人核查："
            "{finding}现等待妇联干部审核。",
        ),
        "en": MessageTemplate(
            "Your request was checked: {activity}",
            "The organiser checked your request about “{activity}” ({when}): {finding} "
            "A coordinator will now decide.",
        ),
    },
    "correction_decided": {
        "zh": MessageTemplate(
            "更正申请{verdict}：{activity}",
            "您关于「{activity}」（{when}）的更正申请已有结果：{verdict}。{because}",
        ),
        "en": MessageTemplate(
            "Your request was {verdict}: {activity}",
            "Your request to correct your hours in “{activity}” ({when}) was {verdict}.{because}",
        ),
    },
    "back_entry_declined.line_count": {
        "zh": MessageTemplate(
            "补录有{line_count}人次未通过：{activity}",
            "您批量补录的「{activity}」中有{line_count}人次未通过审批，未计入时长。"
            "{because}可以在登记页修改后重新提交。",
        ),
        "en": MessageTemplate(
            "Rejected in your batch for {activity}: {line_count}",
            "People whose attendance you entered for “{activity}” and a coordinator rejected: "
            "{line_count}. Their hours were not credited.{because} You can change them on the "
            "attendance page and submit again.",
        ),
    },
    "back_entry_declined.has_only_moves": {
        "zh": MessageTemplate(
            "时间更正未通过：{activity}",
            "您把「{activity}」的时间改为{when}的更正未通过审批，活动时间不变。{because}",
        ),
        "en": MessageTemplate(
            "New times rejected: {activity}",
            "Your correction of “{activity}” to {when} was rejected, so its times stay as they "
            "were.{because}",
        ),
    },
    "back_entry_declined": {
        "zh": MessageTemplate(
            "补录未通过：{activity}",
            "您为志愿者{number}补录的「{activity}」（{when}）未通过审批，未计入时长。"
            "{because}如有新的证明材料，可以重新补录。",
        ),
        "en": MessageTemplate(
            "Back-entry rejected: {activity}",
            "Your back-entry for volunteer {number} in “{activity}” ({when}) was "
            "rejected, so no hours were credited.{because} You can submit it again with "
            "new evidence.",
        ),
    },
    "minutes_received": {
        "zh": MessageTemplate(
            "收到时间币{hours}",
            "志愿者{number}转给您{hours}时间币，已到账。{because}",
        ),
        "en": MessageTemplate(
            "You received {hours} of time credits",
            "Volunteer {number} transferred {hours} of time credits to you.{because}",
        ),
    },
    "purse_frozen": {
        "zh": MessageTemplate(
            "您的时间币账户已冻结",
            "您的时间币暂时不能使用，服务时长照常记录。{because}如有疑问，请联系您所在的组织。",
        ),
        "en": MessageTemplate(
            "Your time credits are frozen",
            "You cannot use your time credits for now. Your hours will still be "
            "recorded.{because} If you have questions, contact your organisation.",
        ),
    },
    "purse_unfrozen": {
        "zh": MessageTemplate("您的时间币账户已解冻", "您的时间币可以正常使用了。{because}"),
        "en": MessageTemplate(
            "You can use your time credits again", "You can use your time credits again.{because}"
        ),
    },
    "transfer_decided": {
        "zh": MessageTemplate(
            "服务记录转移：{verdict}",
            "您申请将服务记录转至{organisation}，结果：{verdict}。{because}",
        ),
        "en": MessageTemplate(
            "Transfer of your record: {verdict}",
            "Your request to transfer your service record to {organisation} was "
            "{verdict}.{because}",
        ),
    },
    "record_due": {
        "zh": MessageTemplate(
            "请办理结项：{activity}",
            "「{activity}」已结束，尚未结项。按规定应在{due}前结项{overdue}。请核对志愿者的签到、"
            "签退记录，然后办理结项。",
        ),
        "en": MessageTemplate(
            "Please close the activity: {activity}",
            "“{activity}” has ended but has not been closed. It must be closed by "
            "{due}{overdue}. Review any missing check-outs, then close it.",
        ),
    },
}

REWARD_TEMPLATES: dict[str, dict[str, MessageTemplate]] = {
    "offer_reserved": {
        "zh": MessageTemplate(
            "兑换成功：{title}",
            "您用{hours}时间币兑换了「{title}」。请在{last_day}前（含当日）到{place}领取，"
            "出示兑换码 {code}；逾期未领的，兑换自动取消，时间币退还给您。",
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
            "您对「{title}」的兑换已取消，{hours}时间币已退还给您。{because}",
        ),
        "en": MessageTemplate(
            "Refunded: {title}",
            "Your reservation for “{title}” was cancelled. We have refunded {hours} of time "
            "credits.{because}",
        ),
    },
    "volunteer_nominated": {
        "zh": MessageTemplate(
            "您被推荐参评：{title}",
            "您被推荐参评「{title}」。经您同意后，才会公示您的姓名和事迹，您也可以撤回推荐。",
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
        "zh": MessageTemplate("{star}申请未通过", "您申请的{star}志愿者未通过审核。{because}"),
        "en": MessageTemplate(
            "{star} rating request rejected",
            "Your request for a {star} rating was rejected.{because}",
        ),
    },
}
