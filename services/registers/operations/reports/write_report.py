"""The permission check, idempotency and transaction shared by all work report changes."""

from collections.abc import Callable
from dataclasses import dataclass

from pymongo.client_session import ClientSession

from services.registers.context import Context
from services.registers.domain.refusals import ReportSent
from shared.auth import Identity, OutOfScope
from shared.storage.mongo import Document
from shared.storage.repeats import is_repeat, marked


@dataclass(frozen=True, slots=True)
class Which:
    """A report's organisation and period, and the user who is changing it."""

    organisation: Document
    year: int
    half: int | None
    by: Identity


def write_report(
    ref: Which, change: Callable[[Document], None], *, context: Context, sent: bool = False
) -> Document:
    """Apply ``change`` and return the report. Only the organisation's own coordinators may.

    ``sent`` is the required submission state. Raises OutOfScope, ReportSent.
    """
    if ref.organisation["path"] not in ref.by.paths("coordinator"):
        raise OutOfScope

    def work(session: ClientSession) -> Document:
        report = context.store.reports.get(ref.organisation, ref.year, ref.half, session)
        if is_repeat(report):
            return report
        if bool(report["sent"]) is not sent:
            raise ReportSent
        change(report)
        report["commands"] = [*report["commands"], *marked().get("commands", ())][-8:]
        context.store.reports.save(report, session)
        return report

    return context.store.transaction(work)
