"""The one rule for when a nickname or misspelling in a text means the person it was linked to.

A *spelling* is any text by which a list or a rota names her, such as 燕子, 黄晓燕 or xiaoyan for
黄小燕. It is linked to her within one office, so another office's 燕子 is somebody else.
"""

from collections.abc import Collection, Set
from typing import NamedTuple

from services.activities.core.replicas.domain import is_distinctive, spelling_key


class Spelling(NamedTuple):
    """A text that means this volunteer at the office with this path."""

    text: str
    volunteer_id: str
    office_path: str

    @property
    def key(self) -> str:
        return spelling_key(self.text)


def means_owner(
    spelling: Spelling, rivals: Collection[Spelling], connected_ids: Set[str], path: str
) -> bool:
    """Return whether the spelling means its owner in a text that was written at ``path``.

    ``rivals`` are the others who have this spelling or name, and ``connected_ids`` the people of
    the text's activities. It does if she is connected, and otherwise does not if a rival is. If
    neither is, the spelling must be distinctive, and hers alone at, above or below that office.
    """
    if spelling.volunteer_id in connected_ids:
        return True
    if any(rival.volunteer_id in connected_ids for rival in rivals):
        return False
    is_her_office = _are_in_line(path, spelling.office_path)
    has_rival = any(_are_in_line(path, rival.office_path) for rival in rivals)
    return is_distinctive(spelling.text) and is_her_office and not has_rival


def _are_in_line(path: str, other_path: str) -> bool:
    """Return whether two organisations are the same, or one is above the other."""
    return path.startswith(other_path) or other_path.startswith(path)
