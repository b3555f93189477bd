"""The changes that mergers make to the part for which a recipient answers itself."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field

from pymongo.client_session import ClientSession

from services.registers.context import Context
from services.registers.notices_and_returns.domain.records import Answer, Asks, Return
from services.registers.notices_and_returns.domain.shares import (
    Figures,
    Position,
    Shares,
    covered_ids,
    tree_of,
)
from services.registers.notices_and_returns.domain.sums import area_of, current_answer
from shared.storage.mongo import Document


@dataclass(frozen=True, slots=True)
class MergedUnit:
    """An organisation that a merger, or its revocation, has moved into or out of the area."""

    organisation: Document
    is_own: bool
    """The next answer's own part is for it too."""
    change: int
    """1 if it has joined the own part since the last answer, -1 if it has left, or else 0."""
    share: Figures | None
    """Its answer without those inside it. Empty if another unit answered for it, else None."""
    rows: list[list[str]]


@dataclass(frozen=True, slots=True)
class OwnPart:
    """The basis of the next answer's own part."""

    revision: int
    """The return's revision, which also changes with a merger and a merged unit's answer."""
    previous: Answer | None
    """The last answer, unless passing on has changed what its own part means."""
    units: list[MergedUnit] = field(default_factory=list)


def own_part_of(
    record: Return, asks: Asks, context: Context, session: ClientSession | None = None
) -> OwnPart:
    copies = context.store.copies
    key = record["organisation_id"]
    last = record["answer"]
    previous = last if last and last["is_own_part"] == bool(record["collects"]) else None
    moved = copies.moved_by_mergers() if asks["indicators"] or asks["columns"] else {}
    tree = tree_of(copies.within([copies.path_of(record)]), "path") if moved else {}
    if not (ids := moved.keys() & {*tree, *(last["covers"] if last else ())} - {key}):
        return OwnPart(record["revision"], previous)
    related = context.store.returns.of_original(record["original_id"], session)
    collected = [row for row in related if row["_id"] in record["collects"]]
    collected_ids = {row["organisation_id"] for row in collected}
    if last and collected and collected_ids.isdisjoint(last["covers"]):
        previous = last
    paths = tuple(moved[unit]["path"] for unit in ids if f"/{key}/" in moved[unit]["path"])
    ids |= {unit for unit, place in tree.items() if place.path.startswith(paths)}
    returns = [row for row in related if row["organisation_id"] in ids]
    ids = (ids | area_of(returns)) - {key}
    now = ids & {*answered_for(record, asks, tree, related, context)} - area_of(collected)
    before = ids & _own_area(previous, related) if previous else set()
    joined = now - {*(previous["covers"] if previous else ())}
    left = before - now - (collected_ids & area_of(collected))
    changed = [row for row in returns if row["organisation_id"] in joined | left]
    answered = area_of(changed)
    shares = Shares(related).parts_of(row["organisation_id"] for row in changed)
    units = [
        MergedUnit(
            organisation,
            unit in now,
            (unit in joined) - (unit in left),
            shares.get(unit, {}) if unit in answered else None,
            _rows_of(unit, changed),
        )
        for unit, organisation in sorted(copies.organisations(ids).items())
    ]
    changes = len(ids & tree.keys()) + sum(row["revision"] for row in returns)
    return OwnPart(record["revision"] + changes, previous, units)


def answered_for(
    record: Return,
    asks: Asks,
    tree: Mapping[str, Position],
    related: Sequence[Return],
    context: Context,
) -> list[str]:
    """Return the other organisations that a new answer is for.

    One that merged in after the year asked about is included only by way of its own answer,
    because its records and entries of that year still count where it was.
    """
    copies = context.store.copies
    covered = covered_ids(record, tree, related)
    if not (covered and asks["indicators"] and asks["last"]):
        return covered
    year = int(asks["last"][:4])
    if not copies.moves_since(year):
        return covered
    then = {row["_id"] for row in copies.within_year([copies.path_of(record)], year)}
    answered = area_of(row for row in related if row["organisation_id"] in covered)
    later = copies.moved_by_mergers().keys() - then - answered
    return [key for key in covered if key not in later]


def _own_area(answer: Answer, related: Sequence[Return]) -> set[str]:
    """Return the other organisations that an answer's own part was for."""
    collected = answer.get("collected_ids")
    if collected is None:
        collected = [*area_of(row for row in related if row["organisation_id"] in answer["parts"])]
    return {*answer["covers"]} - {*collected, *answer["parts"]}


def _rows_of(key: str, returns: Sequence[Return]) -> list[list[str]]:
    """Return an organisation's rows, from the highest answer that is for it."""
    answers = [
        answer for row in returns if (answer := current_answer(row)) and key in area_of([row])
    ]
    rows = max(answers, key=lambda answer: len(answer["covers"]))["rows"] if answers else []
    return [row["cells"] for row in rows if row["organisation_id"] == key]
