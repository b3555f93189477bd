"""Determine which organisation must approve hours over the daily limit.

Up to 8 hours a day count at once. More needs the parent organisation's approval, and more than 12
also needs the level above that. Both limits are configurable.
"""

from collections.abc import Sequence
from typing import NamedTuple

PARENT = 1
ABOVE = 2


class RequiredApproval(NamedTuple):
    """The approval required for minutes over a daily limit."""

    stage: int
    """PARENT or ABOVE."""
    ceiling: int
    """The highest daily total, in minutes, that this stage can approve."""
    path: str
    """The path of the organisation whose coordinator approves."""


def required_approval(path: str, limit: int, day_limit_parent: int) -> RequiredApproval:
    """Return the approval required when a day at ``path`` exceeds ``limit`` minutes."""
    stage = PARENT if limit < day_limit_parent else ABOVE
    ceiling = day_limit_parent if stage == PARENT else 24 * 60
    return RequiredApproval(stage, ceiling, approver_path(path, stage))


def approver_path(path: str, stage: int) -> str:
    """Return the path of the organisation that approves a stage.

    If the tree has no such level, the root approves, with a different person for each stage.
    """
    ids = path.strip("/").split("/")
    return f"/{'/'.join(ids[: max(1, len(ids) - stage)])}/"


def combine_approvals(needs: Sequence[RequiredApproval]) -> RequiredApproval:
    """Combine several required approvals into one, given by their common ancestor."""
    ceiling = min(need.ceiling for need in needs)
    return RequiredApproval(
        max(need.stage for need in needs),
        ceiling,
        common_ancestor_path([need.path for need in needs]),
    )


def common_ancestor_path(paths: Sequence[str]) -> str:
    """Return the lowest common ancestor of the paths."""
    shared = []
    for ids in zip(*(path.split("/")[:-1] for path in paths), strict=False):
        if len(set(ids)) > 1:
            break
        shared.append(ids[0])
    return "/".join([*shared, ""])
