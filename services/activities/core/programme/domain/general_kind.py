"""The category that short forms suggest, spelled so that an office keeps only one of it."""

import re
from collections.abc import Callable, Sequence

from shared.parsing.text import HAN

_CHINESE = "志愿服务"
_ENGLISH = "Volunteer service"


def name_general_kind(t: Callable[[str, str], str]) -> str:
    """Return the general category in the reader's language, for display only."""
    return t(_CHINESE, _ENGLISH)


def suggest_kind(used: Sequence[str], t: Callable[[str, str], str]) -> str:
    """Return the general category. ``used`` lists the office's categories, the most used first.

    An office whose activities are 宣讲 gets 志愿服务, also on an English page. Only its first
    activity follows the reader's language.
    """
    for kind in used:
        if kind in (_CHINESE, _ENGLISH):
            return kind
    if used:
        return _CHINESE if re.search(f"[{HAN}]", used[0]) else _ENGLISH
    return t(_CHINESE, _ENGLISH)
