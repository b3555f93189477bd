"""Serve a poster as a picture or a PDF, for the pages and the API."""

from flask import Response, request

from services.activities.context import Context
from services.activities.on_site.sign_in_sheets.web import pdf_response
from services.activities.publicity.posters.views.content import get_poster
from services.activities.publicity.posters.views.layout import render_image, render_pdf


def image_response(activity_id: str, context: Context) -> Response:
    """Return the poster as a JPEG, which a browser keeps until the activity changes."""
    response = Response(render_image(get_poster(activity_id, context)), mimetype="image/jpeg")
    response.headers["Cache-Control"] = "private, no-cache"
    response.add_etag()
    if request.if_none_match.contains_weak(response.get_etag()[0] or ""):
        response.status_code = 304
    return response


def print_response(activity_id: str, context: Context) -> Response:
    poster = get_poster(activity_id, context)
    return pdf_response(render_pdf(poster), f"海报-{poster.title}", "poster")
