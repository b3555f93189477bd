"""The permission check, idempotency and transaction shared by all work report changes.

The work report is an organisation's annual or half-year summary, written from its statistics and
submitted to its parent organisations.
"""

from collections.abc import Callable, Sequence
from typing import Protocol

from pymongo.client_session import ClientSession

from services.registers.context import Context
from services.registers.domain.refusals import ReportSent
from services.registers.domain.report.draft import Draft
from services.registers.domain.report.outline import Section
from services.registers.domain.report.wording import Piece
from shared.auth import Identity, OutOfScope
from shared.storage.mongo import Document
from shared.storage.repeats import command_id_field, is_retry


class EditableReport(Protocol):
    """A report as its editor sees it before a change; ``views.report.Report`` implements it.

    ``record`` holds the stored edits, and ``draft`` is the text generated from the statistics.
    A ``Piece`` is a part of a sentence: plain text, or a figure that updates itself.
    """

    @property
    def organisation(self) -> Document: ...
    @property
    def year(self) -> int: ...
    @property
    def half(self) -> int | None: ...
    @property
    def by(self) -> Identity: ...
    @property
    def context(self) -> Context: ...
    @property
    def record(self) -> Document: ...
    @property
    def labels(self) -> dict[str, dict[str, str]]: ...
    def draft(self, language: str) -> Draft: ...
    def live_sections(self, language: str) -> list[Section]: ...
    def generated_sentences(self, language: str) -> dict[str, list[Piece]]: ...
    def edited(self, name: str, language: str) -> list[Piece]: ...
    def text_of(self, pieces: Sequence[Piece], language: str) -> str: ...


def require_editor(report: EditableReport) -> None:
    """Require a coordinator of this very organisation. Raises OutOfScope."""
    if report.organisation["path"] not in report.by.paths("coordinator"):
        raise OutOfScope


def write_report(
    report: EditableReport, change: Callable[[Document, ClientSession], None], *, sent: bool = False
) -> Document:
    """Apply ``change`` and return the report. Only the organisation's own coordinators may.

    With ``sent`` the report must have been submitted; without it, not yet.
    Raises OutOfScope, ReportSent.
    """
    require_editor(report)

    def work(session: ClientSession) -> Document:
        record = report.context.store.reports.get(
            report.organisation, report.year, report.half, session
        )
        if is_retry(record):
            return record
        if bool(record["sent"]) is not sent:
            raise ReportSent
        change(record, session)
        record["commands"] = [*record["commands"], *command_id_field().get("commands", ())][-8:]
        report.context.store.reports.save(record, session)
        return record

    return report.context.store.transaction(work)
