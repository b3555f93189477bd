"""Children follow their parent, and The past stays.

A *scene* is a record with others under it, all from last year. Each of its editable fields is
edited in turn, and each of its steps is taken. Afterwards its children must count as before, unless
the preview named them, and last year's registers must differ only in the cell that was corrected.
A field that describes a state is corrected only by an edit that is dated in last year.
"""

import json
from collections import Counter
from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import date, timedelta
from typing import Any, NamedTuple

from shared.cases import CaseField, CaseType
from tests.simulation.cast import Person
from tests.simulation.county import County, Reply
from tests.simulation.laws import snapshots
from tests.simulation.violations import Violation

_SHIFTS_IN_DAYS = (-330, 60, 330)
_LAST_YEAR = {"changed_on": "2026"}


class Change(NamedTuple):
    """A request that changes the field or takes the step ``name``, and the one that undoes it."""

    name: str
    route: str
    body: Mapping[str, Any]
    undo: tuple[str, Mapping[str, Any]] | None = None

    @property
    def is_backdated(self) -> bool:
        return _LAST_YEAR.items() <= self.body.items()


@dataclass(frozen=True, kw_only=True)
class Scene:
    path: str
    """The parent in the API."""
    actor: Person
    case_type: CaseType | None = None
    """Its fields and steps are tried. A parent of another kind lists them in ``changes``."""
    changes: Sequence[Change] = ()
    child: str = ""
    """The words by which a preview names a child."""
    count_children: Callable[[County], object] = lambda county: None
    past: Sequence[str] = ()
    """The API paths of last year's registers and figures."""
    dated: Collection[str] = ()
    """The fields whose edits are changes from today, and so correct nothing unless backdated."""
    columns: Mapping[str, Collection[str]] = field(default_factory=dict)
    """The columns that show a field or step, besides the one of its own name."""
    corrections: Collection[str] = ()
    """The fields and steps that decide whether last year has the record at all."""


def check(county: County, scene: Scene) -> Iterator[Violation]:
    """Try every change of the scene's parent, undoing each before the next."""
    changes = [*scene.changes]
    if scene.case_type:
        changes += _list_edits(county, scene, scene.case_type)
        changes += _list_steps(scene.path, scene.case_type)
    accepted = 0
    for change in changes:
        children = scene.count_children(county)
        past = _read_past(county, scene, change)
        cells = _read_cells(county, scene, change.name)
        preview = str(snapshots.read(county, scene.path, scene.actor).get("unmet_conditions"))
        if not _send(county, scene, change.route, change.body).ok:
            continue
        accepted += 1
        subject = f"{change.name} of {scene.path.partition('/')[0]}"
        is_named = scene.child and scene.child in preview and not change.body
        if (after := scene.count_children(county)) != children and not is_named:
            kind = f"{subject} moves its children"
            yield Violation("Children follow their parent", kind, f"{children} became {after}.")
        past_after = _read_past(county, scene, change)
        if past_after != past and not (
            change.name in scene.corrections and _corrects(scene, change)
        ):
            detail = f"{[*(past - past_after)]} became {[*(past_after - past)]}."
            yield Violation("The past stays", f"{subject} changes last year", detail)
        if change.is_backdated and any(cells) and _read_cells(county, scene, change.name) == cells:
            yield Violation("The past stays", f"a correction of {subject} misses last year")
        if change.undo:
            _send(county, scene, *change.undo)
    assert accepted * 2 >= len(changes), f"most changes of {scene.path} were refused"


def _corrects(scene: Scene, change: Change) -> bool:
    return change.is_backdated or change.name not in scene.dated


def _send(county: County, scene: Scene, route: str, body: Mapping[str, Any]) -> Reply:
    reply = county.send(scene.actor, route, json=body)
    county.bus.settle()
    return reply


def _list_edits(county: County, scene: Scene, case_type: CaseType) -> Iterator[Change]:
    shown = county.call(scene.actor, f"GET {scene.path}")
    fields = case_type.editable_fields if case_type.editable else []
    names = {field.name for field in fields} - {*shown.get("masked", ())}
    stored = {name: shown[name] for name in names if shown.get(name) not in (None, "")}
    route = f"PUT {scene.path}"
    for edited in fields:
        for value in _other_values(county, edited, stored.get(edited.name)):
            yield Change(edited.name, route, stored | {edited.name: value}, (route, stored))
            if edited.name in scene.dated:
                correction = stored | _LAST_YEAR
                undo = (route, correction)
                yield Change(edited.name, route, correction | {edited.name: value}, undo)


def _other_values(county: County, edited: CaseField, value: Any) -> list[Any]:
    match edited.kind:
        case "date":
            day = date.fromisoformat(value) if value else county.now.date()
            return [str(day + timedelta(days=days)) for days in _SHIFTS_IN_DAYS]
        case "number" | "measure" | "money" | "minutes":
            return [(value or edited.minimum) + 1]
        case "text" | "prose":
            return [f"新{value or '名称'}"]
        case "choice":
            return [key for key in edited.choices if key != value][:1]
        case "choices":
            return [[key] for key in edited.choices if [key] != value][:1]
        case "person":
            return [county.person("Sun's sister").id]
        case "yes":
            return [not value]
        case "phone":
            return ["13700000001"]
    return [[]]  # a list of ids or rows is emptied


def _list_steps(path: str, case_type: CaseType) -> Iterator[Change]:
    """Yield the steps from the first state, with the texts and the past day that they ask for."""
    typed = {"prose": "情况属实", "date": "2026-02-01"}
    for step in case_type.transitions:
        is_first = case_type.initial_state in case_type.sources_of(step)
        if step.target and is_first and not step.is_internal:
            body = {field.name: typed[field.kind] for field in step.inputs if field.required}
            undo = (f"POST {path}/reopen", {}) if "reopen" in case_type.routes else None
            yield Change(step.name, f"POST {path}/{step.route_name}", body, undo)


def _flatten(row: Mapping[str, Any]) -> dict[str, Any]:
    """Put the ``values`` of a custom register's row beside its other cells."""
    return {name: cell for name, cell in row.items() if name != "values"} | row.get("values", {})


def _read_cells(county: County, scene: Scene, name: str) -> list[Any]:
    """Return one column of last year's registers."""
    answers = (county.call(scene.actor, f"GET {path}") for path in scene.past)
    return [_flatten(row).get(name) for answer in answers for row in answer.get("items", ())]


def _read_past(county: County, scene: Scene, change: Change) -> Counter[str]:
    """Return the rows and values of last year, without the cells that the change corrects."""
    corrected = set[str]()
    if _corrects(scene, change):
        corrected = {change.name, *scene.columns.get(change.name, ())}
    past = Counter[str]()
    for path in scene.past:
        answer = county.call(scene.actor, f"GET {path}")
        rows = [{"value": answer["value"]}] if "value" in answer else answer["items"]
        for row in rows:
            cells = {name: cell for name, cell in _flatten(row).items() if name not in corrected}
            past[json.dumps(cells, ensure_ascii=False)] += 1
    return past
