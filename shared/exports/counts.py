"""The numbers of records that the Move in and Move out pages show for each kind."""

from collections.abc import Callable, Sequence
from typing import NamedTuple

from shared.language.english import agree
from shared.pages.words import Bilingual, t


class RecordCounter(NamedTuple):
    """A kind of record that a service counts."""

    wording: Bilingual
    """The count in words, such as "{:,} venue[s]"."""
    count: Callable[[Sequence[str]], int]
    """Counts the records of the organisations at these paths and of those below them."""


def word_count(wording: Bilingual, count: int) -> str:
    """Put a count into words, such as "1,200 venues". Zero gives an empty text."""
    return t(wording.zh, agree(wording.en, count)).format(count) if count else ""
