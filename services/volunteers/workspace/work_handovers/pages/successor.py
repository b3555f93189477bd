"""The pages on which a successor answers: under her own account, or from the link."""

from flask import Response, request

from services.volunteers.context import Context
from services.volunteers.core.accounts.operations.tokens import SessionTokens
from services.volunteers.core.accounts.pages import cookies as session_cookies
from services.volunteers.core.accounts.pages.phone import with_phone_proof
from services.volunteers.core.accounts.pages.sign_in import (
    check_password_confirmation,
    sign_in_with_password,
)
from services.volunteers.core.people.pages import labels
from services.volunteers.core.records.pages import options
from services.volunteers.core.registration.operations.staff import StaffDetails
from services.volunteers.core.registration.pages.forms import StaffPage
from services.volunteers.staff.staff_invitations.domain import InvitationInvalid
from services.volunteers.workspace.work_handovers.domain import (
    LINK_URL,
    NEW_OFFICE_URL,
    SUCCESSOR_URL,
    WorkHandover,
)
from services.volunteers.workspace.work_handovers.operations import answers
from services.volunteers.workspace.work_handovers.schemas import WorkHandoverAcceptance
from services.volunteers.workspace.work_handovers.views import find_last_status, find_offer
from shared.pages import Form, Pages, cookies, done, show, t
from shared.pages.error_pages import status_of
from shared.people.shared_names import name_for_volunteers
from shared.web import allow, current, current_or_none
from shared.web.problems import language

_COOKIE = "successor"  # carries the token through sign-in, so that no other address has it
_COOKIE_SECONDS = 3600


def pages(context: Context) -> Pages:
    """Build the successor's pages. Opening the link changes nothing, as WeChat previews links."""
    routes = Pages("successor", __name__)

    @routes.after_request
    def hide_address(response: Response) -> Response:
        response.headers["Referrer-Policy"] = "strict-origin"  # no-referrer would blank the Origin
        return response

    @routes.route(SUCCESSOR_URL, methods=["GET", "POST"])
    @allow("volunteer", secret=True)
    def answer_handover() -> Response:
        form = Form()
        if form.sent and form.attempt(lambda: _accept(form, context)):
            if not form.result.invitation["used_by"]:
                return done(SUCCESSOR_URL, "您已确认接手。", "You have accepted.")
            response = done(NEW_OFFICE_URL, "交接已完成。", "You have taken over.")
            cookies.drop(response, cookies.SESSION)  # the renewed access token has the new roles
            return response
        if token := form.value("token"):
            return _show_link(token, form, context)
        return _show_offer(find_offer(current().volunteer_id, context=context), "", form, context)

    @routes.post(f"{SUCCESSOR_URL}/<string:hand_over_id>/decline")
    @allow("volunteer")
    def decline(hand_over_id: str) -> Response:
        answers.decline_handover(hand_over_id, actor=current(), context=context)
        return done("/me", "已告知对方您不接手。", "You have declined, and the sender is told.")

    @routes.route(LINK_URL, methods=["GET", "POST"])
    @allow("public", secret=True)
    def open_link() -> Response:
        token = request.args.get("token") or cookies.get(_COOKIE) or ""
        form = Form()
        if form.sent and form.attempt(lambda: _register(token, form, context)):
            person = context.store.people.get(form.result.volunteer_id)
            next_url = "/office" if person["grants"] else SUCCESSOR_URL
            next_url = with_phone_proof(next_url, person, context)
            response = done(next_url, "欢迎加入！账号已创建。", "Welcome! Your account is ready.")
            return session_cookies.start_session(response, form.result, context.settings)
        return _show_link(token, form, context)

    return routes


def _accept(form: Form, context: Context) -> WorkHandover:
    values = form.load(WorkHandoverAcceptance())
    return answers.accept_handover(**values, actor=current(), context=context)


def _register(token: str, form: Form, context: Context) -> SessionTokens:
    values = form.load(StaffPage())
    check_password_confirmation(values, "password")
    details = StaffDetails(**values, language=language())
    successor = answers.register_successor(token, details, context=context).successor
    if successor is None:
        raise InvitationInvalid
    return sign_in_with_password(successor["number"], details.password, context)


def _show_link(token: str, form: Form, context: Context) -> Response:
    try:
        handover = answers.open_link(token, context)
    except InvitationInvalid as refusal:
        return show(
            "staff_invitations/closed.html",
            title=t("接手工作", "Take over work"),
            status=status_of(refusal) if token else 200,
            reason=refusal.text(language()),
        )
    response = _show_offer(handover, token, form, context)
    cookies.put(response, _COOKIE, token, seconds=_COOKIE_SECONDS, path=LINK_URL)
    return response


def _show_offer(
    handover: WorkHandover | None, token: str, form: Form, context: Context
) -> Response:
    title = t("接手工作", "Take over work")
    if handover is None:
        user = current()
        is_staff = user.opens_powers and context.store.people.get(user.volunteer_id)["grants"]
        return show(
            "work_handovers/none.html",
            title=title,
            status=form.status,
            form=form,
            last_status=find_last_status(user.volunteer_id, context=context),
            office_url=NEW_OFFICE_URL if is_staff else "",
        )
    caller = current_or_none()
    left_off_ids = context.store.left_off_names.ids()
    return show(
        "work_handovers/offer.html",
        title=title,
        status=form.status,
        form=form,
        handover=handover,
        token=token,
        predecessor_name=name_for_volunteers(handover.predecessor, left_off_ids),
        is_sender=bool(caller and caller.volunteer_id == handover.sender["_id"]),
        role_labels=labels.ROLES,
        needs_identity=not caller and answers.needs_identity_number(handover, context),
        settings=context.settings,
        sexes=options(labels.SEXES),
    )
