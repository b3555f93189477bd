"""Convert between a column's letters, such as "AB", and its position from zero."""

import re
from collections.abc import Container
from functools import lru_cache


@lru_cache(maxsize=1024)
def column_index(letters: str) -> int:
    """Return the position. Raises ValueError unless given one to three letters."""
    if not re.fullmatch("[A-Za-z]{1,3}", letters):
        raise ValueError("a cell has no valid column")
    powers = enumerate(reversed(letters.upper()))
    return sum((ord(letter) - ord("A") + 1) * int(26**power) for power, letter in powers) - 1


def column_name(position: int) -> str:
    leading, last = divmod(position, 26)
    return (column_name(leading - 1) if leading else "") + chr(ord("A") + last)


def unique_name(title: str, position: int, taken: Container[str]) -> str:
    """Name a column: "title (2)" for a duplicate, and its letter if it has no title."""
    name = title or column_name(position)
    repeat = 2
    while name in taken:
        name = f"{title or column_name(position)} ({repeat})"
        repeat = repeat + 1
    return name
