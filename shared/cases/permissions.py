"""List the actions that a principal may take on a case, by trying each of their checks."""

from collections import defaultdict
from collections.abc import Callable
from dataclasses import dataclass

from shared.cases.authoriser import Authoriser, Match
from shared.cases.case_type import CaseType
from shared.cases.context import CaseContext
from shared.cases.policy import Access
from shared.cases.refusals import ActionNotAllowed, CaseLocked
from shared.cases.transitions import Transition
from shared.cases.views import CaseView
from shared.conditions import Unmet
from shared.refusal import NotFound, Refusal
from shared.security.auth import OutOfScope, RoleMissing

_NOT_WORTH_EXPLAINING = (OutOfScope, RoleMissing, ActionNotAllowed, CaseLocked, NotFound)


@dataclass(frozen=True, slots=True)
class Permissions:
    """The actions that a principal may take on a case in its current state."""

    transitions: list[Transition]
    obstacle: Refusal | None
    """The reason why a transition is missing, such as a conflict of interest."""
    inapplicable: list[Transition]
    """The transitions that the case's state rules out. Empty without access to the content."""
    can_edit: bool
    can_correct_others: bool
    can_export: bool
    can_request_access: bool
    can_decide_retention: bool


def list_permissions(case_type: CaseType, authoriser: Authoriser, match: Match) -> Permissions:
    allowed = []
    inapplicable = []
    obstacle = None
    for transition in case_type.transitions:
        if case_type.is_applicable(transition, match.document):
            refusal = refusal_of(authoriser.check_transition, transition, match)
            if refusal is None:
                allowed.append(transition)
            elif match.access is Access.CONTENT:
                # Only one reason is shown: the last that is more than a lack of permission.
                obstacle = obstacle if isinstance(refusal, _NOT_WORTH_EXPLAINING) else refusal
        elif match.access is Access.CONTENT:
            inapplicable.append(transition)
    is_open = not case_type.is_final(case_type.state_of(match.document))
    is_editor = match.access is Access.CONTENT and not refusal_of(
        authoriser.check, case_type.policy.check_edit, match.document
    )
    return Permissions(
        transitions=allowed,
        obstacle=obstacle,
        inapplicable=inapplicable,
        can_edit=case_type.editable and is_open and is_editor,
        can_correct_others=is_editor,
        can_export=not refusal_of(authoriser.check_export, match),
        can_request_access=match.access is Access.METADATA
        and not refusal_of(authoriser.check_access_request, match),
        can_decide_retention=case_type.confidential
        and not refusal_of(authoriser.check_retention, match),
    )


def warn_of_children(
    case_type: CaseType, case: CaseView, context: CaseContext
) -> dict[str, list[Unmet]]:
    """Name by transition the children that a next step leaves behind, or the last one has left."""
    warnings = defaultdict[str, list[Unmet]](list)
    if not case.has_content:
        return {}
    for children in case_type.children:
        names = [
            step.name
            for step in map(case_type.transition, children.named_before)
            if step.target == case_type.state_of(case) or case_type.is_applicable(step, case)
        ]
        if names and (found := [*children.find(case, context, None)]):
            for name in names:
                warnings[name].append(Unmet(children.message.naming(found), blocks=False))
    return dict(warnings)


def refusal_of(check: Callable[..., object], *arguments: object) -> Refusal | None:
    """Run a check, and return its refusal instead of raising it."""
    try:
        check(*arguments)
    except Refusal as refusal:
        return refusal
    return None
