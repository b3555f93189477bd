"""Serve the export of an organisation's families, for the pages and the API."""

from flask import Response

from services.registers.casework.families.cases.sheets.exporting import export_families
from services.registers.context import Context
from shared.web import current
from shared.web.files import FileName, serve_file
from shared.web.problems import language


def download_families(organisation_id: str, reason: str, context: Context) -> Response:
    data = export_families(organisation_id, reason, language(), by=current(), context=context)
    return serve_file(data, "application/zip", FileName("家庭档案", "families.zip"))
