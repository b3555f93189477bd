"""Review a template's settings with the hours that its next file would have."""

from contextlib import suppress
from datetime import datetime, time, timedelta

from services.hours.benefits.certificates.domain.period import DateRange
from services.hours.context import Context
from services.hours.reporting.handovers.domain.rows import FiguresReader, list_service_rows
from services.hours.reporting.handovers.domain.services import Service
from services.hours.reporting.handovers.operations.cells import RowValues
from services.hours.reporting.handovers.operations.comparison import compare
from services.hours.reporting.handovers.operations.files import FileContents, FileWriter
from services.hours.reporting.handovers.operations.months import preview_month
from services.hours.reporting.handovers.operations.pending import describe_pending, preview
from services.hours.reporting.handovers.operations.review import Review, review_file
from services.hours.reporting.handovers.store import Template
from shared.refusal import Invalid
from shared.security.auth import Identity
from shared.time.periods import likely_months

SHOWN_ROWS = 3
EXAMPLE_MINUTES = 148


def review_settings(template: Template, *, by: Identity, context: Context) -> Review:
    """Review a template without any rows, which finds what does not depend on the hours."""
    today = context.today
    contents = FileContents(DateRange(today, today), today, [], {}, None)
    return review_file(template, contents, by=by, context=context)


def review_sample(
    template: Template, read_figures: FiguresReader, *, by: Identity, context: Context
) -> Review:
    """Review a template with real hours, and log that the people in its first rows are shown."""
    contents = _find_sample({**template, "is_confirmed": True}, read_figures, by, context)
    if contents is None:
        return review_settings(template, by=by, context=context)
    review = review_file(template, contents, by=by, context=context)
    if shown := sorted(contents.named_people.keys() & review.volunteer_ids[:SHOWN_ROWS]):
        context.store.reads.add(by.volunteer_id, shown, context.clock(), by.key_name)
    return review


def make_example_row(writer: FileWriter, context: Context) -> RowValues:
    """Return a made-up row, to show the units and formats while there are no hours."""
    start = datetime.combine(context.today, time(9), context.zone)
    example = "示例" if writer.language == "zh" else "Example"
    service = Service(
        attendance_id="",
        volunteer_id="",
        date=context.today.isoformat(),
        minutes=EXAMPLE_MINUTES,
        activity_id="",
        activity_title=example,
        activity_kind="",
        role="",
        organisation_id="",
        shift_id="",
        check_in_at=start,
        check_out_at=start + timedelta(minutes=EXAMPLE_MINUTES),
    )
    [row] = writer.describe(list_service_rows([service], "service", None))
    return row | {"name": example, "town": example, "village": example}


def _find_sample(
    template: Template, read_figures: FiguresReader, by: Identity, context: Context
) -> FileContents | None:
    """Return the new hours or the month, whichever the template is for, or else a recent month."""
    # Too many hours for one file are no reason to withhold the settings that can reduce them.
    with suppress(Invalid):
        if template.get("period") != "month":
            pending = preview(template, compare(template, context), None, by=by, context=context)
            if pending.ready:
                return describe_pending(template, pending, read_figures, context=context)
        for month in likely_months(context.today):
            month_preview = preview_month(template, month, read_figures, by=by, context=context)
            if month_preview.minutes:
                return month_preview.contents
    return None
