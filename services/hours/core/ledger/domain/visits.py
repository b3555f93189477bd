"""Convert a volunteer's confirmed home visit to an attendance, so that it earns hours."""

from collections.abc import Mapping
from typing import Any

from services.hours.core.ledger.domain.journal_types import Journal
from shared.contracts.activity_fields import VISIT_ACTIVITY_ID
from shared.language.stored_texts import VISIT_TITLE, VISIT_WITHDRAWN
from shared.refusal import Conflict

VISIT = "visit"
"""The check-in method of a visit."""


class CorrectTheVisit(Conflict):
    zh = "走访的时间请在“我的结对”中更正，或联系妇联干部。"
    en = "Correct a visit's times under My pairings, or ask a coordinator."


def is_visit(journal: Journal) -> bool:
    return journal.get("checked_in_by") == VISIT


def visit_attendance(visit: Mapping[str, Any]) -> dict[str, Any]:
    """Convert the data of ``visit_hours_decided`` to that of ``attendance_recorded``."""
    return {
        **visit,
        **dict.fromkeys(("attendance_id", "shift_id"), visit["visit_id"]),
        **dict.fromkeys(("activity_title", "kind", "role"), VISIT_TITLE),
        **dict.fromkeys(("shift_start", "check_in_at"), visit["started_at"]),
        **dict.fromkeys(("shift_end", "check_out_at"), visit["ended_at"]),
        **dict.fromkeys(("checked_in_by", "checked_out_by"), VISIT),
        "activity_id": VISIT_ACTIVITY_ID,
        "recorded_by": None,
        "reason": VISIT_WITHDRAWN if visit["void"] else None,
    }
