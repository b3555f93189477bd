"""Declare a type of case: its fields, states, state transitions and permissions.

A case is a record that one person files and another decides, such as a correction request.
"""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field
from typing import TYPE_CHECKING, Any

from shared import fields
from shared.auth import Identity
from shared.cases.refusals import FieldMissing, NoSuchCase, OwnCase, StepTaken
from shared.fields import Words
from shared.refusal import Conflict, Forbidden, Invalid, NotFound

if TYPE_CHECKING:
    from shared.cases.own import OfficeForm
    from shared.cases.shown import Fact
    from shared.cases.taking import Case

Record = Mapping[str, Any]
HERSELF = "volunteer"
"""The role of a step that only the case's owner may take."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Field(fields.Field):
    """A field of a case or of a step.

    ``asked``: entered by the user on filing, rather than computed.
    ``filled``: computed by ``Kind.begin`` if the user leaves it out.
    ``missing``: the error raised if a required value is absent.
    ``choose``: returns the caller's options as (value, label) pairs.
    ``key``: the stored name, if it differs from ``name``.
    """

    asked: bool = True
    filled: bool = False
    missing: type[Invalid] = FieldMissing
    choose: Callable[[Identity, Any], Sequence[tuple[str, str]]] | None = None
    key: str = ""
    amount: bool = False
    """Whether pages show the number as an amount (1,200.50), unlike a year, for example."""
    qualifies: str = ""
    """Name of the field that this one explains. Forms require it when that one gets a new value."""

    @property
    def kept(self) -> str:
        """The name under which the value is stored."""
        return self.key or self.name


@dataclass(frozen=True, slots=True)
class Step:
    """A state transition, such as approving. ``zh`` and ``en`` label its button.

    ``to``: the target state.
    ``since``: the source states; by default the initial state.
    ``role``: required in the case's organisation; HERSELF means the case's owner.
    ``never``: maps fields that hold the ids of barred people to the error they get. For example,
    "checked.by" bars whoever checked the case.
    ``may``: a further permission check, which raises to refuse.
    ``asks``: input fields, stored with the actor and the time.
    ``mark``: the field that stores them; by default named after the target state.
    ``then``: side effects, run in the same transaction.
    ``at``: the URL segment; by default ``name``. If steps share one, the request's ``verdict``
    selects the target state.
    """

    name: str
    zh: str
    en: str
    to: str
    since: tuple[str, ...] = ()
    role: str = "coordinator"
    never: Mapping[str, type[Forbidden]] = field(default_factory=lambda: {"by": OwnCase})
    may: Callable[[Record, Identity, Any], None] | None = None
    asks: tuple[Field, ...] = ()
    then: "Callable[[Case], None] | None" = None
    at: str = ""
    mark: str = ""
    undo: bool = False
    """Whether this step reopens a finished case."""

    @property
    def address(self) -> str:
        """The step's URL segment."""
        return self.at or self.name

    @property
    def kept(self) -> str:
        """The name of the stored field that records this step."""
        return self.mark or self.to


def value_of(record: Any, name: str) -> Any:
    """Return the value at a dotted path, such as "decision.reason", or None."""
    for part in name.split("."):
        record = (record or {}).get(part)
    return record


