"""Collect the totals and warnings shown before a spreadsheet of past hours is approved."""

from collections import Counter, defaultdict

from services.volunteers.domain.earlier_hours.amounts import (
    DAY,
    MONTH,
    PLAUSIBLE_HOURS,
    UNDATED,
    YEAR,
)
from services.volunteers.domain.earlier_hours.records import EarlierRow, RowWarning, Summary
from shared.imports.importer import ParsedRow
from shared.imports.rows import format_ranges

_MAX_LISTED_ROWS = 200
_LIMITS = tuple(PLAUSIBLE_HOURS[length] for length in (DAY, MONTH, YEAR, UNDATED))
_WARNINGS = {
    "implausible": (
        "时长异常：一天超过 {} 小时、一月超过 {} 小时、一年超过 {} 小时，"
        "或未注明日期的超过 {} 小时。".format(*_LIMITS),
        "Unusually high: over {} hours in a day, {} in a month, {:,} in a year or {:,} without a "
        "date.".format(*_LIMITS),
    ),
    "overlaps_recorded": (
        "本系统已有此人同一时期的服务记录，可能重复计算。",
        "The volunteer has recorded service in the same period, which may count twice.",
    ),
    "overlaps_imported": (
        "此前已导入此人同一时期的其他时长。如本表是更正版，请先冲销原来的导入，再重新上传。",
        (
            "Other hours for the same period were imported before. If this file corrects them, "
            "reverse that import and then upload this file again."
        ),
    ),
    "overlaps_file": (
        "本表中此人既有总数又有同一时期的其他行，可能重复计算。",
        "The file has both a total and other rows for this volunteer and period.",
    ),
    "identical": (
        "与前面某一行完全相同，两行都将计入。",
        "Identical to an earlier row. Both will count.",
    ),
    "own": ("提交人本人的时长。", "The submitter's own hours."),
}


class Preview:
    """The running summary of a file."""

    def __init__(self) -> None:
        self._people: set[str] = set()
        self._years: Counter[str] = Counter()
        self._honorary = 0
        self._counts: Counter[str] = Counter()
        self._listed: defaultdict[str, dict[str, list[int]]] = defaultdict(dict)

    def add(self, volunteer_id: str, row: EarlierRow) -> None:
        self._people.add(volunteer_id)
        self._years[(row["date"] or "")[:YEAR]] += row["minutes"]
        self._honorary += row["minutes"] if row["honorary"] else 0

    def warn(self, kind: str, row: ParsedRow) -> None:
        self._counts[kind] += 1
        if self._counts[kind] <= _MAX_LISTED_ROWS:
            self._listed[kind].setdefault(row.sheet, []).append(row.number)

    def summary(self) -> Summary:
        years = sorted(self._years.items())
        return {
            "people": len(self._people),
            "minutes": self._years.total(),
            "honorary_minutes": self._honorary,
            "years": [{"year": year or None, "minutes": minutes} for year, minutes in years],
            "warnings": [self._warning(kind) for kind in _WARNINGS if self._counts[kind]],
        }

    def _warning(self, kind: str) -> RowWarning:
        count, (zh, en), sheets = self._counts[kind], _WARNINGS[kind], self._listed[kind].items()
        rows = "; ".join(f"{sheet} {format_ranges(numbers)}".strip() for sheet, numbers in sheets)
        rows += " …" if count > _MAX_LISTED_ROWS else ""
        return {"kind": kind, "count": count, "rows": rows, "zh": zh, "en": en}
