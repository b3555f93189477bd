"""Compare names and texts without regard to spacing and case."""

import re

from shared.parsing.text import clean_text

_DOTS = "·•・‧"  # between the parts of a name such as 阿依古丽·买买提
NAME_SEPARATOR = re.compile(rf"[\s{_DOTS}]")


def name_key(name: str) -> str:
    """Return the name without its spacing and case."""
    return NAME_SEPARATOR.sub("", name).casefold()


def fold_text(text: str) -> str:
    """Return a form in which a text contains each name that occurs in it, however it is spaced.

    >>> fold_text("王　芳") in fold_text("请找王芳")
    True
    """
    return name_key(clean_text(text))
