"""Read a cell of several runs as a person sees it, for every format that has runs of text.

Struck, hidden and phonetic runs, and the prompt of an unfilled control, are no part of the value.
They become comments on the cell, so that the importers quote them.
"""

import unicodedata
from collections.abc import Sequence
from itertools import groupby
from typing import NamedTuple

STRUCK = "[已划去]"
HIDDEN = "[隐藏文字]"
PHONETIC = "[拼音]"
PROMPT = "[未填写的提示]"


class Run(NamedTuple):
    """A piece of a cell's text. ``label`` is one of the above, if it is no part of the value."""

    text: str
    label: str = ""


class VisibleText(NamedTuple):
    """A cell's value, and a comment for each kind of text that was left out of it."""

    text: str
    left_out: tuple[str, ...] = ()
    is_struck: bool = False


def read_runs(runs: Sequence[Run]) -> VisibleText:
    """Join the runs of the value. A struck text without a correction stays, and is marked.

    Such a strike usually cancels the whole row, and the question about that needs the text.

    >>> read_runs([Run("1", STRUCK), Run("2")])
    VisibleText(text='2', left_out=('[已划去] 1',), is_struck=False)
    >>> read_runs([Run("李梅", STRUCK), Run("、")])
    VisibleText(text='李梅、', left_out=(), is_struck=True)
    """
    has_value = any(_has_content(run.text) for run in runs if not run.label)
    is_struck = not has_value and any(run.label == STRUCK and run.text.strip() for run in runs)
    pieces = []
    left_out: dict[str, list[str]] = {}
    for label, neighbours in groupby(runs, key=lambda run: run.label):
        text = "".join(run.text for run in neighbours)
        if not label or (label == STRUCK and (is_struck or text.isspace())):
            pieces.append(text)
        elif text.strip():
            left_out.setdefault(label, []).append(text.strip())
            if "\n" in text:  # the lines before and after it stay apart
                pieces.append("\n")
    comments = tuple(" ".join([label, *texts]) for label, texts in left_out.items())
    return VisibleText("".join(pieces), comments, is_struck)


def _has_content(text: str) -> bool:
    """Check for a letter, a number or a symbol such as √, and not only punctuation and spaces."""
    return any(unicodedata.category(character)[0] in "LNS" for character in text)
