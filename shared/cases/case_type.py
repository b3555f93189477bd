"""Declare a type of case: its fields, states, transitions, deadlines, policy and hooks.

The package's docstring has an example.
"""

from collections import Counter
from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import KW_ONLY, dataclass
from dataclasses import field as dataclass_field
from typing import Any, NamedTuple

from shared.cases.changes import CaseChange, Hook
from shared.cases.children import Children
from shared.cases.context import CaseContext, Filter, Record
from shared.cases.custom_fields import FormSettings
from shared.cases.dating import CHANGED_ON, Dating
from shared.cases.deadlines import Deadline
from shared.cases.fields import CaseField, Sensitivity
from shared.cases.layout import STANDARD_COLUMNS, Layout
from shared.cases.policy import OrganisationFields, Policy
from shared.cases.refusals import NoSuchCase, StepTaken
from shared.cases.retention import Retention
from shared.cases.transitions import Transition
from shared.fields import Words
from shared.refusal import Conflict, NotFound

_DEFAULT_LAYOUT = Layout()
# Keys that the framework uses. ``own`` holds custom fields, ``commands`` the ids of requests for
# detecting retries, and ``standing`` a key that is unique among open cases.
_RESERVED_NAMES = (
    *("at", "by", "status", "number", "revision", "own", "deadlines", "next_due", "access"),
    *("masked", "locked_at", "destroyed_at", "outbox", "commands", "standing"),
)


class DetailRow(NamedTuple):
    """A labelled value on a detail page, with an optional link."""

    label: str
    text: str
    href: str = ""


class Confirmation(NamedTuple):
    """The warnings and prefilled controls that a button shows before it acts."""

    warnings: Sequence[str]
    form: Any
    controls: Sequence[Any]


class PageAction(NamedTuple):
    """An action in a page's header: a link, or a button that sends the fields ``post``."""

    label: str
    href: str
    symbol: str = ""
    is_primary: bool = False
    """Whether it may be the page's primary action. The first such action is."""
    is_destructive: bool = False
    post: Mapping[str, str] | None = None
    confirmation: Confirmation | None = None


class CaseLink(NamedTuple):
    """The type that a "case" field refers to, and the URL of that type's list page."""

    case_type: "CaseType"
    url: str


