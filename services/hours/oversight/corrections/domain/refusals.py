"""Domain errors for back-entries and correction requests."""

from shared.refusal import Conflict, Forbidden, Invalid, NotFound, TooLarge


class NoSuchBackEntry(NotFound):
    zh = "未找到该补录。"
    en = "Back-entry not found."


class NoSuchShift(NotFound):
    zh = "未找到该场次。如活动刚发布或修改，请稍后重新提交。"
    en = "Shift not found. If the activity has just been published, try again in a moment."


class BackEntryOff(Conflict):
    zh = "该组织的计时规则不允许补录时长。如需补录，请妇联干部先修改计时规则。"
    en = "This organisation does not allow back-entries. A coordinator can change its hour rules."


class NotTakenPlace(Conflict):
    zh = "该活动未发布、已取消或已作废，不能登记时长。"
    en = "You cannot record hours for an activity that is cancelled, voided or unpublished."


class LearningEarnsNone(Conflict):
    zh = "这是课程，学习不计服务时长。到课情况请在课程的出勤簿中更正。"
    en = (
        "Attending a course does not earn volunteer hours. Correct lesson attendance on "
        "the course's attendance sheet."
    )


class NotEndedYet(Conflict):
    """Raised when the shift has not ended, so that its attendance can still be recorded."""

    zh = "该场次尚未结束。无法现场签到的，请在场次结束后补录。"
    en = "The shift has not ended yet. If checking in is not possible, add the hours afterwards."


class TooLongAgo(Conflict):
    zh = "只能补录或更正最近{days}天内的服务。"
    en = "You can only record hours from the last {days} days."


class IntervalBackwards(Invalid):
    zh = "结束时间必须晚于开始时间。"
    en = "The end time must be after the start time."


class IntervalAhead(Invalid):
    zh = "结束时间不能晚于现在。"
    en = "The end time cannot be in the future."


class IntervalOutside(Conflict):
    """Raised when an interval is outside the shift and its grace periods."""

    zh = "该场次只计 {opens:date} 至 {closes:date} 的服务，请填写这个范围内的时间。"
    en = (
        "Times must be between {opens:date} and {closes:date}. "
        "This shift counts no time outside them."
    )


class IntervalTooLong(Conflict):
    zh = "该场次共{minutes}分钟，补录的时长不能比场次更长。"
    en = "A back-entry cannot be longer than its shift ({minutes} minutes)."


class OvertimeOutside(Conflict):
    """Raised when times are too far from their shift to be approved as its overtime."""

    zh = "只能申请 {opens:date} 至 {closes:date} 之间的时间。其他时间的服务，请联系负责人另行补录。"
    en = (
        "You can ask for times between {opens:date} and {closes:date}. "
        "Ask the organiser to record other service separately."
    )


class OvertimeApart(Conflict):
    zh = "所填时间须包含本场次的服务。其他时间的服务，请联系负责人另行补录。"
    en = (
        "The times must include your service in this shift. "
        "Ask the organiser to record other service separately."
    )


class OvertimeWithoutAttendance(Conflict):
    zh = "这条记录已作废或冲销，不能再加场次外的时间。如确实参加了，请先申请场次内的时长。"
    en = (
        "This entry was voided or reversed, so time outside the shift cannot be added to it. "
        "If that was a mistake, first request the hours within the shift."
    )


class AttendanceTooLong(Conflict):
    zh = "一条记录不能超过{hours}小时。"
    en = "One entry cannot be longer than {hours} hours."


class NeedsSecondPerson(Forbidden):
    zh = "登记或核查这条时长的人不能再审核它，请由另一位妇联干部审核。"
    en = "Someone else must do this. The person who submits or checks a request cannot approve it."


class NotTheSubmitter(Forbidden):
    problem_type = "not-hers-to-withdraw"
    zh = "只有提交人可以撤回这条申请或上传证明材料。"
    en = "Only the person who submitted this request can withdraw it or add evidence."


class Settled(Conflict):
    zh = "这条记录已处理或已撤回，不能再更改。"
    en = "This request has already been processed or withdrawn, and cannot be changed."


class ProofMissing(Conflict):
    zh = "请先上传证明材料（PDF 或照片）。"
    en = "Upload evidence first (a PDF or a photo)."


class NoProof(NotFound):
    zh = "尚未上传证明材料。"
    en = "No evidence has been uploaded."


class ProofKindWrong(Invalid):
    zh = "文件已损坏或格式不符，请上传 PDF、JPEG、PNG、HEIC 或 WebP 文件。"
    en = "The file is damaged or in the wrong format. Upload a PDF, JPEG, PNG, HEIC or WebP file."


class ProofTooLarge(TooLarge):
    zh = "证明材料最大 {megabytes} MB（照片 30 MB），请降低扫描分辨率或另存为 JPEG 后重试。"
    en = (
        "The file must be {megabytes} MB or smaller (30 MB for photos). Scan it at a lower "
        "resolution or save it as JPEG."
    )


class NoSuchCorrection(NotFound):
    zh = "未找到该更正申请。"
    en = "Correction request not found."


class ShiftAlreadyCredited(Conflict):
    problem_type = "something-stands"
    zh = "该场次已有您的时长记录。请在“时长明细”中打开那条记录（journal_id），再申请更正。"
    en = "You already have an entry for this shift. Select the entry to correct (journal_id)."


