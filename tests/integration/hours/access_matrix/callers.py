"""The callers of the access matrix, and the type of its rows.

Each feature's module has ``ROUTES`` and ``prepare``, which sets up the data for a call and returns
the values of the placeholders in paths and bodies.
"""

from collections.abc import Mapping
from typing import Any, NamedTuple

VOLUNTEER, OTHER = "a" * 24, "b" * 24
COUNTY, TOWN, ELSEWHERE = "c" * 24, "d" * 24, "e" * 24
PATH = f"/{COUNTY}/{TOWN}/"

CALLERS: dict[str, tuple[str, list[tuple[str, str]]] | None] = {
    "anonymous": None,
    "owner": (VOLUNTEER, []),
    "another volunteer": (OTHER, []),
    "organiser of the town": (OTHER, [("organiser", PATH)]),
    "organiser elsewhere": (OTHER, [("organiser", f"/{ELSEWHERE}/")]),
    "coordinator of the county": (OTHER, [("coordinator", f"/{COUNTY}/")]),
    "coordinator elsewhere": (OTHER, [("coordinator", f"/{ELSEWHERE}/")]),
    "administrator of all": (OTHER, [("administrator", "/")]),
    "owner as coordinator": (VOLUNTEER, [("coordinator", f"/{COUNTY}/")]),
}


class Route(NamedTuple):
    """``path`` and ``body`` may hold placeholders ("{journal}"); ``expected`` has one status for
    each of CALLERS.
    """

    method: str
    path: str
    expected: list[int]
    body: Mapping[str, Any] | None = None

    def filled(self, facts: Mapping[str, str]) -> tuple[str, dict[str, Any] | None]:
        """Return the path and body with their placeholders filled in."""
        body = {
            key: value.format_map(facts) if isinstance(value, str) else value
            for key, value in (self.body or {}).items()
        }
        return self.path.format_map(facts), body or None
