"""The page on which a volunteer, or the office for her, leaves her name off shared lists."""

from flask import Response

from services.volunteers.context import Context
from services.volunteers.core.people.domain.known import is_unconfirmed
from services.volunteers.membership.name_choices import operations
from services.volunteers.membership.name_choices.schemas import NameChoiceInput
from shared.pages import Form, Pages, done, show, t
from shared.web import allow, current


def pages(context: Context) -> Pages:
    routes = Pages("name_choices", __name__)

    def edit(volunteer_id: str, profile_url: str) -> Response:
        person = operations.open_choice(volunteer_id, actor=current(), context=context)
        form = Form()

        def save() -> None:
            body = form.load(NameChoiceInput())
            operations.choose(volunteer_id, **body, actor=current(), context=context)

        if form.sent and form.attempt(save):
            return done(
                f"{profile_url}/name",
                "已保存。已经发出或打印的材料不会改变。",
                "Saved. Whatever was already shared or printed does not change.",
            )
        return show(
            "name_choices/choice.html",
            title=t("名单上的姓名", "Name on shared lists"),
            status=form.status,
            back=(profile_url, person["name"]),
            form=form,
            is_own=person["_id"] == current().volunteer_id,
            is_unconfirmed=is_unconfirmed(person),
            is_left_off=operations.has_name_left_off(person, context.store),
        )

    @routes.route("/me/name", methods=["GET", "POST"])
    @allow("volunteer")
    def edit_own() -> Response:
        return edit(current().volunteer_id, "/me")

    @routes.route("/office/people/<string:volunteer_id>/name", methods=["GET", "POST"])
    @allow("coordinator")
    def edit_for_volunteer(volunteer_id: str) -> Response:
        return edit(volunteer_id, f"/office/people/{volunteer_id}")

    return routes
