"""Submit a work report, freezing its content, or withdraw it for editing.

The work report is an organisation's annual or half-year summary, written from its statistics and
submitted to its parent organisations. The snapshot is stored under ``sent``.
"""

from pymongo.client_session import ClientSession

from services.registers.operations.reports.write_report import EditableReport, write_report
from shared.storage.mongo import Document


def submit_report(report: EditableReport, snapshot: Document) -> Document:
    """Store a snapshot of the tables and text in both languages. Raises OutOfScope, ReportSent."""

    def change(record: Document, _: ClientSession) -> None:
        record["sent"] = {"at": report.context.clock(), "by": report.by.volunteer_id, **snapshot}

    return write_report(report, change)


def withdraw_report(report: EditableReport) -> Document:
    """Discard the snapshot, so that the report uses live data. Raises OutOfScope, ReportSent."""
    return write_report(report, lambda record, _: record.update(sent=None), sent=True)
