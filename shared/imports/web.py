"""The upload limit, downloads and scope lookup that an import's API and pages share."""

from flask import Response, request

from shared.imports import sheets
from shared.imports.review.repairs import Review
from shared.replicas.volunteers import Replicas
from shared.spreadsheets.sheets import MAX_UPLOAD_BYTES
from shared.web.files import FileName, serve_file


def mapping_response(review: Review) -> Response:
    name = FileName("导入设置", f"{review.importer.name}-mapping.json")
    return serve_file(review.mapping_file(), "application/json", name)


def raise_upload_limit() -> None:
    request.max_content_length = MAX_UPLOAD_BYTES


def file_response(data: bytes, name: str, kind: str, title: str) -> Response:
    """Send a table as ``title`` to a Chinese reader, and otherwise as ``name``."""
    media_type = sheets.CSV if kind == "csv" else sheets.XLSX
    return serve_file(data, media_type, FileName(title, f"{name}.{kind}"))


def scope_in_replicas(replicas: Replicas, organisation_id: str) -> str:
    """Return an organisation's path, for a service that holds only copies of organisations."""
    return str(replicas.known_organisation(organisation_id)["path"])
