"""Send a Word or Excel file."""

from flask import Response

_OFFICE = "application/vnd.openxmlformats-officedocument"
MIME_TYPES = {
    "docx": f"{_OFFICE}.wordprocessingml.document",
    "xlsx": f"{_OFFICE}.spreadsheetml.sheet",
}


def download(content: bytes, name: str, kind: str) -> Response:
    """Return an uncacheable file download."""
    response = Response(content, mimetype=MIME_TYPES[kind])
    response.headers["Content-Disposition"] = f'attachment; filename="{name}.{kind}"'
    response.headers["Cache-Control"] = "no-store"
    return response
