"""Options, transitions and the change event shared by this service's case kinds."""

from typing import Any

from services.registers.core.case_forms.cases.form_settings import load_form
from shared.cases import (
    CaseChange,
    CaseField,
    CaseType,
    RolePolicy,
    Transition,
)
from shared.contracts.registers import CaseChanged

ORGANISATION_FIELD = CaseField(
    name="organisation_id", zh="所属组织", en="organisation", kind="organisation"
)
ORGANISERS = RolePolicy(create_role="organiser", read_role="organiser")
OFFICE_RECORD: dict[str, Any] = {
    "policy": ORGANISERS,
    "editable": True,
    "load_form_settings": load_form,
}
"""Options for records that all organisers in scope may read and edit."""


def publish_change(change: CaseChange, kind: CaseType, **extra: Any) -> None:
    """Publish the case's current state, so that activities can be linked to open cases."""
    record = change.record
    record["revision"] = record.get("revision", 0) + 1
    state = kind.state_of(record)
    change.publish(
        CaseChanged,
        case_id=record["_id"],
        kind=kind.name,
        title=record["title"],
        organisation_id=record["organisation_id"],
        organisation_path=record["organisation_path"],
        status=state if kind.is_final(state) else "open",
        revision=record["revision"],
        **{"year": None, "address": None, "place": None, **extra},
    )


def reopen_transition(
    *, sources: tuple[str, ...] = ("done", "void"), target: str = "open", role: str = "organiser"
) -> Transition:
    """Build the transition that reopens a finished or cancelled case."""
    return Transition(
        "reopen",
        "恢复",
        "Restore",
        target=target,
        sources=sources,
        stored_as="reopened",
        reopens=True,
        role=role,
    )


def cancel_transition() -> Transition:
    """Build the transition that cancels a case without deleting it."""
    return Transition("drop", "取消", "Mark as cancelled", target="void", role="organiser")
