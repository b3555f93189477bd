"""Serve a table as a printable page, an Excel file or a Word file."""

from collections.abc import Callable
from typing import Any, NamedTuple

from flask import Response, request

from services.registers.documents.views.downloads import download, sheet_as_docx, sheet_as_xlsx
from services.registers.documents.views.tables import Table
from shared.pages import show, t

_WRITERS: dict[str, Callable[[Table], bytes]] = {"docx": sheet_as_docx, "xlsx": sheet_as_xlsx}


class BackLink(NamedTuple):
    """A page's back link."""

    href: str
    label: str


def is_download() -> bool:
    """Check whether the request asks for a file rather than the page."""
    return request.args.get("format") in _WRITERS


def table_label(zh: str, en: str, *, exported: str) -> str:
    """Translate a label whose English wording in downloads, which programs rely on, differs."""
    return t(zh, exported if is_download() else en)


def table_response(
    table: Table, name: str, back: BackLink, template: str = "documents/sheet.html", **extra: Any
) -> Response:
    """Render the table, or download it as ``name`` if the ``format`` parameter is set."""
    if not is_download():
        return show(template, title=table.title, table=table, back=back, **extra)
    kind = request.args["format"]
    return download(_WRITERS[kind](table), name, kind)
