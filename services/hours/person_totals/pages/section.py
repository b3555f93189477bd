"""Build the table of hours by person as the first section of Hours › Totals.

It shows one page of the paper. On screen, coordinators see all their own volunteers by name.
"""

from collections.abc import Sequence
from dataclasses import dataclass

from flask import request

from services.hours.page_components.pages.office import OfficeContext
from services.hours.person_totals.domain.table import Row
from services.hours.person_totals.pages.filters import Filters
from services.hours.person_totals.pages.paper import Reminder, list_reminders
from services.hours.person_totals.views import labels
from services.hours.person_totals.views.papers import Line, Paper, PaperWriter, add_names
from services.hours.person_totals.views.tables import Tables, log_rows
from shared.pages import t
from shared.precedence import giving_way
from shared.web import current

PAGE_SIZE = 100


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
    *lines, total = paper.lines
    last_page = max(1, -(-len(lines) // PAGE_SIZE))
    page = min(filters.page, last_page)
    shown = lines[(page - 1) * PAGE_SIZE : page * PAGE_SIZE]
    log_rows((line.row for line in shown if line.row), current(), context)
    return Section(
        title=t("{}个人时长", "Hours by person, {}").format(labels.period_label(tables.days)),
        sentence=labels.scope_sentence(tables.scope),
        paper=paper,
        lines=[*add_names(shown, tables.whole), total],
        reminders=list_reminders(tables),
        next_url=filters.url(request.path, page=page + 1) + "#people" if page < last_page else "",
        first_url=filters.url(request.path) + "#people" if page > 1 else "",
    )
