"""The names under which earlier releases declared and changed cases.

Each class translates its arguments to the class it extends, so there is one implementation. New
code does not use this module.

For example, ``Step(to="lent", since=("open",))`` sets a Transition's ``target`` and ``sources``.
Each ``__post_init__`` lists the pairs of names, and writes through ``vars(self)`` because the
dataclasses are frozen.
"""

from collections.abc import Callable, Mapping
from dataclasses import dataclass, field
from datetime import date, datetime
from typing import Any

from pymongo.client_session import ClientSession

from shared.cases.case_type import CaseType
from shared.cases.changes import CaseChange
from shared.cases.context import Record
from shared.cases.fields import CaseField
from shared.cases.policy import Caller, OrganisationFields, RolePolicy
from shared.cases.refusals import FieldMissing, NoSuchCase, StepTaken
from shared.cases.repository import CaseRepository
from shared.cases.transitions import NOT_THE_CREATOR, Transition
from shared.contracts.envelope import Contract
from shared.fields import Words
from shared.refusal import Conflict, Forbidden, Invalid, NotFound
from shared.security.auth import Identity
from shared.storage.mongo import Document
from shared.storage.outbox import OutboxEntry, outbox_entry
from shared.storage.rows import Rows

HERSELF = "volunteer"  # as a Step's role: only the case's owner may apply it


@dataclass
class Case:
    """The earlier form of CaseChange."""

    record: Document
    typed: Record
    by: Identity
    at: datetime
    context: Any
    session: ClientSession
    rows: Rows
    facts: list[OutboxEntry] = field(default_factory=list)

    @property
    def today(self) -> date:
        return self.at.astimezone(self.context.zone).date()

    def tell(self, contract: type[Contract], **data: Any) -> None:
        self.facts.append(outbox_entry(contract, self.record["_id"], data, at=self.at))


def _adapt(
    hook: Callable[[Case], Any] | None, missing: type[NotFound] = NoSuchCase
) -> Callable[[CaseChange], Any] | None:
    """Wrap a hook that takes a Case as one that takes a CaseChange."""
    if hook is None:
        return None

    def run(change: CaseChange) -> Any:
        context = change.context
        session = change.session
        rows = Rows(context.store.database, change.collection, missing)
        case = Case(change.record, change.values, change.by, change.at, context, session, rows)
        case.facts = change.events
        result = hook(case)
        change.record = case.record
        change.events = case.facts
        return result

    return run


@dataclass(frozen=True, kw_only=True)
class Field(CaseField):
    """The earlier form of CaseField."""

    asked: bool = True
    filled: bool = False
    missing: type[Invalid] = FieldMissing
    choose: Callable[..., Any] | None = None
    key: str = ""
    kept = property(lambda self: self.stored_name)

    def __post_init__(self) -> None:
        super().__post_init__()
        vars(self).update(
            computed=not self.asked,
            has_default=self.filled,
            missing_error=self.missing,
            options=self.choose,
            stored_as=self.key,
        )


@dataclass(frozen=True)
class _StepArguments:
    name: str
    zh: str
    en: str
    to: str
    since: tuple[str, ...] = ()
    role: str = "coordinator"
    never: Mapping[str, type[Forbidden]] = field(default_factory=lambda: dict(NOT_THE_CREATOR))
    may: Callable[[Record, Identity, Any], None] | None = None
    asks: tuple[CaseField, ...] = ()
    then: Callable[[Case], None] | None = None
    at: str = ""
    mark: str = ""
    undo: bool = False

    def __post_init__(self) -> None:
        owner_only = self.role == HERSELF
        vars(self).update(
            when=Transition.when,
            target=self.to,
            sources=self.since,
            owner_only=owner_only,
            barred={} if owner_only else self.never,
            guard=None if owner_only else self.may,
            inputs=self.asks,
            on_apply=_adapt(self.then),
            route=self.at,
            stored_as=self.mark,
            reopens=self.undo,
        )


class Step(_StepArguments, Transition):
    """The earlier form of Transition."""

    address = property(lambda self: self.route_name)
    kept = property(lambda self: self.stored_name)


@dataclass(kw_only=True)
class _KindPolicy(RolePolicy):
    has_begin_hook: bool

    def check_create(self, caller: Caller, record: Record) -> None:
        if not self.has_begin_hook:  # which does its own authorising
            caller.must_reach(self.create_role, record)


@dataclass(frozen=True)
class _KindArguments:
    name: str
    title: Words
    collection: str
    fields: tuple[CaseField, ...]
    states: Mapping[str, Words]
    steps: tuple[Transition, ...]
    files: str = "coordinator"
    reads: str = "coordinator"
    begin: Callable[[Case], Record | None] | None = None
    alike: Record = field(default_factory=dict)
    place: str = "organisation"
    hers: str = "volunteer_id"
    about: Words = ("", "")
    more: Callable[..., Any] | None = None
    form: Callable[..., Any] | None = None
    readable: Callable[[Identity], Record] = lambda by: {}
    lasts: bool = False
    then: Callable[[Case], None] = lambda case: None
    waits: bool = True
    named_by: str = "_id"
    missing: type[NotFound] = NoSuchCase
    settled: type[Conflict] = StepTaken
    noun: Words | None = None

    def __post_init__(self) -> None:
        vars(self).update(
            transitions=self.steps,
            policy=_KindPolicy(
                create_role=self.files,
                read_role=self.reads,
                owner_field=self.hers,
                restriction=self.readable,
                has_begin_hook=self.begin is not None,
            ),
            editable=self.lasts,
            links={},
            on_create=_adapt(self.begin, self.missing),
            on_save=_adapt(self.then, self.missing),
            description=self.about,
            detail_rows=self.more,
            load_form_settings=self.form,
            review_queue=self.waits,
            discriminator=self.alike,
            organisation=OrganisationFields(f"{self.place}_id", f"{self.place}_path"),
            url_field=self.named_by,
            not_found_error=self.missing,
            wrong_state_error=self.settled,
        )
        if any(definition.sensitivity for definition in self.fields):
            raise ValueError(f"{self.name}: a Kind cannot protect fields; declare a CaseType")


class Kind(_KindArguments, CaseType):
    """The earlier form of CaseType."""

    first = property(lambda self: self.initial_state)
    asked = property(lambda self: self.input_fields)
    changed = property(lambda self: self.editable_fields)
    where = CaseType.state_filter
    step = CaseType.transition

    def home_of(self, record: Record) -> str:
        return self.organisation.id_of(record)

    def marks(self) -> dict[str, list[Transition]]:
        return self.summaries

    def since(self, step: Transition) -> tuple[str, ...]:
        return self.sources_of(step)

    def from_here(self, state: str) -> list[Transition]:
        return [step for step in self.steps if state in self.sources_of(step)]

    def ended(self, state: str) -> bool:
        return all(step.reopens for step in self.from_here(state))

    def addresses(self) -> tuple[str, ...]:
        return tuple(self.routes)

    def at(self, address: str) -> list[Transition]:
        return self.routes.get(address, [])


def file(kind: CaseType, typed: Record, *, by: Identity, context: Any) -> Document:
    return CaseRepository(kind, context).create(typed, by=by)


def change(kind: CaseType, key: str, typed: Record, *, by: Identity, context: Any) -> Document:
    return CaseRepository(kind, context).edit(key, typed, by=by)


def take(
    step: Transition, key: str, typed: Record, *, kind: CaseType, by: Identity, context: Any
) -> Document:
    return CaseRepository(kind, context).apply(key, step.name, typed, by=by)
