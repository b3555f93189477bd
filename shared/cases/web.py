"""The download of a case's attachment, which the API and the pages both send."""

from flask import Response

from shared.cases.attachments import File
from shared.web.files import FileName, serve_file


def attachment_response(file: File, attachment_id: str, *, confidential: bool = True) -> Response:
    """Send a file. A confidential one loses its name, which would stay in the browser's list."""
    plain = f"{attachment_id}{file.extension}"
    hidden = FileName(f"附件-{attachment_id}", plain)
    name = hidden if confidential else FileName.of_upload(file.name, plain)
    return serve_file(file.content, "application/octet-stream", name)
