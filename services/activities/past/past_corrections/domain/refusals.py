"""The reasons for which a correction, or one of its lines, is refused."""

from shared.refusal import Conflict, Invalid, NotFound


class NothingChanged(Invalid):
    zh = "您还没有做任何修改。"
    en = "You have not changed anything."


class ChangedMeanwhile(Conflict):
    zh = "尚未保存：这些考勤刚有变动。请核对最新的记录，再保存一次。"
    en = "Not saved: this attendance has just changed. Check the latest records and save again."


class CorrectedOnRoster(Invalid):
    zh = "这是学员等不计服务时长人员的考勤，请在活动的人员名单中逐条更正。"
    en = (
        "This is the attendance of a trainee or of someone else who earns no hours. "
        "Correct it separately, on the activity's roster."
    )


class TraineeElsewhere(Conflict):
    zh = "学员{name}在{start}至{end}已有其他场次的考勤，与新的时间重叠。请先核对她的考勤。"
    en = (
        "From {start} to {end} the new time overlaps another shift of the trainee {name}. "
        "Check her attendance first."
    )


class NotAtTheseShifts(Invalid):
    zh = "所列场次中没有这条考勤。"
    en = "None of the listed shifts has this attendance."


class AwaitsDecision(Conflict):
    zh = "这一场还有补录或更正在等待审核。请等审核完成，或先撤回，再修改。"
    en = "A back-entry or correction of this shift awaits approval. Wait for it, or withdraw it."


class StillCheckedIn(Conflict):
    zh = "这一场还有人没有签退。请先在“现场签到”中为她签退，再修改时间。"
    en = "Somebody is still checked in. Check her out under Take attendance, then change the times."


class EndsBeforeStart(Invalid):
    zh = "结束时间须晚于开始时间。"
    en = "The end must be after the start."


class EndsInFuture(Invalid):
    zh = "结束时间不能晚于现在。"
    en = "The end cannot be in the future."


class TooLong(Invalid):
    zh = "一场不能超过{hours}小时。"
    en = "A shift cannot be longer than {hours} hours."


class DutyDayFixed(Invalid):
    zh = "值班的日期不能修改。请把这一天记为“没来”，再到实际值班的那天“加人”。"
    en = "A duty's date is fixed. Mark her Did not come here, and add her on the day she served."


class NoTimeLeft(Invalid):
    zh = "此人的时间不在修改后的活动时间内。请点“修改时间”或“没来”。"
    en = "Her times are outside the corrected shift. Choose Change times or Did not come."


class NoteNeeded(Invalid):
    zh = "加人时请写一句说明，例如“已对照签到表核对”。"
    en = "Say how you know who came, such as “Checked against the sheet”."


class OwnNoteNeeded(Invalid):
    zh = "这次修改会增加您本人的时长，请写一句说明。"
    en = "This correction adds to your own hours, so give a reason."


class NoSuchCorrection(NotFound):
    zh = "没有这次更正。"
    en = "There is no such correction."


class NotInEffect(Conflict):
    zh = "这次更正还没有生效，不能撤销。正在计入的请稍后再试，待审核的可以撤回。"
    en = (
        "This correction is not in effect, so it cannot be undone. Try again once it is credited, "
        "or withdraw it if it awaits approval."
    )


class CorrectedSince(Conflict):
    zh = "这些考勤此后又有修改，不能撤销。请直接改成正确的内容。"
    en = "This attendance has changed again, so there is no undo. Enter what is right instead."