@dataclass(frozen=True, slots=True)
class Kind:
    """The definition of one type of case.

    ``name``: a singular noun.
    ``alike``: fixed field values that identify this kind in a shared ``collection``.
    ``states``: labels by state, starting with the initial state.
    ``files``, ``reads``: the roles required to create and to read a case.
    ``begin``: completes a new record, or returns an existing one to use instead.
    ``place``: the prefix of the owning organisation's fields, ``<place>_id`` and ``<place>_path``.
    Without ``begin``, the user chooses the organisation.
    ``about``: the introduction on the list page.
    ``more``: returns extra rows for the detail page.
    ``missing``, ``settled``: the errors for an unknown and for an already decided case.
    """

    name: str
    title: Words
    collection: str
    fields: tuple[Field, ...]
    states: Mapping[str, Words]
    steps: tuple[Step, ...]
    files: str = "coordinator"
    reads: str = "coordinator"
    begin: "Callable[[Case], Record | None] | None" = None
    alike: Mapping[str, Any] = field(default_factory=dict)
    place: str = "organisation"
    hers: str = "volunteer_id"
    """The field that holds the id of the case's owner."""
    about: Words = ("", "")
    more: "Callable[[Record, Any], Sequence[Fact]] | None" = None
    form: "Callable[[str, str, Any], OfficeForm] | None" = None
    """Returns the form customisation for a collection name and an organisation path."""
    readable: Callable[[Identity], Mapping[str, Any]] = lambda by: {}
    """Returns a query that further restricts which cases in scope the caller may see."""
    lasts: bool = False
    """Whether a case can be edited until it is finished, by anyone who may file one."""
    then: "Callable[[Case], None]" = lambda case: None
    """A hook that runs on every creation, edit and step, in the same transaction."""
    waits: bool = True
    """Whether new cases form a review queue, which shows the next case after each decision."""
    named_by: str = "_id"
    """The field that identifies a case in URLs. If several cases match, the newest is used."""
    missing: type[NotFound] = NoSuchCase
    settled: type[Conflict] = StepTaken
    noun: Words | None = None
    """The name of one case on pages, if it differs from the Chinese title and ``name``."""

    @property
    def first(self) -> str:
        """The initial state."""
        return next(iter(self.states))

    @property
    def asked(self) -> list[Field]:
        """The fields that the user enters when filing a case."""
        return [definition for definition in self.fields if definition.asked]

    @property
    def changed(self) -> list[Field]:
        """The editable fields: all entered fields except the organisation and record references."""
        return [
            definition for definition in self.asked if definition.kind not in ("organisation", "id")
        ]

    def label(self, zh: str = "", en: str = "") -> Words:
        """Name one case, after an optional verb: 修改工作事项, Edit plan item."""
        noun_zh, noun_en = self.noun or (self.title[0], self.name)
        return zh + noun_zh, f"{en} {noun_en}".strip().capitalize()

    def id_of(self, record: Record) -> str:
        """Return the id used for the case in URLs."""
        return str(record[self.named_by])

    def home_of(self, record: Record) -> str:
        """Return the owning organisation's id, taken from its path if no id is stored."""
        path: str = record.get(f"{self.place}_path") or ""
        return str(record.get(f"{self.place}_id") or path.strip("/").rpartition("/")[2])

    def state_of(self, record: Record) -> str:
        """Return the case's state, inferred from the recorded steps if it has no ``status``."""
        reached_states = (step.to for step in self.steps if record.get(step.kept))
        return str(record.get("status") or next(reached_states, self.first))

    def where(self, state: str | None) -> dict[str, Any]:
        """Build a query for cases in a state (None for any), even those with no ``status``."""
        if state is None:
            return {}
        conditions: dict[str, Any] = dict.fromkeys(self.marks())
        if state != self.first:
            conditions = {step.kept: {"$ne": None} for step in self.steps if step.to == state}
        return {"$or": [{"status": state}, {"status": None, **conditions}]}

    def marks(self) -> dict[str, list[Step]]:
        """Group the steps by the stored field that records them."""
        steps_by_field: dict[str, list[Step]] = {}
        for step in self.steps:
            steps_by_field.setdefault(step.kept, []).append(step)
        return steps_by_field

    def since(self, step: Step) -> tuple[str, ...]:
        """Return the states from which a step is allowed."""
        return step.since or (self.first,)

    def from_here(self, state: str) -> list[Step]:
        """Return the steps allowed from a state."""
        return [step for step in self.steps if state in self.since(step)]

    def ended(self, state: str) -> bool:
        """Return whether a state is final: it allows no step other than an undo."""
        return all(step.undo for step in self.from_here(state))

    def addresses(self) -> tuple[str, ...]:
        return tuple(dict.fromkeys(step.address for step in self.steps))

    def at(self, address: str) -> list[Step]:
        """Return the steps that share a URL segment."""
        return [step for step in self.steps if step.address == address]

    def step(self, name: str) -> Step:
        return next(step for step in self.steps if step.name == name)
