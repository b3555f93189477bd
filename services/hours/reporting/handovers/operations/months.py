"""Fill a template with one calendar month or year, as often as needed.

Unlike a hand-over, this stores nothing and leaves nobody out: the file has the same figures as the
table of hours by person, and whoever may not be named has a row without her name.
"""

import re
from collections.abc import Mapping
from dataclasses import dataclass

from services.hours.context import Context
from services.hours.reporting.handovers.domain.refusals import (
    MAX_SERVICES,
    MonthInvalid,
    MonthTooLong,
    MonthWithoutHours,
    OnlyImportedHours,
    TemplateNotConfirmed,
)
from services.hours.reporting.handovers.domain.rows import FiguresReader
from services.hours.reporting.handovers.operations.comparison import load_hosted_services
from services.hours.reporting.handovers.operations.files import (
    FileContents,
    FilledFile,
    build_file,
    check_file_count,
    list_rows,
    lists_services,
    log_download,
)
from services.hours.reporting.handovers.operations.handing_over import Numbers, require_numbers
from services.hours.reporting.handovers.operations.pending import Waiting, find_reason, needs_ticket
from services.hours.reporting.handovers.store import Template
from services.hours.reporting.person_totals.domain.periods import parse_period
from shared.security.auth import Identity
from shared.storage.mongo import Document, one_snapshot
from shared.time.periods import likely_months

_MONTH_OR_YEAR = re.compile(r"20\d\d(?:-(?:0[1-9]|1[0-2]))?", re.ASCII)


@dataclass(frozen=True)
class MonthPreview:
    """A month's file before it is filled. The figures count the ``unnamed`` too."""

    contents: FileContents
    people_count: int
    times: int
    minutes: int
    omitted_minutes: int
    """Imported hours, which have no row in a file that lists services."""
    unnamed: list[Waiting]
    people: Mapping[str, Document]
    needs_ticket: bool


def preview_month(
    template: Template, month: str, read_figures: FiguresReader, *, by: Identity, context: Context
) -> MonthPreview:
    """Read "2026-12" or "2026". Raises MonthInvalid, MonthTooLong, TemplateNotConfirmed."""
    if not template["is_confirmed"]:
        raise TemplateNotConfirmed
    if not _MONTH_OR_YEAR.fullmatch(month) or month > f"{context.today:%Y-%m}":
        raise MonthInvalid(field="month", example=likely_months(context.today)[0])
    days = parse_period(month)
    figures = read_figures(template["organisation_id"], days, template["row_unit"])
    table = figures.table
    with one_snapshot(context.store.database):
        services = load_hosted_services(list(table.tree.organisations), days, context)
    people = context.store.replicas.people(row.person.volunteer_id for row in table.rows)
    left_off_ids = context.store.left_off_names.ids()
    # A missing ID number leaves only its cell empty, because the month's total must be complete.
    lenient: Template = {**template, "includes_unidentified": True}
    named = {}
    unnamed = []
    named_rows = [] if template["row_unit"] == "village" else table.rows
    for row in named_rows:
        key = row.person.volunteer_id
        if reason := find_reason(people.get(key), lenient, left_off_ids, by, context.today):
            unnamed.append(Waiting(key, reason, row.sums.minutes))
        else:
            named[key] = people[key]
    contents = FileContents(days, context.today, services, named, figures, is_whole_month=True)
    check_file_count(template, services)
    rows = list_rows(template, contents, services)
    if len(rows) > MAX_SERVICES:
        raise MonthTooLong(most=f"{MAX_SERVICES:,}")
    return MonthPreview(
        contents=contents,
        people_count=len(table.rows),
        times=sum(row.times for row in rows),
        minutes=sum(row.minutes for row in rows),
        omitted_minutes=table.total.imported_minutes if lists_services(template) else 0,
        unnamed=unnamed,
        people=people,
        needs_ticket=needs_ticket(template, named.values(), by),
    )


def download_month(
    template: Template,
    preview: MonthPreview,
    numbers: Numbers | None,
    *,
    by: Identity,
    context: Context,
) -> FilledFile:
    """Fill the template with the month's hours as they are now, and log that."""
    if not preview.minutes:
        raise OnlyImportedHours if preview.omitted_minutes else MonthWithoutHours
    if preview.needs_ticket:
        require_numbers(numbers)
    file = build_file(template, preview.contents, numbers or {}, by=by, context=context)
    log_download(template, preview.contents, file, by=by, context=context)
    return file
