"""Serve a roster or a series' rota as a spreadsheet, for the pages and the API."""

from flask import Response

from services.activities.context import Context
from services.activities.core.rosters.operations.series_rota import export_rota
from shared.imports.sheets import CSV, XLSX
from shared.web import current
from shared.web.files import FileName, serve_file
from shared.web.problems import language

CONTENT_TYPES = {"csv": CSV, "xlsx": XLSX}


def download_response(
    table: bytes, file_format: str, stamp: str, names: tuple[str, str] = ("花名册", "roster")
) -> Response:
    """Build a spreadsheet download. ``names``: the Chinese file name and its ASCII fallback."""
    name = FileName(f"{names[0]}-{stamp}", f"{names[1]}-{stamp}.{file_format}")
    return serve_file(table, CONTENT_TYPES[file_format], name)


def rota_download(activity_id: str, file_format: str, context: Context) -> Response:
    table = export_rota(activity_id, current(), file_format, language(), context=context)
    stamp = f"{context.clock().astimezone(context.zone):%Y%m%d-%H%M}"
    return download_response(table, file_format, stamp, ("排班表", "rota"))
