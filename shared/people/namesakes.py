"""Decide where a list shows a volunteer number: only beside a name that does not identify her."""

from collections import defaultdict
from collections.abc import Iterable, Mapping


class Namesakes:
    """The people of one list, as mappings or objects with a ``name`` and a ``number``.

    One person may be listed several times. Templates have this class as ``namesakes``.
    """

    def __init__(self, people: Iterable[object]) -> None:
        numbers: dict[str, set[str]] = defaultdict(set)
        for person in people:
            numbers[_name_key(person)].add(_read(person, "number"))
        self._ambiguous = {"", *(name for name, found in numbers.items() if len(found) > 1)}

    def number(self, person: object) -> str:
        """Return the number of a person who has a namesake here, or no name. Otherwise ""."""
        return _read(person, "number") if _name_key(person) in self._ambiguous else ""

    def label(self, person: object) -> str:
        """Return the name, followed by the number if it is needed."""
        return f"{_read(person, 'name')} {self.number(person)}".strip()


def _name_key(person: object) -> str:
    return "".join(_read(person, "name").split()).casefold()


def _read(person: object, field: str) -> str:
    value = person.get(field) if isinstance(person, Mapping) else getattr(person, field, None)
    return str(value or "")
