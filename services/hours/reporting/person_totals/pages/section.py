"""Build the table of hours by person as the first section of Hours › Totals.

It shows one page of the paper. On screen, coordinators see all their own volunteers by name.
A whole year is in order of hours instead, with stars and with ticks for commending people.
"""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass

from flask import request

from services.hours.core.page_components.pages.office import OfficeContext
from services.hours.reporting.person_totals.domain.periods import is_year
from services.hours.reporting.person_totals.domain.table import Row
from services.hours.reporting.person_totals.pages.filters import Filters
from services.hours.reporting.person_totals.pages.paper import Reminder, list_reminders
from services.hours.reporting.person_totals.views import labels
from services.hours.reporting.person_totals.views.papers import Line, Paper, PaperWriter, add_names
from services.hours.reporting.person_totals.views.stars import YearStar, read_year_stars
from services.hours.reporting.person_totals.views.tables import Tables, log_rows
from shared.office.hours_table_links import COMMEND_URL, STAR_CERTIFICATES_URL
from shared.pages import t
from shared.pages.navigation import Link
from shared.precedence import giving_way
from shared.web import current

PAGE_SIZE = 100


@dataclass(frozen=True, slots=True)
class YearEnd:
    """The additional parts of a whole year's table."""

    year: int
    stars: Mapping[str, YearStar]
    star_filter: Link
    """The chip that lists only those who reached a star in the year, or everyone again."""
    commend_url: str = COMMEND_URL
    star_certificates_url: str = STAR_CERTIFICATES_URL


@dataclass(frozen=True, slots=True)
class Section:
    title: str
    sentence: str
    paper: Paper
    """For its headings and notes. Its own lines lack the names."""
    lines: Sequence[Line]
    """One page of the paper's lines, and its total."""
    reminders: Sequence[Reminder]
    next_url: str
    first_url: str
    year_end: YearEnd | None

    @property
    def is_empty(self) -> bool:
        return len(self.paper.lines) == 1

    @staticmethod
    def record_url(row: Row) -> str:
        """Return the volunteer's statement, if the user may open it."""
        can_open = current().reaches("coordinator", row.person.path)
        return f"/hours/people/{row.person.volunteer_id}" if can_open else ""


@giving_way()
def build_section(tables: Tables, filters: Filters, context: OfficeContext) -> Section:
    """Build the section, and log that the user sees its people."""
    paper = PaperWriter(tables, filters.grouping, context).people_without_names(tables.whole)
    lines = list(paper.lines[:-1])
    totals = paper.lines[-1:]
    sentence = labels.scope_sentence(tables.scope)
    year_end = _read_year_end(tables, filters, context) if is_year(tables.days) else None
    only_stars = int(bool(year_end and year_end.star_filter.is_current))
    if year_end and only_stars:
        reached = {key for key, star in year_end.stars.items() if star.reached}
        lines = [line for line in lines if line.row and line.row.person.volunteer_id in reached]
        totals = []
    if year_end and not any(line.kind == "subtotal" for line in lines):
        lines = _rank(lines)
        sentence += t("按时长从多到少排列。", " The most hours come first.")
    last_page = max(1, -(-len(lines) // PAGE_SIZE))
    page = min(filters.page, last_page)
    shown = lines[(page - 1) * PAGE_SIZE : page * PAGE_SIZE]
    log_rows((line.row for line in shown if line.row), current(), context)
    url = filters.url(request.path, only_stars=only_stars)
    return Section(
        title=t("{}个人时长", "Hours by person, {}").format(labels.period_label(tables.days)),
        sentence=sentence,
        paper=paper,
        lines=[*add_names(shown, tables.whole), *totals],
        reminders=list_reminders(tables),
        next_url=f"{url}&page={page + 1}#people" if page < last_page else "",
        first_url=f"{url}#people" if page > 1 else "",
        year_end=year_end,
    )


def _read_year_end(tables: Tables, filters: Filters, context: OfficeContext) -> YearEnd:
    """Read the stars of the user's own volunteers. A guest's total is not hers to know."""
    year = tables.days.first.year
    by = current()
    own = (row.person for row in tables.whole.rows if by.reaches("coordinator", row.person.path))
    stars = read_year_stars(own, year, context)
    is_filtered = bool(request.args.get("only_stars"))
    link = Link(
        filters.url(request.path, only_stars=int(not is_filtered)) + "#people",
        t("本年达到星级", "Reached a star this year"),
        is_filtered,
        sum(bool(star.reached) for star in stars.values()),
    )
    return YearEnd(year, stars, link)


def _rank(lines: Sequence[Line]) -> list[Line]:
    """Sort the rows by hours, and renumber the people."""
    ranked = sorted(lines, key=lambda line: -line.sums.minutes)
    return [line._replace(number=rank) if line.row else line for rank, line in enumerate(ranked, 1)]
