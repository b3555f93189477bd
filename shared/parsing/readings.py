"""The result that every grammar returns."""

import re
from collections.abc import Callable, Iterable
from dataclasses import dataclass
from typing import Generic, TypeVar

Meaning = TypeVar("Meaning")
_MAX_LENGTH = 60
_AMOUNT_START = re.compile(
    r"[\d.¥￥半〇零一二两三四五六七八九十壹贰貳兩叁參肆伍陆陸柒捌玖拾]|人民币|rmb|cny", re.I
)
_INSEPARABLE = re.compile(r"\d\d|[a-z][a-z]", re.I)


@dataclass(frozen=True, slots=True)
class CellReading(Generic[Meaning]):
    """The possible meanings of the start of a text, likeliest first, and the rest of the text.

    A text that was not understood has no candidates, and is unused as a whole.
    """

    candidates: tuple[Meaning, ...] = ()
    unused: str = ""

    @property
    def certain(self) -> Meaning | None:
        """The meaning, if there is only one and it accounts for the whole text."""
        return self.candidates[0] if len(self.candidates) == 1 and not self.unused else None


def read_longest_start(
    text: str, list_meanings: Callable[[str], Iterable[Meaning | None]]
) -> CellReading[Meaning]:
    """Read as much of an amount as ``list_meanings`` accepts, without cutting a number or word."""
    text = text.strip()
    if not _AMOUNT_START.match(text):  # this spares most other texts the loop
        return CellReading(unused=text)
    for end in range(min(len(text), _MAX_LENGTH), 0, -1):
        if _INSEPARABLE.fullmatch(text, end - 1, end + 1):
            continue
        meanings = [meaning for meaning in list_meanings(text[:end]) if meaning is not None]
        if meanings:
            return CellReading(tuple(dict.fromkeys(meanings)), text[end:].strip())
    return CellReading(unused=text)
