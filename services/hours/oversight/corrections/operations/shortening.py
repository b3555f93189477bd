"""Shorten a credited attendance on a coordinator's own decision, as after an objection.

She alone decides, so the new times must lie within the old ones. Like an accepted request, this
replaces a back-entry here, and has the activities service revise a check-in.
"""

from typing import NamedTuple

from pymongo.client_session import ClientSession

from services.hours.context import Context
from services.hours.core.ledger.domain.journal_types import Journal
from services.hours.oversight.corrections.domain.records import Step, Submission
from services.hours.oversight.corrections.domain.refusals import IntervalBackwards, NotWithinEntry
from services.hours.oversight.corrections.domain.requests import (
    corrected_fields,
    correction_event_data,
    decider_fields,
)
from services.hours.oversight.corrections.domain.submissions import statement_proof
from services.hours.oversight.corrections.operations.back_entries import apply_approved
from shared.ids import id_from
from shared.json_types import JsonDict
from shared.witnesses import Period


class Shortening(NamedTuple):
    """The times that remain of a credit, and the objection whose decision says so."""

    objection_id: str
    credit: Journal
    times: Period
    decision: Step


def shorten_credit(
    shortening: Shortening, context: Context, session: ClientSession
) -> JsonDict | None:
    """Replace a back-entry, or return the data of the event that revises a check-in.

    Raises IntervalBackwards, NotWithinEntry.
    """
    objection_id, credit, times, decision = shortening
    if times.end <= times.start:
        raise IntervalBackwards(field="check_out_at")
    if times.start < credit["check_in_at"]:
        raise NotWithinEntry(field="check_in_at")
    if times.end > credit["check_out_at"]:
        raise NotWithinEntry(field="check_out_at")
    attendance = corrected_fields(credit, times.start, times.end)
    if credit.get("has_overtime"):
        attendance["has_overtime"] = True
    if merged_from := credit.get("merged_from"):
        attendance["merged_from"] = merged_from
    if "evidence" in credit:  # only a back-entry has it
        entry = attendance | _build_replacement(shortening)
        context.store.back_entries.add(entry, session)
        apply_approved([entry], context=context, session=session, at=decision["at"])
        return None
    return {
        **correction_event_data({**attendance, "_id": objection_id}, credit["volunteer_id"]),
        **decider_fields(decision),
        **({"has_overtime": True} if credit.get("has_overtime") else {}),
        "attendance_id": credit["attendance_id"],
        "reason": decision["reason"],
    }


def _build_replacement(shortening: Shortening) -> Submission:
    """Return the new back-entry's own fields. Its submitter stated these times, and more."""
    objection_id, credit, _, decision = shortening
    evidence = credit["evidence"]
    reason = decision["reason"] or ""
    key = id_from("objection", objection_id)
    return {
        "_id": key,
        "objection_id": objection_id,
        "corrects": {
            "attendance_id": credit["attendance_id"],
            "action": "replace",
            "check_in_at": credit["check_in_at"],
            "check_out_at": credit["check_out_at"],
        },
        "reason": reason,
        "filed_by": evidence["filed_by"],
        "filed_number": evidence["filed_number"],
        "filed_at": decision["at"],
        "status": "approved",
        "standing": f"line:{key}",
        "proof": statement_proof(reason, decision["at"]),
        "decision": decision,
    }
