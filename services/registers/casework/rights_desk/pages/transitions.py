"""The steps of a help request or incident that are never its page's primary action."""

from services.registers.casework.rights_desk.domain.help_requests import (
    needs_police_report,
    needs_safety_plan,
)
from shared.cases import CaseView

_RARE = (
    *("attach", "invite", "end_invitation", "exclude", "recuse", "hand_over", "extend"),
    *("require_police_report", "cancel_police_report", "revoke_receipt", "confirm_adviser"),
)


def rare_transitions(case: CaseView) -> list[str]:
    """Name the rare steps. A police report or safety plan is rare unless the case needs one."""
    is_needed = {"police_report": needs_police_report(case), "safety_plan": needs_safety_plan(case)}
    return [*_RARE, *(name for name in is_needed if not is_needed[name])]
