"""Check the people and cases that a write refers to, and explain why a write came too late."""

from collections.abc import Iterable, Sequence

from pymongo.client_session import ClientSession

from shared.cases.authoriser import Authoriser, Match
from shared.cases.case_type import CaseType
from shared.cases.changes import CaseChange
from shared.cases.context import CaseContext, Record
from shared.cases.custom_fields import CUSTOM_VALUES
from shared.cases.fields import CaseField, FieldValue, walk_values
from shared.cases.policy import Access
from shared.cases.principals import actor_id
from shared.cases.refusals import (
    CaseLocked,
    StepNotReached,
    StepTaken,
    UnknownLinkedCase,
    UnknownPerson,
)
from shared.cases.storage import CaseStorage
from shared.cases.transitions import Transition
from shared.decisions import with_decision
from shared.refusal import Conflict, Forbidden, NotFound


def _people(fields: Iterable[CaseField], values: Record) -> list[FieldValue]:
    return [item for item in walk_values(fields, values) if item.field.kind == "person"]


class WriteChecks:
    """The checks of one write's values, on behalf of its principal."""

    def __init__(
        self,
        case_type: CaseType,
        context: CaseContext,
        session: ClientSession,
        authoriser: Authoriser,
    ) -> None:
        self._type = case_type
        self._context = context
        self._session = session
        self._authoriser = authoriser

    def check_declared(self, fields: Iterable[CaseField], values: Record) -> None:
        """Raise ValueError for an undeclared value, which would be stored in clear."""
        unknown = values.keys() - {CUSTOM_VALUES, *(field.stored_name for field in fields)}
        if unknown and self._type.confidential:
            raise ValueError(f"{self._type.name} does not accept {sorted(unknown)}")

    def check_people(self, fields: Sequence[CaseField], change: CaseChange) -> None:
        """Raise UnknownPerson unless the caller may name each person, as pages will show them."""
        if self._authoriser.is_system:
            return
        named = [
            actor_id(self._authoriser.principal),
            *(item.value for item in _people(fields, change.before)),
        ]
        policy = self._type.policy
        named += policy.related_people(self._authoriser.caller, change.before)
        # When an ordinary case is created, its ``on_create`` hook must check the owner instead.
        checked_by_hook = self._type.on_create and not (change.before or policy.conceals_cases)
        for item in _people(fields, change.values):
            is_owner = item.field.stored_name == policy.owner_field
            if item.value in named or (is_owner and checked_by_hook):
                continue
            person = self._context.store.replicas.person(item.value)
            paths = tuple(policy.people_paths(self._authoriser.caller))
            if person is None or not person["organisation_path"].startswith(paths):
                raise UnknownPerson(field=item.input_name)

    def check_links(self, fields: Iterable[CaseField], change: CaseChange) -> None:
        """Raise UnknownLinkedCase unless the caller may read each case that a value links to."""
        for item in walk_values(fields, change.values):
            if item.field.kind == "case":
                target = self._type.links[item.field.name].case_type
                storage = CaseStorage(target, self._context, self._session)
                authoriser = Authoriser(target, self._context, storage, self._authoriser.principal)
                try:
                    authoriser.load_readable(item.value, Access.READ_ONLY)
                except (NotFound, Forbidden, CaseLocked):
                    raise UnknownLinkedCase(field=item.input_name) from None

    def already_decided(self, match: Match, attempt: Transition | None = None) -> Conflict:
        """Return the wrong-state error. For staff who read the case, it names who was first."""
        case_type = self._type
        document = match.document
        error = case_type.wrong_state_error()
        state = case_type.state_of(document)
        identity = self._authoriser.caller.identity
        is_staff = identity and identity.has("organiser") and not (attempt and attempt.owner_only)
        if not is_staff or match.access < Access.READ_ONLY:
            return error
        is_early = attempt and case_type.is_before(state, attempt)
        was_taken = attempt and document.get(attempt.stored_name)
        if is_early and not was_taken and type(error) is StepTaken:
            zh_state, en_state = case_type.states[state]
            return StepNotReached(zh_state=zh_state, en_state=en_state)
        decisions = []
        for transition in case_type.transitions:
            summary = document.get(transition.stored_name)
            if transition.target == state:
                outcome = case_type.states[state]
            elif transition is attempt and not transition.target:
                outcome = (transition.zh, transition.en)
            else:
                continue
            if summary and summary.get("by"):
                decisions.append((summary, outcome))
        if not decisions:
            return error
        summary, outcome = max(decisions, key=lambda decision: decision[0]["at"])
        person = self._context.store.replicas.person(summary["by"])
        return with_decision(error, person, outcome, summary["at"], self._context.zone)
