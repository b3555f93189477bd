"""The page on which she or her coordinator reads and edits her background."""

from flask import Response, request

from services.volunteers.context import Context
from services.volunteers.membership.background import operations
from services.volunteers.membership.background.schemas import BackgroundInput
from shared.contracts.volunteer_background import BACKGROUND_FIELDS, get_background
from shared.pages import EditForm, Pages, done, show, t
from shared.pages.return_urls import safe_local_url
from shared.web import allow, current
from shared.web.revisions import lock_for_edit


def pages(context: Context) -> Pages:
    routes = Pages("background", __name__)

    def edit(volunteer_id: str, return_url: str, back_label: str = "") -> Response:
        lock_for_edit(volunteer_id)
        person = operations.open_profile(volunteer_id, actor=current(), context=context)
        form = EditForm(get_background(person), record=person)

        def save() -> None:
            values = form.load(BackgroundInput())
            operations.change_background(volunteer_id, values, actor=current(), context=context)

        if form.sent and form.attempt(save):
            return done(return_url, "已保存。", "Saved.")
        return show(
            "background/edit.html",
            title=t("基本情况", "Background"),
            status=form.status,
            back=(return_url, back_label or person["name"]),
            form=form,
            person=person,
            definitions=BACKGROUND_FIELDS.values(),
            options={
                name: [(value, t(*words)) for value, words in field.choices.items()]
                for name, field in BACKGROUND_FIELDS.items()
            },
        )

    @routes.route("/me/background", methods=["GET", "POST"])
    @allow("volunteer", secret=True)
    def edit_own() -> Response:
        return edit(current().volunteer_id, "/me", t("我的资料", "My profile"))

    @routes.route("/office/people/<string:volunteer_id>/background", methods=["GET", "POST"])
    @allow("coordinator", secret=True)
    def edit_for_volunteer(volunteer_id: str) -> Response:
        """Return to her record, or with ``?then=`` to the list of people who lack a value."""
        if then := request.args.get("then"):
            return edit(volunteer_id, safe_local_url(then), t("查询结果", "Search results"))
        return edit(volunteer_id, f"/office/people/{volunteer_id}")

    return routes
