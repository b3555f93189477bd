"""The page on which a coordinator links a child to their guardians' accounts."""

from flask import Response, request

from services.volunteers.context import Context
from services.volunteers.http.guardians import GuardianLinkInput
from services.volunteers.operations.people.link_guardian import link_guardian, unlink_guardian
from services.volunteers.operations.people.view_volunteer import log_list_access, view_volunteer
from services.volunteers.pages.volunteer_lookup import find_volunteer_id
from services.volunteers.views.guardians import list_guardians
from services.volunteers.views.people import VolunteerSummary, serialise_summary
from shared.pages import Form, Pages, done, show, t
from shared.web import allow, current
from shared.web.schemas import Input, Text


class GuardianSearch(Input):
    guardian = Text(required=True, max=60)


def pages(context: Context) -> Pages:
    """Build the blueprint for /office/people/{id}/guardians."""
    routes = Pages("guardians", __name__, url_prefix="/office/people")

    @routes.route("/<string:volunteer_id>/guardians", methods=["GET", "POST"])
    @allow("coordinator")
    def edit_guardians(volunteer_id: str) -> Response:
        child, form = view_volunteer(volunteer_id, actor=current(), context=context), Form()
        candidates: list[VolunteerSummary] = []

        def search() -> None:
            """Even a single match needs confirming, as it may be a namesake."""
            text = form.load(GuardianSearch())["guardian"]
            key = find_volunteer_id(text, "guardian", candidates, context)
            candidates.append(serialise_summary(context.store.people.get(key)))

        def submit() -> None:
            change = unlink_guardian if "remove" in request.form else link_guardian
            guardian_id = form.load(GuardianLinkInput())["guardian_id"]
            change(volunteer_id, guardian_id, actor=current(), context=context)

        if "guardian" in request.form:
            form.attempt(search)
            listed = [person["volunteer_id"] for person in candidates]
            log_list_access(listed, actor=current(), context=context)
        elif form.sent and form.attempt(submit):
            return done(request.path, "监护人账号已更新。", "The guardian links have been updated.")
        return show(
            "volunteers/guardians.html",
            title=t(f"监护人账号：{child['name']}", f"Guardian accounts: {child['name']}"),
            status=form.status,
            back=(f"/office/people/{volunteer_id}", child["name"]),
            form=form,
            guardians=list_guardians(child, context.store),
            candidates=candidates,
        )

    return routes
