"""Domain errors of desks and help requests."""

from shared.refusal import Conflict, Forbidden, Invalid, write_date


class ExclusionPermanent(Invalid):
    zh = "已保存的回避人员和回避组织不能删除。请把删去的填回，再保存。"
    en = "Saved exclusions cannot be removed. Keep them in the list."


class NoReaderLeft(Conflict):
    zh = "未保存：回避后将无人能办理这条记录。请先为本级或上级权益岗增加无需回避的成员。"
    en = (
        "Not saved: nobody would be left to handle this. "
        "First appoint another member to this desk or one above."
    )


class InvitationPeriod(Invalid):
    zh = "请选择今天起一年内的日期。"
    en = "Choose a date between today and one year from now."


class AdviserNotEligible(Invalid):
    zh = "不能邀请您自己、须回避的人员、未成年人或已停用的账号。"
    en = "You cannot invite yourself, an excluded person, a child or an inactive account."


class AdviserNotSuspended(Invalid):
    zh = "此人不是等待确认的协办人。"
    en = "This person is not an adviser who awaits confirmation."


class NotAnAdviser(Invalid):
    zh = "该人员不是这条记录的协办人。"
    en = "This person is not an adviser on this case."


class DeskCannotReceive(Invalid):
    zh = "不能移交给这个权益岗。请另选一个，对方须至少有一名成员不必回避此事。"
    en = "Choose another desk, with at least one member who is not excluded."


class ConsentNeeded(Invalid):
    """Raised when a case would be shared without the consent that this needs."""

    zh = "此事须经当事人同意。请先征得同意，再在“依据”中选择“当事人已同意”。"
    en = "You need the person's consent to do this."


class NotForQuickClosing(Conflict):
    zh = "涉及危险情形、家庭暴力或信访事项的求助不能当场办结，请登记后继续办理。"
    en = "Danger, domestic violence and petitions cannot be closed on the spot."


class PoliceReportNeeded(Conflict):
    zh = "须先向公安机关报案并登记。报案无需当事人同意或上级批准，报告上级不能代替报案。"
    en = "Report this to the police and record it first. Telling a higher desk is not enough."


class SafetyPlanNeeded(Conflict):
    zh = "请先点“登记安全告知”，记下已告知当事人哪些求助途径、当事人的决定，以及怎样回访才安全。"
    en = "Record the safety plan first: the options, the decision and safe follow-up."


class AdditionUnread(Conflict):
    zh = "求助人有新的补充内容，尚未查看。请回到该记录查看，并点击“补充内容已阅”。"
    en = "The person has sent an addition. Go back to the request, read it and mark it as read."


class NoMediation(Invalid):
    zh = "涉及危险情形或家庭暴力的求助不适用调解。"
    en = "Mediation is not suitable where there is danger or domestic violence."


class CategoryNeeded(Invalid):
    zh = "请选择求助类别。"
    en = "Choose a category for this request."


class RequestEmpty(Invalid):
    """Raised when a request has too little content for a desk to act on."""

    zh = "请填写反映的问题。"
    en = "Describe the problem."


class DateOutOfOrder(Invalid):
    """Raised when a step is dated in the future or before the step that it follows."""

    zh = "日期应在{first:date}至{last:date}之间。"
    en = "Enter a date from {first:date} to {last:date}."

    def text(self, language: str) -> str:
        if (day := self.facts["first"]) != self.facts["last"]:
            return super().text(language)
        if language == "zh":
            return f"日期只能是{write_date(day, 'zh')}：办理日期须按先后顺序，且不能晚于今天。"
        day = write_date(day, "en")
        return f"The date can only be {day}: steps must be in order, and not after today."


class OnlyTheHead(Forbidden):
    zh = "延期须由权益岗负责人批准。"
    en = "Only the head of the desk can approve an extension."


class ReviewTooLate(Invalid):
    zh = "复查、复核应在收到答复之日起30日内提出，最晚为{last:date}。"
    en = "A review must be requested within 30 days of receiving the decision, by {last:date}."


class SelfAppointment(Forbidden):
    zh = "不能提名自己或确认自己上岗，请由另一位妇联干部办理。"
    en = "You cannot appoint or confirm yourself. Ask another coordinator."


class NotACoordinator(Invalid):
    zh = "权益岗成员须是该组织的妇联干部。请先在“权限管理”中授权。"
    en = "A desk member must be a coordinator of this organisation. Give them that role first."


class AlreadyAppointed(Conflict):
    zh = "此人已是权益岗成员，或已被提名、正在等待确认，无需再次提名。"
    en = "This person is already on the desk or awaiting confirmation."


class OnlyDeskMembers(Forbidden):
    zh = "此操作须由该权益岗的在岗成员办理。"
    en = "Only a current member of the desk can do this."


class TooManyRequestsToExport(Invalid):
    zh = "一次最多导出{limit}条，请缩短时间范围。"
    en = "You can export up to {limit} requests at a time. Choose a shorter period."


class NoSuchReferral(Invalid):
    zh = "没有转给该部门、正在等待回复的事项。请照这条求助“待回复部门”一栏的名称填写。"
    en = "This agency has no open referral. Use a name listed under “Awaiting a reply from”."


class ReferralUnanswered(Conflict):
    zh = "转办事项尚未收到回复。请先登记承办部门的回复。"
    en = "A referral is still open. Record the agency's reply first."
