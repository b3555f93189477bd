"""The pages on which a claimant asks for a code and enters it. They show nothing of a record."""

from functools import partial

from flask import Response, make_response, redirect, request

from services.volunteers.context import Context
from services.volunteers.core.registration.operations.register import Registration
from services.volunteers.membership.claims.operations import proof
from services.volunteers.membership.claims.schemas import ClaimCodeInput
from services.volunteers.membership.claims.views import name_deciding_office
from shared.pages import Form, Pages, done, show, t
from shared.pages.return_urls import quote_local_url, safe_local_url
from shared.web import allow, current
from shared.web.caller import client_network

_REQUESTED = (
    "如果妇联有您以前的档案，验证码会发到档案中登记的手机号。",
    (
        "If the federation has an earlier profile of yours, a code is on its way to the phone "
        "on file."
    ),
)
_FORWARDED = (
    "已提交。如果妇联有您以前的档案，妇联干部会看到您的申请。",
    (
        "Sent. If the federation has an earlier profile of yours, your coordinator will see "
        "your request."
    ),
)


def claim_by_document(registration: Registration, *, context: Context) -> Response:
    """Turn a registration whose ID document is taken into a claim, and go on to its code."""
    claim_id = proof.claim_by_document(registration, address=client_network(), context=context)
    return make_response(redirect(f"/register/claim?claim={claim_id}&next={_quoted_next()}", 303))


def _quoted_next() -> str:
    return quote_local_url(safe_local_url(request.args.get("next")))


def pages(context: Context) -> Pages:
    """Build the blueprint for /register/claim and /me/claim."""
    routes = Pages("claimant", __name__)

    @routes.route("/register/claim", methods=["GET", "POST"])
    @allow("public", secret=True)
    def finish_registration() -> Response:
        claim_id = request.args.get("claim", "")
        address = client_network()
        send = Form(name="send")
        form = Form(name="code")

        def prove() -> str:
            code = form.load(ClaimCodeInput())["code"]
            record = proof.prove_by_document(claim_id, code, address=address, context=context)
            return record["number"]

        resend = partial(proof.resend_code, claim_id, address=address, context=context)
        if send.sent and send.attempt(resend):
            return done(request.full_path, *_REQUESTED)
        if form.sent and form.attempt(prove):
            return done(
                f"/sign-in?next={_quoted_next()}",
                f"注册成功，您的志愿者编号是 {form.result}。请用手机号和刚才设置的密码登录。",
                f"You are registered, with the volunteer number {form.result}. "
                "Sign in with your phone and the password you chose.",
            )
        return show(
            "claims/by_document.html",
            title=t("还差一步", "One more step"),
            status=max(send.status, form.status),
            send=send,
            form=form,
            sends_codes=proof.can_send_codes(context),
        )

    @routes.route("/me/claim", methods=["GET", "POST"])
    @allow("volunteer", secret=True)
    def claim_earlier_hours() -> Response:
        actor = current()
        address = client_network()
        store = context.store
        send = Form(name="send")
        form = Form(name="code")

        def prove() -> None:
            code = form.load(ClaimCodeInput())["code"]
            proof.prove_own(code, address=address, actor=actor, context=context)

        ask = partial(proof.request_own_code, address=address, actor=actor, context=context)
        if send.sent and send.attempt(ask):
            message = _REQUESTED if proof.can_send_codes(context) else _FORWARDED
            return done(f"/me/claim?requested=1&next={_quoted_next()}", *message)
        if form.sent and form.attempt(prove):
            next_url = safe_local_url(request.args.get("next"))
            number = store.people.get(actor.volunteer_id)["number"]
            return done(
                "/hours" if next_url == "/" else next_url,
                f"认领成功，以往的时长、服务队和荣誉稍后转入。您的志愿者编号是 {number}。",
                "The record is yours. Its hours, teams and honours will follow in a moment. "
                f"Your volunteer number is {number}.",
            )
        return show(
            "claims/own.html",
            title=t("认领以往时长", "Claim earlier hours"),
            status=max(send.status, form.status),
            back=("/me", t("我的资料", "My profile")),
            send=send,
            form=form,
            sends_codes=proof.can_send_codes(context),
            is_requested="requested" in request.args or form.sent,
            has_asked=proof.has_asked_lately(actor.volunteer_id, context),
            organisation=name_deciding_office(actor.volunteer_id, store),
            next_url=safe_local_url(request.args.get("next")),
        )

    return routes
