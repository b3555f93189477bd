"""Match the headings of an uploaded spreadsheet to a register's columns."""

from collections.abc import Callable, Iterable, Sequence
from typing import NamedTuple

from shared.refusal import Invalid


class NoHeadings(Invalid):
    """Raised when none of a file's headings matches a column."""

    zh = "未能识别表头。请上传带表头的 Excel 文件，例如含“日期”“活动名称”等列。"
    en = "No headings were recognised. Upload a file with headings such as Day and Activity."


class Column(NamedTuple):
    """A register column. ``also`` lists synonyms for its heading; ``source`` says whether its
    numbers come from check-ins ("checked_in") or a manual count ("counted").
    """

    name: str
    zh: str
    en: str
    also: tuple[str, ...] = ()
    source: str = ""


def match_headings(
    titles: Iterable[str], columns: Sequence[Column], fold: Callable[[str], str]
) -> list[dict[str, str]]:
    """Pair each title with its column, or "" if it has none. Each column is used once.

    ``fold`` normalises a title for comparison.
    """
    by_heading = {
        fold(heading): column.name
        for column in reversed(columns)
        for heading in (*column.also, column.en, column.zh)
    }
    matches: list[dict[str, str]] = []
    for title in titles:
        column = by_heading.get(fold(title), "")
        is_used = column in {match["column"] for match in matches}
        matches.append({"head": title, "column": "" if is_used else column})
    return matches
