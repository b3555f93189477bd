"""The public page that shows an activity's poster, and its files."""

from flask import Response

from services.activities.context import Context
from services.activities.posters.views.content import get_poster
from services.activities.posters.web import image_response, print_response
from shared.pages import Pages, show, t
from shared.web import allow


def pages(context: Context) -> Pages:
    routes = Pages("poster", __name__, url_prefix="/activities")

    @routes.get("/<string:activity_id>/poster")
    @allow("public")
    def show_poster(activity_id: str) -> Response:
        return show(
            "posters/poster.html",
            title=t("活动海报", "Poster"),
            back=(f"/activities/{activity_id}", t("返回活动", "Back to the activity")),
            poster=get_poster(activity_id, context),
        )

    @routes.get("/<string:activity_id>/poster.jpg")
    @allow("public")
    def serve_poster_image(activity_id: str) -> Response:
        return image_response(activity_id, context)

    @routes.get("/<string:activity_id>/poster.pdf")
    @allow("public")
    def download_poster(activity_id: str) -> Response:
        return print_response(activity_id, context)

    return routes
