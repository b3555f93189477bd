"""Field definitions from which schemas, forms, table columns and messages are generated.

They are plain data, so domain code may import them. ``shared.web`` turns them into schemas.
"""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field
from typing import Any, Literal

Words = tuple[str, str]
"""A label in Chinese and English."""
Kind = Literal[
    "text",
    "prose",
    "texts",
    "number",
    "measure",
    "minutes",
    "date",
    "moment",
    "yes",
    "choice",
    "id",
    "ids",
    "key",
    "person",
    "organisation",
    "other",
    "choices",
    "money",
    "phone",
    "case",
    "members",
    "file",
]
"""Field types. ``text`` is normalised and ``prose`` is stored as entered. ``number`` is an integer
and ``measure`` a decimal. ``date`` is stored as YYYY-MM-DD. ``person`` and ``organisation`` are
ids, ``key`` is a composite id, and ``other`` has a hand-written schema.

Only cases have ``choices`` (several), ``money`` (entered in yuan, stored in fen), ``phone``,
``case`` (a link), ``members`` (repeated rows) and ``file``.
"""


@dataclass(frozen=True, slots=True, kw_only=True)
class Field:
    """The definition of one field.

    ``zh`` and ``en`` are its name as used within a sentence. ``minimum`` and ``maximum`` limit a
    text's length, a number's value or a list's size. ``blank`` is the default for records without
    the field; None makes it nullable.
    """

    name: str
    zh: str
    en: str
    kind: Kind = "prose"
    required: bool = True
    minimum: int = 0
    maximum: int = 200
    unit: str = ""
    """The unit of a number (shared/parsing/numbers.py), unless ``zh`` ends with it in brackets."""
    longest: int = 50
    """Maximum length of each item in a list of texts."""
    choices: Mapping[str, Words] = field(default_factory=dict)
    """The allowed values and their labels."""
    blank: Any = ""
    about: str = ""
    """The description in the API documentation."""
    hint: Words = ("", "")
    """The help text in forms."""

    @property
    def words(self) -> Words:
        """The capitalised name: 服务评价, Evaluation."""
        return self.zh, self.en[:1].upper() + self.en[1:]


@dataclass(frozen=True, slots=True, kw_only=True)
class RecordField(Field):
    """A field of an activity or a volunteer.

    A text field with ``on_roster`` is copied to each sign-up and becomes a roster and export
    column.
    """

    required: bool = False
    label: Words | None = None
    """The form label, if it differs from the name."""
    on_roster: bool = False

    @property
    def labels(self) -> Words:
        return self.label or self.words


_DETAIL_BLANKS: dict[str, Any] = {
    "prose": "",
    "text": "",
    "texts": [],
    "number": None,
    "choice": None,
    "yes": False,
}
"""The kinds that a ``DetailField`` may have, with the value of each when it is not filled in."""


@dataclass(frozen=True, slots=True, kw_only=True)
class DetailField(RecordField):
    """An optional field that only describes an activity, so that it needs no code of its own.

    Its declaration puts it on the form and the office's page, in the API and in Move out.
    """

    is_public: bool = False
    """Show it to everybody, on the public page and in the API, and not only to organisers."""
    in_events: bool = False
    """Include it in the activity's events."""

    def __post_init__(self) -> None:
        if self.kind not in _DETAIL_BLANKS:
            raise ValueError(f"{self.name}: the kind must be one of {', '.join(_DETAIL_BLANKS)}")
        if self.required:
            raise ValueError(f"{self.name}: duties and imports could not fill in a required field")
        if self.on_roster and not (self.is_public and self.kind in ("prose", "text")):
            raise ValueError(f"{self.name}: only a public text can be copied to sign-ups")
        if self.blank == "":
            object.__setattr__(self, "blank", _DETAIL_BLANKS[self.kind])


def field_values(fields: Iterable[Field], record: Mapping[str, Any]) -> dict[str, Any]:
    """Return the record's values for these fields, using ``blank`` for missing ones."""
    return {definition.name: record.get(definition.name, definition.blank) for definition in fields}
