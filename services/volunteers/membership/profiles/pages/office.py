"""A volunteer's record in the office, with its actions on her status and her account."""

from flask import Response, request

from services.volunteers.context import Context
from services.volunteers.core.accounts.operations.confirmation import vouch_for_password
from services.volunteers.core.accounts.operations.passwords import issue_sign_in_code
from services.volunteers.core.accounts.operations.status_changes import change_status
from services.volunteers.core.people.domain import evidence
from services.volunteers.core.people.operations import view_volunteer, view_volunteer_again
from services.volunteers.core.records.domain.types import Volunteer
from services.volunteers.membership.profiles.pages.record import build_record
from services.volunteers.membership.profiles.schemas import (
    StandingInput,
    SuspensionInput,
    VouchInput,
)
from shared.pages import Form, Pages, done, show, t
from shared.web import allow, current
from shared.web.schemas import Input

_STATUS_CHANGED = {
    "suspended": ("已停用。", "Suspended."),
    "left": ("已办理退出。", "Marked as left."),
    "returned": ("已恢复。", "Reinstated."),
}
_CONFIRMED = (
    "已确认她的身份。请她刷新自己手机上的页面，再点“继续”。",
    "Identity confirmed. Ask the volunteer to reload her page and choose Continue.",
)
_PARTLY_CONFIRMED = (
    "已记下您的确认。由您自己经办的那几项，还须另一位妇联干部当面确认。",
    (
        "Your confirmation is recorded. Another coordinator must still confirm the changes that "
        "you made yourself."
    ),
)


def person_pages(context: Context) -> Pages:
    """Build the blueprint for /office/people/{id} and its actions."""
    routes = Pages("person", __name__, url_prefix="/office/people")

    @routes.get("/<string:volunteer_id>")
    @allow("coordinator")
    def show_volunteer(volunteer_id: str) -> Response:
        """Show a tab of the record. Shifts, hours and honours come from other services."""
        tab = request.args.get("tab", "")
        # Both log the access, but changing tabs during one visit does not log it again.
        view = view_volunteer_again if tab else view_volunteer
        volunteer = view(volunteer_id, actor=current(), context=context)
        return _render(volunteer, tab, Form(), context)

    @routes.post("/<string:volunteer_id>/suspend")
    @allow("coordinator")
    def suspend(volunteer_id: str) -> Response:
        """Suspend the volunteer and their roles, recording the reason."""
        return _change_status(volunteer_id, "suspended", SuspensionInput(), context)

    @routes.post("/<string:volunteer_id>/leave")
    @allow("coordinator")
    def leave(volunteer_id: str) -> Response:
        """Mark the volunteer as having left. Their service record is retained."""
        return _change_status(volunteer_id, "left", StandingInput(), context)

    @routes.post("/<string:volunteer_id>/return")
    @allow("coordinator")
    def reinstate(volunteer_id: str) -> Response:
        """Reinstate the volunteer."""
        return _change_status(volunteer_id, "returned", StandingInput(), context)

    @routes.post("/<string:volunteer_id>/sign-in-code")
    @allow("coordinator", secret=True)
    def sign_in_code(volunteer_id: str) -> Response:
        """Issue a sign-in code, display it once and notify the volunteer."""
        form = Form()
        if not form.attempt(
            lambda: issue_sign_in_code(volunteer_id, actor=current(), context=context)
        ):
            return _render_refusal(volunteer_id, form, context)
        code, until = form.result
        person = context.store.people.get(volunteer_id)
        return show(
            "profiles/code.html",
            title=t("登录码", "Sign-in code"),
            back=(f"/office/people/{volunteer_id}", person["name"]),
            person=person,
            code=code,
            until=until,
        )

    @routes.post("/<string:volunteer_id>/vouch")
    @allow("coordinator")
    def confirm_identity(volunteer_id: str) -> Response:
        """Confirm in person that the account is in the volunteer's hands."""
        form = Form()

        def submit() -> Volunteer:
            quoted = form.load(VouchInput())
            return vouch_for_password(volunteer_id, **quoted, actor=current(), context=context)

        if form.attempt(submit):
            return done(
                f"/office/people/{volunteer_id}?tab=account",
                *(_PARTLY_CONFIRMED if evidence.needs_confirmation(form.result) else _CONFIRMED),
            )
        return _render_refusal(volunteer_id, form, context)

    return routes


def _change_status(volunteer_id: str, step: str, schema: Input, context: Context) -> Response:
    form = Form()

    def submit() -> Volunteer:
        reason = form.load(schema)["reason"]
        return change_status(volunteer_id, step, reason=reason, actor=current(), context=context)

    if form.attempt(submit):
        return done(f"/office/people/{volunteer_id}?tab=account", *_STATUS_CHANGED[step])
    return _render_refusal(volunteer_id, form, context)


def _render(volunteer: Volunteer, tab: str, form: Form, context: Context) -> Response:
    return show(
        "profiles/person.html",
        title=volunteer["name"],
        status=form.status,
        record=build_record(volunteer, tab, current().volunteer_id, context),
        form=form,
    )


def _render_refusal(volunteer_id: str, form: Form, context: Context) -> Response:
    """Return to the tab with the account's actions, showing the errors of ``form``."""
    volunteer = view_volunteer_again(volunteer_id, actor=current(), context=context)
    return _render(volunteer, "account", form, context)
