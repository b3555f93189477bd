"""A kind of case, as data: what is asked, which steps there are, and who may take them."""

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
"""The role of whom a case belongs to."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Field(fields.Field):
    """``asked`` when a case is filed; else the kind finds it out itself. ``missing`` is raised
    where a step needs it and it was not said. ``choose``: what this person can choose, with its
    words. ``filled``: where it was left out, ``begin`` finds it out. ``key``: the name it is kept
    under, where that is another one."""

    asked: bool = True
    filled: bool = False
    missing: type[Invalid] = FieldMissing
    choose: Callable[[Identity, Any], Sequence[tuple[str, str]]] | None = None
    key: str = ""
    qualifies: str = ""
    """Name of the field that this one explains. Forms require it when that one gets a new value."""

    @property
    def kept(self) -> str:
        return self.key or self.name


@dataclass(frozen=True, slots=True)
class Step:
    """What somebody does about a case: ``zh`` and ``en`` stand on its button.

    ``to``: the state it leads to; ``since``: those it is taken in, the first one where none is
    named. ``role`` counts where the case belongs; HERSELF: whose case it is. ``never``: fields with
    the ids of those who may not, and what they are told; "checked.by" is who took that step;
    ``may`` refuses others. What it ``asks`` is kept with who took it and when, in the field
    ``mark``, else in one called after the state. ``then`` is its effect, in the same transaction.

    Its address is its name, or ``at``: steps at one address are told apart by ``verdict``, the
    state they lead to.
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
    """It takes back the step that ended it."""

    @property
    def address(self) -> str:
        return self.at or self.name

    @property
    def kept(self) -> str:
        """The field that says it was taken."""
        return self.mark or self.to


def value_of(record: Any, name: str) -> Any:
    """What stands in a field, which may lie in another one: "decision.reason"."""
    for part in name.split("."):
        record = (record or {}).get(part)
    return record


@dataclass(frozen=True, slots=True)
class Kind:
    """``name``: of one, in the singular; ``collection``: where they are kept, of which all of this
    kind have ``alike``. ``states``: their words, the first one first. ``files``: the role of who
    may file one, ``reads``: of who reads them where they belong.

    ``begin`` fills a new record in, or returns the one that stands already. A case belongs to the
    organisation of ``<place>_id``, which stood at ``<place>_path``: where there is no ``begin``, it
    is asked for. ``about`` stands above the list; ``more``: what a page says besides its fields.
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
    """The field with the id of whose case it is."""
    about: Words = ("", "")
    more: "Callable[[Record, Any], Sequence[Fact]] | None" = None
    form: "Callable[[str, str, Any], OfficeForm] | None" = None
    """What the organisation at a path asks, by the name of the collection."""
    readable: Callable[[Identity], Mapping[str, Any]] = lambda by: {}
    """A query for those that this reader may see, of all within her reach."""
    lasts: bool = False
    """Who may file one may change what it says, as long as a step leads on."""
    then: "Callable[[Case], None]" = lambda case: None
    """What follows whenever one is filed, changed or a step is taken, in the same transaction."""
    waits: bool = True
    """In its first state it waits for somebody: after one the next is shown."""
    named_by: str = "_id"
    """The field whose value stands in addresses; of several the latest is meant."""
    missing: type[NotFound] = NoSuchCase
    settled: type[Conflict] = StepTaken

    @property
    def first(self) -> str:
        return next(iter(self.states))

    @property
    def asked(self) -> list[Field]:
        """What is asked of who files one."""
        return [one for one in self.fields if one.asked]

    @property
    def changed(self) -> list[Field]:
        """What can be said anew: all that was asked, but where it belongs and to what."""
        return [one for one in self.asked if one.kind not in ("organisation", "id")]

    def id_of(self, record: Record) -> str:
        """What addresses call it."""
        return str(record[self.named_by])

    def home_of(self, record: Record) -> str:
        """The id of the organisation it belongs to: the last of the path, where only that is
        kept."""
        path: str = record.get(f"{self.place}_path") or ""
        return str(record.get(f"{self.place}_id") or path.strip("/").rpartition("/")[2])

    def state_of(self, record: Record) -> str:
        """A record from before it had a status bears the mark of the step that was taken."""
        marked = (one.to for one in self.steps if record.get(one.kept))
        return str(record.get("status") or next(marked, self.first))

    def where(self, state: str | None) -> dict[str, Any]:
        """The query for those in a state, also from before they had a status; None: in any."""
        if state is None:
            return {}
        marks: dict[str, Any] = dict.fromkeys(self.marks())
        if state != self.first:
            marks = {one.kept: {"$ne": None} for one in self.steps if one.to == state}
        return {"$or": [{"status": state}, {"status": None, **marks}]}

    def marks(self) -> dict[str, list[Step]]:
        """The steps, by the field that says they were taken."""
        found: dict[str, list[Step]] = {}
        for one in self.steps:
            found.setdefault(one.kept, []).append(one)
        return found

    def since(self, step: Step) -> tuple[str, ...]:
        return step.since or (self.first,)

    def from_here(self, state: str) -> list[Step]:
        """The steps that can be taken."""
        return [one for one in self.steps if state in self.since(one)]

    def ended(self, state: str) -> bool:
        """Whether no step leads on."""
        return all(one.undo for one in self.from_here(state))

    def addresses(self) -> tuple[str, ...]:
        return tuple(dict.fromkeys(one.address for one in self.steps))

    def at(self, address: str) -> list[Step]:
        """The steps taken at one address."""
        return [one for one in self.steps if one.address == address]

    def step(self, name: str) -> Step:
        return next(one for one in self.steps if one.name == name)
