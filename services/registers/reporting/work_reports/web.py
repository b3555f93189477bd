"""Load, download and submit a work report as the caller, for the pages and the API."""

from collections.abc import Iterable

from flask import Response

from services.registers.context import Context
from services.registers.core.replicas.views import resolve_organisation
from services.registers.reporting.work_reports.domain.errors import NoSuchYear, ParagraphsOutdated
from services.registers.reporting.work_reports.operations import submit_report
from services.registers.reporting.work_reports.views.document import (
    build_breakdowns,
    monitoring_of,
    paper_of,
    photo_of,
    title_of,
)
from services.registers.reporting.work_reports.views.exports import FILE_FORMATS
from services.registers.reporting.work_reports.views.report import Report
from services.registers.reporting.work_reports.views.report_figures import LANGUAGES
from shared.precedence import giving_way
from shared.web import current
from shared.web.files import FileName, serve_file
from shared.web.problems import language

_YEARS = range(2000, 2100)
_QUOTED_LENGTH = 20
_VERSIONS = {"zh": " (in the Chinese version)", "en": "（英文版）"}
"""Each language's version, as a reader of the other one is told."""


def load_report(
    year: str, half: int | None, organisation_id: str | None, context: Context
) -> Report:
    """Load a report for the caller. Raises NoSuchYear, NoOrganisation, OutOfScope."""
    if not (year.isascii() and year.isdigit() and int(year) in _YEARS):
        raise NoSuchYear
    organisation = resolve_organisation(organisation_id, current(), context=context)
    return Report(organisation, int(year), half, current(), context)


def _require_checked(report: Report, languages: Iterable[str]) -> None:
    """Raise ParagraphsOutdated if the text in one of these languages awaits a check."""
    names = [
        f"“{row['text'][:_QUOTED_LENGTH]}…”" + ("" if key == language() else _VERSIONS[key])
        for key in languages
        for row in report.paragraphs_to_check(key)
    ]
    if names:
        raise ParagraphsOutdated(names=names)


@giving_way()
def as_file(report: Report, kind: str) -> Response:
    """Return the report as an uncacheable download in the caller's language.

    Raises ParagraphsOutdated.
    """
    _require_checked(report, [language()])
    half = f"-{report.half}" if report.half else ""
    name = FileName(title_of(report, "zh"), f"report-{report.year}{half}.{kind}")
    return serve_file(FILE_FORMATS[kind].write(report, language()), FILE_FORMATS[kind].mime, name)


def photo_response(report: Report, photo_id: str) -> Response:
    """Return an annex photo. Raises NoSuchReportPhoto."""
    headers = {"Cache-Control": "no-store"}
    return Response(photo_of(report, photo_id), mimetype="image/jpeg", headers=headers)


def submit(report: Report) -> None:
    """Submit a snapshot of the tables and text in both languages.

    Raises ReportSent, ParagraphsOutdated.
    """
    _require_checked(report, LANGUAGES)
    snapshot = {
        "sentences": {language: report.included_sentences(language) for language in LANGUAGES},
        "paper": {language: paper_of(report, language) for language in LANGUAGES},
        **build_breakdowns(report),
        "monitoring": monitoring_of(report),
    }
    submit_report(report, snapshot)
