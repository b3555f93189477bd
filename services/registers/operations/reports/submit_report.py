"""Submit a work report, freezing its content, or withdraw it for editing.

The work report is an organisation's annual or half-year summary, written from its statistics and
submitted to its parent organisations. The snapshot is stored under ``sent``.
"""

from collections.abc import Mapping
from typing import Any

from services.registers.context import Context
from services.registers.operations.reports.write_report import ReportRef, write_report
from shared.storage.mongo import Document


def submit_report(ref: ReportRef, snapshot: Mapping[str, Any], *, context: Context) -> Document:
    """Store a snapshot of the sentences and tables. Raises OutOfScope, ReportSent."""

    def change(report: Document) -> None:
        submitter_id = ref.by.volunteer_id
        report["sent"] = {"at": context.clock(), "by": submitter_id, **snapshot}

    return write_report(ref, change, context=context)


def withdraw_report(ref: ReportRef, *, context: Context) -> Document:
    """Discard the snapshot, so that the report uses live data. Raises OutOfScope, ReportSent."""

    def change(report: Document) -> None:
        report["sent"] = None

    return write_report(ref, change, context=context, sent=True)
