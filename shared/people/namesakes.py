"""Decide where a list shows a volunteer number: only beside a name that does not identify her."""

from collections.abc import Iterable, Mapping


class Namesakes:
    """The people of one list, as mappings or objects with a ``name`` and a ``number``.

    One person may be listed several times. Templates have this class as ``namesakes``.
    """

    def __init__(self, people: Iterable[object]) -> None:
        first_numbers: dict[str, str] = {}
        self._ambiguous = {""}
        for person in people:
            name, number = _read(person)
            key = _name_key(name)
            if first_numbers.setdefault(key, number) != number:
                self._ambiguous.add(key)

    def number(self, person: object) -> str:
        """Return the number of a person who has a namesake here, or no name. Otherwise ""."""
        name, number = _read(person)
        return number if _name_key(name) in self._ambiguous else ""

    def label(self, person: object) -> str:
        """Return the name, followed by the number if it is needed."""
        name, number = _read(person)
        return (f"{name} {number}" if _name_key(name) in self._ambiguous else name).strip()


def _name_key(name: str) -> str:
    return "".join(name.split()).casefold()


def _read(person: object) -> tuple[str, str]:
    """Return the name and the number, each "" if the person lacks it."""
    # A named tuple is ruled out first, because the check for a Mapping is slow.
    if not isinstance(person, tuple) and isinstance(person, Mapping):
        return str(person.get("name") or ""), str(person.get("number") or "")
    return str(getattr(person, "name", "") or ""), str(getattr(person, "number", "") or "")
