"""Count each answer once in the work report, although organisations move and merge.

The report takes a total in place of everything below its organisation. After a move, a total may
include a village that lies elsewhere, or lack one that lies below. So each total is restated for
the organisation's present area, from the shares: each answer less the answers that it includes.

For example, town A answers 25, including a village's 20, so their shares are 5 and 20. If the
village then moves to town B, which answered 30, the report counts 5 for A and 50 for B.
"""

from collections.abc import Iterable, Mapping, Sequence
from datetime import datetime
from decimal import Decimal
from typing import Any, NamedTuple

from services.registers.reporting.notices_and_returns.domain.records import Answer, Return
from services.registers.reporting.notices_and_returns.domain.sums import current_answer, sum_figures

Figures = dict[str, Decimal]
_ZERO = Decimal(0)


class Position(NamedTuple):
    """An organisation's position in the tree, and its successor if it has merged."""

    path: str
    successor_id: str | None


def tree_of(organisations: Iterable[Mapping[str, Any]], path_field: str) -> dict[str, Position]:
    return {row["_id"]: Position(row[path_field], row.get("successor_id")) for row in organisations}


class Shares:
    """The current answers to one original notice and to those passed on from it."""

    def __init__(self, returns: Iterable[Return]) -> None:
        self._answers = {
            record["organisation_id"]: answer
            for record in returns
            if (answer := current_answer(record))
        }
        # By organisation: its own share, and the shares of the others that its answer includes.
        self._own: dict[str, Figures] = {}
        self._included: dict[str, dict[str, Figures]] = {}
        for key in sorted(self._answers, key=self._rank):
            answer = self._answers[key]
            covers = {*answer["covers"]}
            inside = self.parts_of(covers & self._own.keys())
            included = {below: share for below, share in inside.items() if below in covers}
            included |= {below: sum_figures([part]) for below, part in answer["parts"].items()}
            self._included[key] = included
            self._own[key] = _less(answer, included.values())

    def _rank(self, key: str) -> tuple[int, datetime]:
        """Sort answers for fewer organisations first, so that parts come before their totals."""
        return len(self._answers[key]["covers"]), self._answers[key]["sent_at"]

    def parts_of(self, collected_ids: Iterable[str]) -> dict[str, Figures]:
        """Split the sum of these organisations' answers into shares."""
        ids = [key for key in collected_ids if key in self._answers]
        parts = {key: self._own[key] for key in ids}
        for key in sorted(ids, key=self._rank):
            parts |= self._included[key]
        return parts

    def restate(self, key: str, tree: Mapping[str, Position]) -> Figures:
        """Return an organisation's total for the area that it has in ``tree``."""
        answer = self._answers[key]
        included = self._included[key]
        below = {other for other in self._answers if tree[other].path.startswith(tree[key].path)}
        gone = [included[other] for other in included if other in self._answers.keys() - below]
        missing = below - {key, *answer["covers"], *included}
        # The report itself adds an organisation that merged into this one after the answer.
        merged = tuple(position.path for position in tree.values() if position.successor_id == key)
        added = [self._own[other] for other in missing if not tree[other].path.startswith(merged)]
        return {
            name: value + sum(share.get(name, _ZERO) for share in added)
            for name, value in _less(answer, gone).items()
        }


def _less(answer: Answer, shares: Iterable[Figures]) -> Figures:
    """Subtract the shares from the answer's figures, never going below zero."""
    figures = sum_figures([answer["figures"]])
    for share in shares:
        figures = {
            name: max(value - share.get(name, _ZERO), _ZERO) for name, value in figures.items()
        }
    return figures


def covered_ids(
    record: Return, tree: Mapping[str, Position], related: Sequence[Return]
) -> list[str]:
    """Return the organisations that a new answer is for. ``tree`` has its area.

    One that has moved stays with the return that collects it, until its successor answers for it.
    """
    key = record["organisation_id"]
    # The recipient with its descendants and ancestors.
    own_line = {*tree, *tree[key].path.split("/")}
    collected_elsewhere = {
        return_id
        for row in related
        if row["organisation_id"] not in own_line
        for return_id in row["collects"]
    }
    areas = [
        (row, {row["organisation_id"], *answer["covers"]})
        for row in related
        if row["_id"] != record["_id"] and (answer := current_answer(row))
    ]
    covered = {*tree}
    for row, area in areas:
        if row["_id"] in collected_elsewhere:
            covered -= area
    paths = tuple(position.path for position in tree.values() if position.successor_id == key)
    merged = {other for other, position in tree.items() if position.path.startswith(paths)}
    covered |= merged
    for row, area in areas:
        if row["_id"] in record["collects"] or row["organisation_id"] in merged:
            covered |= area
        elif row["organisation_id"] in covered:
            covered |= area & tree.keys()
    return sorted(covered - {key})
