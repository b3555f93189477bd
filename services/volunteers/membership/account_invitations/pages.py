"""The coordinator's page of one person's invitation, and the page that its link opens."""

from typing import NamedTuple

import segno
from flask import Response, request

from services.volunteers.context import Context
from services.volunteers.core.accounts.pages import cookies
from services.volunteers.core.accounts.pages.sign_in import (
    check_password_confirmation,
    sign_in_with_password,
)
from services.volunteers.core.accounts.schemas import Secret
from services.volunteers.core.people.operations import view_volunteer_again
from services.volunteers.core.records.domain.types import Volunteer
from services.volunteers.membership.account_invitations import domain, operations
from services.volunteers.membership.account_invitations.schemas import AccountInvitationInput
from shared.office.listed_people import ADULTS_URL, invitation_url
from shared.pages import Bilingual, Form, Pages, done, show, t
from shared.pages.error_pages import status_of
from shared.pages.return_urls import quote_local_url, safe_local_url
from shared.refusal import Refusal
from shared.web import allow, current
from shared.web.problems import language

_STATUSES: dict[domain.Status, tuple[Bilingual, str]] = {
    "open": (Bilingual("待使用", "Open"), "warning"),
    "used": (Bilingual("已使用", "Used"), "success"),
    "withdrawn": (Bilingual("已撤回", "Withdrawn"), "secondary"),
    "expired": (Bilingual("已过期", "Expired"), "secondary"),
    "locked": (Bilingual("口令多次填错，已失效", "Ended by wrong PINs"), "danger"),
    "void": (Bilingual("已失效", "Void"), "secondary"),
}


class InviteePage(AccountInvitationInput):
    """The invited woman's form, with password confirmation."""

    password_again = Secret(required=True)


class ChatText(NamedTuple):
    """The message to paste into a private chat."""

    language: str
    label: str
    text: str


def office_pages(context: Context) -> Pages:
    """Build the page that issues, shows and withdraws a person's invitation."""
    routes = Pages("account_invitations", __name__, "/office/people/<string:volunteer_id>")

    @routes.route("/invitation", methods=["GET", "POST"])
    @allow("coordinator", secret=True)
    def invite_to_account(volunteer_id: str) -> Response:
        form = Form()
        actor = current()
        is_issued = form.sent and form.attempt(
            lambda: operations.invite(volunteer_id, actor=actor, context=context)
        )
        person = view_volunteer_again(volunteer_id, actor=actor, context=context)
        if is_issued:
            return _show_link(person, form.result, context)
        return _show_state(person, form, context)

    @routes.post("/invitation/withdraw")
    @allow("coordinator")
    def withdraw_account_invitation(volunteer_id: str) -> Response:
        operations.withdraw_invitation(volunteer_id, actor=current(), context=context)
        url = invitation_url(volunteer_id, request.form.get("then", ""))
        return done(url, "邀请已撤回。", "Invitation withdrawn.")

    return routes


def _get_back_link(person: Volunteer) -> tuple[str, str]:
    if then := request.args.get("then"):
        return safe_local_url(then), t("返回", "Back")
    return f"/office/people/{person['_id']}?tab=account", person["name"]


def _get_title(person: Volunteer) -> str:
    return t("邀请{}开通账号", "Invite {} to sign in").format(person["name"])


def _find_remedy(obstacle: Refusal | None, person: Volunteer) -> tuple[str, str]:
    """Return the address and label of the page that deals with the obstacle."""
    if isinstance(obstacle, domain.AdulthoodUnknown):
        here = invitation_url(person["_id"], request.args.get("then", ""))
        return f"{ADULTS_URL}?then={quote_local_url(here)}", t("确认已成年", "Confirm adults")
    return f"/office/people/{person['_id']}?tab=account", t("账号与角色", "Account and roles")


