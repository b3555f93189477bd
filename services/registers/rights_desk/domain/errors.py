"""Domain errors of desks and help requests."""

from shared.refusal import Conflict, Forbidden, Invalid


class ExclusionPermanent(Invalid):
    """Raised when an edit would remove an exclusion."""

    zh = "已保存的回避人员和回避组织不能删除。请把删去的填回，再保存。"
    en = "Saved exclusions cannot be removed. Keep them in the list."


class NoReaderLeft(Conflict):
    """Raised when an exclusion or recusal would leave nobody to handle a case."""

    zh = "未保存：回避后将无人能办理这条记录。请先为本级或上级权益岗增加无需回避的成员。"
    en = (
        "Not saved: nobody would be left to handle this. "
        "First appoint another member to this desk or one above."
    )


class InvitationPeriod(Invalid):
    """Raised when an invitation would end in the past or after more than a year."""

    zh = "请选择今天起一年内的日期。"
    en = "Choose a date between today and one year from now."


class AdviserNotEligible(Invalid):
    """Raised when the person cannot be invited to the case."""

    zh = "不能邀请您自己、须回避的人员、未成年人或已停用的账号。"
    en = "You cannot invite yourself, an excluded person, a child or an inactive account."


class NotAnAdviser(Invalid):
    """Raised when the person to remove was not invited."""

    zh = "该人员不是这条记录的协办人。"
    en = "This person is not an adviser on this case."


class DeskCannotReceive(Invalid):
    """Raised when a hand-over names the same desk, or one without an eligible member."""

    zh = "不能移交给这个权益岗。请另选一个，对方须至少有一名成员不必回避此事。"
    en = "Choose another desk, with at least one member who is not excluded."


class ConsentNeeded(Invalid):
    """Raised when a case would be shared without the consent that this needs."""

    zh = "此事须经当事人同意。请先征得同意，再在“依据”中选择“当事人已同意”。"
    en = "You need the person's consent to do this."


class NotForQuickClosing(Conflict):
    """Raised when a request that needs casework is closed as answered on the spot."""

    zh = "涉及危险情形、家庭暴力或信访事项的求助不能当场办结，请登记后继续办理。"
    en = "Danger, domestic violence and petitions cannot be closed on the spot."


class PoliceReportNeeded(Conflict):
    """Raised when a request is closed before its mandatory police report."""

    zh = "须先向公安机关报案并登记。报案无需当事人同意或上级批准，报告上级不能代替报案。"
    en = "Report this to the police and record it first. Telling a higher desk is not enough."


class SafetyPlanNeeded(Conflict):
    """Raised when a request with danger is closed without a safety plan."""

    zh = "请先点“登记安全告知”，记下已告知当事人哪些求助途径、当事人的决定，以及怎样回访才安全。"
    en = "Record the safety plan first: the options, the decision and safe follow-up."


class AdditionUnread(Conflict):
    """Raised when a request is closed although its sender has written again."""

    zh = "求助人有新的补充内容，尚未查看。请回到该记录查看，并点击“补充内容已阅”。"
    en = "The person has sent an addition. Go back to the request, read it and mark it as read."


class NoMediation(Invalid):
    """Raised when mediation is chosen despite danger or domestic violence."""

    zh = "涉及危险情形或家庭暴力的求助不适用调解。"
    en = "Mediation is not suitable where there is danger or domestic violence."


class CategoryNeeded(Invalid):
    """Raised when a request without a category is accepted or closed."""

    zh = "请选择求助类别。"
    en = "Choose a category for this request."


class RequestEmpty(Invalid):
    """Raised when a request has too little content for a desk to act on."""

    zh = "请填写反映的问题。"
    en = "Describe the problem."


class DateOutOfOrder(Invalid):
    """Raised when a step is dated in the future or before the step that it follows."""

    zh = "日期应在{first}至{last}之间。"
    en = "Enter a date from {first} to {last}."

    def text(self, language: str) -> str:
        if (day := self.facts["first"]) != self.facts["last"]:
            return super().text(language)
        if language == "zh":
            return f"日期只能是{day}：办理日期须按先后顺序，且不能晚于今天。"
        return f"The date can only be {day}: steps must be in order, and not after today."


class OnlyTheHead(Forbidden):
    """Raised when someone other than the desk's head approves an extension."""

    zh = "延期须由权益岗负责人批准。"
    en = "Only the head of the desk can approve an extension."


class ReviewTooLate(Invalid):
    """Raised when a review is requested after the time for asking."""

    zh = "复查、复核应在收到答复之日起30日内提出，最晚为{last}。"
    en = "A review must be requested within 30 days of receiving the decision, by {last}."


class SelfAppointment(Forbidden):
    """Raised when coordinators appoint or confirm themselves."""

    zh = "不能提名自己或确认自己上岗，请由另一位妇联干部办理。"
    en = "You cannot appoint or confirm yourself. Ask another coordinator."


class NotACoordinator(Invalid):
    """Raised when the person appointed is not an active coordinator of the organisation."""

    zh = "权益岗成员须是该组织的妇联干部。请先在“权限管理”中授权。"
    en = "A desk member must be a coordinator of this organisation. Give them that role first."


class AlreadyAppointed(Conflict):
    """Raised when the person already sits on the desk or awaits confirmation."""

    zh = "此人已是权益岗成员，或已被提名、正在等待确认，无需再次提名。"
    en = "This person is already on the desk or awaiting confirmation."


class OnlyDeskMembers(Forbidden):
    """Raised when an action needs a seat on the desk."""

    zh = "此操作须由该权益岗的在岗成员办理。"
    en = "Only a current member of the desk can do this."


class TooManyRequestsToExport(Invalid):
    """Raised when a period holds more help requests than one file may."""

    zh = "一次最多导出{limit}条，请缩短时间范围。"
    en = "You can export up to {limit} requests at a time. Choose a shorter period."


class NoSuchReferral(Invalid):
    """Raised for a reply from an agency that has no open referral."""

    zh = "没有转给该部门、正在等待回复的事项。请照这条求助“待回复部门”一栏的名称填写。"
    en = "This agency has no open referral. Use a name listed under “Awaiting a reply from”."


class ReferralUnanswered(Conflict):
    """Raised when a request is answered while an agency has yet to reply to a referral."""

    zh = "转办事项尚未收到回复。请先登记承办部门的回复。"
    en = "A referral is still open. Record the agency's reply first."
