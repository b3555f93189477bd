"""The reasons for which a line or a whole batch is refused."""

from shared.refusal import Conflict, Invalid


class NothingMarked(Invalid):
    zh = "没有要登记的考勤。请勾选到场的人，或填写姓名。"
    en = "There is nothing to record. Tick or name the people who came."


class TooManyLines(Invalid):
    zh = "每次最多登记{maximum}人次，请分周提交。"
    en = "You can record at most {maximum} places at once. Submit a week at a time."


class ProofNeeded(Invalid):
    zh = "请添加签到表的照片；没有签到表的，请说明是如何核实到场情况的。"
    en = "Add a photo of the sign-in sheet. If there is none, say how you checked who came."


class SoleReasonNeeded(Invalid):
    zh = "名单中有您本人的时长，又没有其他人可以审核。请写一句说明，例如“本人带队，全程在场”。"
    en = (
        "The list has your own hours, and nobody else can approve them. Give a reason, such as "
        "“I led the activity and was there throughout”."
    )


class NoCommonOrganisation(Invalid):
    zh = "这些班次属于不同的单位，请分开提交。"
    en = "These shifts belong to different organisations. Submit them separately."


class ShiftNotOver(Conflict):
    zh = "这一班还没有结束，请在{end:date}之后再登记。"
    en = "This shift is not over yet. Record it after {end:date}."


class ShiftNotHeld(Conflict):
    zh = "这一班未发布、已取消或已作废，不能登记时长。"
    en = "This shift was cancelled, voided or never published, so it earns no hours."


class ShiftBeingMoved(Conflict):
    zh = "这一班的时间正在更正，等待审核。请在审核后再登记，或先撤回那次更正。"
    en = "A correction of this shift's times awaits approval. Wait for it, or withdraw it."


class ShiftTooOld(Conflict):
    zh = "只能补录{days}天以内的服务，更早的请用“导入历史时长”。"
    en = "Only the last {days} days can be recorded. Use Import earlier hours for older service."


class EarnsNoHours(Conflict):
    zh = "这个岗位不计服务时长。学员是否到课，请在活动的“出勤簿”中登记。"
    en = "This role earns no hours. Record a lesson on the course's attendance sheet."


class BackEntriesOff(Conflict):
    zh = "本单位的计时规则不允许补录时长。"
    en = "Your hour rules do not allow back-entries."


class OutsideShift(Invalid):
    zh = "所填时间超出了班次时间（{start:date}至{end:date}）。确实早到或晚走的，请确认后再提交。"
    en = (
        "The times are not within the shift, {start:date} to {end:date}. "
        "If she did come early or stay on, confirm that."
    )


class FarFromShift(Invalid):
    zh = "最多可登记到班次开始前2小时、结束后12小时，即{start:date}至{end:date}。"
    en = (
        "The times can be up to 2 hours before the shift and 12 after it: "
        "from {start:date} to {end:date}."
    )


class ApartFromShift(Invalid):
    zh = "所填时间与班次（{start:date}至{end:date}）没有重合。另一段服务请补录为单独的活动。"
    en = (
        "No part of these times is within the shift, {start:date} to {end:date}. "
        "Log other service as an activity of its own."
    )


class LeftTooEarly(Invalid):
    zh = "离开时间须晚于到场时间。"
    en = "The departure must be after the arrival."


class LeavesInFuture(Invalid):
    zh = "离开时间不能晚于现在。"
    en = "The departure cannot be in the future."


class LongerThanADay(Invalid):
    zh = "一条记录不能超过24小时，请填写实际的到场和离开时间。"
    en = "One line cannot be longer than 24 hours. Enter the arrival and the departure."


class AlreadyRecorded(Conflict):
    zh = "此人在这一班已有考勤记录，或已有人提交补录，无需重复登记。"
    en = "This person's attendance at this shift is already recorded or submitted."


class Overlaps(Conflict):
    zh = "此人{start:date}至{end:date}还有另一场活动或值班的记录。请修改时间，或只登记其中一处。"
    en = (
        "From {start:date} to {end:date} this overlaps another shift of hers. "
        "Change the times, or record only one."
    )


class NotPlanned(Invalid):
    zh = "此人不在这一班的名单上。"
    en = "This person was not planned for this shift."


class StandInIsListed(Invalid):
    zh = "替班的人本来就排在这一班。请改填别人，或把没来的人记为“未到”。"
    en = (
        "The stand-in is already on this shift. Name someone else, or mark the missing person as "
        "absent."
    )


class PersonUnclear(Invalid):
    zh = "无法确定这个姓名是哪位志愿者，请选择。"
    en = "Choose which volunteer this name means."


class NameUnknown(PersonUnclear):
    problem_type = PersonUnclear.problem_type
    zh = "档案中没有这个姓名。请核对，或登记为新志愿者。"
    en = "Nobody on file has this name. Check it, or add her as a new volunteer."


class NamesakeLeft(PersonUnclear):
    problem_type = PersonUnclear.problem_type
    zh = "档案中叫这个名字的志愿者已退出。请核对姓名，或选择是谁。"
    en = "The volunteer of this name has left. Check the name, or choose who is meant."


class NamesakeDied(PersonUnclear):
    problem_type = PersonUnclear.problem_type
    zh = "档案中叫这个名字的志愿者已去世。请核对姓名，或选择是谁。"
    en = "The volunteer of this name has died. Check the name, or choose who is meant."


class NamesakeDiedOn(PersonUnclear):
    problem_type = PersonUnclear.problem_type
    zh = "档案中叫这个名字的志愿者已于{day:date}去世。请核对姓名，或选择是谁。"
    en = "The volunteer of this name died on {day:date}. Check the name, or choose who is meant."
