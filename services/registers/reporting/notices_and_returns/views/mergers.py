"""Work out how mergers of organisations change the answer that a recipient of a notice enters.

A merger changes the area that the recipient's own part is for. A merged organisation lies below its
successor in the tree.

For example, village A answers 10 and village B answers 4. Then B merges into A. B has joined A's
own part with a share of 4, so the form suggests 14 for A's next answer (see ``questions``). If A
sends that and the merger is then revoked, B has left, and its share is subtracted again.

The related returns are those of the original notice and of every copy that was passed on from it.

In an answer, ``covers`` lists the other organisations that it is for, ``parts`` has the collected
figures by organisation, and ``is_own_part`` says that the recipient was collecting when it
answered.
"""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field

from pymongo.client_session import ClientSession

from services.registers.context import Context
from services.registers.reporting.notices_and_returns.domain.records import Answer, Asks, Return
from services.registers.reporting.notices_and_returns.domain.shares import (
    Figures,
    Position,
    Shares,
    covered_ids,
    tree_of,
)
from services.registers.reporting.notices_and_returns.domain.sums import area_of, current_answer
from shared.replicas.records import OrganisationReplica


@dataclass(frozen=True, slots=True)
class MergedUnit:
    """An organisation that a merger, or its revocation, has moved into or out of the area."""

    organisation: OrganisationReplica
    is_own: bool
    """Whether the own part of the recipient's next answer includes this unit."""
    change: int
    """1 if it has joined the own part since the last answer, -1 if it has left, or else 0."""
    share: Figures | None
    """The figures that the unit answered, less those of the answers included in its own.

    Empty if another unit answered for it. None if no unit that joined or left answered for it.
    """
    rows: list[list[str]]
    """The unit's rows of the notice's table."""


@dataclass(frozen=True, slots=True)
class OwnPart:
    """The basis of the next answer's own part."""

    revision: int
    """The return's revision, which also changes with a merger and a merged unit's answer."""
    previous: Answer | None
    """The last answer, unless passing on has changed what its own part means."""
    units: list[MergedUnit] = field(default_factory=list)


@dataclass(frozen=True, slots=True)
class _Membership:
    """The units in the next answer's own part, and the differences from the previous answer."""

    own_ids: set[str]
    joined_ids: set[str]
    left_ids: set[str]

    def change_of(self, unit_id: str) -> int:
        if unit_id in self.joined_ids:
            return 1
        return -1 if unit_id in self.left_ids else 0


def own_part_of(
    record: Return, asks: Asks, context: Context, session: ClientSession | None = None
) -> OwnPart:
    """Return the recipient's last comparable answer, and the units that joined or left since."""
    replicas = context.store.replicas
    recipient_id = record["organisation_id"]
    last = record["answer"]
    # An answer for the whole area is no basis for an own part, nor the other way round.
    is_collecting = bool(record["collects"])
    previous = last if last and last["is_own_part"] == is_collecting else None

    # Mergers matter only to figures and tables, and only within the present or the answered area.
    moved = replicas.moved_by_mergers() if asks["indicators"] or asks["columns"] else {}
    tree = tree_of(replicas.within([replicas.path_of(record)]), "path") if moved else {}
    last_covered_ids = last["covers"] if last else []
    area_ids = {*tree, *last_covered_ids} - {recipient_id}
    moved_ids = moved.keys() & area_ids
    if not moved_ids:
        return OwnPart(record["revision"], previous)

    related = context.store.returns.of_original(record["original_id"], session)
    collected = [row for row in related if row["_id"] in record["collects"]]
    collected_ids = {row["organisation_id"] for row in collected}
    if last and collected and collected_ids.isdisjoint(last_covered_ids):
        previous = last  # it included none of the collected organisations, so it is an own part

    # The units are the moved organisations, those below them, and all that these answered for.
    moved_paths = [moved[unit_id]["path"] for unit_id in moved_ids]
    unit_ids = moved_ids | _subtrees_within(recipient_id, moved_paths, tree)
    unit_returns = [row for row in related if row["organisation_id"] in unit_ids]
    unit_ids = (unit_ids | area_of(unit_returns)) - {recipient_id}

    # A collected answer is added to the own part, so its area must not be in the own part too.
    collected_area = area_of(collected)
    next_area = set(answered_for(record, asks, tree, related, context))
    own_ids = (unit_ids & next_area) - collected_area
    joined_ids = own_ids
    left_ids: set[str] = set()
    if previous:
        joined_ids = own_ids - set(previous["covers"])
        formerly_own_ids = unit_ids & _own_area(previous, related)
        # A unit whose own answer the recipient now collects does not count as having left.
        self_reporting_ids = collected_ids & collected_area
        left_ids = formerly_own_ids - own_ids - self_reporting_ids

    membership = _Membership(own_ids, joined_ids, left_ids)
    units = _describe_units(replicas.organisations(unit_ids), membership, unit_returns, related)
    # Both terms outdate a form that was opened before a merger or before a unit's new answer.
    units_inside = len(unit_ids & tree.keys())
    unit_revisions = sum(row["revision"] for row in unit_returns)
    return OwnPart(record["revision"] + units_inside + unit_revisions, previous, units)


