"""The shifts that wait for a drafted rota to be confirmed, and so do not count as short of people.

Today's tasks find them. The cards of the same request read them here, at no further query.
"""

from collections.abc import Iterable

from flask import g


def remember_drafted(shift_ids: Iterable[str]) -> None:
    g.drafted_shift_ids = frozenset(shift_ids)


def recall_drafted() -> frozenset[str]:
    """Return the shifts' ids, or none in a request for a card alone."""
    shift_ids: frozenset[str] = g.get("drafted_shift_ids", frozenset())
    return shift_ids
