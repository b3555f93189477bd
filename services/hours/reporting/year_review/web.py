"""Serve the caller's year as a picture, for the pages and the API."""

from typing import Any

from flask import Response

from services.hours.context import Context
from services.hours.reporting.year_review.views.card import own_card, render_card
from services.hours.reporting.year_review.views.summary import get_year_review
from shared.web import current
from shared.web.files import FileName, serve_file


def card_response(args: dict[str, Any], context: Context) -> Response:
    review = get_year_review(current().volunteer_id, args["year"], context)
    image = render_card(own_card(review, current(), context, named=args["named"]))
    name = FileName(f"我的{review.year}年志愿服务", f"year-{review.year}.jpg")
    return serve_file(image, "image/jpeg", name)
