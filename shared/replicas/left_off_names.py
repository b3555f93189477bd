"""The people whose names are left off shared lists, as published by the activities service.

Other services know only a person's present name, and none after her erasure. So the list also has
digests of the names to hide. A digest lists no name, but it confirms one that a text contains.
"""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from hashlib import sha256
from typing import Any, TypedDict

from shared.parsing.name_keys import fold_text
from shared.replicas.replica import TypedReplica
from shared.storage.mongo import Db

COLLECTION = "left_off_names"
LIST_ID = "left_off_names"
LIST_FIELDS = ("volunteer_ids", "name_digests", "erased_digests")
_DIGEST_LENGTH = 16


class LeftOffList(TypedDict, total=False):
    volunteer_ids: list[str]
    name_digests: list[str]  # their present and earlier names, and their nicknames
    erased_digests: list[str]  # the same, of those who were left off when they were erased


def _digest(folded: str) -> str:
    """Begin with the name's length, so that a search tries only the lengths that occur."""
    return f"{len(folded)}:{sha256(folded.encode()).hexdigest()[:_DIGEST_LENGTH]}"


def digest_names(names: Iterable[str]) -> list[str]:
    return sorted({_digest(fold_text(name)) for name in names})


@dataclass(frozen=True, slots=True)
class LeftOff:
    """The list as it was read once."""

    ids: frozenset[str]
    name_digests: frozenset[str]
    erased_digests: frozenset[str]

    @classmethod
    def from_row(cls, row: Mapping[str, Any]) -> "LeftOff":
        return cls(*(frozenset(row.get(name, ())) for name in LIST_FIELDS))

    def find_names(self, texts: Iterable[str], *, with_erased: bool = True) -> set[str]:
        """Return the names with a digest that occur in the texts."""
        digests = self.name_digests | self.erased_digests if with_erased else self.name_digests
        if not digests:
            return set()
        lengths = {int(digest.partition(":")[0]) for digest in digests}
        candidates = {
            text[start : start + length]
            for text in map(fold_text, set(texts))
            for length in lengths
            for start in range(len(text) - length + 1)
        }
        return {name for name in candidates if _digest(name) in digests}


class LeftOffNames(TypedReplica[LeftOffList]):
    """The one document that holds the last published list."""

    def __init__(self, database: Db) -> None:
        super().__init__(database, COLLECTION, "list_id", LIST_FIELDS)

    def load(self) -> LeftOff:
        return LeftOff.from_row(self.get(LIST_ID) or {})

    def ids(self) -> frozenset[str]:
        return self.load().ids
