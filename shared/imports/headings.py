"""Match the headings of an imported table to import columns."""

import re
import unicodedata
from collections.abc import Sequence
from functools import lru_cache
from typing import NamedTuple

from shared.imports.columns import Column
from shared.imports.layout import Heading
from shared.imports.surveys import question_subject
from shared.imports.units import split_unit

# A bracket that does not change the meaning: (必填) (required), (11位), (yyyy-mm-dd), (男/女).
_REMARK = re.compile(
    r"\((?:必填|选填|可不填|必填项|可选|required|optional|\d+位.*|如.*|例.*|格式.*|单位(?!.*分).*|"
    r"e\.?g\.?.*|[yYmMdD年月日/.\-]+|[^()]{1,4}/[^()]{1,4}|小时|人|hours)\)"
)
# A bracket that makes an amount a rate: （小时/次）, hours per visit.
_RATE = re.compile(r"[(（].+[/／].+[)）]")
# A bracket that may give the value to someone else: （单位） (workplace), （父/母） (parent).
_OWNER = re.compile(r"[(（](?:单位|[^()（）年月日yYmMdD]+[/／][^()（）]+[)）])")
_MAX_HEADING_LENGTH = 500
_SERIAL_HEADINGS = ("序号", "序", "编号", "no", "no.", "#", "序列", "序次")


class HeadingMatch(NamedTuple):
    field: str
    is_own_name: bool
    """True for the heading of the template, and False for a synonym."""


@lru_cache(maxsize=4096)
def normalise_heading(title: str) -> str:
    """Normalise a heading, so that 姓 名*, 姓名（必填） and 姓名 are equal."""
    compact = "".join(unicodedata.normalize("NFKC", title[:_MAX_HEADING_LENGTH]).casefold().split())
    return question_subject(_REMARK.sub("", compact)) or compact


def is_serial_heading(title: str) -> bool:
    return normalise_heading(title) in _SERIAL_HEADINGS


def is_declared(heading: Heading, column: Column) -> bool:
    """Return whether the whole heading, with its upper lines, is one that the column lists.

    A qualifier that may change the meaning, as in 时长（小时/次） or 电话（父/母）, makes it False.

    A declared heading's meaning is normally used without asking. One that only matches in part,
    such as 电话 under 监护人 (guardian), is a guess for the uploader to confirm.
    """
    if column.known_as and column.known_as(heading):
        return True
    whole = "".join(heading.parts)
    is_qualified = (_RATE if column.unit else _OWNER).search(whole) and not column.has_options
    return bool(HeadingIndex([column]).find(whole)) and not is_qualified


class HeadingIndex:
    """The headings that an import knows, in either language."""

    def __init__(self, columns: Sequence[Column]) -> None:
        self._amounts = {column.name for column in columns if column.unit}
        self._matches: dict[str, HeadingMatch] = {}
        self.words: set[str] = set()
        """The known headings as they are spelt."""
        for column in (column for column in columns if not column.is_remark):
            own_names = (column.zh, column.en, column.name)
            for word in (*own_names, *column.also):
                match = HeadingMatch(column.name, word in own_names)
                # If two columns list the same heading, the earlier column gets it.
                self._matches.setdefault(normalise_heading(word), match)
                self.words.add(word)

    def find(self, title: str) -> HeadingMatch | None:
        """Match a heading. That of an amount may end in any unit."""
        if not title:
            return None
        normalised = normalise_heading(title)
        if match := self._matches.get(normalised):
            return match
        subject, unit = split_unit(normalised)
        match = self._matches.get(normalise_heading(subject)) if subject and unit else None
        return match if match and match.field in self._amounts else None
