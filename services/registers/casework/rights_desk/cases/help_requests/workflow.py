"""The states of a help request, the order of its transitions, and those that correct a mistake.

``reportable`` means that a request's present fields require a police report by law.
``police_required`` stays set when those fields are edited. A request's ``by`` is "public" if it was
sent online.
"""

from dataclasses import replace

from services.registers.casework.rights_desk.cases.fields import REASON
from services.registers.casework.rights_desk.cases.hand_over import HAND_OVER
from services.registers.casework.rights_desk.cases.help_requests.handling import (
    HANDLING_TRANSITIONS,
)
from services.registers.casework.rights_desk.cases.help_requests.petitions import (
    PETITION_TRANSITIONS,
)
from services.registers.casework.rights_desk.cases.help_requests.safety import SAFETY_TRANSITIONS
from services.registers.casework.rights_desk.cases.transitions import desk_transitions
from services.registers.casework.rights_desk.domain import errors
from services.registers.casework.rights_desk.domain.help_requests import (
    is_dangerous,
    needs_police_report,
)
from shared.cases import CaseChange, Transition
from shared.cases.refusals import FieldMissing, OwnCase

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
