"""What a record says, said once: schemas, forms, tables and messages are made of it.

Plain data, so that a service's rules may use it; ``shared.web.described`` makes schemas of it.
"""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field
from typing import Any, Literal

Words = tuple[str, str]
"""Chinese and English."""
Kind = Literal[
    "text", "prose", "texts", "number", "measure", "minutes", "date", "moment", "yes", "choice",
    "id", "ids", "key", "person", "organisation", "other",
]  # fmt: skip
"""``text`` is brought into one spelling, ``prose`` stays as it was typed; a ``number`` is whole, a
``measure`` need not be; ``date`` is kept as it is written: 2026-11-21; ``person`` and
``organisation`` are ids; ``key`` is an id that is made of others; ``other``: its schema is written
by hand."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Field:
    """``zh``, ``en``: its name in the middle of a sentence. ``least`` and ``most``: characters of a
    text, size of a number, entries of a list. ``blank``: what a record says that says nothing of
    it, as those do that are older than the field; None: it may be null."""

    name: str
    zh: str
    en: str
    kind: Kind = "prose"
    needed: bool = True
    least: int = 0
    most: int = 200
    unit: str = ""
    """The unit of a number (shared/numbers.py), unless ``zh`` ends with it in brackets."""
    longest: int = 50
    """Characters of each entry of a list of texts."""
    choices: Mapping[str, Words] = field(default_factory=dict)
    """What can be chosen, with its words."""
    blank: Any = ""
    about: str = ""
    """What the API's documents say of it."""
    hint: Words = ("", "")
    """Stands beside it in a form."""

    @property
    def words(self) -> Words:
        """As a title: 服务评价, Evaluation."""
        return self.zh, self.en[:1].upper() + self.en[1:]


@dataclass(frozen=True, slots=True, kw_only=True)
class RecordField(Field):
    """Of a record that stays, as an activity or a volunteer. ``on_roster``, for texts: each sign-up
    keeps it, and it is a column of rosters and of their export."""

    needed: bool = False
    label: Words | None = None
    """In forms, where its name would not do."""
    on_roster: bool = False

    @property
    def labels(self) -> Words:
        return self.label or self.words


def said(fields: Iterable[Field], record: Mapping[str, Any]) -> dict[str, Any]:
    """What a record says of these; of those that are younger than it, their ``blank``."""
    return {one.name: record.get(one.name, one.blank) for one in fields}
