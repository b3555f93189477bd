"""The form for weekly availability and for opting out of invitations and group messages."""

from flask import Response

from services.volunteers.context import Context
from services.volunteers.http.inputs import OwnFields
from services.volunteers.operations.people.change_details import change_details
from services.volunteers.operations.people.view_volunteer import view_volunteer
from services.volunteers.pages import labels
from services.volunteers.views.people import serialise_profile
from shared.pages import EditForm, Pages, done, show, t
from shared.web import allow, current
from shared.web.revisions import lock_for_edit

_SCHEMA = OwnFields(only=("availability", "accepts_invitations", "accepts_messages"))


def pages(context: Context) -> Pages:
    """Build the volunteer's own page, and the one for people who tell the office instead."""
    routes = Pages("availability", __name__)

    def edit(volunteer_id: str, profile_url: str) -> Response:
        lock_for_edit(volunteer_id)
        person = view_volunteer(volunteer_id, actor=current(), context=context)
        form = EditForm(serialise_profile(person, context.settings, context.clock()), record=person)

        def submit() -> None:
            change_details(volunteer_id, form.load(_SCHEMA), actor=current(), context=context)

        if form.sent and form.attempt(submit):
            return done(profile_url, "已保存。", "Saved.")
        return show(
            "volunteers/availability.html",
            title=t("空闲时间和邀请", "Availability and invitations"),
            status=form.status,
            back=(profile_url, person["name"]),
            form=form,
            slots=labels.options(labels.SLOTS),
        )

    @routes.route("/me/availability", methods=["GET", "POST"])
    @allow("volunteer")
    def edit_own() -> Response:
        return edit(current().volunteer_id, "/me")

    @routes.route("/office/people/<string:volunteer_id>/availability", methods=["GET", "POST"])
    @allow("coordinator")
    def edit_for_volunteer(volunteer_id: str) -> Response:
        return edit(volunteer_id, f"/office/people/{volunteer_id}")

    return routes
