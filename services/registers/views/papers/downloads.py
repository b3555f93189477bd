"""Send a Word or Excel file."""

from flask import Response

from services.registers.views.papers import FILE_FORMATS


def download(content: bytes, name: str, kind: str) -> Response:
    """Return an uncacheable file download."""
    response = Response(content, mimetype=FILE_FORMATS[kind].mime)
    response.headers["Content-Disposition"] = f'attachment; filename="{name}.{kind}"'
    response.headers["Cache-Control"] = "no-store"
    return response