class SheetOutOfScope(Forbidden):
    zh = "这条补录所在的签到表还涉及其他组织，仅上级工作人员可查看。"
    en = "This back-entry's sheet also covers other organisations. Only staff above can open it."


class ShiftWasMoved(Conflict):
    zh = "提交补录后，这一场的时间已更正。请退回，再按新的时间重新补录。"
    en = "The shift's times were corrected after this entry. Reject it, and enter the new times."


class AlsoSubmitted(Conflict):
    zh = "该志愿者在这一场次另有一条补录，重叠的时间只计一次。"
    en = "She has another back-entry for this shift. Time that overlaps will not count twice."


class CorrectionOverlaps(Conflict):
    zh = "更正后的时间与该志愿者在本场次的另一条记录重叠，请先更正或作废那条记录。"
    en = (
        "The corrected times overlap another of the volunteer's entries for this shift. "
        "Correct or void that entry first."
    )


class NothingToCorrect(Conflict):
    zh = "您填写的时间与现有记录相同，无需更正。"
    en = "The entry already has these times."


class NotCheckedYet(Conflict):
    zh = "这条更正申请须先由活动负责人核查，才能通过或驳回。"
    en = "The organiser must check this request before it can be approved or rejected."


class EitherLineOrShift(Invalid):
    zh = "请注明要更正的记录（journal_id）或漏记的场次（shift_id），二者取一。"
    en = "Provide either the entry to correct (journal_id) or the missing shift (shift_id)."


class CorrectionWaits(Conflict):
    zh = "您对这条记录已有一份申请在处理中；如需修改，请先撤回再提交。"
    en = "You already have a pending request for this entry. Withdraw it before submitting another."


class BackEntryWaits(Conflict):
    zh = "已有一条时间相同的补录等待审核，请到“补录”中处理那一条。"
    en = "A back-entry with the same times is pending. Review that one instead."


class WitnessIsVolunteer(Conflict):
    zh = "合并档案后发现，这条时长是志愿者自己登记或核查的。请驳回，由他人重新办理。"
    en = (
        "Since a merge of profiles, the person who submitted or checked these hours is the "
        "volunteer. Reject them, so that someone else can do that."
    )


class WitnessSuspended(Conflict):
    """A warning that the person who submitted or checked the hours is suspended."""

    zh = "登记或核查这条时长的人（{name}）账号已停用，请留意核实。"
    en = "{name}, who submitted or checked these hours, is suspended."


class MayBeImported(Conflict):
    """A warning that an imported row without times may be the same service."""

    zh = (
        "此人当天已有导入的历史时长，没有起止时间，可能是同一次服务。"
        "通过后，可能重复的导入时长暂缓计入，请在“异常线索”中确认。"
    )
    en = (
        "She has imported hours without times on this day, which may be the same service. "
        "If you approve, the doubtful imported minutes wait for a decision under Anomalies."
    )


class EntryReversedSince(Conflict):
    """A warning that approving a correction would bring back reversed hours."""

    zh = "志愿者提出申请后，这条时长已被冲销。如果通过申请，时长将重新计入。"
    en = "The entry was reversed after this request. Approving credits the hours again."


class EntryCorrectedSince(Conflict):
    """A warning that approving a correction would overwrite a later one."""

    zh = "志愿者提出申请后，这条时长又被改过。如果通过申请，将以申请的时间为准。"
    en = "The entry has changed since this request. Approving replaces its current times."


class IdNumberNeeded(Conflict):
    zh = "按本单位规则，须先登记此人的证件号码才能计入时长。"
    en = "Your hour rules require this person's ID number first. Add it to her record."


class NotInBatch(Invalid):
    zh = "要剔除的记录不在这批补录中，请刷新页面后重新勾选。"
    en = "A line to strike is not in this batch. Reload the page and tick it again."


class StrikeReasonMissing(Invalid):
    zh = "请填写剔除的理由，登记人会看到。"
    en = "Say why you strike these lines. The submitter will see it."


class NothingToReverse(Conflict):
    zh = "这批补录没有已计入的时长，无需冲销。"
    en = "This batch has no credited hours, so there is nothing to reverse."


class TooManyPhotos(Invalid):
    zh = "每批最多{maximum}张签到表照片。"
    en = "A batch can have at most {maximum} photos of the sheet."


class CorrectedEntryGone(Conflict):
    zh = "要更正的那条时长此后已被冲销或另行更正。请剔除这一条，再到活动页核对。"
    en = (
        "The hours that this line corrects have since been reversed or corrected. Strike it, and "
        "check the activity's page."
    )


class CorrectAgain(Conflict):
    zh = "更正不能整批冲销。如更正有误，请到活动页再次更正。"
    en = "A correction cannot be reversed. If it is wrong, correct the activity again on its page."


class EntryHasSuccessor(Conflict):
    zh = "这条记录已在活动页更正过。请驳回这份申请；如时间仍有误，请到活动页更正。"
    en = (
        "This entry was already corrected on the activity's page. Reject the request, and correct "
        "the times there if they are still wrong."
    )


class NotWithinEntry(Invalid):
    zh = "这里只能缩短原来的时间。如需增加或改到别的时段，请在活动页更正。"
    en = (
        "These times must lie within the recorded ones. To add time or move it, correct the "
        "attendance on the activity's page."
    )
