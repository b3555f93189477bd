"""The input that both the pages and the API accept."""

from services.registers.casework.rights_desk.cases.incident_report import REPORT_INPUTS
from shared.cases import schemas

REPORT_REQUEST = schemas.input_schema("incident_report_request", REPORT_INPUTS)
