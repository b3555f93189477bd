"""Read the signs and words that stand for yes or no in a cell: √, ×, 是, 请假.

>>> read_attendance("✔️").certain, read_attendance("请假").certain
(True, False)
>>> read_attendance("○").candidates  # a turn in one office, and leave in another
(True, False)
>>> read_attendance("√(迟到)").unused  # "late"
'(迟到)'
"""

import re
import unicodedata
from functools import lru_cache

from shared.parsing.readings import CellReading

TICKS = "√✓✔☑✅"
CROSSES = "×✗✘✕✖❌"
CIRCLES = "○◯〇●"

_Patterns = dict[tuple[bool, ...], str]  # the possible meanings, and the marks that have them
_YES = f"[{TICKS}是]|yes|y"
_NO = f"[{CROSSES}☐否]|no|[nx]"
# Longer words come first, because the first alternative that fits is taken.
_ANSWERS: _Patterns = {
    (True,): f"是的|{_YES}|有|true|1",
    (False,): f"不是|{_NO}|无|false|0",
}
_ATTENDANCE: _Patterns = {
    (True,): f"{_YES}|v|参加|到",
    (False,): f"{_NO}|请?[事病]?假|休假|[调轮公]?休息?|缺[勤席岗]?|未到|未参加|旷工?",
    (True, False): f"[{CIRCLES}]",
}
_LOOKALIKES = str.maketrans(
    dict.fromkeys(TICKS, "√") | dict.fromkeys(CROSSES, "×") | dict.fromkeys("◯〇", "○")
)


@lru_cache(maxsize=4096)
def read_answer(text: str) -> CellReading[bool]:
    """Read the answer to a question such as 是否党员 (party member?): √, 是, 有, 1 or true."""
    return _read(text, _ANSWERS)


@lru_cache(maxsize=4096)
def read_attendance(text: str) -> CellReading[bool]:
    """Read whether someone was there. A number is no mark here, since 1 may be an hour."""
    return _read(text, _ATTENDANCE)


def unify_mark(text: str) -> str:
    """Give marks that look alike one spelling, without spaces: ✓ and ✔️ become √."""
    return "".join(_normalise(text).split()).translate(_LOOKALIKES)


def _normalise(text: str) -> str:
    # Phones append U+FE0F to a sign to draw it in colour.
    return unicodedata.normalize("NFKC", text).casefold().replace("\ufe0f", "").strip()


def _read(text: str, patterns: _Patterns) -> CellReading[bool]:
    normalised = _normalise(text)
    for candidates, pattern in patterns.items():
        # A letter or digit is a mark only if it ends its word: not the n of Nancy or the 1 of 12.
        if match := re.match(rf"(?:{pattern})(?!(?<=[a-z\d])[a-z\d])", normalised):
            return CellReading(candidates, normalised[match.end() :].strip())
    return CellReading(unused=text.strip())
