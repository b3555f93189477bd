"""The states, transitions and deadlines of a help request.

The periods for petitions are those of 信访工作条例, articles 23 and 34 to 36.

The usual course is open, accepted, answered and, after a follow-up, closed. A *petition* is a
request that needs a written decision. Once it is accepted, the statutory deadline "decision"
replaces the internal one, "target". ``answered_on`` is the day of the answer, and ``decided_on``
that of the answer or of the latest review decision. The input ``body`` names an outside agency.

Without ``sources``, a transition with a ``target`` starts from "open", and one without a target
from any state that is not final. Its latest use is stored in the record under ``stored_as``, or
else its target, or else its name. So ``record["safety_plan"]`` shows that this step was taken.
Hooks find the inputs in ``change.values``.

A request's ``by`` is "public" if it was sent online. ``reportable`` means that its present fields
require a police report by law. ``police_required`` and ``was_dangerous`` stay set when those fields
are edited.
"""

from dataclasses import replace
from datetime import date, timedelta

from services.registers.context import Context
from services.registers.rights_desk.cases.help_requests.fields import CATEGORY, optional_day
from services.registers.rights_desk.cases.routing import (
    BASIS,
    HAND_OVER,
    REASON,
    desk_transitions,
    route_case,
)
from services.registers.rights_desk.domain import errors
from services.registers.rights_desk.domain.help_requests import (
    OUTCOMES,
    check_can_close,
    is_dangerous,
    needs_police_report,
    needs_safety_plan,
)
from shared.cases import (
    CaseChange,
    CaseField,
    Deadline,
    Record,
    Transition,
    calendar_days,
    minutes,
    working_days,
)
from shared.cases.refusals import FieldMissing, OwnCase
from shared.security.auth import Identity

EARLIEST_DAY = "2000-01-01"
_MAX_REVIEWS = 2
_TIME_TO_ASK_FOR_REVIEW = timedelta(days=30)
STATES = {
    "open": ("待受理", "New"),
    "triage": ("待甄别", "Awaiting triage"),
    "accepted": ("办理中", "In progress"),
    "referred": ("已转办，待回复", "Referred, awaiting reply"),
    "answered": ("已答复，待回访", "Answered, follow-up due"),
    "review": ("复查复核中", "Under review"),
    "closed": ("已办结", "Closed"),
    "spam": ("垃圾信息", "Spam"),
    "void": ("已作废", "Void"),
}
IN_PROGRESS = ("accepted", "referred")


def checked_day(change: CaseChange, name: str, first: str, last: str | None = None) -> str:
    """Return the date input ``name``, by default today.

    Raises DateOutOfOrder unless it lies from ``first`` to ``last``, which also defaults to today.
    """
    today = change.today.isoformat()
    day: str = change.values.get(name) or today
    if not first <= day <= (last or today):
        raise errors.DateOutOfOrder(field=name, first=first, last=last or today)
    return day


def _accept(change: CaseChange) -> None:
    record = change.record
    record["category"] = change.values.get("category") or record.get("category")
    if not record["category"]:
        raise errors.CategoryNeeded(field="category")
    record["accepted_on"] = checked_day(change, "day", record["received_on"])


def _check_can_answer_now(record: Record, user: Identity, context: Context) -> None:
    if record.get("was_dangerous") or record.get("police_required") or record.get("petition"):
        raise errors.NotForQuickClosing
    if not record.get("category"):
        raise errors.CategoryNeeded(field="category")


def _answer_now(change: CaseChange) -> None:
    change.record |= {"outcome": "advice", "answered_on": change.today.isoformat()}


def _record_help(change: CaseChange) -> None:
    """Note legal aid and mediation for the statistics. Mediation is refused if there is danger."""
    if change.values["outcome"] == "mediation" and is_dangerous(change.record):
        raise errors.NoMediation(field="outcome")
    if change.values["outcome"] == "legal_aid":
        change.record["had_legal_aid"] = True
    if change.values["outcome"] == "mediation":
        change.record["had_mediation"] = True


