"""API routes for the caller's own year in review. Nobody can ask for another person's."""

from typing import Any

from flask import Response
from flask_smorest import Blueprint
from marshmallow import Schema, fields

from services.hours.context import Context
from services.hours.reporting.year_review.views.summary import YearReview, get_year_review
from services.hours.reporting.year_review.web import card_response
from shared.web import allow, current, sends
from shared.web.schemas import Input


class YearReviewArgs(Input):
    """The year, by default the current one."""

    year = fields.Integer(load_default=None)


class YearCardArgs(YearReviewArgs):
    """The year, and whether the card shows the caller's name."""

    named = fields.Boolean(load_default=False)


class YearInReview(Schema):
    """A volunteer's year. Care visits and imported hours count only towards the minutes."""

    year = fields.Integer()
    minutes = fields.Integer()
    imported_minutes = fields.Integer(metadata={"description": "The imported part."})
    months = fields.List(fields.Integer(), metadata={"description": "Minutes, from January."})
    activities = fields.Integer()
    favourite_kind = fields.String(allow_none=True)
    star = fields.Integer(metadata={"description": "The rating held today."})


def blueprint(context: Context) -> Blueprint:
    """Build the routes under /api/v1/hours/me/year."""
    routes = Blueprint(
        "year_review", __name__, url_prefix="/api/v1/hours/me/year", description="Year in review"
    )

    @routes.get("")
    @allow("volunteer")
    @routes.arguments(YearReviewArgs, location="query")
    @routes.response(200, YearInReview)
    def get_own_year(args: dict[str, Any]) -> YearReview:
        """Get the totals of the caller's year."""
        return get_year_review(current().volunteer_id, args["year"], context)

    @routes.get("/card.jpg")
    @allow("volunteer")
    @routes.arguments(YearCardArgs, location="query")
    @sends(routes, "image/jpeg")
    def get_own_year_card(args: dict[str, Any]) -> Response:
        """Download the caller's year as a picture. A year without hours has none."""
        return card_response(args, context)

    return routes
