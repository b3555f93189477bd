"""Send the attachment of a notice or an answer under its own name."""

from pathlib import PurePath

from flask import Response

from shared.cases import File
from shared.web.files import FileName, serve_file


def serve_attachment(file: File) -> Response:
    path = PurePath(file.name)
    plain = path.name if path.name.isascii() else f"attachment{file.extension}"
    return serve_file(
        file.content, "application/octet-stream", FileName.of_upload(path.name, plain)
    )
