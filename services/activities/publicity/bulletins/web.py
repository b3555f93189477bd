"""Load, save and download a bulletin as the caller, for the pages and the API."""

from collections.abc import Mapping
from typing import Any

from flask import Response

from services.activities.context import Context
from services.activities.publicity.bulletins import operations
from services.activities.publicity.bulletins.domain.records import BulletinNotIssued
from services.activities.publicity.bulletins.views import word
from services.activities.publicity.bulletins.views.bulletin import BulletinView, load_bulletin
from shared.documents.word import DOCX_TYPE
from shared.web import current
from shared.web.files import FileName, serve_file
from shared.web.problems import language


def load_view(bulletin_id: str, context: Context) -> BulletinView:
    return load_bulletin(bulletin_id, current(), language(), context)


def save_changes(
    view: BulletinView, changes: Mapping[str, Any], context: Context, *, issue: bool = False
) -> None:
    view.check_changes(changes)
    operations.save_bulletin(
        view.bulletin, changes, view.shelter_ids, current(), issue=issue, context=context
    )


def docx_response(bulletin_id: str, context: Context) -> Response:
    """Send an issued bulletin. Raises BulletinNotIssued."""
    view = load_view(bulletin_id, context)
    if not view.is_issued:
        raise BulletinNotIssued
    paper = view.paper
    year = view.bulletin["year"]
    number = view.values["number"]
    name = FileName(f"{paper.issuer}简报{year}年第{number}期", f"bulletin-{year}-{number}.docx")
    content = word.render_docx(paper, word.load_images(paper, context.store))
    return serve_file(content, DOCX_TYPE, name)
