"""Singular and plural forms in English messages."""

import re

_CHOICE = re.compile(r"\[(?:([^][|]*)\|)?([^][|]*)\]")


def agree(text: str, number: float) -> str:
    """Resolve ``[singular|plural]`` and ``[s]`` for ``number``: "{} photo[s] [is|are] added"."""
    return _CHOICE.sub(lambda match: (match[1] or "") if number == 1 else match[2], text)
