"""Lay out the table of the work: its headline figures, its lines and their links."""

from dataclasses import dataclass
from typing import NamedTuple
from urllib.parse import urlencode

from services.registers.reporting.overview.domain import WorkRow, WorkTable
from services.registers.reporting.overview.pages import wording
from shared.office.hours_table_links import TOTALS_URL
from shared.office.overview.display import Stat
from shared.office.overview.pages import HREF
from shared.pages import Bilingual, t

RECORDS_URL = f"{HREF}/records"
_WORKPLACE = "unit"
_SERVICE_FIGURES = ("volunteers", "hours")
_HEADLINES = {
    "activities": None,
    "reached": None,
    "courses": ("learners", Bilingual("参训{}", "Learners: {}")),
    "consoled": ("consolation_money", Bilingual("{}", "{}")),
    "hours": ("volunteers", Bilingual("志愿者{}", "Volunteers: {}")),
}
"""Each headline figure, with the figure in its note and that one's wording."""


class Cell(NamedTuple):
    """A figure and last year's, as text. Zero is ""."""

    name: str
    text: str
    href: str
    previous: str


class Line(NamedTuple):
    name: str
    href: str
    cells: list[Cell]
    idle: str
    gaps: list[tuple[str, str]]
    """What the figures lack, each with the address of those records."""


@dataclass(frozen=True)
class TableLayout:
    """The parts of the page. ``query`` has the parameters that its links keep."""

    table: WorkTable
    query: dict[str, str]
    is_coordinator: bool

    @property
    def has_last_year(self) -> bool:
        return any((self.table.total.previous or {}).values())

    @property
    def lines(self) -> list[Line]:
        return [self._build_line(row) for row in self.table.rows if not self._is_folded(row)]

    @property
    def folded_names(self) -> list[str]:
        """The workplace federations without records."""
        return [row.name for row in self.table.rows if self._is_folded(row)]

    @property
    def total(self) -> Line:
        line = self._build_line(self.table.total)
        return line._replace(name=t("合计", "Total")) if self.table.rows else line

    @property
    def stats(self) -> list[Stat]:
        return [self._build_stat(name) for name in _HEADLINES if name in self.table.total.current]

    def _is_folded(self, row: WorkRow) -> bool:
        is_compared = "compare" in self.query and any((row.previous or {}).values())
        return row.level == _WORKPLACE and row.is_idle and not (row.is_own or is_compared)

    def _build_line(self, row: WorkRow) -> Line:
        is_below = row.organisation_id != self.table.total.organisation_id
        query = self.query | {"organisation_id": row.organisation_id}
        gaps = wording.describe_gaps(row)
        return Line(
            name=wording.name_row(row),
            href=f"{HREF}?{urlencode(query)}" if is_below and row.is_readable else "",
            cells=[self._build_cell(row, name) for name in row.current],
            idle=wording.describe_idle(row),
            gaps=[(text, self._records_url(row, name)) for name, text in gaps.items()],
        )

    def _build_cell(self, row: WorkRow, name: str) -> Cell:
        text = _format_cell(row.current[name])
        previous = _format_cell(row.previous[name]) if row.previous else ""
        return Cell(name, text, self._records_url(row, name) if text else "", previous)

    def _records_url(self, row: WorkRow, name: str) -> str:
        if name in _SERVICE_FIGURES and self.table.by_home:
            return self._people_by_home_url() if self.is_coordinator else ""
        if name in _SERVICE_FIGURES and self.is_coordinator and not row.is_own:
            return self._people_url(row.organisation_id, scope="hosted")
        query = {key: self.query[key] for key in ("organisation_id", "period")}
        if row is not self.table.total:
            query["unit_id"] = row.organisation_id
        return f"{RECORDS_URL}?{urlencode({**query, 'figure': name})}"

    def _people_by_home_url(self) -> str:
        total = self.table.total
        if not total.is_village:
            return self._people_url(total.organisation_id, scope="hosted", group_by="village")
        return self._people_url(total.organisation_id, scope="members")

    def _people_url(self, organisation_id: str, **choices: str) -> str:
        """Return the table of hours by person, which names the volunteers."""
        query = {"organisation_id": organisation_id, "period": self.query["period"], **choices}
        return f"{TOTALS_URL}?{urlencode(query)}"

    def _build_stat(self, name: str) -> Stat:
        total = self.table.total
        value = total.current[name]
        notes = []
        if (second := _HEADLINES[name]) and total.current[second[0]]:
            amount = wording.format_with_unit(second[0], total.current[second[0]])
            notes.append(str(second[1]).format(amount))
        if name == "reached":
            notes.append(wording.describe_uncounted(total))
        if name == "consoled":
            notes.append(wording.describe_without_amount(total))
        return Stat(
            str(wording.HEADINGS[name].label),
            wording.format_with_unit(name, value),
            " · ".join(filter(None, [*notes, self._compare(name)])),
            self._records_url(total, name) if value else "",
        )

    def _compare(self, name: str) -> str:
        table = self.table
        current = table.total.current[name]
        previous = (table.total.previous or {}).get(name)
        if name == "hours":
            undated = table.undated_hours or table.previous_undated_hours
        else:
            undated = table.total.undated_activities or table.previous_undated_activities
        if current is None or not previous or undated:
            return ""
        change = round(current - previous, 2)
        if name == "reached" and change <= 0 and table.total.without_head_count:
            return ""  # those who were not counted may make up for it
        amount = wording.format_with_unit(name, abs(change))
        if change > 0:
            return t(f"同比增加{amount}", f"Up {amount} on last year")
        if change < 0:
            return t(f"同比减少{amount}", f"Down {amount} on last year")
        return t("同比持平", "Same as last year")


def _format_cell(value: float | None) -> str:
    if value is None:
        return t("不详", "Unknown")
    return wording.format_value(value) if value else ""
