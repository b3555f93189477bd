"""API routes for an activity's poster."""

from flask import Response
from flask_smorest import Blueprint

from services.activities.context import Context
from services.activities.publicity.posters.web import image_response, print_response
from shared.web import allow, sends


def blueprint(context: Context) -> Blueprint:
    """Build the poster routes under /api/v1/activities."""
    routes = Blueprint("posters", __name__, url_prefix="/api/v1/activities", description="Posters")

    @routes.get("/<string:activity_id>/poster.jpg")
    @allow("public")
    @sends(routes, "image/jpeg")
    def get_poster_image(activity_id: str) -> Response:
        """Download the poster as a picture. A draft has none."""
        return image_response(activity_id, context)

    @routes.get("/<string:activity_id>/poster.pdf")
    @allow("public")
    @sends(routes, "application/pdf")
    def get_poster_pdf(activity_id: str) -> Response:
        """Download the poster as an A4 page. A draft has none."""
        return print_response(activity_id, context)

    return routes
