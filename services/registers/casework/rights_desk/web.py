"""Serve an incident report as a Word file, for the pages and the API."""

from flask import Response

from services.registers.casework.rights_desk.cases.incident_report import write_report
from services.registers.context import Context
from services.registers.core.documents.views.downloads import download
from shared.json_types import JsonDict
from shared.web import current


def report_response(case_id: str, values: JsonDict, context: Context) -> Response:
    next_steps = values.get("next_steps") or ""
    report = write_report(case_id, values["reason"], next_steps, by=current(), context=context)
    return download(report, "report", "docx", "情况报告")
