"""The step between another service's form and its file, at which ID numbers are released."""

from flask import Response, make_response, redirect, request

from services.volunteers.context import Context
from services.volunteers.membership.identity_tickets import operations
from services.volunteers.membership.identity_tickets.operations import request_ticket
from services.volunteers.membership.identity_tickets.schemas import IdentityTicketRequest
from shared.pages import Form, Pages, show, t
from shared.pages.return_urls import safe_local_url
from shared.security.identity_tickets import RELEASE_URL, TICKET_MINUTES
from shared.web import allow, current

_KEPT_FIELDS = ("purpose", "volunteer_ids", "next", "carry", "back")


def pages(context: Context) -> Pages:
    routes = Pages("identity_tickets", __name__)

    @routes.route(RELEASE_URL, methods=["GET", "POST"])
    @allow("volunteer", secret=True)
    def release_id_numbers() -> Response:
        """Ask for the reason or her own number, then offer the file. GET has nothing to show."""
        form = Form()
        if not form.sent:
            return make_response(redirect("/", 303))
        kept = {name: request.form.get(name, "") for name in _KEPT_FIELDS}
        schema = IdentityTicketRequest()
        asked = {"purpose": kept["purpose"], "volunteer_ids": kept["volunteer_ids"].split()}
        body = schema.load(asked)
        is_own = operations.is_own_certificate(body["purpose"], body["volunteer_ids"], current())
        if not is_own:
            operations.require_administrator(current())
        answer_field = "identity_number" if is_own else "reason"
        answer = request.form.get(answer_field, "").strip()
        release = None
        if answer and form.attempt(
            lambda: request_ticket(
                schema.load(asked | {answer_field: answer}), actor=current(), context=context
            )
        ):
            release = form.result
        return show(
            "identity_tickets/release.html",
            title=t("加入证件号码", "Include ID numbers"),
            status=form.status,
            back=(safe_local_url(kept["back"]), t("返回", "Back")),
            form=form,
            kept=kept,
            next_url=safe_local_url(kept["next"]),
            is_own=is_own,
            people_count=len(set(body["volunteer_ids"])),
            release=release,
            lifetime=TICKET_MINUTES,
        )

    return routes