def _subtrees_within(
    recipient_id: str, paths: Sequence[str], tree: Mapping[str, Position]
) -> set[str]:
    """Return the organisations at or below those ``paths`` that lie below the recipient."""
    inner_paths = tuple(path for path in paths if f"/{recipient_id}/" in path)
    return {unit_id for unit_id, position in tree.items() if position.path.startswith(inner_paths)}


def _describe_units(
    organisations: Mapping[str, OrganisationReplica],
    membership: _Membership,
    unit_returns: Sequence[Return],
    related: Sequence[Return],
) -> list[MergedUnit]:
    """Build the units, with figures and rows from the answers of those that joined or left."""
    changed_returns = [row for row in unit_returns if membership.change_of(row["organisation_id"])]
    answered_ids = area_of(changed_returns)
    shares = Shares(related).parts_of(row["organisation_id"] for row in changed_returns)
    return [
        MergedUnit(
            organisation=organisation,
            is_own=unit_id in membership.own_ids,
            change=membership.change_of(unit_id),
            share=shares.get(unit_id, {}) if unit_id in answered_ids else None,
            rows=_rows_of(unit_id, changed_returns),
        )
        for unit_id, organisation in sorted(organisations.items())
    ]


def answered_for(
    record: Return,
    asks: Asks,
    tree: Mapping[str, Position],
    related: Sequence[Return],
    context: Context,
) -> list[str]:
    """Return the other organisations that a new answer is for.

    Suppose that a notice asks about 2025, and a village merged into the recipient in 2026. The
    village's records of 2025 still count where it was then. So the village is included only if it
    has answered the notice, itself or through another covered organisation.
    """
    replicas = context.store.replicas
    covered = covered_ids(record, tree, related)
    if not (covered and asks["indicators"] and asks["last"]):
        return covered
    year = int(asks["last"][:4])
    if not replicas.moves_since(year):
        return covered
    inside_that_year = {
        row["_id"] for row in replicas.within_year([replicas.path_of(record)], year)
    }
    answered = area_of(row for row in related if row["organisation_id"] in covered)
    arrived_later = replicas.moved_by_mergers().keys() - inside_that_year - answered
    return [key for key in covered if key not in arrived_later]


def _own_area(answer: Answer, related: Sequence[Return]) -> set[str]:
    """Return the other organisations that an answer's own part was for."""
    collected = answer.get("collected_ids")
    if collected is None:  # the answer did not store them, so derive them from its shares
        collected = [*area_of(row for row in related if row["organisation_id"] in answer["parts"])]
    return {*answer["covers"]} - {*collected, *answer["parts"]}


def _rows_of(key: str, returns: Sequence[Return]) -> list[list[str]]:
    """Return an organisation's rows, from the highest answer that is for it."""
    answers = [
        answer for row in returns if (answer := current_answer(row)) and key in area_of([row])
    ]
    if not answers:
        return []
    highest = max(answers, key=lambda answer: len(answer["covers"]))
    return [row["cells"] for row in highest["rows"] if row["organisation_id"] == key]
