"""The page that gives a published or past activity its venue."""

from flask import Response

from services.activities.context import Context
from services.activities.core.programme.domain.records import Activity
from services.activities.core.programme.operations import get_activity_in_scope
from services.activities.core.publishing.operations.venues import correct_venue, list_venues
from services.activities.core.publishing.pages.options import venue_options
from services.activities.core.publishing.schemas import VenueInput
from shared.pages import EditForm, Pages, done, show, t
from shared.web import allow, current
from shared.web.revisions import lock_for_edit


def pages(context: Context) -> Pages:
    routes = Pages("activity_venues", __name__)

    @routes.route("/organise/<string:activity_id>/venue", methods=["GET", "POST"])
    @allow("organiser")
    def change_venue(activity_id: str) -> Response:
        lock_for_edit(activity_id)
        activity = get_activity_in_scope(activity_id, current(), context.store)
        url = f"/organise/{activity_id}"
        form = EditForm({"place_id": activity.get("place_id") or ""}, record=activity)

        def save() -> Activity:
            place_id = VenueInput().load({"place_id": form.value("place_id") or None})["place_id"]
            return correct_venue(activity_id, place_id, current(), context=context)

        if form.sent and form.attempt(save):
            return done(url, "已保存，阵地台账随之更新。", "Saved. The venue's figures follow.")
        venues = list_venues(activity, current(), context)
        return show(
            "publishing/venue.html",
            title=t("选择阵地", "Choose the venue"),
            status=form.status,
            back=(url, activity["title"]),
            form=form,
            venues=venue_options(venues, context.store),
        )

    return routes