def _refer(change: CaseChange) -> None:
    """Record a referral to an outside agency, which needs consent, danger or a legal duty."""
    record = change.record
    is_justified = {
        "consent": True,
        "safety": record.get("dangers"),
        "law": record.get("police_required") or record.get("petition"),
    }
    if not is_justified[change.values["basis"]]:
        raise errors.ConsentNeeded(field="basis")
    record["awaited_agencies"] = [*(record.get("awaited_agencies") or ()), change.values["body"]]


def _record_referral_reply(change: CaseChange) -> None:
    awaited = change.record.get("awaited_agencies") or []
    if change.values["body"] not in awaited:
        raise errors.NoSuchReferral(field="body")
    awaited.remove(change.values["body"])
    if awaited:
        # Override the transition's target while other agencies have yet to reply.
        change.record["status"] = "referred"


def _answer(change: CaseChange) -> None:
    record = change.record
    values = change.values
    check_can_close(record)
    if record.get("awaited_agencies"):
        raise errors.ReferralUnanswered
    _record_help(change)
    record["answered_on"] = record["decided_on"] = checked_day(change, "day", record["accepted_on"])
    record |= {"outcome": values["outcome"], "conclusion": values["text"]}


def _check_report_time(change: CaseChange) -> None:
    if change.values["reported_at"] > change.at:
        now = change.at.astimezone(change.context.zone).strftime("%Y-%m-%d %H:%M")
        raise errors.DateOutOfOrder(field="reported_at", first=EARLIEST_DAY, last=now)


def _require_head_of_desk(record: Record, user: Identity, context: Context) -> None:
    """Require the first member whom the case does not exclude, who acts as the desk's head."""
    desk = context.store.desks.tree().handling(record)
    if desk is None or not user.holds(desk.eligible_ids(record)[0]):
        raise errors.OnlyTheHead


def _extend(change: CaseChange) -> None:
    """Extend the deadline for deciding a petition."""
    checked_day(change, "notified_on", change.record["accepted_on"])
    change.extend_deadline("decision", change.values["days"])


def _request_review(change: CaseChange) -> None:
    """Pass a petition to the desk above, or track its review by a body outside the system."""
    record = change.record
    delivered_on = checked_day(change, "delivered_on", record["decided_on"])
    record["review_requested_on"] = checked_day(change, "day", delivered_on)
    last = (date.fromisoformat(delivered_on) + _TIME_TO_ASK_FOR_REVIEW).isoformat()
    if record["review_requested_on"] > last:
        raise errors.ReviewTooLate(field="day", last=last)
    record |= {"reviews": record.get("reviews", 0) + 1, "offered_to": None}
    if not change.values.get("body"):
        above = change.context.store.desks.tree().above(route_case(change), record)
        if above is None:
            raise FieldMissing(field="body")
        change.move_to(above.id)


def _decide_review(change: CaseChange) -> None:
    change.record["decided_on"] = checked_day(change, "day", change.record["review_requested_on"])
    change.record["conclusion"] = change.values["text"]


def _reopen(change: CaseChange) -> None:
    """Withdraw the answer and resume the original deadline."""
    record = change.record
    record |= dict.fromkeys(("answered_on", "decided_on", "outcome", "answer", "follow_up"))
    record |= {"conclusion": "", "status": "accepted" if record.get("accepted_on") else "open"}
    for name in {"target", "decision"} & record["deadlines"].keys():
        record["deadlines"][name]["met_at"] = None


def _check_no_report_due(change: CaseChange) -> None:
    if needs_police_report(change.record):
        raise errors.PoliceReportNeeded


def _check_can_be_spam(change: CaseChange) -> None:
    _check_no_report_due(change)
    if is_dangerous(change.record) and not change.values.get("reason"):
        raise FieldMissing(field="reason")


def is_accepted_petition(record: Record) -> bool:
    return bool(record.get("petition") and record.get("accepted_on"))


def text_input(zh: str, en: str) -> CaseField:
    return CaseField(name="text", zh=zh, en=en, minimum=1, maximum=5000)


