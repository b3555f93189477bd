"""The page that corrects what an activity counts as."""

from flask import Response

from services.activities.context import Context
from services.activities.core.programme.domain.records import Activity
from services.activities.core.programme.operations import get_activity_in_scope
from services.activities.core.publishing.operations.natures import correct_nature
from services.activities.core.publishing.schemas import NatureInput
from shared.pages import EditForm, Pages, done, show, t
from shared.web import allow, current
from shared.web.revisions import lock_for_edit


def pages(context: Context) -> Pages:
    routes = Pages("natures", __name__)

    @routes.route("/organise/<string:activity_id>/nature", methods=["GET", "POST"])
    @allow("organiser")
    def change_nature(activity_id: str) -> Response:
        lock_for_edit(activity_id)
        activity = get_activity_in_scope(activity_id, current(), context.store)
        url = f"/organise/{activity_id}"
        form = EditForm({"nature": activity["nature"]}, record=activity)

        def save() -> Activity:
            nature = form.load(NatureInput())["nature"]
            return correct_nature(activity_id, nature, current(), context=context)

        if form.sent and form.attempt(save):
            return done(url, "已更正，台账和总结随之更新。", "Corrected. Reports follow.")
        return show(
            "publishing/nature.html",
            title=t("更正统计类型", "Correct what it counts as"),
            status=form.status,
            back=(url, activity["title"]),
            form=form,
        )

    return routes
