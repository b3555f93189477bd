"""Serve a PDF for printing, for the pages and the API."""

from flask import Response

from shared.web.files import FileName, serve_file


def pdf_response(file: bytes, name: str, ascii_name: str) -> Response:
    """Build an inline PDF response, with an ASCII file name as the fallback for old browsers."""
    return serve_file(file, "application/pdf", FileName(name, f"{ascii_name}.pdf"), inline=True)
