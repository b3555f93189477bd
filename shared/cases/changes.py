"""The pending write that a case type's hooks receive."""

from collections.abc import Callable, Iterable, Sequence
from dataclasses import dataclass, field
from datetime import date, datetime
from typing import Any

from pymongo.client_session import ClientSession

from shared.cases.context import Record
from shared.cases.deadlines import Deadline, DeadlineState
from shared.cases.facts import FACTS, Fact
from shared.cases.policy import OrganisationFields
from shared.cases.principals import Principal
from shared.cases.refusals import ActionNotAllowed, DeadlineNotRunning, ExtensionTooLong
from shared.contracts.envelope import Contract
from shared.security.auth import Identity
from shared.storage.mongo import Document
from shared.storage.outbox import OutboxEntry, outbox_entry


@dataclass(kw_only=True, repr=False)
class CaseChange:
    """A case being created or changed. Its record and its events are saved in one write.

    A hook may run several times, so it must use ``session`` for all its other writes.
    """

    record: Document
    """The new record, decrypted. Keys that are not declared fields are stored in clear."""
    before: Record
    """The record before this change; empty for a new case."""
    values: Record
    """The validated input."""
    principal: Principal
    at: datetime
    context: Any
    session: ClientSession
    collection: str
    confidential: bool
    organisation: OrganisationFields
    deadlines: Sequence[Deadline]
    transition: str | None = None
    changed_on: str | None = None
    """The day, month or year from which an edit is said to hold."""
    events: list[OutboxEntry] = field(default_factory=list)

    @property
    def by(self) -> Identity:
        """The signed-in caller. Raises ActionNotAllowed for any other principal."""
        if not isinstance(self.principal, Identity):
            raise ActionNotAllowed
        return self.principal

    @property
    def today(self) -> date:
        return self.at.astimezone(self.context.zone).date()

    def publish(self, contract: type[Contract], **data: Any) -> None:
        """Add an event to the case's outbox. A confidential case cannot publish free text."""
        self.events.append(outbox_entry(contract, self.record["_id"], data, at=self.at))

    def set_facts(self, facts: Iterable[Fact]) -> None:
        """Replace the case's contributions to statistics."""
        self.record[FACTS] = [fact._asdict() for fact in facts if fact.value]

    def move_to(self, organisation_id: str) -> None:
        """Make an organisation responsible for the case. Deadlines keep running."""
        path = self.context.store.replicas.known_organisation(organisation_id)["path"]
        self.record |= {self.organisation.id: organisation_id, self.organisation.path: path}

    def extend_deadline(self, name: str, days: int) -> None:
        """Add calendar days to a deadline. Raises DeadlineNotRunning, ExtensionTooLong."""
        [deadline] = [deadline for deadline in self.deadlines if deadline.name == name]
        state = self._running_deadline(name)
        available = deadline.max_extension_days - state["extended_days"]
        if days > available:
            raise ExtensionTooLong(days=available)
        state["extended_days"] += days

    def set_deadline(self, name: str, due: datetime) -> None:
        """Replace a deadline's computed time for good. Raises DeadlineNotRunning."""
        self._running_deadline(name).update({"fixed_due": due, "extended_days": 0})

    def lock(self) -> None:
        """Close the content to everyone, as the first step of destroying it."""
        self.record["locked_at"] = self.at

    def _running_deadline(self, name: str) -> DeadlineState:
        state: DeadlineState | None = self.record.get("deadlines", {}).get(name)
        if state is None or state["met_at"]:
            raise DeadlineNotRunning
        return state


Hook = Callable[[CaseChange], None]
