"""The public page for sharing an activity by poster, text or link, and the poster's files."""

from flask import Response

from services.activities.context import Context
from services.activities.core.programme.operations import can_manage_activity
from services.activities.publicity.posters.views.content import get_group_text, get_poster
from services.activities.publicity.posters.web import image_response, print_response
from shared.pages import Pages, show, t
from shared.web import allow, current_or_none


def pages(context: Context) -> Pages:
    routes = Pages("poster", __name__, url_prefix="/activities")

    @routes.get("/<string:activity_id>/poster")
    @allow("public")
    def show_poster(activity_id: str) -> Response:
        poster = get_poster(activity_id, context)
        caller = current_or_none()
        activity = context.store.activities.require(activity_id)
        is_manager = caller is not None and can_manage_activity(caller, activity)
        folder = "organise" if is_manager else "activities"
        return show(
            "posters/poster.html",
            title=t("分享活动", "Share this activity"),
            back=(f"/{folder}/{activity_id}", poster.title),
            poster=poster,
            text=get_group_text(activity_id, context),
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
