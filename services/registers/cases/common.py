"""Options, transitions and the change event shared by this service's case kinds.

A case is an office record with a form and a status workflow, such as a plan item, project or venue;
its ``Kind`` declares the fields and transitions.
"""

from typing import Any

from services.registers.cases.form_fields import load_form
from shared.cases import Case, Field, Kind, Step
from shared.contracts.registers import CaseChanged

ORGANISATION_FIELD = Field(
    name="organisation_id", zh="所属组织", en="organisation", kind="organisation"
)
# ``files`` and ``reads`` are the roles that may create and view the records.
KIND_DEFAULTS: dict[str, Any] = {
    "files": "organiser",
    "reads": "organiser",
    "lasts": True,
    "waits": False,
    "form": load_form,
}
ORGANISER_STEP: dict[str, Any] = {"role": "organiser", "never": {}}
"""Options for transitions that organisers may also apply to cases they filed."""


def publish_change(case: Case, kind: Kind, **extra: Any) -> None:
    """Publish the case's current state, so that activities can be linked to open cases."""
    record = case.record
    record["revision"] = record.get("revision", 0) + 1
    state = kind.state_of(record)
    case.tell(
        CaseChanged,
        case_id=record["_id"],
        kind=kind.name,
        title=record["title"],
        organisation_id=record["organisation_id"],
        organisation_path=record["organisation_path"],
        status=state if kind.ended(state) else "open",
        revision=record["revision"],
        **{"year": None, "address": None, "place": None, **extra},
    )


def reopen_step(
    *, since: tuple[str, ...] = ("done", "void"), to: str = "open", **options: Any
) -> Step:
    """Build the transition that reopens a finished or cancelled case."""
    return Step(
        "reopen",
        "恢复",
        "Restore",
        to=to,
        since=since,
        mark="reopened",
        undo=True,
        **{**ORGANISER_STEP, **options},
    )


def cancel_step() -> Step:
    """Build the transition that cancels a case without deleting it."""
    return Step("drop", "取消", "Mark as cancelled", to="void", **ORGANISER_STEP)