def _show_state(person: Volunteer, form: Form, context: Context) -> Response:
    state = operations.describe_invitation(person, context)
    obstacle = operations.find_obstacle(person, context)
    inviters = context.store.people.names([state["invited_by"]])
    return show(
        "account_invitations/state.html",
        title=_get_title(person),
        status=form.status,
        back=_get_back_link(person),
        form=form,
        person=person,
        state=state,
        badge=_STATUSES.get(state["status"]),
        inviter=inviters.get(state["invited_by"] or ""),
        obstacle=obstacle.text(language()) if obstacle else "",
        remedy=_find_remedy(obstacle, person),
        has_open_claim=operations.has_open_claim(person, context),
        days=context.settings.sign_in_code_days,
        then=request.args.get("then", ""),
    )


def _show_link(
    person: Volunteer, issued: operations.IssuedInvitation, context: Context
) -> Response:
    return show(
        "account_invitations/link.html",
        title=_get_title(person),
        back=_get_back_link(person),
        done_url=_get_back_link(person)[0],
        name=person["name"],
        phone=(person["phone"] or "").removeprefix("+86"),
        issued=issued,
        texts=_write_chat_texts(person["name"], issued, context),
        qr_code=segno.make(issued.url, error="m").png_data_uri(scale=6, border=4),
    )


def _write_chat_texts(
    name: str, issued: operations.IssuedInvitation, context: Context
) -> list[ChatText]:
    """Write the message in both languages, the reader's first. It names no duty, day or place."""
    until = issued.expires_at.astimezone(context.zone)
    chinese = (
        f"{name}，您好！妇联邀请您开通志愿服务账号，可随时查看自己的排班和时长。"
        f"请在{until.month}月{until.day}日前打开链接设置密码，口令我另行告诉您。"
        f"仅限本人使用，请勿转发。\n{issued.url}"
    )
    english = (
        f"Hello {name}, the women's federation invites you to sign in and see your shifts and "
        f"hours. Open this link before {until.day} {until:%B} to set a password. I will tell you "
        f"the PIN separately. It is for you alone, so please do not forward it.\n{issued.url}"
    )
    texts = [
        ChatText("zh", t("复制中文消息", "Copy in Chinese"), chinese),
        ChatText("en", t("复制英文消息", "Copy in English"), english),
    ]
    return sorted(texts, key=lambda text: text.language != language())


def invitee_pages(context: Context) -> Pages:
    """Build the page of the link. It shows nothing of the record, and a visit changes nothing."""
    routes = Pages("invited_volunteer", __name__)

    @routes.after_request
    def hide_address(response: Response) -> Response:
        response.headers["Referrer-Policy"] = "strict-origin"  # no-referrer would blank the Origin
        return response

    @routes.route(operations.PAGE, methods=["GET", "POST"])
    @allow("public", secret=True)
    def accept_account_invitation() -> Response:
        token = request.values.get("token", "")
        form = Form()
        title = t("开通账号", "Set up your account")
        if form.sent and form.attempt(lambda: _accept(form, context)):
            response: Response = form.result
            return response
        try:
            operations.open_invitation(token, context)
        except domain.AccountInvitationInvalid as refusal:
            return show(
                "account_invitations/closed.html",
                title=title,
                status=status_of(refusal) if token else 200,
                reason=refusal.text(language()),
            )
        template = "account_invitations/invitee.html"
        return show(template, title=title, status=form.status, form=form, token=token)

    return routes


def _accept(form: Form, context: Context) -> Response:
    """Set the password, and sign the woman in."""
    values = form.load(InviteePage())
    check_password_confirmation(values, "new_password")
    person = operations.accept_invitation(**values, context=context)
    number = person["number"]
    tokens = sign_in_with_password(number, values["new_password"], context)
    if person["phone"]:
        zh = "以后用手机号或编号登录。"
        en = "Sign in with it or with your phone number."
    else:
        zh = "请记下，以后用它登录。"
        en = "Write it down: you need it to sign in."
    response = done(
        "/",
        f"账号已开通，您的志愿者编号是 {number}。{zh}",
        f"Your account is ready. Your volunteer number is {number}. {en}",
    )
    return cookies.start_session(response, tokens, context.settings)
