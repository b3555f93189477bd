"""The answer that a row is about another woman than her namesakes on file.

A woman without an ID is stored under a key made of her row's details and an *occurrence*. Her
namesake may have the very same details, so the answer names an occurrence of her own, as in
"another 48213907". The same answer to the same file then finds her, and adds no third woman.
"""

import re
from collections.abc import Iterable, Mapping
from typing import Any

from shared.ids import id_from

ANOTHER = "another"
ADD_HER = (
    "是同名的另一人，添加为志愿者 · 我确认她已同意个人信息处理说明",
    "Someone else: add her · I confirm that she accepted the privacy notice",
)
_ANSWER = re.compile(rf"{ANOTHER}(?: ([1-9][0-9]{{0,10}}))?")
_FIRST_UNUSED = 1_000_000  # no file has this many equal rows


def build_answer(namesakes: Iterable[Mapping[str, Any]], subject: str = "") -> str:
    """Return the answer for somebody who is none of these. ``subject`` tells equal rows apart."""
    ids = {key for person in namesakes for key in (person["_id"], *person.get("merged_ids", ()))}
    digest = id_from(subject, *sorted(ids))
    return f"{ANOTHER} {_FIRST_UNUSED + int(digest[:8], 16)}"


def read_occurrence(answer: str) -> int | None:
    """Return the occurrence that an answer names, or None for any other answer.

    >>> [read_occurrence(answer) for answer in ("another", "another 1000007", "skip")]
    [1, 1000007, None]
    """
    match = _ANSWER.fullmatch(answer)
    return int(match[1] or 1) if match else None


def word_settled(zh: str, en: str) -> tuple[str, str]:
    """Word the question about a row that was taken for the woman who is described."""
    return f"这是{zh}。是另一个人吗？", f"This is {en}. Is it someone else?"
