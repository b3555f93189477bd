"""Build the table of hours by person as the first section of Hours › Totals.

It shows one page of the *paper*, the table as worded for printing (person_totals/views/papers.py).
On screen, coordinators see all their own volunteers by name.
"""

from collections.abc import Sequence
from dataclasses import dataclass

from flask import request

from services.hours.page_components.pages.office import OfficeContext
from services.hours.person_totals.domain.table import Row
from services.hours.person_totals.pages.filters import Filters
from services.hours.person_totals.pages.paper import DOWNLOAD_URL, Reminder, list_reminders
from services.hours.person_totals.views import labels
from services.hours.person_totals.views.papers import Line, Paper, PaperWriter
from services.hours.person_totals.views.tables import Tables, log_rows
from shared.office.hours_table_links import PAPER_URL
from shared.pages import t
from shared.web import current

PAGE_SIZE = 100


@dataclass(frozen=True, slots=True)
class Overview:
    """The totals by town. ``urls`` lead to each line's own table, where the user may open it."""

    paper: Paper
    urls: Sequence[str]
    print_url: str
    download_url: str


@dataclass(frozen=True, slots=True)
class Section:
    title: str
    sentence: str
    paper: Paper
    lines: Sequence[Line]
    """One page of the paper's lines, and its total."""
    overview: Overview | None
    reminders: Sequence[Reminder]
    print_url: str
    download_url: str
    next_url: str
    first_url: str

    @property
    def is_empty(self) -> bool:
        return len(self.paper.lines) == 1

    @staticmethod
    def record_url(row: Row) -> str:
        """Return the volunteer's statement, if the user may open it."""
        can_open = current().reaches("coordinator", row.person.path)
        return f"/hours/people/{row.person.volunteer_id}" if can_open else ""


def build_section(tables: Tables, filters: Filters, context: OfficeContext) -> Section:
    """Build the section, and log that the user sees its people."""
    writer = PaperWriter(tables, filters.grouping, context)
    paper = writer.people(tables.whole)
    *lines, total = paper.lines
    last_page = max(1, -(-len(lines) // PAGE_SIZE))
    page = min(filters.page, last_page)
    shown = lines[(page - 1) * PAGE_SIZE : page * PAGE_SIZE]
    log_rows((line.row for line in shown if line.row), current(), context)
    has_overview = tables.tree.has_towns and bool(lines)
    return Section(
        title=t("{}个人时长", "Hours by person, {}").format(labels.period_label(tables.days)),
        sentence=labels.scope_sentence(tables.scope),
        paper=paper,
        lines=[*shown, total],
        overview=_build_overview(tables, writer, filters) if has_overview else None,
        reminders=list_reminders(tables),
        print_url=filters.url(PAPER_URL),
        download_url=filters.url(DOWNLOAD_URL),
        next_url=filters.url(request.path, page=page + 1) + "#people" if page < last_page else "",
        first_url=filters.url(request.path) + "#people" if page > 1 else "",
    )


def _build_overview(tables: Tables, writer: PaperWriter, filters: Filters) -> Overview:
    urls = [
        filters.url(request.path, organisation_id=unit.tree.root_id)
        if unit.tree.root_id != tables.tree.root_id
        and current().reaches("coordinator", unit.tree.root["path"])
        else ""
        for unit in tables.units
    ]
    return Overview(
        writer.overview(),
        urls,
        filters.url(PAPER_URL, by_unit=1),
        filters.url(DOWNLOAD_URL, by_unit=1),
    )
