"""Declare the fields of a case or a transition, and how well each is protected."""

from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import dataclass
from enum import IntEnum
from typing import Any, NamedTuple

from shared.cases.context import Record, is_empty
from shared.cases.refusals import FieldMissing
from shared.fields import Field
from shared.refusal import Invalid
from shared.security.auth import Identity

Options = Sequence[tuple[str, str]]
"""The (value, label) pairs of a drop-down list."""
MAX_MEMBERS = 30
_FREE_TEXT = ("text", "prose", "texts", "key", "file", "other")


class Sensitivity(IntEnum):
    """The protection of a field's value."""

    METADATA = 1
    """Stored in clear and shown to everyone who may know that the case exists."""
    CONTENT = 2
    """Stored in clear, so it can be queried, and shown to those who may read the case."""
    ENCRYPTED = 3
    """Encrypted with the case's key. Lists omit it unless it is in ``list_fields``."""
    MASKED = 4
    """Encrypted, and shown as 李** until a reader reveals it, which is logged."""


@dataclass(frozen=True, kw_only=True)
class CaseField(Field):
    """A field of a case or an input of a transition."""

    computed: bool = False
    """Set by a hook; forms and requests do not have it."""
    has_default: bool = False
    """Filled in by a hook if the user leaves it empty."""
    has_alternative: bool = False
    """Optional only because another field can be given instead, so forms do not call it that."""
    missing_error: type[Invalid] = FieldMissing
    options: Callable[[Identity, Any], Options] | None = None
    """Returns the options that a form offers the caller. A hook must validate the choice."""
    has_own_choices: bool = False
    """A "choice" also takes a name that an office has defined. A hook must validate it."""
    radios: bool = False
    """Forms show the options as radio buttons, which saves a tap."""
    stored_as: str = ""
    photo_side: int = 0
    """A transition's file must be a photo, and is stored as a JPEG of at most this many pixels."""
    amount: bool = False
    """Pages show the number as an amount (1,200.50), unlike a year, for example."""
    approximate: bool = False
    """A date may also be a month or a year, stored as YYYY-MM or YYYY."""
    qualifies: str = ""
    """The field that this one explains. Forms require it when that one gets a new value."""
    sensitivity: Sensitivity | None = None
    """Overrides ``confidential_sensitivity``'s default."""
    blind_index: str = ""
    """The name of an index of keyed hashes, through which an encrypted value can be looked up."""
    members: tuple["CaseField", ...] = ()
    """The fields of each row of a "members" field, which has up to ``maximum`` rows."""

    def __post_init__(self) -> None:
        if self.blank == "" and self.kind in ("choices", "members"):
            object.__setattr__(self, "blank", [])
        elif self.blank == "" and self.kind in ("money", "phone", "case", "file"):
            object.__setattr__(self, "blank", None)
        if self.kind == "members" and not (self.members and self.maximum <= MAX_MEMBERS):
            raise ValueError(f"{self.name} needs members, and most <= {MAX_MEMBERS}")
        if any(member.kind in ("members", "file", "case") for member in self.members):
            raise ValueError(f"the rows of {self.name} cannot hold rows, files or case links")

    @property
    def stored_name(self) -> str:
        return self.stored_as or self.name

    @property
    def confidential_sensitivity(self) -> Sensitivity:
        """The sensitivity in a confidential case: by default, all free text is encrypted."""
        if self.sensitivity:
            return self.sensitivity
        if self.members:
            return max(member.confidential_sensitivity for member in self.members)
        if self.kind == "phone":
            return Sensitivity.MASKED
        return Sensitivity.ENCRYPTED if self.kind in _FREE_TEXT else Sensitivity.CONTENT


class FieldValue(NamedTuple):
    """A value with its field, the mapping that holds it, and its input name (members.0.name)."""

    field: CaseField
    value: Any
    holder: Any
    input_name: str


def walk_values(
    fields: Iterable[CaseField], record: Record, prefix: str = ""
) -> Iterator[FieldValue]:
    """Yield the record's non-empty values, descending into the rows of "members" fields."""
    for field in fields:
        value = record.get(field.stored_name)
        if field.members:
            for index, row in enumerate(value or ()):
                yield from walk_values(field.members, row, f"{field.name}.{index}.")
        elif not is_empty(value):
            yield FieldValue(field, value, record, prefix + field.name)
