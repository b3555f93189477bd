"""The office's page of invitations, and the page that an invitation's link opens."""

import segno
from flask import Response, request

from services.volunteers.context import Context
from services.volunteers.core.accounts.operations.tokens import SessionTokens
from services.volunteers.core.accounts.pages import cookies as session_cookies
from services.volunteers.core.accounts.pages.phone import with_phone_proof
from services.volunteers.core.accounts.pages.sign_in import (
    check_password_confirmation,
    sign_in_with_password,
)
from services.volunteers.core.organisations.pages import picker
from services.volunteers.core.people.pages import labels
from services.volunteers.core.records.pages import options
from services.volunteers.core.registration.operations.staff import StaffDetails
from services.volunteers.core.registration.pages.forms import StaffPage
from services.volunteers.core.roles.pages import grantable_roles
from services.volunteers.staff.staff_invitations import operations
from services.volunteers.staff.staff_invitations.domain import InvitationInvalid
from services.volunteers.staff.staff_invitations.schemas import StaffInvitationInput
from services.volunteers.staff.staff_invitations.views import list_invitations
from shared.office.invitation_links import INVITATIONS_URL
from shared.pages import Bilingual, Form, Pages, cookies, done, show, t
from shared.pages.error_pages import status_of
from shared.web import allow, current, current_or_none
from shared.web.problems import language

URL = INVITATIONS_URL
_COOKIE = "invitation"  # carries the token through sign-in, so that no other address has it
_COOKIE_SECONDS = 3600
_STATUSES = {
    "open": (Bilingual("待使用", "Open"), "warning"),
    "used": (Bilingual("已使用", "Used"), "success"),
    "revoked": (Bilingual("已撤销", "Revoked"), "secondary"),
    "expired": (Bilingual("已过期", "Expired"), "secondary"),
    "void": (Bilingual("已失效", "Void"), "secondary"),
}


def office_pages(context: Context) -> Pages:
    """Build the page that creates, lists and revokes invitations."""
    routes = Pages("staff_invitations", __name__, url_prefix=URL)

    @routes.route("", methods=["GET", "POST"])
    @allow("coordinator", secret=True)
    def invite_colleague() -> Response:
        by = current()
        form = Form({name: request.args.get(name, "") for name in ("organisation_id", "role")})

        def invite() -> operations.IssuedInvitation:
            return operations.invite(**form.load(StaffInvitationInput()), actor=by, context=context)

        if form.sent and form.attempt(invite):
            invitation, url = form.result
            return show(
                "staff_invitations/link.html",
                title=t("邀请链接", "Invitation link"),
                back=(URL, t("邀请同事", "Invite colleagues")),
                url=url,
                qr_code=segno.make(url, error="m").png_data_uri(scale=6, border=4),
                role=labels.ROLES[invitation["role"]],
                organisation=context.store.organisations.get(invitation["organisation_id"])["name"],
                expires_at=invitation["expires_at"],
            )
        return show(
            "staff_invitations/list.html",
            title=t("邀请同事", "Invite colleagues"),
            status=form.status,
            form=form,
            rows=list_invitations(by, context=context),
            statuses=_STATUSES,
            role_labels=labels.ROLES,
            roles=options(labels.ROLES, grantable_roles(by)),
            organisations=picker.list_options(context.store, by.paths("coordinator")),
        )

    @routes.post("/<string:invitation_id>/revoke")
    @allow("coordinator")
    def revoke(invitation_id: str) -> Response:
        operations.revoke_invitation(invitation_id, actor=current(), context=context)
        return done(URL, "邀请已撤销。", "Invitation revoked.")

    return routes


def invitee_pages(context: Context) -> Pages:
    """Build the page of the link. Opening it changes nothing, as WeChat opens links to preview."""
    routes = Pages("invitee", __name__)

    @routes.after_request
    def hide_address(response: Response) -> Response:
        response.headers["Referrer-Policy"] = "strict-origin"  # no-referrer would blank the Origin
        return response

    @routes.route(operations.PAGE, methods=["GET", "POST"])
    @allow("public", secret=True)
    def show_invitation() -> Response:
        token = request.args.get("token") or cookies.get(_COOKIE) or ""
        form = Form()
        if form.sent and form.attempt(lambda: _register(token, form, context)):
            person = context.store.people.get(form.result.volunteer_id)
            next_url = with_phone_proof("/office", person, context)
            response = done(next_url, "欢迎加入！账号已创建。", "Welcome! Your account is ready.")
            return session_cookies.start_session(response, form.result, context.settings)
        return _show_invitation(token, form, context)

    @routes.post(f"{operations.PAGE}/accept")
    @allow("volunteer", secret=True)
    def accept() -> Response:
        form = Form()
        token = form.value("token")
        if not form.attempt(
            lambda: operations.accept_invitation(token, actor=current(), context=context)
        ):
            return _show_invitation(token, form, context)
        response = done("/session/renew?next=/office", "已接受邀请。", "Invitation accepted.")
        cookies.drop(response, cookies.SESSION)  # the renewed access token has the new role
        return response

    return routes


def _register(token: str, form: Form, context: Context) -> SessionTokens:
    values = form.load(StaffPage())
    check_password_confirmation(values, "password")
    details = StaffDetails(**values, language=language())
    person = operations.register_by_invitation(token, details, context=context)
    return sign_in_with_password(person["number"], details.password, context)


def _show_invitation(token: str, form: Form, context: Context) -> Response:
    title = t("工作邀请", "Invitation to the office")
    caller = current_or_none()
    try:
        offer = operations.open_invitation(token, context)
    except InvitationInvalid as refusal:
        return show(
            "staff_invitations/closed.html",
            title=title,
            status=status_of(refusal) if token else 200,
            reason=refusal.text(language()),
        )
    response = show(
        "staff_invitations/invitee.html",
        title=title,
        status=form.status,
        form=form,
        token=token,
        page=operations.PAGE,
        inviter=offer.inviter["name"],
        organisation=offer.organisation["name"],
        role=labels.ROLES[offer.invitation["role"]],
        is_inviter=bool(caller and caller.volunteer_id == offer.inviter["_id"]),
        needs_identity=operations.needs_identity_number(offer, context),
        settings=context.settings,
        sexes=options(labels.SEXES),
    )
    cookies.put(response, _COOKIE, token, seconds=_COOKIE_SECONDS, path=operations.PAGE)
    return response