@dataclass(frozen=True)
class CaseType:
    """The definition of one type of case. ``name`` is a singular noun."""

    name: str
    title: Words
    collection: str
    _: KW_ONLY
    fields: tuple[CaseField, ...]
    states: Mapping[str, Words]
    """Labels by state, starting with the initial state."""
    transitions: tuple[Transition, ...]
    policy: Policy = dataclass_field(default_factory=Policy)
    confidential: bool = False
    """Encrypt free text, log reads, store no responses and publish no text."""
    retention: Retention = dataclass_field(default_factory=Retention)
    """Applies to confidential cases, from the time they reach a final state."""
    editable: bool = False
    """The fields can be edited until the case reaches a final state."""
    number_prefix: str = ""
    """With "求", cases are numbered 求2026-0001, 求2026-0002 and so on."""
    deadlines: tuple[Deadline, ...] = ()
    links: Mapping[str, CaseLink] = dataclass_field(default_factory=dict)
    """The targets of "case" fields, by field name."""
    children: tuple[Children, ...] = ()
    """The records under a case, which an edit must not strand and a closing step names."""
    dating: Dating | None = None
    """The fields whose edits leave the registers of earlier years as they were."""

    # Hooks, which run in the write's transaction and raise to refuse it.
    on_create: Callable[[CaseChange], Record | None] | None = None
    """Completes a new record, or returns an existing case to answer with instead."""
    on_edit: Hook | None = None
    on_save: Hook | None = None
    """Runs last on every creation, edit and transition."""
    on_access_request: Hook | None = None
    """Runs when someone opens a case by giving a reason, for example to notify its owner."""

    # Pages.
    noun: Words | None = None
    """The name of one case, if it differs from the Chinese title and ``name``."""
    description: Words = ("", "")
    layout: Layout = _DEFAULT_LAYOUT
    list_fields: tuple[str, ...] = ()
    """The fields that summarise a case, by default the first five.

    Lists, which are not logged, disclose an encrypted field only if it is named here.
    """
    first_day: Callable[[Record], str] | None = None
    """Returns the day before which pages show the initial state as "Not started"."""
    stage: Callable[[Record, Any], tuple[str, str] | None] | None = None
    """Returns a more exact label for a state whose meaning changes with the date."""
    hides_initial_state: bool = False
    """The initial state is normal, such as "Valid", and gets no badge on a case's page."""
    list_filter: Mapping[str, Any] = dataclass_field(default_factory=dict)
    """Lists and counts have only the cases that match it. The others still open by their id."""
    detail_rows: Callable[[Record, Any], Sequence[DetailRow]] | None = None
    """Returns extra rows for those who may read the content."""
    detail_actions: Callable[[Record, Any], Sequence[PageAction]] | None = None
    """Returns actions besides the transitions, for those who may read the content."""
    load_form_settings: Callable[[str, str, Any], FormSettings] | None = None
    """Returns the form settings for a collection name and an organisation path."""
    review_queue: bool = False
    """After each decision, show the next case in the initial state."""
    timeline: bool = False
    """Give each transition its own page, and add the routes for history, corrections and files."""

    # Storage and errors.
    discriminator: Filter = dataclass_field(default_factory=dict)
    """Fixed values that identify this type in a shared collection."""
    organisation: OrganisationFields = dataclass_field(default_factory=OrganisationFields)
    url_field: str = "_id"
    """The field that identifies a case in URLs. If several cases match, the newest is used."""
    not_found_error: type[NotFound] = NoSuchCase
    wrong_state_error: type[Conflict] = StepTaken

    def __post_init__(self) -> None:
        mistakes = [
            *self._transition_mistakes(),
            *self._field_mistakes(),
            *self._protection_mistakes(),
        ]
        if mistakes:
            raise ValueError(f"case type {self.name}: {'; '.join(mistakes)}")

    @property
    def input_fields(self) -> list[CaseField]:
        return [field for field in self.fields if not field.computed]

    @property
    def editable_fields(self) -> list[CaseField]:
        """The input fields except files and references to an organisation or a record."""
        fixed = ("organisation", "id", "case", "file")
        return [field for field in self.input_fields if field.kind not in fixed]

    @property
    def edit_inputs(self) -> list[CaseField]:
        """The inputs of an edit besides the fields."""
        return [CHANGED_ON] if self.dating else []

    @property
    def all_fields(self) -> list[CaseField]:
        """The case's fields and the inputs of its transitions."""
        inputs = (field for transition in self.transitions for field in transition.inputs)
        return [*self.fields, *inputs]

    @property
    def masked_fields(self) -> list[CaseField]:
        return [field for field in self.fields if self.sensitivity_of(field) is Sensitivity.MASKED]

    @property
    def blind_indexes(self) -> dict[str, CaseField]:
        """The first field of each blind index, by index name."""
        fields = [member for field in self.fields for member in field.members or (field,)]
        return {field.blind_index: field for field in reversed(fields) if field.blind_index}

    @property
    def has_attachments(self) -> bool:
        return any(field.kind == "file" for field in self.all_fields)

    @property
    def has_timeline(self) -> bool:
        return self.timeline or self.policy.conceals_cases or self.has_attachments

    def sensitivity_of(self, field: CaseField) -> Sensitivity:
        if self.confidential:
            return field.confidential_sensitivity
        return field.sensitivity or Sensitivity.CONTENT

    def is_encrypted(self, field: CaseField) -> bool:
        return self.sensitivity_of(field) >= Sensitivity.ENCRYPTED

    def form_settings(self, path: str, context: CaseContext) -> FormSettings:
        """Return the form settings of the organisation at ``path``."""
        load = self.load_form_settings
        return FormSettings(*load(self.collection, path, context)) if load else FormSettings()

    def label(self, zh: str = "", en: str = "") -> Words:
        """Name one case, after an optional verb: 修改工作事项, Edit plan item."""
        noun_zh, noun_en = self.noun or (self.title[0], self.name)
        return zh + noun_zh, f"{en} {noun_en}".strip().capitalize()

    def id_of(self, record: Record) -> str:
        """Return the id by which URLs and the repository address the case."""
        return str(record[self.url_field])

    @property
    def initial_state(self) -> str:
        return next(iter(self.states))

    def state_of(self, record: Record) -> str:
        """Return the state. For a record without ``status``, infer it from the summaries."""
        reached = (
            transition.target
            for transition in self.transitions
            if transition.target and record.get(transition.stored_name)
        )
        return str(record.get("status") or next(reached, self.initial_state))

    def state_filter(self, state: str | None) -> dict[str, Any]:
        """Return the filter that agrees with ``state_of``. None matches every state."""
        if state is None:
            return {}
        if self.has_timeline:  # every record of such a type has a status
            return {"status": state}
        # A record without a status is in the initial state if all its summaries are null or
        # missing.
        inferred: dict[str, Any] = dict.fromkeys(self.summaries)
        if state != self.initial_state:
            inferred = {name: {"$ne": None} for name in self.summaries_leading_to(state)}
        # Unlike an "$or", this lets one scan of an index serve both the state and the organisation.
        in_another_state = {"status": None, "$nor": [inferred]}
        return {"status": {"$in": [state, None]}, "$nor": [in_another_state]}

    def is_final(self, state: str) -> bool:
        """Return whether a case in this state is finished, so that it can at most be reopened."""
        return state != self.initial_state and not any(
            transition.target and not transition.reopens and state in transition.sources
            for transition in self.transitions
        )

    def transition(self, name: str) -> Transition:
        return {transition.name: transition for transition in self.transitions}[name]

    def sources_of(self, transition: Transition) -> tuple[str, ...]:
        """Return the states in which a transition applies.

        Unless it names them, a change of state starts from the initial state, and any other action,
        such as a note, is possible until the case is final.
        """
        if transition.sources or transition.target:
            return transition.sources or (self.initial_state,)
        return tuple(state for state in self.states if not self.is_final(state))

    def is_before(self, state: str, transition: Transition) -> bool:
        """Return whether an unfinished state is listed before all the transition's sources."""
        order = [*self.states]
        earlier = order[: order.index(state) + 1]
        return not self.is_final(state) and set(earlier).isdisjoint(self.sources_of(transition))

    def is_applicable(self, transition: Transition, record: Record) -> bool:
        return self.state_of(record) in self.sources_of(transition) and transition.when(record)

    @property
    def summaries(self) -> dict[str, list[Transition]]:
        """Group transitions by the field that stores who last applied them, and when."""
        groups: dict[str, list[Transition]] = {}
        for transition in self.transitions:
            groups.setdefault(transition.stored_name, []).append(transition)
        return groups

    def summaries_leading_to(self, state: str) -> list[str]:
        return [
            transition.stored_name for transition in self.transitions if transition.target == state
        ]

    @property
    def routes(self) -> dict[str, list[Transition]]:
        """The transitions that the API offers, by path segment."""
        groups: dict[str, list[Transition]] = {}
        for transition in self.transitions:
            if not transition.is_internal:
                groups.setdefault(transition.route_name, []).append(transition)
        return groups

    def _transition_mistakes(self) -> Iterator[str]:
        """Describe duplicate transitions, and references to undeclared states or transitions."""
        names = Counter(transition.name for transition in self.transitions)
        yield from (f"two transitions are named {name}" for name in names if names[name] > 1)
        for transition in self.transitions:
            for state in {transition.target, *transition.sources} - {None, *self.states}:
                yield f"{transition.name} names the unknown state {state}"
        for children in self.children:
            for name in {*children.named_before} - {*names}:
                yield f"children name the unknown transition {name}"
        for deadline in self.deadlines:
            for name in {*deadline.met_by, *deadline.started_by} - {*names}:
                yield f"{deadline.name} names the unknown transition {name}"

    def _field_mistakes(self) -> Iterator[str]:
        """Describe references to undeclared fields or links, and clashes of stored names."""
        declared = {field.name for field in self.fields}
        for name in {*self.list_fields} - declared:
            yield f"list_fields names the unknown field {name}"
        in_columns = {*self.layout.column_sources()} - {*STANDARD_COLUMNS}
        for name in {*in_columns, *self.layout.field_names()} - declared:
            yield f"layout names the unknown field {name}"
        for field in self.all_fields:
            if field.kind == "case" and field.name not in self.links:
                yield f"{field.name} needs an entry in links"
        if self.has_timeline or self.number_prefix or self.deadlines:
            field_names = (field.stored_name for field in self.fields)
            stored = Counter([*_RESERVED_NAMES, *self.summaries, *field_names])
            yield from (f"the stored name {name} is taken" for name in stored if stored[name] > 1)

    def _protection_mistakes(self) -> Iterator[str]:
        """Describe declarations that would expose confidential data."""
        if self.confidential and not (self.policy.conceals_cases and self.number_prefix):
            yield "a confidential type needs a number_prefix and a policy that conceals cases"
        for field in (inner for outer in self.all_fields for inner in (outer, *outer.members)):
            if not self.confidential and (self.is_encrypted(field) or field.blind_index):
                yield f"{field.name} can only be encrypted in a confidential type"
            if self.confidential and "." in field.stored_name:
                yield f"{field.name} cannot be stored under a dotted name"
