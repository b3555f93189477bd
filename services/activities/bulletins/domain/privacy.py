"""Keep names, personal numbers and children's photos out of a bulletin."""

import re
from collections.abc import Iterable, Sequence, Set

from services.activities.programme.domain.records import Activity
from services.activities.sign_ups.domain.records import SignUp
from shared.time.dates import ADULT_AGE

# Words that suggest children, such as 亲子 (parent and child). 大学生 (university student) is none.
_CHILDREN = re.compile(
    "童|孩|少年|未成年|亲子|幼|婴|宝宝|宝贝|小朋友|(?<!大)学生|[小中]学|学校|校园|春蕾|爱心妈妈|托管|六一"
    r"|\b(?:child|kid|pupil|school|girl|boy|teen|bab[yi]|toddler)",
    re.IGNORECASE,
)
# An 18-character resident ID number, or a mobile number such as 138 0000 0000.
_PERSONAL_NUMBER = re.compile(r"(?<!\d)(?:\d{17}[\dXx]|[1１]\d\d[ -]?\d{4}[ -]?\d{4})(?!\d)")
# In characters. A name of one character would match inside ordinary words, and is not hidden.
_MIN_NAME = 2


def may_involve_children(
    activities: Sequence[Activity], sign_ups: Iterable[SignUp], texts: Iterable[str]
) -> bool:
    """Return whether the record, or one of ``texts``, suggests that children were there.

    If so, none of the activity's photos is preselected for the bulletin. ``children_along`` counts
    the children whom a volunteer brought with her.
    """
    fields = ("title", "kind", "description", "address", "summary")
    wording = [*texts, *(str(row.get(name, "")) for row in activities for name in fields)]
    is_for_minors = any((row.get("maximum_age") or ADULT_AGE) < ADULT_AGE for row in activities)
    has_companions = any(row.get("children_along") for row in sign_ups)
    return is_for_minors or has_companions or any(map(_CHILDREN.search, wording))


def _name_pattern(name: str) -> str:
    """Match "Ann" but not "Annual", and 王芳 also when it is padded as 王 芳."""
    if name.isascii():
        return rf"(?<![A-Za-z]){re.escape(name)}(?![A-Za-z])"
    return "[ \u3000]?".join(map(re.escape, name.replace(" ", "")))


def _key(name: str) -> str:
    return "".join(name.split()).casefold()


class Censor:
    """A filter for text that will be shared. It remembers whether it has changed any.

    With 王芳 hidden, 志愿者王芳 becomes 一名志愿者, but a 王芳芳 who may be named stays. A namesake
    of a hidden person is hidden too.
    """

    def __init__(self, hidden: Set[str], allowed: Set[str]) -> None:
        self._hidden = {_key(name) for name in hidden if len(name) >= _MIN_NAME}
        # Allowed names that contain a hidden one are matched too, longest first, so that
        # ``_replace`` sees 王芳芳 whole and leaves it.
        longer = {name for name in allowed if any(key in _key(name) for key in self._hidden)}
        names = [name for name in {*hidden, *longer} if len(name) >= _MIN_NAME]
        choices = "|".join(map(_name_pattern, sorted(names, key=len, reverse=True)))
        # Group 1 is the name. A preceding 志愿者 ("volunteer") is replaced with it, as the
        # replacement has that word already.
        self._names = re.compile(f"(?:小?志愿者)?({choices})", re.IGNORECASE) if names else None
        self.has_hidden_names = False
        self.has_hidden_numbers = False

    def clean(self, text: str) -> str:
        text, count = _PERSONAL_NUMBER.subn("***", text)
        self.has_hidden_numbers |= count > 0
        return self._names.sub(self._replace, text) if self._names else text

    def _replace(self, match: re.Match[str]) -> str:
        if _key(match[1]) not in self._hidden:
            return match[0]
        self.has_hidden_names = True
        return "a volunteer" if match[1].isascii() else "一名志愿者"
