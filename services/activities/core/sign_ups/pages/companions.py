"""The button on the day's page with which an organiser notes a child who comes along."""

from flask import Response

from services.activities.context import Context
from services.activities.core.programme.operations import get_managed_activity_by_shift
from services.activities.core.sign_ups.operations.companions import set_children_along
from services.activities.core.sign_ups.schemas import ChildrenAlongInput
from shared.pages import Form, Pages, done
from shared.web import allow, current


def pages(context: Context) -> Pages:
    routes = Pages("children_along_on_site", __name__, url_prefix="/onsite")

    @routes.post("/<string:shift_id>/children/<string:sign_up_id>")
    @allow("volunteer")
    def note_children_along(shift_id: str, sign_up_id: str) -> Response:
        get_managed_activity_by_shift(shift_id, current(), context.store)
        count = Form().load(ChildrenAlongInput())["count"]
        set_children_along(sign_up_id, count, current(), context=context)
        return done(
            f"/onsite/{shift_id}#p-{sign_up_id}",
            "已登记是否带孩子。",
            "Saved whether she brings a child.",
        )

    return routes
