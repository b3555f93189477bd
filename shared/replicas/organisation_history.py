"""The organisation tree as it was at the end of an earlier year.

A year's figures add up along the tree of that year's last day. A move or merger therefore takes the
current year along and leaves earlier years with the former parent.
"""

from collections.abc import Mapping, Sequence
from typing import Any


def former_parent(history: Sequence[Mapping[str, Any]], year: int) -> str:
    """Return the parent at the end of ``year`` of an organisation that has moved since."""
    return next(str(entry["parent_id"]) for entry in history if entry["last_year"] >= year)


def former_path(path: str, parent_paths: Mapping[str, str]) -> str:
    """Undo the moves in a current path.

    ``parent_paths`` maps each moved organisation to the current path of its former parent.
    """
    if not parent_paths:
        return path
    remaining = dict(parent_paths)
    ancestors = path.strip("/").split("/")
    suffix = "/"
    while ancestors:
        key = ancestors.pop()
        suffix = f"/{key}{suffix}"
        if key in remaining:
            ancestors = remaining.pop(key).strip("/").split("/")
    return suffix
