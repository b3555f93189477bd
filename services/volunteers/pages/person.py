"""The coordinator's view of a volunteer's profile, with status and sign-in code actions."""

from collections.abc import Callable
from typing import Any

from flask import Response

from services.volunteers.context import Context
from services.volunteers.domain.guardians import is_minor
from services.volunteers.domain.records import Volunteer
from services.volunteers.http.inputs import StandingInput, SuspensionInput
from services.volunteers.operations.accounts.set_password import issue_sign_in_code
from services.volunteers.operations.accounts.vouch_for_password import vouch_for_password
from services.volunteers.operations.people.change_status import change_status
from services.volunteers.operations.people.view_volunteer import view_volunteer
from services.volunteers.pages.me import profile_context
from services.volunteers.views import people
from services.volunteers.views.duplicates import merge_history
from shared.pages import Form, Pages, done, show, t
from shared.web import allow, current

ProfileRenderer = Callable[[str, Form], Response]


def pages(context: Context) -> Pages:
    """Build the blueprint for /office/people/{id} and its actions."""
    routes = Pages("person", __name__, url_prefix="/office/people")

    def render_profile(volunteer_id: str, form: Form) -> Response:
        """Render the profile and log the access. ``form`` carries errors from a failed action."""
        document = view_volunteer(volunteer_id, actor=current(), context=context)
        person = people.serialise_profile(document, context.settings, context.clock())
        return show(
            "volunteers/person_deleted.html"
            if "erased_at" in document
            else "volunteers/person.html",
            title=person["name"],
            status=form.status,
            back=("/office/people", t("志愿者", "Volunteers")),
            person=person,
            merge_history=merge_history(document, context.store),
            closed=document.get("closed"),
            died_on=document.get("died_on"),
            by_name_only=document.get("by_name_only", False),
            is_minor=is_minor(document, context.today),
            guardian_count=len(document.get("guardian_links", ())),
            form=form,
            myself=volunteer_id == current().volunteer_id,
            **profile_context(person, context.store),
        )

    @routes.get("/<string:volunteer_id>")
    @allow("coordinator")
    def show_volunteer(volunteer_id: str) -> Response:
        """Show a volunteer. Activities and hours are embedded from other services."""
        return render_profile(volunteer_id, Form())

    _add_status_routes(routes, render_profile, context)
    _add_sign_in_code_routes(routes, render_profile, context)
    return routes


def _add_status_routes(routes: Pages, render_profile: ProfileRenderer, context: Context) -> None:
    def apply_transition(volunteer_id: str, name: str, schema: Any, zh: str, en: str) -> Response:
        form = Form()

        def submit() -> Volunteer:
            reason = form.load(schema)["reason"]
            return change_status(
                volunteer_id, name, reason=reason, actor=current(), context=context
            )

        if form.attempt(submit):
            return done(f"/office/people/{volunteer_id}", zh, en)
        return render_profile(volunteer_id, form)

    @routes.post("/<string:volunteer_id>/suspend")
    @allow("coordinator")
    def suspend(volunteer_id: str) -> Response:
        """Suspend the volunteer and their roles, recording the reason."""
        return apply_transition(
            volunteer_id, "suspended", SuspensionInput(), "已停用。", "Suspended."
        )

    @routes.post("/<string:volunteer_id>/leave")
    @allow("coordinator")
    def leave(volunteer_id: str) -> Response:
        """Mark the volunteer as having left. Their service record is retained."""
        return apply_transition(
            volunteer_id, "left", StandingInput(), "已办理退出。", "Marked as left."
        )

    @routes.post("/<string:volunteer_id>/return")
    @allow("coordinator")
    def reinstate(volunteer_id: str) -> Response:
        """Reinstate the volunteer."""
        return apply_transition(
            volunteer_id, "returned", StandingInput(), "已恢复。", "Reinstated."
        )


def _add_sign_in_code_routes(
    routes: Pages, render_profile: ProfileRenderer, context: Context
) -> None:
    @routes.post("/<string:volunteer_id>/sign-in-code")
    @allow("coordinator", secret=True)
    def sign_in_code(volunteer_id: str) -> Response:
        """Issue a sign-in code, display it once and notify the volunteer."""
        form = Form()

        def issue() -> Any:
            return issue_sign_in_code(volunteer_id, actor=current(), context=context)

        if not form.attempt(issue):
            return render_profile(volunteer_id, form)
        code, until = form.result
        person = context.store.people.get(volunteer_id)
        return show(
            "volunteers/code.html",
            title=t("登录码", "Sign-in code"),
            back=(f"/office/people/{volunteer_id}", person["name"]),
            person=person,
            code=code,
            until=until,
        )

    @routes.post("/<string:volunteer_id>/vouch")
    @allow("coordinator")
    def confirm_identity(volunteer_id: str) -> Response:
        """Confirm that a password set with a sign-in code belongs to the volunteer."""
        form = Form()

        def submit() -> Volunteer:
            return vouch_for_password(volunteer_id, actor=current(), context=context)

        if form.attempt(submit):
            return done(
                f"/office/people/{volunteer_id}",
                "已确认。志愿者重新登录后即可生效。",
                "Confirmed. Ask the volunteer to sign in again.",
            )
        return render_profile(volunteer_id, form)
