"""Extend the time for deciding a petition, and review the decision (复查、复核).

The periods are those of 信访工作条例, articles 34 to 36. ``decided_on`` is the day of the answer or
of the latest review decision. The input ``body`` names a reviewing body outside the system.
"""

from datetime import date, timedelta

from services.registers.casework.rights_desk.cases.fields import REASON
from services.registers.casework.rights_desk.cases.help_requests.fields import optional_day
from services.registers.casework.rights_desk.cases.help_requests.handling import IN_PROGRESS
from services.registers.casework.rights_desk.cases.help_requests.inputs import (
    ANSWER_DAY,
    checked_day,
    text_input,
)
from services.registers.casework.rights_desk.cases.routing import route_case
from services.registers.casework.rights_desk.domain import errors
from services.registers.context import Context
from shared.cases import CaseChange, CaseField, Record, Transition
from shared.cases.refusals import FieldMissing
from shared.security.auth import Identity

_MAX_REVIEWS = 2
_TIME_TO_ASK_FOR_REVIEW = timedelta(days=30)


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


def is_accepted_petition(record: Record) -> bool:
    return bool(record.get("petition") and record.get("accepted_on"))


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
