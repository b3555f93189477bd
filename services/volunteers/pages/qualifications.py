"""The page on which a coordinator attests, renews and removes a volunteer's qualifications."""

from flask import Response, request

from services.volunteers.context import Context
from services.volunteers.domain.qualifications import attest, list_qualifications
from services.volunteers.http.inputs import QualificationInput
from services.volunteers.operations.people.change_details import change_details
from services.volunteers.operations.people.view_volunteer import view_volunteer
from shared.pages import Form, Pages, done, show, t
from shared.web import allow, current
from shared.web.revisions import lock_for_edit


def pages(context: Context) -> Pages:
    """Build the blueprint for /office/people/{id}/qualifications."""
    routes = Pages("qualifications", __name__, url_prefix="/office/people")

    @routes.route("/<string:volunteer_id>/qualifications", methods=["GET", "POST"])
    @allow("coordinator")
    def edit_qualifications(volunteer_id: str) -> Response:
        lock_for_edit(volunteer_id)
        person, form = view_volunteer(volunteer_id, actor=current(), context=context), Form()

        def submit() -> None:
            removed = request.form.get("remove")
            patch = (
                {"qualifications": [name for name in person["qualifications"] if name != removed]}
                if removed
                else attest(person, **form.load(QualificationInput()))
            )
            change_details(volunteer_id, patch, actor=current(), context=context)

        if form.sent and form.attempt(submit):
            return done(request.path, "资格已更新。", "The qualifications have been updated.")
        return show(
            "volunteers/qualifications.html",
            title=t(f"资格：{person['name']}", f"Qualifications: {person['name']}"),
            status=form.status,
            back=(f"/office/people/{volunteer_id}", person["name"]),
            form=form,
            qualifications=list_qualifications(person),
            known_names=context.store.people.qualification_names(),
            today=context.today.isoformat(),
        )

    return routes
