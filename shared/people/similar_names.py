"""Find the people whom a misspelt name or a nickname may mean. They are offered, never matched."""

import re
from collections.abc import Iterator
from functools import cached_property

from shared.parsing.identity_numbers import redact
from shared.parsing.text import HAN
from shared.people.details import parse_person
from shared.people.directory import Directory
from shared.people.matching import MAX_CANDIDATES, PersonNotFound, PersonUnclear
from shared.people.names import is_full_name
from shared.people.sounds import SoundIndex
from shared.storage.mongo import Document

_MAX_TEXT_LENGTH = 60
_NAME_LENGTHS = (4, 3, 2)


class SimilarNames:
    """A search for the lines of one list. It reads the directory's names once, on first use."""

    def __init__(self, directory: Directory) -> None:
        self._directory = directory

    def find(self, text: str) -> list[Document]:
        """Return the people whose name is in the text or sounds like it, the closest first.

        黄小燕 is found for 黄晓燕, 桥头村黄小燕 and AAA建材黄晓燕.
        """
        words = re.findall(f"[{HAN}]{{2,}}", text[:_MAX_TEXT_LENGTH])
        pieces = [piece for word in words for piece in _cut_nickname(word)]
        # Two characters from the middle of a word sound like too many names.
        spoken = [*words, *(piece for piece in pieces if len(piece) > 2 and is_full_name(piece))]
        names = [name for name in (*words, *pieces) if name in self._names]
        names += [name for word in spoken for name in self._sounds.find(word)]
        ranks = {name: rank for rank, name in enumerate(dict.fromkeys(names))}
        people = self._directory.find_by_names(list(ranks))
        return sorted(people, key=lambda row: ranks.get(row["name"], 0))[:MAX_CANDIDATES]

    def is_on_file(self, name: str) -> bool:
        """Check whether anybody has exactly this name, also among the former volunteers."""
        return name in self._names

    def require(self, text: str, field: str) -> Document:
        """Return ``Directory.require``, whose refusal then also names the similar people."""
        try:
            return self._directory.require(text, field)
        except PersonNotFound:
            people = self.find(parse_person(text, self._directory.today).name)
            if not people:
                raise
        listed = self._directory.describe_candidates(people)
        raise PersonUnclear(field=field, text=redact(text), candidates=listed)

    @cached_property
    def _names(self) -> set[str]:
        return self._directory.list_names()

    @cached_property
    def _sounds(self) -> SoundIndex:
        return SoundIndex(self._names)


def _cut_nickname(word: str) -> Iterator[str]:
    """Yield each part that could be a name. A full name has none: 王小梅 does not contain 王小."""
    if is_full_name(word):
        return
    for length in _NAME_LENGTHS:
        yield from (word[start : start + length] for start in range(len(word) - length + 1))
