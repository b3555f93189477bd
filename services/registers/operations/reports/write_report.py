"""The permission check, idempotency and transaction shared by all work report changes.

The work report is an organisation's annual or half-year summary, written from its statistics and
submitted to its parent organisations.
"""

from collections.abc import Callable
from dataclasses import dataclass

from pymongo.client_session import ClientSession

from services.registers.context import Context
from services.registers.domain.refusals import ReportSent
from shared.auth import Identity, OutOfScope
from shared.storage.mongo import Document
from shared.storage.repeats import command_id_field, is_retry


@dataclass(frozen=True, slots=True)
class ReportRef:
    """A report's organisation and period, and the user who is changing it."""

    organisation: Document
    year: int
    half: int | None
    by: Identity


def write_report(
    ref: ReportRef, change: Callable[[Document], None], *, context: Context, sent: bool = False
) -> Document:
    """Apply ``change`` and return the report. Only the organisation's own coordinators may.

    ``sent`` is the required submission state. Raises OutOfScope, ReportSent.
    """
    if ref.organisation["path"] not in ref.by.paths("coordinator"):
        raise OutOfScope

    def work(session: ClientSession) -> Document:
        report = context.store.reports.get(ref.organisation, ref.year, ref.half, session)
        if is_retry(report):
            return report
        if bool(report["sent"]) is not sent:
            raise ReportSent
        change(report)
        report["commands"] = [*report["commands"], *command_id_field().get("commands", ())][-8:]
        context.store.reports.save(report, session)
        return report

    return context.store.transaction(work)
