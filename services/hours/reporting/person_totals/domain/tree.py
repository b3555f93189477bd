"""Find each organisation's village and unit, for the table of hours by person.

The root is the organisation whose table it is. In a county's table, a grid at
"/county/town/village/grid/" has the unit "town" and the village "village". ``year_path`` is an
organisation's path at the end of the table's year, which differs from today's if it has moved
since.
"""

from collections.abc import Iterable, Mapping
from functools import cached_property
from typing import Any, NamedTuple

from shared.language.places import place_name

_LOCAL_LEVELS = ("village", "grid")


class Village(NamedTuple):
    """A volunteer's village, or her organisation if it is in none. Tuples sort in table order."""

    is_root: bool
    path: str
    organisation_id: str
    names: tuple[str, ...]
    """Its name, after that of its town if the table spans towns."""


def name_village(village: Village | None, language: str) -> str:
    """Name the village, not its office: 东河村 for 东河村妇联."""
    if village is None:
        return "其他单位" if language == "zh" else "Elsewhere"
    if language == "zh":
        return " ".join(place_name(name) for name in village.names)
    return " ".join(village.names)


def is_local(organisation: Mapping[str, Any]) -> bool:
    """Return whether the organisation is a village or part of one."""
    return organisation.get("level") in _LOCAL_LEVELS


class Tree:
    """The organisations in and below ``root_id``, from rows with a ``year_path``."""

    def __init__(self, root_id: str, organisations: Iterable[Mapping[str, Any]]) -> None:
        self.root_id = root_id
        self.organisations = {
            row["_id"]: row for row in organisations if f"/{root_id}/" in row["year_path"]
        }

    @cached_property
    def _chains(self) -> dict[str, list[str]]:
        """The ids from the root down to each organisation."""
        return {
            key: [above for above in row["year_path"].split("/") if above in self.organisations]
            for key, row in self.organisations.items()
        }

    @cached_property
    def villages(self) -> dict[str, Village]:
        return {key: self._find_village(key) for key in self.organisations}

    @property
    def root(self) -> Mapping[str, Any]:
        return self.organisations[self.root_id]

    @property
    def has_villages(self) -> bool:
        return any(not village.is_root for village in self.villages.values())

    def unit_of(self, organisation_id: str) -> str:
        """Return the root's child that contains the organisation, or the root for itself."""
        return self._chains[organisation_id][:2][-1]

    def units(self) -> list[str]:
        return [key for key in self.organisations if self.unit_of(key) == key]

    def subtree(self, organisation_id: str) -> "Tree":
        return Tree(organisation_id, self.organisations.values())

    def _find_village(self, organisation_id: str) -> Village:
        chain = [self.organisations[key] for key in self._chains[organisation_id]]
        depth = next((at for at, row in enumerate(chain) if is_local(row)), len(chain) - 1)
        home = chain[depth]
        # The village and its parent, leaving out the root unless that is all there is.
        named = chain[1 : depth + 1][-2:] or [home]
        names = tuple(row["name"] for row in named)
        return Village(home["_id"] == self.root_id, home["year_path"], home["_id"], names)
