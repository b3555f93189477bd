"""The usual course of a help request: open, accepted, answered and, after a follow-up, closed.

``answered_on`` is the day of the answer, and ``decided_on`` that of the answer or of the latest
review decision. ``was_dangerous`` and ``police_required`` stay set when the fields that caused them
are edited. A request's ``by`` is "public" if it was sent online.
"""

from dataclasses import replace

from services.registers.casework.rights_desk.cases.fields import BASIS
from services.registers.casework.rights_desk.cases.help_requests.fields import (
    CATEGORY,
    optional_day,
)
from services.registers.casework.rights_desk.cases.help_requests.inputs import (
    ANSWER_DAY,
    checked_day,
    text_input,
)
from services.registers.casework.rights_desk.domain import errors
from services.registers.casework.rights_desk.domain.help_requests import (
    OUTCOMES,
    check_can_close,
    is_dangerous,
)
from services.registers.context import Context
from shared.cases import CaseChange, CaseField, Record, Transition
from shared.security.auth import Identity

IN_PROGRESS = ("accepted", "referred")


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


_OUTCOME = CaseField(
    name="outcome", zh="帮助方式", en="help given", kind="choice", choices=OUTCOMES
)
_AGENCY = CaseField(name="body", zh="承办部门", en="agency", minimum=1)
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
        correction_effect=(
            "求助人将只看到这条回复已撤回，看不到更正内容。请随后重新“网上回复”。",
            "The sender will see only that this reply was withdrawn. Then reply online again.",
        ),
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