_OUTCOME = CaseField(
    name="outcome", zh="帮助方式", en="help given", kind="choice", choices=OUTCOMES
)
_AGENCY = CaseField(name="body", zh="承办部门", en="agency", minimum=1)
ANSWER_DAY = optional_day(name="day", zh="答复日期", en="date answered")
SAFETY_TRANSITIONS = (
    Transition(
        "police_report",
        "登记报案",
        "Record police report",
        when=lambda record: is_dangerous(record) or bool(record.get("police_required")),
        inputs=(
            CaseField(name="reported_at", zh="报案时间", en="time reported", kind="moment"),
            CaseField(name="station", zh="接报的公安机关", en="police station", minimum=1),
            CaseField(name="reporter", zh="报案人", en="reported by", minimum=1),
            CaseField(name="reference", zh="接报回执编号", en="police reference", required=False),
        ),
        on_apply=_check_report_time,
        description=(
            "向公安机关报案后，在此记下报案的时间和接报单位。",
            "After you report to the police, record when and to which station.",
        ),
    ),
    Transition(
        "safety_plan",
        "登记安全告知",
        "Record safety plan",
        when=is_dangerous,
        inputs=(
            CaseField(
                name="options",
                zh="已告知的途径",
                en="options explained",
                kind="choices",
                choices={
                    "police": ("报警", "Reporting to the police"),
                    "shelter": ("临时庇护", "Shelter"),
                    "protection_order": ("人身安全保护令", "Protection order"),
                    "legal_aid": ("法律援助", "Legal aid"),
                    "medical": ("就医和心理援助", "Medical and psychological care"),
                },
            ),
            CaseField(
                name="decision",
                zh="当事人的决定",
                en="the person's decision",
                hint=(
                    (
                        "只有年满18周岁的当事人可以自己决定是否报警，保存即表示您已核实年龄。"
                        "当事人是未成年人的，须立即报案。"
                    ),
                    (
                        "Only an adult can decide this, so saving states that the person is 18 "
                        "or older. Ask if you do not know: harm to a child must be reported to "
                        "the police at once."
                    ),
                ),
                kind="choice",
                radios=True,
                choices={
                    "police": ("同意报警", "Wants the police involved"),
                    "no_police": ("暂不报警", "Does not want the police involved"),
                    "undecided": ("尚未决定或未回复", "Has not decided or replied"),
                },
            ),
            text_input("安全的回访时间和方式", "when and how to follow up safely"),
        ),
        description=(
            "记下已告知当事人的求助途径，以及当事人的决定。",
            "Record the options that you explained, and what the person decided.",
        ),
    ),
)
HANDLING_TRANSITIONS = (
    Transition(
        "accept",
        "受理",
        "Accept request",
        target="accepted",
        sources=("open", "triage"),
        inputs=(
            CATEGORY,
            optional_day(name="day", zh="受理告知日期", en="date accepted and acknowledged"),
        ),
        on_apply=_accept,
        description=(
            "确认由本权益岗办理这条求助。",
            "Confirm that your desk will handle this request.",
        ),
    ),
    Transition(
        "answer_now",
        "已当场解答",
        "Answered on the spot",
        target="closed",
        stored_as="answer_now",
        guard=_check_can_answer_now,
        on_apply=_answer_now,
    ),
    Transition(
        "reply",
        "网上回复",
        "Reply online",
        when=lambda record: record["by"] == "public",
        inputs=(
            replace(
                text_input("回复内容", "reply"),
                hint=(
                    (
                        "查询码可能落到别人手里，拿到的人都能看到这条回复。请勿写姓名、"
                        "求助内容或庇护地点。"
                    ),
                    "Anyone with the receipt can read this. Omit names, the story and shelters.",
                ),
            ),
        ),
    ),
    Transition(
        "act",
        "登记办理情况",
        "Record action",
        sources=IN_PROGRESS,
        inputs=(_OUTCOME, text_input("办理情况", "action taken")),
        on_apply=_record_help,
        description=(
            "写明为求助人做了什么，目前进展如何。",
            "Say what you did for the person, and where things stand.",
        ),
    ),
    Transition(
        "refer",
        "转有关部门",
        "Refer to an agency",
        target="referred",
        sources=IN_PROGRESS,
        inputs=(_AGENCY, BASIS, text_input("转办事项", "matter referred")),
        on_apply=_refer,
        description=(
            "写明转给哪个部门，请对方办理什么。",
            "Say which agency takes this on, and what you ask it to do.",
        ),
    ),
    Transition(
        "referral_reply",
        "登记部门回复",
        "Record agency's reply",
        target="accepted",
        sources=("referred",),
        stored_as="referral_reply",
        inputs=(_AGENCY, text_input("回复内容", "reply")),
        on_apply=_record_referral_reply,
    ),
    Transition(
        "answer",
        "答复",
        "Record answer",
        target="answered",
        sources=IN_PROGRESS,
        stored_as="answer",
        inputs=(_OUTCOME, text_input("处理意见", "answer"), ANSWER_DAY),
        on_apply=_answer,
        description=("记下给求助人的答复。", "Record the answer that the person was given."),
    ),
    Transition(
        "follow_up",
        "回访并办结",
        "Follow up and close",
        target="closed",
        sources=("answered",),
        stored_as="follow_up",
        inputs=(
            CaseField(
                name="satisfaction",
                zh="回访结果",
                en="result",
                kind="choice",
                radios=True,
                choices={
                    "satisfied": ("满意", "Satisfied"),
                    "unsatisfied": ("不满意", "Not satisfied"),
                    "not_reached": ("未联系上", "Not reached"),
                    "unsafe": ("不宜联系", "Not safe to make contact"),
                },
            ),
            CaseField(name="text", zh="回访情况", en="notes", required=False, maximum=5000),
        ),
        on_apply=lambda change: check_can_close(change.record),
        description=(
            "回访求助人后，记下问题是否解决。",
            "After you follow up, record whether the problem was solved.",
        ),
    ),
)
PETITION_TRANSITIONS = (
    Transition(
        "extend",
        "批准延期",
        "Approve extension",
        sources=IN_PROGRESS,
        when=is_accepted_petition,
        guard=_require_head_of_desk,
        inputs=(
            CaseField(
                name="days", zh="延长天数", en="extra days", kind="number", minimum=1, unit="天"
            ),
            REASON,
            CaseField(
                name="notified_on",
                zh="告知信访人延期理由的日期",
                en="date the petitioner was given the reason",
                kind="date",
            ),
        ),
        on_apply=_extend,
    ),
    Transition(
        "request_review",
        "登记复查（复核）请求",
        "Record request for review",
        target="review",
        sources=("answered", "closed"),
        reopens=True,
        when=lambda record: (
            is_accepted_petition(record) and record.get("reviews", 0) < _MAX_REVIEWS
        ),
        inputs=(
            CaseField(
                name="delivered_on",
                zh="信访人收到答复的日期",
                en="date the petitioner received the decision",
                kind="date",
            ),
            optional_day(name="day", zh="提出日期", en="date requested"),
            REASON,
            CaseField(
                name="body",
                zh="系统外的复查（复核）单位",
                en="outside reviewing body",
                required=False,
                hint=(
                    "由上级权益岗复查（复核）的，请留空；没有上级权益岗的，请填写负责的单位。",
                    "Leave empty to pass the case to the desk above. Required if there is none.",
                ),
            ),
        ),
        on_apply=_request_review,
    ),
    Transition(
        "decide_review",
        "登记复查（复核）意见",
        "Record review decision",
        target="answered",
        sources=("review",),
        stored_as="decide_review",
        inputs=(text_input("复查（复核）意见", "decision"), ANSWER_DAY),
        on_apply=_decide_review,
    ),
)
_CORRECTIONS = (
    Transition(
        "require_police_report",
        "列为必须报案",
        "Require police report",
        when=lambda record: not record.get("police_required"),
        inputs=(REASON,),
        on_apply=lambda change: change.record.update(police_required=True),
        warning=(
            "提交后，须登记报案才能办结。如属误选，须由另一位成员确认无需报案。",
            (
                "The record cannot be closed until a police report is recorded. Only another "
                "member can lift this."
            ),
        ),
        description=(
            "请写明此事必须向公安机关报案的理由。",
            "Say why this must be reported to the police.",
        ),
    ),
    Transition(
        "cancel_police_report",
        "确认误选，无需报案",
        "Confirm that no report is required",
        when=lambda record: needs_police_report(record) and not record["reportable"],
        # This needs a second person: not whoever edited the grounds away or required the report.
        barred={"reportable_cleared_by": OwnCase, "require_police_report.by": OwnCase},
        inputs=(REASON,),
        on_apply=lambda change: change.record.update(police_required=False),
        description=(
            "请写明核实的情况，以及无需报案的理由。",
            "Say what you checked, and why no police report is required.",
        ),
    ),
    Transition(
        "mark_spam",
        "标为垃圾信息",
        "Mark as spam",
        target="spam",
        sources=("open", "triage"),
        when=lambda record: record["by"] == "public",
        inputs=(replace(REASON, required=False, minimum=0),),
        on_apply=_check_can_be_spam,
        description=(
            "只用于广告等与求助无关的留言。",
            "Use this only for advertising and other messages that ask for no help.",
        ),
    ),
    Transition(
        "void",
        "作废",
        "Void",
        target="void",
        sources=("open", "accepted"),
        inputs=(
            replace(
                REASON,
                hint=(
                    "只有重复登记或登记错误的记录才能作废。",
                    "Void a record only if it is a duplicate or a mistake.",
                ),
            ),
        ),
        on_apply=_check_no_report_due,
        description=("请写明作废的理由。", "Say why this record is void."),
    ),
    Transition(
        "reopen",
        "恢复办理",
        "Reopen",
        target="open",
        sources=("answered", "closed", "spam", "void"),
        stored_as="reopened",
        reopens=True,
        on_apply=_reopen,
    ),
)
TRANSITIONS = (
    *SAFETY_TRANSITIONS,
    *HANDLING_TRANSITIONS,
    *PETITION_TRANSITIONS,
    *desk_transitions(STATES),
    *HAND_OVER,
    *_CORRECTIONS,
)
# A period of 0 minutes is due at once, and one of 0 days on the same day.
DEADLINES = (
    Deadline(
        "police_report",
        "报案",
        "Police report",
        within=minutes(0),
        applies=needs_police_report,
        met_by=("police_report",),
    ),
    Deadline(
        "safety_plan",
        "安全告知",
        "Safety plan",
        within=calendar_days(0),
        applies=needs_safety_plan,
        met_by=("safety_plan",),
    ),
    Deadline(
        "acknowledgement",
        "书面告知受理情况",
        "Written acknowledgement",
        within=calendar_days(15),
        counted_from="received_on",
        applies=lambda record: (
            record["status"] in ("open", "triage")
            and bool(record.get("name") and record.get("address"))
        ),
        met_by=("accept", "answer_now"),
    ),
    Deadline(
        "target",
        "答复（内部期限）",
        "Answer (target)",
        within=calendar_days(60),
        counted_from="received_on",
        applies=lambda record: not (is_accepted_petition(record) or record.get("answered_on")),
        met_by=("answer", "answer_now"),
    ),
    Deadline(
        "decision",
        "书面答复（法定期限）",
        "Written decision (statutory)",
        within=calendar_days(60),
        counted_from="accepted_on",
        applies=lambda record: is_accepted_petition(record) and not record.get("answered_on"),
        met_by=("answer",),
        max_extension_days=30,
    ),
    Deadline(
        "review",
        "复查（复核）",
        "Review",
        within=calendar_days(30),
        counted_from="review_requested_on",
        started_by=("request_review",),
        met_by=("decide_review",),
    ),
    Deadline(
        "follow_up",
        "回访",
        "Follow-up",
        within=working_days(10),
        counted_from="decided_on",
        applies=lambda record: record["status"] == "answered",
        started_by=("answer", "decide_review"),
        met_by=("follow_up",),
    ),
)
