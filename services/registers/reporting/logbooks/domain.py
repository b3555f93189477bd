"""Match the headings of an uploaded spreadsheet to a register's columns."""

from collections.abc import Callable, Iterable, Mapping, Sequence
from typing import NamedTuple

from shared.refusal import Invalid


class NoHeadings(Invalid):
    zh = "未能识别表头。请上传带表头的 Excel 文件，例如含“日期”“活动名称”等列。"
    en = "No headings were recognised. Upload a file with headings such as Date and Activity."


class UnknownColumn(Invalid):
    zh = "该台账没有这一列。可选的列：{names}。"
    en = "This register has no such column. Choose from: {names}."


class UnknownLayout(Invalid):
    zh = "找不到这个自定义表头，可能已被删除。请另选一个。"
    en = "This layout was not found, and may have been deleted. Choose another."


class Column(NamedTuple):
    """A register's column, with its Chinese and English headings."""

    name: str
    zh: str
    en: str
    synonyms: tuple[str, ...] = ()
    """Other headings that an office's template may use."""
    source: str = ""
    """The origin of its numbers for the footnote, such as "checked_in" or "counted" (by hand)."""
    exported: str = ""
    """The English heading in downloads and the API, where it differs. Programs rely on it."""
    exported_cells: Mapping[str, str] | None = None
    """The wording of choices and states in downloads and the API, by their page label."""

    def heading(self, *, export: bool) -> tuple[str, str]:
        """Return the Chinese and English heading for an export or for a page."""
        return self.zh, self.exported if export and self.exported else self.en


def match_headings(
    titles: Iterable[str], columns: Sequence[Column], fold: Callable[[str], str]
) -> list[dict[str, str]]:
    """Pair each title with its column, or "" if it has none. Each column is used once.

    ``fold`` normalises a title for comparison.
    """
    by_heading = {
        fold(heading): column.name
        for column in reversed(columns)
        for heading in (*column.synonyms, column.en, *column.heading(export=True))
    }
    matches: list[dict[str, str]] = []
    for title in titles:
        column = by_heading.get(fold(title), "")
        is_used = column in {match["column"] for match in matches}
        matches.append({"head": title, "column": "" if is_used else column})
    return matches
