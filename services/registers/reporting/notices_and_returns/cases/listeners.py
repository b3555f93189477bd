"""Connect returns to the plans and reports below them. Importing this registers the listeners."""

from pymongo.client_session import ClientSession

from services.registers.context import Context
from services.registers.planning.plans.cases.assignment import ASSIGNMENT_LISTENERS
from services.registers.planning.plans.cases.items import ITEM_LISTENERS
from services.registers.reporting.notices_and_returns.cases.assignments import (
    follow_item,
    send_assignment,
)
from services.registers.reporting.notices_and_returns.cases.writes import Writes
from services.registers.reporting.notices_and_returns.domain.records import ReportPeriod
from services.registers.reporting.work_reports.operations import SUBMISSION_LISTENERS
from shared.storage.mongo import Document


def follow_report(report: Document, context: Context, session: ClientSession) -> None:
    """Answer the notices that ask for a submitted report, or retract that when it is withdrawn."""
    writes = Writes(context, session)
    period = ReportPeriod(year=report["year"], half=report["half"])
    for record in context.store.returns.asking_for_report(
        report["organisation_id"], period, session
    ):
        if report["sent"]:
            writes.save_answer(record, {}, author_id=report["sent"]["by"])
        elif record["status"] == "answered":
            writes.retract_answer(record)


ASSIGNMENT_LISTENERS.append(send_assignment)
ITEM_LISTENERS.append(follow_item)
SUBMISSION_LISTENERS.append(follow_report)
